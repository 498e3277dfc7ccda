// The program of the child processes of `driver-process.ts`. It calls NVIDIA's driver libraries, CUDA and NVML, as
// `python/arpeggio_launcher/gpus/driver.py` does. Neither call creates a CUDA context, so neither takes GPU memory.
import { DynamicLibrary, toString as stringAt } from 'node:ffi';
import { defined } from '#core/base/defined.ts';
import type { GpuReport } from '#core/pools/gpu-report.ts';
import { compareRuntimes } from './cuda-runtimes.ts';
import type { DriverCall, NvmlDevice, NvmlReading } from './driver-process.ts';

const CUDA_ERROR_NO_DEVICE = 100;
// From nvml.h.
const NVML_ERROR_FUNCTION_NOT_FOUND = 13;
const NVML_ERROR_GPU_IS_LOST = 15;
const NVML_ERROR_RESET_REQUIRED = 16;
const NVML_TEMPERATURE_GPU = 0;
// From the headers of Linux.
const PR_SET_PDEATHSIG = 1;
const SIGKILL = 9;
const RLIMIT_CORE = 4;

/** A number is passed as an `int`, and everything else as a pointer. */
type Argument = number | bigint | Uint32Array | BigUint64Array | null;

function call(library: DynamicLibrary, name: string, ...args: Argument[]): number {
  const types = args.map((each) => (typeof each === 'number' ? 'int32' : 'pointer'));
  return library.getFunction(name, { arguments: types, return: 'int32' })(...args);
}

function loadError(error: unknown): string {
  return (error as Error).message.replace('dlopen failed: ', '');
}

function checkCuda(): GpuReport {
  let cuda: DynamicLibrary;
  try {
    cuda = new DynamicLibrary('libcuda.so.1');
  } catch (error) {
    return { reason: 'DriverMissing', error: loadError(error) };
  }
  const count = new Uint32Array(1);
  // That of the loaded library, which a forward-compatibility package makes newer than the node's.
  const version = new Uint32Array(1);
  const code =
    call(cuda, 'cuInit', 0) || call(cuda, 'cuDeviceGetCount', count) || call(cuda, 'cuDriverGetVersion', version);
  if (code !== 0) {
    const reason = code === CUDA_ERROR_NO_DEVICE ? 'DevicesMissing' : 'DriverFailed';
    return { reason, error: `CUDA returned ${cudaErrorName(cuda, code)} (${code})` };
  }
  const devices = Number(count[0]);
  if (devices < expectedCount())
    return { reason: 'DevicesMissing', error: `CUDA shows ${devices} of ${expectedCount()} GPUs` };
  return { reason: 'Verified', devices, ...compareRuntimes(Number(version[0])) };
}

/** CUDA's stub library names no error. */
function cudaErrorName(cuda: DynamicLibrary, code: number): string {
  const name = new BigUint64Array(1);
  if (hasSymbol(cuda, 'cuGetErrorName')) call(cuda, 'cuGetErrorName', code, name);
  return stringAt(name[0] ?? 0n) ?? 'error';
}

function hasSymbol(library: DynamicLibrary, name: string): boolean {
  try {
    library.getSymbol(name);
    return true;
  } catch {
    return false;
  }
}

/** `accelerator.count` is no measure: several time slices may be one GPU, and CUDA shows only one MIG device. */
function expectedCount(): number {
  const { NVIDIA_VISIBLE_DEVICES = '', CUDA_VISIBLE_DEVICES } = process.env;
  const allocated = new Set(NVIDIA_VISIBLE_DEVICES.split(',').filter((name) => name.startsWith('GPU-')));
  return CUDA_VISIBLE_DEVICES === undefined ? Math.max(1, allocated.size) : 1;
}

class NvmlError extends Error {
  code = 0;
}

class Nvml {
  readonly #library = new DynamicLibrary('libnvidia-ml.so.1');

  constructor() {
    this.#require('nvmlInit_v2');
  }

