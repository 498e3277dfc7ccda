// Makes NVIDIA's libcuda.so.1 load where it is only in GKE's folder.
// `python/arpeggio_launcher/gpus/search_path.py` does the same for Celery workers.
import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { jsonIn, objectOf } from '#core/base/json-fields.ts';
import { gkeDriverFolder, gpuTimes, gpuVariable, type GpuSettings } from '#core/pools/gpu-report.ts';

/** `NODE_OPTIONS` may preload an agent, which has no business in a process that calls the driver. */
export function driverEnvironment(): NodeJS.ProcessEnv {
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
  const options = { env: driverEnvironment(), timeout: gpuTimes.timeoutMs, killSignal: 'SIGKILL' } as const;
  if (spawnSync(process.execPath, ['-e', "require('node:ffi').dlopen('libcuda.so.1')"], options).status === 0) return;
  const appended = (list: string, folder: string): string => (list === '' ? folder : `${list}:${folder}`);
  process.execve?.(process.execPath, [process.execPath, ...process.execArgv, ...process.argv.slice(1)], {
    ...process.env,
    LD_LIBRARY_PATH: appended(LD_LIBRARY_PATH, libraries),
    PATH: appended(PATH, join(gkeFolder, 'bin')),
  });
}
