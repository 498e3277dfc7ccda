// Finds out whether NVIDIA's libcuda.so.1 loads, and makes it load where it is only in GKE's folder.
// `python/arpeggio_launcher/gpus/search_path.py` does the same for Celery workers.
import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { jsonIn, objectOf } from '#core/base/json-fields.ts';
import { gkeDriverFolder, gpuTimes, gpuVariable, type GpuSettings } from '#core/gpus/gpu-report.ts';

/** Node cannot call the library. It can load it as an addon, and then complains that it is none. */
const script = `try { process.dlopen({ exports: {} }, 'libcuda.so.1') } catch ({ message }) {
  if (!message.includes('self-register')) { console.log(message); process.exitCode = 1 } }`;

/** The command prints the loader's error, and fails, if the library does not load. */
export const loadCommand = [process.execPath, '-e', script] as const;

/** `NODE_OPTIONS` may preload an agent, which has no business in that command. */
export function loadEnvironment(): NodeJS.ProcessEnv {
  return { ...process.env, NODE_OPTIONS: '' };
}

/** Undefined if the worker leaves GPUs alone. */
export function gpuSettingsOf(env: Readonly<Record<string, string | undefined>>): GpuSettings | undefined {
  return objectOf(jsonIn(env[gpuVariable])) as GpuSettings | undefined;
}

/** Replaces this process if necessary, because the dynamic linker reads `LD_LIBRARY_PATH` only at the start. */
export function useGkeDriver({ gkeFolder = gkeDriverFolder }: GpuSettings): void {
  const { LD_LIBRARY_PATH = '', PATH = '' } = process.env;
  const libraries = join(gkeFolder, 'lib64');
  if (!existsSync(join(libraries, 'libcuda.so.1')) || LD_LIBRARY_PATH.split(':').includes(libraries)) return;
  const [program, ...args] = loadCommand;
  const options = { env: loadEnvironment(), timeout: gpuTimes.timeoutMs, killSignal: 'SIGKILL' } as const;
  if (spawnSync(program, args, options).status === 0) return;
  const appended = (list: string, folder: string): string => (list === '' ? folder : `${list}:${folder}`);
  process.execve?.(process.execPath, [process.execPath, ...process.execArgv, ...process.argv.slice(1)], {
    ...process.env,
    LD_LIBRARY_PATH: appended(LD_LIBRARY_PATH, libraries),
    PATH: appended(PATH, join(gkeFolder, 'bin')),
  });
}