  *devices(): Generator<NvmlDevice> {
    const count = new Uint32Array(1);
    this.#require('nvmlDeviceGetCount_v2', count);
    for (let index = 0; index < Number(count[0]); index += 1) {
      const handle = new BigUint64Array(1);
      this.#require('nvmlDeviceGetHandleByIndex_v2', index, handle);
      const gpu = handle[0] ?? 0n;
      // On a GPU that needs a reset, the other queries may only be unsupported.
      this.#try('nvmlDeviceGetTemperature', gpu, NVML_TEMPERATURE_GPU, new Uint32Array(1));
      const mode = new Uint32Array(1);
      if (this.#try('nvmlDeviceGetMigMode', gpu, mode, new Uint32Array(1)) === 0 && mode[0] !== 0) {
        yield* this.#migDevices(gpu);
        continue;
      }
      const rates = new Uint32Array(2);
      const percent = this.#try('nvmlDeviceGetUtilizationRates', gpu, rates) === 0 ? rates[0] : undefined;
      yield { ...this.#describe(gpu), ...defined({ percent }) };
    }
  }

  *#migDevices(gpu: bigint): Generator<NvmlDevice> {
    const count = new Uint32Array(1);
    this.#try('nvmlDeviceGetMaxMigDeviceCount', gpu, count);
    for (let index = 0; index < Number(count[0]); index += 1) {
      const handle = new BigUint64Array(1);
      if (this.#try('nvmlDeviceGetMigDeviceHandleByIndex', gpu, index, handle) === 0)
        yield { ...this.#describe(handle[0] ?? 0n), isMig: true };
    }
  }

  #describe(device: bigint): NvmlDevice {
    // NVML responds to a list without entries with the size that it needs.
    const processes = new Uint32Array(1);
    this.#try('nvmlDeviceGetComputeRunningProcesses_v3', device, processes, null);
    return { processes: Number(processes[0]), ...defined({ bytes: this.#usedBytes(device) }) };
  }

  /** The first version also counts what the driver reserves for itself. */
  #usedBytes(device: bigint): number | undefined {
    // Version, total, reserved, free and used. The first version has total, free and used.
    const memory = new BigUint64Array(5);
    memory[0] = BigInt(memory.byteLength | (2 << 24));
    if (this.#try('nvmlDeviceGetMemoryInfo_v2', device, memory) === 0) return Number(memory[4]);
    return this.#try('nvmlDeviceGetMemoryInfo', device, memory) === 0 ? Number(memory[2]) : undefined;
  }

  /** Returns NVML's code, because devices and drivers differ in what they support. Throws for a lost GPU. */
  #try(name: string, ...args: Argument[]): number {
    const code = hasSymbol(this.#library, name) ? call(this.#library, name, ...args) : NVML_ERROR_FUNCTION_NOT_FOUND;
    if (isLoss(code)) throw this.#error(name, code);
    return code;
  }

  #require(name: string, ...args: Argument[]): void {
    const code = this.#try(name, ...args);
    if (code !== 0) throw this.#error(name, code);
  }

  #error(name: string, code: number): NvmlError {
    const text = this.#library.getFunction('nvmlErrorString', { arguments: ['int32'], return: 'pointer' })(code);
    return Object.assign(new NvmlError(`${name} returned ${stringAt(text)} (${code})`), { code });
  }
}

function isLoss(code: number): boolean {
  return code === NVML_ERROR_GPU_IS_LOST || code === NVML_ERROR_RESET_REQUIRED;
}

let nvml: Nvml | undefined;

function readNvml(): NvmlReading {
  try {
    return { devices: (nvml ??= new Nvml()).devices().toArray() };
  } catch (error) {
    if (!(error instanceof NvmlError)) return { error: loadError(error) };
    return { error: error.message, code: error.code, isLoss: isLoss(error.code) };
  }
}

const libc = new DynamicLibrary(null);
// A process that hangs in the driver would not notice that the worker has gone.
call(libc, 'prctl', PR_SET_PDEATHSIG, SIGKILL);
// A driver that crashes at every reading would fill the disk.
call(libc, 'setrlimit', RLIMIT_CORE, new BigUint64Array(2));
process.on('message', (name: DriverCall) => process.send?.({ checkCuda, readNvml }[name]()));
