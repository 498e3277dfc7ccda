import type { PoolRow, QueueRow, WorkflowRow } from '../../messages.ts';
import { addressOf } from '../address/routes.ts';
import { signOf } from '../text/state-signs.ts';
import { timeOf } from '../text/time-words.ts';
import { poolStanding, queueStanding } from './causes.ts';
import type { Lists } from './row-store.ts';
import { waitingIn } from './waiting-tasks.ts';
import { standingOf } from './workflow-filter.ts';

/** Something that does not go on by itself. */
export interface Attention {
  readonly uid: string;
  /** The state whose mark it gets. */
  readonly state: string;
  readonly kind: 'Workflow' | 'Queue' | 'Pool';
  readonly name: string;
  readonly namespace: string;
  readonly why: string;
  readonly href: string;
  readonly since: string | undefined;
}

/** A failure stays on the overview for a day. */
const RECENT_MS = 24 * 3_600_000;

/**
 * What needs a person, by the conditions of the objects: first pools and queues, since workflows wait for them, then
 * workflows that wait, then those that failed within the last day.
 */
export function attentionOf(known: Lists, nowMs: number): readonly Attention[] {
  const { workflows = [], queues = [], pools = [] } = known;
  const isRecent = ({ finishedAt, createdAt }: WorkflowRow): boolean =>
    (timeOf(finishedAt ?? createdAt) ?? 0) > nowMs - RECENT_MS;
  const waiting = workflows.filter((row) => standingOf(row) === 'waiting' && row.state !== 'Suspended');
  const failed = workflows.filter((row) => standingOf(row) === 'failed' && isRecent(row));
  return [
    ...pools.flatMap((pool) => ofPool(pool, known)),
    ...queues.flatMap((queue) => ofQueue(queue, known)),
    ...waiting.filter(({ state }) => state !== 'OperatorFull').map(ofWorkflow),
    ...failed.map(ofWorkflow),
    // Thousands may wait for room, and would hide the failures.
    ...waiting.filter(({ state }) => state === 'OperatorFull').map(ofWorkflow),
  ];
}

function ofPool(row: PoolRow, known: Lists): readonly Attention[] {
  const { namespace, name, decidedAt: since } = row;
  const { state, why, needsPerson } = poolStanding(row, known);
  if (!needsPerson || why === undefined) return [];
  return [
    { ...shared(row), kind: 'Pool', state, why: why.sentence, href: addressOf('pool', { namespace, name }), since },
  ];
}

/** A broken pool has a line of its own, so its queue gets one only if tasks wait there. */
function ofQueue(row: QueueRow, known: Lists): readonly Attention[] {
  const { namespace, name, oldestSince: since } = row;
  const { state, why, needsPerson } = queueStanding(row, known);
  if (!needsPerson || why === undefined || (why.cause === 'PoolBroken' && (waitingIn(row) ?? 0) === 0)) return [];
  return [
    { ...shared(row), kind: 'Queue', state, why: why.sentence, href: addressOf('queue', { namespace, name }), since },
  ];
}

function ofWorkflow(row: WorkflowRow): Attention {
  const { namespace, name, state, why, finishedAt, startedAt, createdAt } = row;
  return {
    ...shared(row),
    kind: 'Workflow',
    state,
    why: why ?? signOf(state).word,
    href: addressOf('workflow', { namespace, name }),
    since: finishedAt ?? startedAt ?? createdAt,
  };
}

function shared({ uid, name, namespace }: { readonly uid: string; readonly name: string; readonly namespace: string }) {
  return { uid, name, namespace };
}
