// Estimates each queue's arrival rate, departure rate and oldest wait from successive readings of its depth, for the
// status of TaskQueues. The estimates are withheld while external workers consume from the queue, because their tasks
// are not counted.
import { Listeners } from '#core/base/listeners.ts';
import { defined } from '#core/base/defined.ts';
import {
  recordFlowReading,
  ratesOf,
  takenRateOf,
  oldestWaitingSince,
  type QueueFlow,
} from '#core/queues/traffic/queue-flow.ts';
import { connectionKeyOf, type ConnectionRef } from '../../connections/connection-state.ts';
import type { Depths } from './depths.ts';
import type { DepthReading } from './depth-reading.ts';

/**
 * How long the counts of a queue are distrusted after an external worker was seen. Such a worker takes tasks that
 * nobody counts, and may hold none at the time of a reading.
 */
const DISTRUST_COUNTS_MS = 60_000;
/**
 * How many consecutive readings must show more consumers than pool workers before an external worker is assumed. A
 * pool's worker may subscribe a moment before it reports that it is online.
 */
const MAX_SURPLUS_READINGS = 8;

export interface QueueFlowsOptions {
  readonly depths: Pick<Depths, 'subscribe'>;
  /** How many workers of WorkerPools are online, by queue. */
  readonly workersOf: (ref: ConnectionRef, reading: DepthReading) => ReadonlyMap<string, number>;
  /** A monotonic clock, in milliseconds. */
  readonly nowMs: () => number;
}

/** The statistics that are reported for a queue. Unknown fields are absent. */
export interface QueueFlowStats {
  readonly workers?: number;
  /** Tasks per second. */
  readonly rates?: { readonly in: number; readonly out: number };
  /** The part of `rates.out` that workers took. Absent if they took all of it. */
  readonly takenRate?: number;
  /** A lower bound on how long the oldest waiting task has waited. */
  readonly oldestWaitMs?: number;
}

interface TrackedQueue {
  readonly workers: number;
  readonly flow?: QueueFlow;
  readonly surplusReadings: number;
  readonly doubtUntilMs: number;
}

type Listener = (change: { readonly ref: ConnectionRef; readonly queues: ReadonlySet<string> }) => void;

/** Tracks the rates at which tasks enter and leave each queue. */
export class QueueFlows {
  readonly #options: QueueFlowsOptions;
  readonly #connections = new Map<string, ReadonlyMap<string, TrackedQueue>>();
  readonly #listeners = new Listeners<Parameters<Listener>>();
  readonly #unsubscribe: () => void;

  constructor(options: QueueFlowsOptions) {
    this.#options = options;
    this.#unsubscribe = options.depths.subscribe(({ ref, reading }) => {
      // The next reading may come from another server.
      if (reading === undefined) this.#connections.delete(connectionKeyOf(ref));
      else this.#onReading(ref, reading);
    });
  }

  get(ref: ConnectionRef, queue: string): QueueFlowStats {
    const watched = this.#connections.get(connectionKeyOf(ref))?.get(queue);
    if (watched === undefined) return {};
    const { workers, flow } = watched;
    if (flow === undefined) return { workers };
    const rates = ratesOf(flow);
    const sinceMs = oldestWaitingSince(flow);
    return {
      workers,
      ...(rates === undefined ? {} : { rates }),
      ...defined({ takenRate: takenRateOf(flow) }),
      ...(sinceMs === undefined ? {} : { oldestWaitMs: this.#options.nowMs() - sinceMs }),
    };
  }

  /** Calls the listener when the number of workers of some queues changes. */
  subscribe(listener: Listener): () => void {
    return this.#listeners.add(listener);
  }

  close(): void {
    this.#unsubscribe();
    this.#listeners.clear();
    this.#connections.clear();
  }

  #onReading(ref: ConnectionRef, reading: DepthReading): void {
    const key = connectionKeyOf(ref);
    const before = this.#connections.get(key);
    const workers = this.#options.workersOf(ref, reading);
    const next = new Map<string, TrackedQueue>();
    for (const queue of reading.waiting.keys())
      next.set(queue, this.#track(queue, before?.get(queue), { reading, workers: workers.get(queue) ?? 0 }));
    this.#connections.set(key, next);
    const queues = new Set(
      [...next].flatMap(([queue, each]) => (each.workers === before?.get(queue)?.workers ? [] : queue)),
    );
    if (queues.size > 0) this.#listeners.notify({ ref, queues });
  }

  #track(queue: string, before: TrackedQueue = untracked, { reading, workers }: QueueSample): TrackedQueue {
    const atMs = this.#options.nowMs();
    const hasSurplus = (reading.listeners?.get(queue) ?? 0) > workers;
    const surplusReadings = hasSurplus ? before.surplusReadings + 1 : 0;
    const isDoubtful = surplusReadings >= MAX_SURPLUS_READINGS || reading.servedElsewhere?.has(queue) === true;
    const doubtUntilMs = isDoubtful ? atMs + DISTRUST_COUNTS_MS : before.doubtUntilMs;
    const counts = doubtUntilMs > atMs ? undefined : countsOf(queue, reading);
    const flow = counts === undefined ? undefined : recordFlowReading(before.flow, { atMs, ...counts });
    return { workers, surplusReadings, doubtUntilMs, ...defined({ flow }) };
  }
}

interface QueueSample {
  readonly reading: DepthReading;
  readonly workers: number;
}

const untracked: TrackedQueue = { workers: 0, surplusReadings: 0, doubtUntilMs: -Infinity };

function countsOf(
  queue: string,
  { waiting, held, takenEver }: DepthReading,
): { readonly waiting: number; readonly taken: number } | undefined {
  const [sent, due, taken] = [waiting, held, takenEver].map((each) => each?.get(queue));
  if (sent === undefined || due === undefined || taken === undefined) return undefined;
  return { waiting: sent + due, taken };
}
