// Computes the "Needs attention" list of the overview page, and its badge in the menu. It applies the checks of
// `kubectl arpeggio doctor` to the live lists, and yields one entry for each root cause.
import type { ResourceKind } from '#core/resources/api-group.ts';
import { hasFailed, withFailedRuns, type RunOutcome } from '#core/reports/why/doctor/failed-runs.ts';
import { findTroubles, type Finding, type ObservedNamespace, type Subject } from '#core/reports/why/doctor/troubles.ts';
import { pluginCommand } from '#core/reports/why/suggested-commands.ts';
import { pluralize, type ObservedRun, type Why } from '#core/reports/why/why.ts';
import { defined } from '#core/base/defined.ts';
import { headingOf } from '#core/resources/workflow/run-title.ts';
import type { QueueRow, WorkflowRow } from '../../messages.ts';
import { pageHref } from '../address/routes.ts';
import { displayStateOf, stateStyleOf } from '../text/state-styles.ts';
import { parseTimestamp } from '../text/format-time.ts';
import { sanitiseWhy, diagnosisContextIn } from './queue-pool-health.ts';
import type { LiveLists } from './row-store.ts';
import { runCategoryOf } from './workflow-filter.ts';

/** A link to an object. */
export interface ObjectLink {
  readonly kind: string;
  readonly name: string;
  readonly href: string;
  /** What a run does, if its name does not say so. */
  readonly heading?: string;
}

/** One root cause that blocks work, or a run that failed. */
export interface AttentionItem extends ObjectLink {
  readonly key: string;
  /** The state whose icon the entry shows. */
  readonly state: string;
  readonly namespace: string;
  readonly why: Why;
  readonly since: string | undefined;
  /** The other objects that the cause affects. */
  readonly sufferers: readonly ObjectLink[];
}

/** The warnings that become an outage or failed tasks if nobody acts. Others are omitted. */
const urgentWarnings: ReadonlySet<Why['cause']> = new Set([
  'RedisNearlyFull',
  'QueueSharedByApps',
  'PodsFailOnNode',
  'WorkerRestarts',
  'OutOfMemory',
]);

type ClusterSnapshot = LiveLists & Pick<ObservedNamespace, 'schedules' | 'templates'>;

/** The problems that `kubectl arpeggio doctor` would report, the runs that failed in the last day, and dead letters. */
export function attentionItemsOf(snapshot: ClusterSnapshot, nowMs: number): readonly AttentionItem[] {
  const { workflows = [], queues = [], pools = [], schedules = [], templates = [] } = snapshot;
  const runsIn = Map.groupBy(workflows, ({ namespace }) => namespace);
  const queuesIn = Map.groupBy(queues, ({ namespace }) => namespace);
  const schedulesIn = Map.groupBy(schedules, ({ metadata }) => metadata.namespace);
  const templatesIn = Map.groupBy(templates, ({ metadata }) => metadata.namespace);
  const keys = [runsIn, queuesIn, schedulesIn, templatesIn].flatMap((each) => [...each.keys()]);
  const all = [...new Set([...keys, ...pools.map(({ namespace }) => namespace)])].sort().flatMap((namespace) => {
    const rows = runsIn.get(namespace) ?? [];
    const runs = rows.filter(({ state }) => state !== 'Succeeded').map(toObservedRun);
    const seen = {
      ...diagnosisContextIn(namespace, snapshot),
      runs,
      schedules: schedulesIn.get(namespace),
      templates: templatesIn.get(namespace),
    };
    const found = findTroubles(seen).filter(({ level, why }) => level !== 'Warning' || urgentWarnings.has(why.cause));
    const runsByName = new Map(rows.map((row) => [row.name, row]));
    return withFailedRuns(found, rows.filter(hasFailed).map(outcomeOf), nowMs).map((finding) => {
      const queue =
        finding.kind === 'TaskQueue' ? queuesIn.get(namespace)?.find(({ name }) => name === finding.name) : undefined;
      return entryOf(finding, namespace, runsByName, queue?.oldestSince);
    });
  });
  return [...all.sort((a, b) => rankOf(a) - rankOf(b)), ...queues.flatMap(deadLetterEntriesOf)];
}

function toObservedRun({ name, namespace, state, why, causes, isHeldUp, heldIn }: WorkflowRow): ObservedRun {
  return {
    metadata: { name, namespace },
    state,
    why: { sentence: why ?? stateStyleOf(state).word },
    causes,
    isHeldUp,
    heldIn,
  };
}

function outcomeOf(row: WorkflowRow): RunOutcome {
  const { name, state, labels, finishedAt, createdAt } = row;
  return { name, state, labels, why: toObservedRun(row).why, atMs: parseTimestamp(finishedAt ?? createdAt) ?? 0 };
}

function entryOf(
  finding: Finding,
  namespace: string,
  runsByName: ReadonlyMap<string, WorkflowRow>,
  since: string | undefined,
): AttentionItem {
  const { root, why, level, sufferers } = finding;
  const runOf = ({ kind, name }: Subject) => (kind === 'Workflow' ? runsByName.get(name) : undefined);
  const run = runOf(finding);
  return {
    ...objectLinkOf(finding, namespace, run),
    key: `${namespace} ${root}`,
    namespace,
    state: (run && displayStateOf(run)) ?? (level === 'Chosen' ? 'Paused' : 'InTrouble'),
    why: sanitiseWhy(why),
    since: run === undefined ? since : (run.finishedAt ?? run.startedAt ?? run.createdAt),
    sufferers: sufferers.map((subject) => objectLinkOf(subject, namespace, runOf(subject))),
  };
}

/**
 * The sort order: causes that block other objects, blocked runs, then failed runs. Runs that wait for capacity in the
 * operator come last, because that resolves itself.
 */
function rankOf({ kind, state }: AttentionItem): number {
  if (kind !== 'Workflow') return 0;
  if (state === 'OperatorFull') return 3;
  return runCategoryOf({ state }) === 'failed' ? 2 : 1;
}

const linkBuilders: Readonly<
  Record<ResourceKind, readonly [string, (at: { namespace: string; name: string }) => string]>
> = {
  WorkerPool: ['Pool', (at) => pageHref('pool', at)],
  TaskQueue: ['Queue', (at) => pageHref('queue', at)],
  WorkflowTemplate: ['Template', (at) => pageHref('template', at)],
  CronWorkflow: ['Schedule', () => pageHref('schedules', {})],
  Workflow: ['Workflow', (at) => pageHref('workflow', at)],
};

function objectLinkOf({ kind, name }: Subject, namespace: string, run: WorkflowRow | undefined): ObjectLink {
  const [kindLabel, hrefOf] = linkBuilders[kind];
  return {
    kind: kindLabel,
    name,
    href: hrefOf({ namespace, name }),
    ...defined({ heading: run && headingOf(name, run) }),
  };
}

/** A dead letter stays until somebody sends it again or drops it. */
function deadLetterEntriesOf({ namespace, name, dead = 0 }: QueueRow): readonly AttentionItem[] {
  if (dead === 0) return [];
  const sentence = `TaskQueue ${name} has ${pluralize(dead, 'dead letter')} to send again or drop`;
  const why = { sentence, command: pluginCommand('dead list', { namespace, name }) };
  const link = objectLinkOf({ kind: 'TaskQueue', name }, namespace, undefined);
  return [
    { ...link, key: `${namespace} dead ${name}`, namespace, state: 'Failed', why, since: undefined, sufferers: [] },
  ];
}
