// Derives the displayed state of a queue or pool, and the diagnosis of any problem, from the live lists. It uses the
// same logic as `kubectl arpeggio why`.
import { truncateText } from '#core/base/truncate.ts';
import { plainLine } from '#core/base/plain-text.ts';
import { combineSeriousTroubles } from '#core/reports/why/combine-explanations.ts';
import { poolTroubles, whyPool } from '#core/reports/why/pools/why-pool.ts';
import { queueTroubles, whyQueue } from '#core/reports/why/queues/why-queue.ts';
import { conditionOf, isBlockingCause, type WhyContext, type Why } from '#core/reports/why/why.ts';
import type { PoolRow, QueueRow } from '../../messages.ts';
import type { LiveLists } from './row-store.ts';

/** The state and diagnosis of a queue or pool. */
export interface Health {
  /** A state name that `stateStyleOf` knows. */
  readonly state: string;
  /** What is wrong, or why tasks are waiting. Absent if neither applies. */
  readonly why?: Why | undefined;
}

type ClusterLists = Partial<Pick<LiveLists, 'queues' | 'pools' | 'workers'>>;

/**
 * The context for a diagnosis: the queues, pools and stopping pods of one namespace. A list that the user may not see
 * is absent.
 */
export function diagnosisContextIn(namespace: string, { queues, pools, workers }: ClusterLists): WhyContext {
  return {
    queues: observedOf(rowsIn(namespace, queues)),
    pools: observedOf(rowsIn(namespace, pools)),
    stoppingPods: new Map(rowsIn(namespace, workers)?.map(({ name, stopDeadline }) => [name, stopDeadline])),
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

/** The same rows yield the same array, so that `core/reports/why` indexes it only once. */
const observedLists = new WeakMap<readonly object[], readonly unknown[]>();

function observedOf<Observed>(
  rows: readonly { readonly seen: Observed }[] | undefined,
): readonly Observed[] | undefined {
  if (rows === undefined) return undefined;
  const list = observedLists.get(rows) ?? rows.map(({ seen }) => seen);
  observedLists.set(rows, list);
  return list as readonly Observed[];
}

export function queueHealth({ namespace, seen, isPaused, isReady }: QueueRow, { queues, pools }: ClusterLists): Health {
  const context = diagnosisContextIn(namespace, { queues, pools });
  const trouble = combineSeriousTroubles(queueTroubles(seen, context));
  if (trouble === undefined) {
    const why = whyQueue(seen, context);
    return { state: isReady ? 'Ready' : 'Pending', why: (why.cause ?? why.others) && sanitiseWhy(why) };
  }
  const state = isReady ? 'InTrouble' : 'NotReady';
  return { state: isPaused ? 'Paused' : state, why: sanitiseWhy(whyQueue(seen, context)) };
}

const poolStates: Readonly<Record<string, string | undefined>> = {
  PoolPaused: 'Paused',
  PoolBroken: 'Stuck',
  PoolCannotGrow: 'PartlyStuck',
  PoolTooSmall: 'TooSmall',
  Burst: 'TooSmall',
};

export function poolHealth(row: PoolRow, { queues, pools }: ClusterLists): Health {
  const context = diagnosisContextIn(row.namespace, { queues, pools });
  const why = whyPool(row.seen, context);
  if (combineSeriousTroubles(poolTroubles(row.seen, context)) !== undefined)
    return { state: poolStates[why.cause ?? ''] ?? 'InTrouble', why: sanitiseWhy(why) };
  const isCausedByQueue = why.cause !== undefined && why.cause !== 'PodsStarting';
  return {
    state: healthyPoolState(row, why),
    why: isCausedByQueue || why.others !== undefined ? sanitiseWhy(why) : undefined,
  };
}

function healthyPoolState({ seen, desired }: PoolRow, why: Why): string {
  if (conditionOf(seen, 'Ready')?.status !== 'True') return 'Starting';
  if (desired !== 0) return seen.status?.readyReplicas === 0 ? 'Starting' : 'Ready';
  if (why.cause === undefined) return 'Idle';
  return isBlockingCause(why) ? 'QueuePaused' : 'Ready';
}

const maxCharacters = 1_200;

export function sanitiseWhy(why: Why): Why {
  const others = why.others === undefined ? {} : { others: why.others.map(sanitiseWhy) };
  return { ...why, sentence: truncateText(plainLine(why.sentence), maxCharacters), ...others };
}
