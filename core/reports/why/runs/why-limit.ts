// Shows who holds the permits of each `spec.limit` and who waits, for `kubectl arpeggio limits` and `why`. It derives
// that from the Workflows, as the operator does. A status does not name the holder, because each change of the holder
// would then cost a write for every waiting run.
import type { Workflow } from '#core/resources/workflow/workflow.ts';
import { contenderOf, decideLimit, describeLimit, limitIdOf } from '#core/runs/workflow/admission/limit-queue.ts';
import { pluginCommand } from '../suggested-commands.ts';
import { pluralize, type Why } from '../why.ts';

export interface LimitUse {
  readonly namespace: string;
  readonly name: string;
  readonly key: string;
  /** As the first run that waits has it, or else the newest holder. */
  readonly maxRunning: number;
  /** The names of Workflows. Those that wait are in the order in which they will start. */
  readonly holders: readonly string[];
  readonly waiting: readonly string[];
}

/** The limits that have live runs, sorted by namespace, name and key. */
export function limitUsesOf(workflows: readonly Workflow[]): readonly LimitUse[] {
  return [...Map.groupBy(workflows, (workflow) => limitIdOf(workflow) ?? '')]
    .toSorted(([one], [other]) => (one < other ? -1 : 1))
    .flatMap(([, group]) => limitUseOf(group) ?? []);
}

function limitUseOf(group: readonly Workflow[]): LimitUse | undefined {
  const runs = new Map(group.flatMap((workflow) => contenderOf(workflow) ?? []).map((run) => [run.name, run]));
  const decided = [...decideLimit([...runs.values()])].flatMap(([name, { is }]) => {
    const run = runs.get(name);
    return run === undefined ? [] : [{ ...run, is }];
  });
  const holders = decided.filter(({ is, isHolder }) => is === 'Run' || isHolder);
  const waiting = decided.filter(({ is, isCancelled }) => is === 'Wait' && !isCancelled);
  const { limit } = waiting[0] ?? holders.at(-1) ?? {};
  if (limit === undefined) return undefined;
  return {
    namespace: group[0]?.metadata.namespace ?? '',
    name: limit.name,
    key: limit.key,
    maxRunning: limit.maxRunning,
    holders: holders.map(({ name }) => name),
    waiting: waiting.map(({ name }) => name),
  };
}

/** Undefined unless the run waits for a permit. `workflows` are those of its namespace. */
export function whyLimited(workflow: Workflow, workflows: readonly Workflow[]): Why | undefined {
  const { name, namespace } = workflow.metadata;
  const run = contenderOf(workflow);
  const id = limitIdOf(workflow);
  const { holders = [], waiting = [] } = limitUseOf(workflows.filter((each) => limitIdOf(each) === id)) ?? {};
  const position = waiting.indexOf(name);
  const [holder] = holders;
  if (run === undefined || holder === undefined || position < 0) return undefined;
  if (workflow.status?.state === 'WaitingForRelease') return undefined;
  const before = position === 0 ? 'it is next' : `${pluralize(position, 'run')} will start before it`;
  return {
    sentence:
      `the run waits for a permit of ${describeLimit(run.limit)}, which allows ` +
      `${pluralize(run.limit.maxRunning, 'run')} at a time and is held by ${listNames(holders)}; ${before}`,
    command: pluginCommand('why', { namespace, name: holder }),
  };
}

const maxListedNames = 3;

export function listNames(names: readonly string[]): string {
  const more = names.length - maxListedNames;
  return names.slice(0, maxListedNames).join(', ') + (more > 0 ? ` and ${more} more` : '');
}
