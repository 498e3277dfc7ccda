// Creates the operator's workflow engine with in-memory stores and broker, so that `arpeggio run` and the test APIs can
// run Workflows in one process, without Redis or a cluster.
import { defaultPayloadLimits } from '#core/base/payload-limits.ts';
import { celeryPriority } from '#core/celery/celery-priority.ts';
import type { Destination } from '#core/runs/workflow/state/destination.ts';
import type { Publication } from '#io/brokers/broker.ts';
import { MemoryBroker } from '#io/brokers/memory/memory-broker.ts';
import { MemoryChordCounter } from '#io/results/memory/memory-chord-counter.ts';
import { MemoryResultStore } from '#io/results/memory/memory-result-store.ts';
import { MemoryRunStore } from '#io/runs/memory/memory-run-store.ts';
import { MemoryJoinCounter } from '#io/values/memory/memory-join-counter.ts';
import { MemoryValueStore } from '#io/values/memory/memory-value-store.ts';
import { RunEngine } from '#operator/engine/run-engine.ts';
import type { Clock, RunLog, TaskReleases } from '#operator/engine/ports/run-ports.ts';
import { MemoryCacheStore } from '#io/cache/memory/memory-cache-store.ts';
import { emptyCache, type LocalCache } from './local-cache.ts';

export interface LocalEngineOptions {
  readonly clock: Clock;
  readonly log: RunLog;
  /** The number of tasks that the local worker runs concurrently. */
  readonly slots: number;
  /**
   * The interval at which the engine polls for changes that no notification reported. Defaults to the engine's own
   * interval.
   */
  readonly sweepIntervalMs?: number;
  /** The cache of task results. Defaults to an empty one. */
  readonly cache?: LocalCache | undefined;
  /** Identifies the code of the tasks. By default cache entries are valid for any code. */
  readonly releases?: TaskReleases | undefined;
  /** Whether a message is for a Python task. By default none is. */
  readonly isForPython?: (text: string) => boolean;
}

/** The engine of a local run, with the in-memory broker and stores that it uses. */
export interface LocalEngine {
  readonly engine: RunEngine;
  readonly store: MemoryRunStore;
  readonly broker: LocalBroker;
  readonly chords: MemoryChordCounter;
  readonly results: MemoryResultStore;
  readonly values: MemoryValueStore;
  readonly joins: MemoryJoinCounter;
}

export async function openLocalEngine(options: LocalEngineOptions): Promise<LocalEngine> {
  const { clock, log, slots, sweepIntervalMs, cache = emptyCache() } = options;
  const broker = new LocalBroker(options.isForPython);
  const results = new MemoryResultStore();
  const push = ({ queue, priority }: Destination, text: string): void =>
    void broker.publish([{ queue, priority: celeryPriority(priority), text }]);
  let tags = 0;
  const store = new MemoryRunStore({ push, nowMs: () => clock.nowMs() });
  const engine = new RunEngine({
    store,
    results,
    cache: {
      store: new MemoryCacheStore({ entries: cache.entries, nowMs: () => clock.nowMs() }),
      hasValue: (url) => Promise.resolve(cache.values.has(url.split('/').slice(-2).join('/'))),
      releases: options.releases,
    },
    broker: {
      find: (queue, ids) => broker.find(queue, ids),
      withdraw: (queue, ids) => broker.withdraw(queue, ids),
      revoke: (ids) => broker.revoke(ids),
      queryWorkers: (ids) => broker.queryWorkers(ids),
      subscribeToShutdowns: () => () => undefined,
      publish: () =>
        Promise.reject(
          new Error(
            'internal error: a local run must publish messages through its in-memory store, not through the broker',
          ),
        ),
    },
    clock,
    log,
    newTag: () => `tag-${(tags += 1)}`,
    capacityOf: () => slots,
    payloadLimits: { ...defaultPayloadLimits, byReference: 'AlsoFinal' },
    isLeading: () => true,
    pollsSignals: false,
    ...(sweepIntervalMs === undefined ? {} : { sweepIntervalMs }),
  });
  await engine.open();
  const values = new MemoryValueStore(cache.values);
  const joins = new MemoryJoinCounter(store);
  return { engine, store, broker, results, chords: new MemoryChordCounter(), values, joins };
}

/**
 * The in-memory broker of a local run. TypeScript and Python tasks may share a queue, so messages for Python go to a
 * second broker, from which the Python worker consumes.
 */
class LocalBroker extends MemoryBroker {
  readonly python = new MemoryBroker();
  readonly #isForPython: (text: string) => boolean;

  constructor(isForPython: (text: string) => boolean = () => false) {
    super();
    this.#isForPython = isForPython;
  }

  /** Returns the number of waiting messages in each queue, for both languages together. */
  depths(queues: readonly string[]): ReadonlyMap<string, number> {
    return new Map(queues.map((queue) => [queue, this.count(queue) + this.python.count(queue)]));
  }

  override publish(publications: readonly Publication[]): Promise<void> {
    const { python = [], others = [] } = Object.groupBy(publications, ({ text }) =>
      this.#isForPython(text) ? 'python' : 'others',
    );
    if (python.length > 0) void this.python.publish(python);
    return super.publish(others);
  }

  override async find(queue: string, ids: ReadonlySet<string>): Promise<ReadonlySet<string>> {
    return unionOf(await Promise.all([super.find(queue, ids), this.python.find(queue, ids)]));
  }

  override async withdraw(queue: string, ids: ReadonlySet<string>): Promise<ReadonlySet<string>> {
    return unionOf(await Promise.all([super.withdraw(queue, ids), this.python.withdraw(queue, ids)]));
  }

  override revoke(ids: ReadonlySet<string>, terminate = true): Promise<void> {
    void this.python.revoke(ids, terminate);
    return super.revoke(ids, terminate);
  }
}

function unionOf(sets: readonly ReadonlySet<string>[]): ReadonlySet<string> {
  return new Set(sets.flatMap((ids) => [...ids]));
}
