// Runs the operator as a local process for the Celery endurance test, and restarts it whenever it exits, as its
// Deployment would.
import { startBoundProcess, type BoundProcess } from '../../../test/support/processes/bound-process.ts';
import type { InstalledChart } from '../../../test/support/kubernetes/chart.ts';
import { outOfClusterEnvironment } from '../../../test/support/operator.ts';
import { REPOSITORY } from '../../cluster/folders.ts';
import { saveOutput } from './process-output.ts';

export class OperatorRunner {
  readonly #chart: InstalledChart;
  readonly #logs: string | undefined;
  /** The times at which it was killed. */
  readonly deaths: number[] = [];
  #starts = 0;
  #isClosed = false;
  #operator: BoundProcess;

  /** `logs` is a folder for its complete output. If undefined, the output is discarded. */
  constructor(chart: InstalledChart, logs: string | undefined) {
    this.#chart = chart;
    this.#logs = logs;
    this.#operator = this.#start();
  }

  kill(): void {
    this.deaths.push(Date.now());
    this.#operator.child.kill('SIGKILL');
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    await this.#operator.stop(0);
  }

  #start(): BoundProcess {
    this.#starts += 1;
    const name = `operator-${String(this.#starts)}`;
    const env = {
      ...outOfClusterEnvironment(this.#chart),
      KUBECONFIG: this.#chart.kubeconfigPath,
      ARPEGGIO_POD_NAME: name,
    };
    const operator = startBoundProcess([process.execPath, 'operator/main.ts'], { cwd: REPOSITORY, env });
    saveOutput(operator, this.#logs, name);
    operator.child.once('exit', () => {
      if (!this.#isClosed) this.#operator = this.#start();
    });
    return operator;
  }
}
