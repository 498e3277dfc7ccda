// Manages the benchmark's operator processes, so that a row can restart the leader.
import { once } from 'node:events';
import type { BoundProcess } from '../../test/support/processes/bound-process.ts';
import type { InstalledChart } from '../../test/support/kubernetes/chart.ts';
import type { BenchOptions } from './bench-options.ts';
import { startOperatorProcess } from './programs.ts';

export class OperatorReplicas {
  readonly #start: (changes?: Partial<BenchOptions>) => Promise<BoundProcess>;
  #leader: BoundProcess;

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

  /** Resolves when the leader's process has exited. */
  async stopLeader(): Promise<void> {
    const { child } = this.#leader;
    const exited = once(child, 'exit');
    child.kill('SIGTERM');
    await exited;
  }

  /** Starts a new leader after `stopLeader`. Resolves when it has read the cluster's objects. */
  async startLeader(changes?: Partial<BenchOptions>): Promise<void> {
    this.#leader = await this.#start(changes);
  }

  async stop(): Promise<void> {
    await this.#leader.stop();
  }
}
