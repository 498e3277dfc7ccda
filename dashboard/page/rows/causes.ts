// Derives the displayed state of a queue or pool, and the diagnosis of any problem, from the live lists. It uses the
// same logic as `kubectl arpeggio why`.
import { cutText } from '#core/base/cut-text.ts';
import { plainLine } from '#core/base/plain-text.ts';
import { worstOf } from '#core/why/together.ts';
import { poolTroubles, whyPool } from '#core/why/why-pool.ts';
import { queueTroubles, whyQueue } from '#core/why/why-queue.ts';
import { conditionOf, holdsUp, type Surroundings, type Why } from '#core/why/why.ts';
import type { PoolRow, QueueRow } from '../../messages.ts';
import type { Lists } from './row-store.ts';

/** The state and diagnosis of a queue or pool. */
export interface Standing {
  /** A state name that `signOf` knows. */
  readonly state: string;
  /** What is wrong, or why tasks are waiting. Absent if neither applies. */
  readonly why?: Why | undefined;
}

type Known = Partial<Pick<Lists, 'queues' | 'pools' | 'workers'>>;

/**
 * The context for a diagnosis: the queues, pools and stopping pods of one namespace. A list that the user may not see
 * is absent.
 */
export function surroundingsIn(namespace: string, { queues, pools, workers }: Known): Surroundings {
  return {
    queues: seenOf(rowsIn(namespace, queues)),
    pools: seenOf(rowsIn(namespace, pools)),
    stoppingPods: rowsIn(namespace, workers)?.flatMap(({ name, phase }) => (phase === 'Stopping' ? [name] : [])),
  };
}

/** Lists are immutable, so each is grouped by namespace only once. */
const grouped = new WeakMap<readonly object[], ReadonlyMap<string, readonly object[]>>();

/**
 * Returns undefined instead of an empty list, because the server also sends no rows for a namespace that the user may
 * not list.
 */
function rowsIn<Row extends { readonly namespace: string }>(
  namespace: string,
  rows: readonly Row[] | undefined,
): readonly Row[] | undefined {
  if (rows === undefined) return undefined;
  const groups = grouped.get(rows) ?? Map.groupBy(rows, (row) => row.namespace);
  grouped.set(rows, groups);
  return groups.get(namespace) as readonly Row[] | undefined;
}

/** The same rows yield the same array, so that `core/why` indexes it only once. */
const seenLists = new WeakMap<readonly object[], readonly unknown[]>();

function seenOf<Seen>(rows: readonly { readonly seen: Seen }[] | undefined): readonly Seen[] | undefined {
  if (rows === undefined) return undefined;
  const list = seenLists.get(rows) ?? rows.map(({ seen }) => seen);
  seenLists.set(rows, list);
  return list as readonly Seen[];
}

export function queueStanding({ namespace, seen, isPaused, isReady }: QueueRow, { queues, pools }: Known): Standing {
  const around = surroundingsIn(namespace, { queues, pools });
  const trouble = worstOf(queueTroubles(seen, around));
  if (trouble === undefined) {
    const why = whyQueue(seen, around);
    return { state: isReady ? 'Ready' : 'Pending', why: (why.cause ?? why.others) && shown(why) };
  }
  const state = isReady ? 'InTrouble' : 'NotReady';
  return { state: isPaused ? 'Paused' : state, why: shown(whyQueue(seen, around)) };
}

const poolStates: Readonly<Record<string, string | undefined>> = {
  PoolPaused: 'Paused',
  PoolBroken: 'Stuck',
  PoolCannotGrow: 'PartlyStuck',
  PoolTooSmall: 'TooSmall',
};

export function poolStanding(row: PoolRow, { queues, pools }: Known): Standing {
  const around = surroundingsIn(row.namespace, { queues, pools });
  const why = whyPool(row.seen, around);
  if (worstOf(poolTroubles(row.seen, around)) !== undefined)
    return { state: poolStates[why.cause ?? ''] ?? 'InTrouble', why: shown(why) };
  const isOfQueue = why.cause !== undefined && why.cause !== 'PodsStarting';
  return { state: untroubledState(row, why), why: isOfQueue || why.others !== undefined ? shown(why) : undefined };
}

function untroubledState({ seen, desired }: PoolRow, why: Why): string {
  if (conditionOf(seen, 'Ready')?.status !== 'True') return 'Starting';
  if (desired !== 0) return 'Ready';
  if (why.cause === undefined) return 'Idle';
  return holdsUp(why) ? 'QueuePaused' : 'Ready';
}

const maxCharacters = 1_200;

export function shown(why: Why): Why {
  const others = why.others === undefined ? {} : { others: why.others.map(shown) };
  return { ...why, sentence: cutText(plainLine(why.sentence), maxCharacters), ...others };
}
