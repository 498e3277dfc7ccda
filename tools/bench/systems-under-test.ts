// Owns the systems that the benchmark measures: Arpeggio, the baseline commit and the peers. Each starts with its own
// Redis when a row first needs it, and is idle while the others are measured.
import { setTimeout as sleep } from 'node:timers/promises';
import { errorText } from '#core/base/error-text.ts';
import { clusterProcesses } from '../cluster/processes.ts';
import type { BenchOptions } from './bench-options.ts';
import { startBench, type Bench } from './bench.ts';
import { peerKinds } from './peers.ts';
import { cpuSeconds } from './process-usage.ts';
import { progress } from './progress.ts';
import { startBenchRedis } from './round-trip.ts';
import type { PeerName, Peers } from './row.ts';
import { waitMs } from './size.ts';

const SAMPLE_INTERVAL_MS = 200;
/** When idle, the operator, the worker and Kubernetes together use about half of this fraction of a core. */
const QUIET_CORE_FRACTION = 0.2;
const SETTLE_TIMEOUT_MS = 10_000;
/**
 * An operator that was idle after its start runs a large map more slowly. Arpeggio's is idle while the baseline starts,
 * so the baseline waits about as long before it is measured.
 */
const BASELINE_IDLE_MS = 20_000;

export class SystemsUnderTest {
  readonly #options: BenchOptions;
  readonly #undo: (() => Promise<void>)[] = [];
  readonly #peers = new Map<PeerName, unknown>();
  readonly #baselineOptions: BenchOptions | undefined;
  #bench: Bench | undefined;
  #baseline: Bench | undefined;

  constructor(options: BenchOptions, baselineOptions: BenchOptions | undefined) {
    this.#options = options;
    this.#baselineOptions = baselineOptions;
  }

  async bench(): Promise<Bench> {
    return (this.#bench ??= await this.#start(startBench));
  }

  /** The commit of `--against`, if there is one. */
  async baseline(): Promise<Bench | undefined> {
    if (this.#baselineOptions === undefined || this.#baseline !== undefined) return this.#baseline;
    this.#baseline = await this.#start(startBench, this.#baselineOptions);
    await sleep(waitMs(this.#options, BASELINE_IDLE_MS));
    return this.#baseline;
  }

  async peer<Name extends PeerName>(name: Name): Promise<Peers[Name]> {
    if (!this.#peers.has(name)) {
      progress(`starting ${name}`);
      this.#peers.set(name, await this.#start<Peers[Name]>(peerKinds[name].start));
    }
    return this.#peers.get(name) as Peers[Name];
  }

  /**
   * Waits until Arpeggio is idle. It keeps working after a run has ended, for example to aggregate attempt events, and
   * that must not slow a peer down.
   */
  async settle(): Promise<void> {
    const benches = [this.#bench, this.#baseline].filter((bench) => bench !== undefined);
    if (benches.length === 0) return;
    const pids = benches.flatMap(({ operatorPid, workerPid, cluster }) => [
      operatorPid,
      workerPid,
      ...clusterProcesses(cluster.folder).map(({ pid }) => pid),
    ]);
    const used = (): number => pids.reduce((sum, pid) => sum + cpuSeconds(pid), 0);
    for (
      let leftMs = waitMs(this.#options, SETTLE_TIMEOUT_MS);
      leftMs > SAMPLE_INTERVAL_MS;
      leftMs -= SAMPLE_INTERVAL_MS
    ) {
      const before = used();
      await sleep(SAMPLE_INTERVAL_MS);
      if (used() - before < (benches.length * QUIET_CORE_FRACTION * SAMPLE_INTERVAL_MS) / 1000) return;
    }
  }

  async stop(): Promise<void> {
    for (const step of this.#undo.splice(0).reverse())
      await step().catch((error: unknown) => progress(`could not stop something: ${errorText(error)}`));
  }

  async #start<T extends { stop(): Promise<void> }>(
    start: (options: BenchOptions, redisUrl: string) => Promise<T>,
    options = this.#options,
  ): Promise<T> {
    const redis = await startBenchRedis(options);
    this.#undo.push(() => redis.stop());
    const started = await start(options, redis.url);
    this.#undo.push(() => started.stop());
    return started;
  }
}
