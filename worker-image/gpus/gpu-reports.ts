// Checks the GPUs of a TypeScript worker, and then samples them until one is lost. It follows the rules of
// `python/arpeggio_launcher/gpus/monitor.py`.
import { setTimeout as sleep } from 'node:timers/promises';
import { defined } from '#core/base/defined.ts';
import { gpuTimes, type GpuReport, type GpuSettings } from '#core/pools/gpu-report.ts';
import type { GpuSample } from '#core/pools/gpu-use.ts';
import { driverEnvironment } from './driver-library.ts';
import { DriverProcess, type NvmlDevice, type NvmlReading } from './driver-process.ts';

export type GpuReading = Omit<GpuSample, 'attempts'>;

export interface GpuUpdate {
  readonly report: GpuReport;
  /** Only if the GPUs are this pod's alone. */
  readonly reading?: GpuReading;
}

const NVML_ERROR_UNKNOWN = 999;
/** Then a new process starts NVML. Only that fails when a container has lost the permission to open its devices. */
const READINGS_PER_PROCESS = 30;

export class GpuReports {
  readonly #settings: GpuSettings & Record<keyof typeof gpuTimes, number>;
  /** Read before the task modules load, which may change it. */
  readonly #env = driverEnvironment();
  /** As in the first reading, which precedes the first task. */
  #devices = 0;
  #isShared = process.env['CUDA_MPS_PIPE_DIRECTORY'] !== undefined;
  #hasReported = false;
  /** How many devices had a utilization when CUDA last started. */
  #measured = 0;

  constructor(settings: GpuSettings) {
    this.#settings = { ...gpuTimes, ...settings };
  }

  /** Never ends. It pauses between two updates. */
  async *updates(): AsyncGenerator<GpuUpdate, never> {
    let loss: string | undefined;
    for (;;) {
      const report = await this.#checkCuda();
      if (report.reason === 'Verified') loss = yield* this.#sampleUntilLost(report);
      // CUDA does not say that a GPU has fallen off the bus.
      else if (findsNoDevice(report)) loss ??= this.#lossIn(await this.#readOnce());
      yield { report: loss === undefined ? report : { reason: 'GpuLost', error: loss } };
      this.#hasReported = true;
      await sleep(this.#settings.retryMs);
    }
  }

  /** A loss counts when two processes in a row have seen it. A hang or a crash only leaves the use unknown. */
  async *#sampleUntilLost(report: GpuReport): AsyncGenerator<GpuUpdate, string> {
    const { sampleMs, retryMs } = this.#settings;
    let hasSeenLoss = false;
    for (;;) {
      using nvml = this.#newProcess();
      for (let count = 0; count < READINGS_PER_PROCESS; count += 1) {
        const reading = await this.#read(nvml);
        const loss = await this.#findLoss(reading);
        if (loss !== undefined && hasSeenLoss) return loss;
        hasSeenLoss = loss !== undefined;
        if (!hasSeenLoss) yield this.#updateOf(report, reading);
        await sleep(hasSeenLoss || reading.devices ? sampleMs : retryMs);
        if (hasSeenLoss || !reading.devices) break;
      }
    }
  }

  #lossIn({ devices, error, code, isLoss }: NvmlReading): string | undefined {
    if (isLoss === true || (code === NVML_ERROR_UNKNOWN && this.#devices > 0)) return error;
    if (devices && devices.length < this.#devices) return `NVML shows ${devices.length} of ${this.#devices} GPUs`;
    return undefined;
  }

  /** After a fault of its firmware, a GPU may stay listed, and only its utilization disappears. CUDA then knows. */
  async #findLoss(reading: NvmlReading): Promise<string | undefined> {
    const loss = this.#lossIn(reading);
    if (loss !== undefined || !reading.devices) return loss;
    const measured = reading.devices.filter(({ percent }) => percent !== undefined).length;
    const report = measured < this.#measured ? await this.#checkCuda() : undefined;
    if (report && findsNoDevice(report)) return report.error;
    this.#measured = measured;
    return undefined;
  }

  #updateOf(checked: GpuReport, { devices = [] }: NvmlReading): GpuUpdate {
    const isFirst = !this.#hasReported;
    this.#hasReported = true;
    if (devices.length === 0) return { report: { ...checked, unmeasured: 'NoReading' } };
    if (this.#devices === 0) {
      this.#devices = devices.length;
      const hasNeighbours = isFirst && devices.some(({ processes }) => processes > 0);
      this.#isShared ||= hasNeighbours || devices.length < this.#settings.count;
    }
    const report = { ...checked, devices: devices.length };
    if (this.#isShared) return { report: { ...report, unmeasured: 'Shared' } };
    const reading = { ms: this.#settings.sampleMs * devices.length, ...figuresOf(devices) };
    if (reading.percent !== undefined) return { report, reading };
    return { report: { ...report, unmeasured: devices.some(({ isMig }) => isMig) ? 'Mig' : 'NoReading' }, reading };
  }

  async #checkCuda(): Promise<GpuReport> {
    using cuda = this.#newProcess();
    return await cuda.ask('checkCuda');
  }

  async #readOnce(): Promise<NvmlReading> {
    using nvml = this.#newProcess();
    return await this.#read(nvml);
  }

  async #read(nvml: DriverProcess): Promise<NvmlReading> {
    const answer = await nvml.ask('readNvml');
    return 'reason' in answer ? {} : answer;
  }

  #newProcess(): DriverProcess {
    return new DriverProcess(this.#env, this.#settings.timeoutMs);
  }
}

function findsNoDevice({ reason }: GpuReport): boolean {
  return reason === 'DevicesMissing' || reason === 'DriverFailed';
}

function figuresOf(devices: readonly NvmlDevice[]): Omit<GpuReading, 'ms'> {
  const percents = devices.flatMap(({ percent }) => percent ?? []);
  const sizes = devices.flatMap(({ bytes }) => bytes ?? []);
  return defined({
    percent: percents.length < devices.length ? undefined : percents.reduce((sum, each) => sum + each) / devices.length,
    bytes: sizes.length < devices.length ? undefined : Math.max(...sizes),
  });
}
