// Manages the benchmark's operator processes, so that a row can kill the leader and measure a failover or a restart.
import { once } from 'node:events';
import type { BoundProcess } from '../../test/support/processes/bound-process.ts';
import type { InstalledChart } from '../../test/support/kubernetes/chart.ts';
import type { BenchOptions } from './bench-options.ts';
import { startOperatorProcess } from './programs.ts';

/** The operator that leads, and a second one on standby where a row needs it. */
export class OperatorReplicas {
  readonly #start: (changes?: Partial<BenchOptions>) => Promise<BoundProcess>;
  #leader: BoundProcess;
  #standby: BoundProcess | undefined;

  private constructor(leader: BoundProcess, start: (changes?: Partial<BenchOptions>) => Promise<BoundProcess>) {
    this.#leader = leader;
    this.#start = start;
  }

  static async open(chart: InstalledChart, options: BenchOptions): Promise<OperatorReplicas> {
    let count = 0;
    const start = (changes?: Partial<BenchOptions>): Promise<BoundProcess> => {
      count += 1;
      return startOperatorProcess(chart, `operator-${count}`, { ...options, ...changes });
    };
    return new OperatorReplicas(await start(), start);
  }

  /** The process id of the leader. */
  get pid(): number {
    return this.#leader.pid;
  }

  /** Starts a second operator. Resolves when it has read the cluster's objects and waits for the Lease. */
  async startStandby(): Promise<void> {
    this.#standby ??= await this.#start();
  }

  /** Signals the leader, and resolves when its process has exited. The standby, if there is one, becomes the leader. */
  async stopLeader(signal: 'SIGKILL' | 'SIGTERM'): Promise<void> {
    const { child } = this.#leader;
    const exited = once(child, 'exit');
    child.kill(signal);
    await exited;
    if (this.#standby === undefined) return;
    this.#leader = this.#standby;
    this.#standby = undefined;
  }

  /** Starts a new leader after `stopLeader`. Resolves when it has read the cluster's objects. */
  async startLeader(changes?: Partial<BenchOptions>): Promise<void> {
    this.#leader = await this.#start(changes);
  }

  async stop(): Promise<void> {
    await this.#standby?.stop();
    await this.#leader.stop();
  }
}
