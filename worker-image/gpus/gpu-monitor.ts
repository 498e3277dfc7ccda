// The worker's side of `gpu-reports.ts`: waits for the check before the tasks load, passes on reports and readings, and
// says when a required GPU is lost. `python/arpeggio_launcher/gpus/watch.py` does the same for Celery workers.
import { existsSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { unusableImageExitCode } from '#core/celery/launcher-protocol.ts';
import { gpuRefusalReason, isGpuFault, type GpuReport, type GpuSettings } from '#core/pools/gpu-report.ts';
import type { WorkerLog } from '../runtime/worker-ports.ts';
import { GpuReports, type GpuReading, type GpuUpdate } from './gpu-reports.ts';

export class GpuMonitor {
  report: GpuReport = { reason: 'Unverified' };
  /** Gets each reading that is of this pod alone. */
  onReading: ((reading: GpuReading) => void) | undefined;
  readonly #isRequired: boolean;
  readonly #updates: AsyncGenerator<GpuUpdate, never>;
  readonly #log: WorkerLog;

  constructor(settings: GpuSettings, log: WorkerLog) {
    this.#isRequired = settings.isRequired;
    this.#updates = new GpuReports(settings).updates();
    this.#log = log;
  }

  /**
   * Resolves when the worker may load its tasks. If a required check fails, the operator can learn the cause only from a
   * termination message. So the container exits once, and its next start waits until the GPUs work.
   */
  async awaitCheck(podUid: string): Promise<void> {
    const marker = join(tmpdir(), `arpeggio-${podUid}-${gpuRefusalReason}`);
    const hasReported = existsSync(marker);
    rmSync(marker, { force: true });
    await this.#receive();
    while (this.#lacksRequiredGpu()) {
      if (!hasReported && tryToWrite(marker, '')) {
        tryToWrite('/dev/termination-log', `${gpuRefusalReason}: ${this.report.reason}: ${this.report.error}`, 'r+');
        process.exit(unusableImageExitCode);
      }
      await this.#receive();
    }
  }

  /** Calls `onReport` now and after each reading. It ends once a required GPU is lost, which `hasStopped` says. */
  async follow(onReport: (report: GpuReport) => void): Promise<void> {
    while (!this.#lacksRequiredGpu()) {
      onReport(this.report);
      await this.#receive();
    }
    this.#log.warn({}, 'this pod takes no more tasks, because it has lost a GPU; delete it once its tasks have ended');
    onReport({ ...this.report, hasStopped: true });
  }

  #lacksRequiredGpu(): boolean {
    return this.#isRequired && isGpuFault(this.report.reason);
  }

  async #receive(): Promise<void> {
    const { report, reading } = (await this.#updates.next()).value;
    const { reason, error } = report;
    if (error !== undefined && error !== this.report.error)
      this.#log.warn({ reason, error }, 'the GPUs of this pod do not work');
    this.report = report;
    if (reading) this.onReading?.(reading);
  }
}

function tryToWrite(path: string, text: string, flag = 'w'): boolean {
  try {
    writeFileSync(path, text, { flag });
    return true;
  } catch {
    // Outside a pod there is no termination log, and the temporary folder may be read-only.
    return false;
  }
}
