// Divides the work of queues among the worker pools that serve them, so that pools with a common queue do not all scale
// up for the same tasks. Work fills the pools in order of preference, and spills over from a pool that is full or whose
// pods cannot run.
import { type Demand, sumDemand } from './demand.ts';

/** The facts about a pool that matter when work is divided. */
export interface PoolCapacity {
  readonly key: string;
  /** The broker's names of the queues that it serves. */
  readonly queues: readonly string[];
  /** How many tasks it can serve at its maximum size: replicas × slots × tasks per slot. */
  readonly capacity: number;
  /** Present while something prevents its pods from running. */
  readonly stuck?: StuckCapacity | undefined;
}

/** The capacity, in tasks, of a pool whose additional pods cannot run. */
export interface StuckCapacity {
  /** The tasks that its running pods can serve. */
  readonly running: number;
  /**
   * The tasks that its requested pods could serve. It requests at least one pod, which reveals when pods can run again.
   */
  readonly requested: number;
}

/** The work of one queue, and the pools that have already claimed some of it. */
export interface QueueLoad {
  readonly waiting: number;
  readonly held: number;
  /**
   * The number of claimed messages, by the key of the pool that has them. Those of unknown workers are under the empty
   * key.
   */
  readonly inFlight: ReadonlyMap<string, number>;
}

type Loads = ReadonlyMap<string, QueueLoad>;
type Leftover = Map<string, { waiting: number; held: number }>;

/**
 * Returns the demand of each pool. `pools` must be in order of preference. Claimed messages belong to the pool that has
 * them. Waiting work goes to the first pool up to its capacity, and the remainder to the next. Work that exceeds all
 * capacity goes to the last pool that can run pods, whose status can then report it.
 *
 * A stuck pool gets what its running pods can do. It also keeps demand for the pods that it has requested, although
 * other pools get that work too. The demand of a pool is undefined if the load of one of its queues is unknown.
 */
export function divideDemand(pools: readonly PoolCapacity[], loads: Loads): ReadonlyMap<string, Demand | undefined> {
  const left: Leftover = new Map([...loads].map(([queue, { waiting, held }]) => [queue, { waiting, held }]));
  const overflowPools = new Map([...loads.keys()].map((queue) => [queue, overflowPoolOf(queue, pools)]));
  const isOverflowPool = (pool: PoolCapacity, queue: string): boolean => overflowPools.get(queue) === pool;
  const known = pools.filter(({ queues }) => queues.every((queue) => loads.has(queue)));
  const demands = new Map(
    known.map((pool) => {
      const inFlight = pool.queues.reduce(
        (sum, queue) => sum + inFlightOf(pool, isOverflowPool(pool, queue), loads.get(queue)),
        0,
      );
      return [pool.key, takeUpTo(pool.stuck?.running ?? pool.capacity, pool.queues, { inFlight, left })];
    }),
  );
  for (const pool of known) {
    const overflowQueues = pool.queues.filter((queue) => isOverflowPool(pool, queue));
    const demand = takeRemainder(demands.get(pool.key), overflowQueues, left);
    demands.set(
      pool.key,
      pool.stuck === undefined || overflowQueues.length > 0 ? demand : keepRequestedDemand(demand, pool, loads),
    );
  }
  return new Map(pools.map(({ key }) => [key, demands.get(key)]));
}

/** Returns the pool that gets the work that exceeds the capacity of all pools. */
function overflowPoolOf(queue: string, pools: readonly PoolCapacity[]): PoolCapacity | undefined {
  const serving = pools.filter(({ queues }) => queues.includes(queue));
  return serving.findLast(({ stuck }) => stuck === undefined) ?? serving.at(-1);
}

/** The messages of unknown workers count for the overflow pool. */
function inFlightOf(pool: PoolCapacity, isOverflowPool: boolean, load: QueueLoad | undefined): number {
  const own = load?.inFlight.get(pool.key) ?? 0;
  return isOverflowPool ? own + (load?.inFlight.get('') ?? 0) : own;
}

function takeUpTo(
  capacity: number,
  queues: readonly string[],
  { inFlight, left }: { readonly inFlight: number; readonly left: Leftover },
): Demand {
  return queues.reduce<Demand>(
    (assigned, queue) => takeFrom(queue, { assigned, free: capacity - sumDemand(assigned), left }),
    {
      waiting: 0,
      held: 0,
      inFlight,
    },
  );
}

function takeRemainder(demand: Demand = none, queues: readonly string[], left: Leftover): Demand {
  return queues.reduce((sum, queue) => takeFrom(queue, { assigned: sum, free: Infinity, left }), demand);
}

const none: Demand = { waiting: 0, held: 0, inFlight: 0 };

function takeFrom(
  queue: string,
  { assigned, free, left }: { readonly assigned: Demand; readonly free: number; readonly left: Leftover },
): Demand {
  const remaining = left.get(queue) ?? { waiting: 0, held: 0 };
  const waiting = Math.min(remaining.waiting, Math.max(0, free));
  const held = Math.min(remaining.held, Math.max(0, free - waiting));
  left.set(queue, { waiting: remaining.waiting - waiting, held: remaining.held - held });
  return { ...assigned, waiting: assigned.waiting + waiting, held: assigned.held + held };
}

/**
 * Gives a stuck pool as much of the other pools' work as its requested pods could do. So it continues to request those
 * pods, and no more.
 */
function keepRequestedDemand(demand: Demand, { stuck, queues }: PoolCapacity, loads: Loads): Demand {
  const all = queues.reduce((sum, queue) => sum + (loads.get(queue)?.waiting ?? 0) + (loads.get(queue)?.held ?? 0), 0);
  const requested = Math.min(all, (stuck?.requested ?? 0) - demand.inFlight);
  return { ...demand, waiting: Math.max(demand.waiting, requested - demand.held) };
}
