// Computes the "Needs attention" list of the overview page, and its badge in the menu. It applies the checks of
// `kubectl arpeggio doctor` to the live lists, and yields one entry for each root cause.
import type { ResourceKind } from '#core/resources/api-group.ts';
import { hasFailed, withFailedRuns, type RunOutcome } from '#core/why/failed-runs.ts';
import { findTroubles, type Finding, type NamespaceSeen, type Subject } from '#core/why/troubles.ts';
import type { RunSeen, Why } from '#core/why/why.ts';
import type { WorkflowRow } from '../../messages.ts';
import { addressOf } from '../address/routes.ts';
import { shownState, signOf } from '../text/state-signs.ts';
import { timeOf } from '../text/time-words.ts';
import { shown, surroundingsIn } from './causes.ts';
import type { Lists } from './row-store.ts';
import { standingOf } from './workflow-filter.ts';

/** A link to an object. */
export interface Mention {
  readonly kind: string;
  readonly name: string;
  readonly href: string;
}

/** One root cause that blocks work, or a run that failed. */
export interface Attention extends Mention {
  readonly key: string;
  /** The state whose icon the entry shows. */
  readonly state: string;
  readonly namespace: string;
  readonly why: Why;
  readonly since: string | undefined;
  /** The other objects that the cause affects. */
  readonly sufferers: readonly Mention[];
}

type Known = Lists & Pick<NamespaceSeen, 'schedules' | 'templates'>;

/** The problems that `kubectl arpeggio doctor` would report, followed by the runs that failed in the last day. */
export function attentionOf(known: Known, nowMs: number): readonly Attention[] {
  const { workflows = [], queues = [], pools = [], schedules = [], templates = [] } = known;
  const runsIn = Map.groupBy(workflows, ({ namespace }) => namespace);
  const queuesIn = Map.groupBy(queues, ({ namespace }) => namespace);
  const schedulesIn = Map.groupBy(schedules, ({ metadata }) => metadata.namespace);
  const templatesIn = Map.groupBy(templates, ({ metadata }) => metadata.namespace);
  const keys = [runsIn, queuesIn, schedulesIn, templatesIn].flatMap((each) => [...each.keys()]);
  const all = [...new Set([...keys, ...pools.map(({ namespace }) => namespace)])].sort().flatMap((namespace) => {
    const rows = runsIn.get(namespace) ?? [];
    const runs = rows.filter(({ state }) => state !== 'Succeeded').map(runSeen);
    const seen = {
      ...surroundingsIn(namespace, known),
      runs,
      schedules: schedulesIn.get(namespace),
      templates: templatesIn.get(namespace),
    };
    // Warnings are omitted, except for a nearly full Redis, which becomes an outage if nobody acts.
    const found = findTroubles(seen).filter(({ level, why }) => level !== 'Warning' || why.cause === 'RedisNearlyFull');
    const named = new Map(rows.map((row) => [row.name, row]));
    return withFailedRuns(found, rows.filter(hasFailed).map(outcomeOf), nowMs).map((finding) => {
      const run = finding.kind === 'Workflow' ? named.get(finding.name) : undefined;
      const queue =
        finding.kind === 'TaskQueue' ? queuesIn.get(namespace)?.find(({ name }) => name === finding.name) : undefined;
      return entryOf(finding, namespace, run, queue?.oldestSince);
    });
  });
  return all.sort((a, b) => rankOf(a) - rankOf(b));
}

function runSeen({ name, namespace, state, why, isHeldUp, heldIn }: WorkflowRow): RunSeen {
  return { metadata: { name, namespace }, state, why: { sentence: why ?? signOf(state).word }, isHeldUp, heldIn };
}

function outcomeOf(row: WorkflowRow): RunOutcome {
  const { name, state, labels, finishedAt, createdAt } = row;
  return { name, state, labels, why: runSeen(row).why, atMs: timeOf(finishedAt ?? createdAt) ?? 0 };
}

function entryOf(
  finding: Finding,
  namespace: string,
  run: WorkflowRow | undefined,
  since: string | undefined,
): Attention {
  const { root, why, level, sufferers } = finding;
  return {
    ...mentionOf(finding, namespace),
    key: `${namespace} ${root}`,
    namespace,
    state: (run && shownState(run)) ?? (level === 'Chosen' ? 'Paused' : 'InTrouble'),
    why: shown(why),
    since: run === undefined ? since : (run.finishedAt ?? run.startedAt ?? run.createdAt),
    sufferers: sufferers.map((subject) => mentionOf(subject, namespace)),
  };
}

/**
 * The sort order: causes that block other objects, blocked runs, then failed runs. Runs that wait for capacity in the
 * operator come last, because that resolves itself.
 */
function rankOf({ kind, state }: Attention): number {
  if (kind !== 'Workflow') return 0;
  if (state === 'OperatorFull') return 3;
  return standingOf({ state }) === 'failed' ? 2 : 1;
}

const mentions: Readonly<Record<ResourceKind, readonly [string, (at: { namespace: string; name: string }) => string]>> =
  {
    WorkerPool: ['Pool', (at) => addressOf('pool', at)],
    TaskQueue: ['Queue', (at) => addressOf('queue', at)],
    WorkflowTemplate: ['Template', (at) => addressOf('template', at)],
    CronWorkflow: ['Schedule', () => addressOf('schedules', {})],
    Workflow: ['Workflow', (at) => addressOf('workflow', at)],
  };

function mentionOf({ kind, name }: Subject, namespace: string): Mention {
  const [word, hrefOf] = mentions[kind];
  return { kind: word, name, href: hrefOf({ namespace, name }) };
}
