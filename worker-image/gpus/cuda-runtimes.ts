// Compares the CUDA runtimes in the image with the driver. A runtime works with every driver of its major version or a
// later one. `python/arpeggio_launcher/gpus/cuda_runtimes.py` does the same for Celery workers.
import { globSync } from 'node:fs';
import { join } from 'node:path';
import type { GpuReport } from '#core/pools/gpu-report.ts';

const systemFolders = ['/usr/local/cuda*/lib64', '/usr/lib/*-linux-gnu'];

/** Takes what `cuDriverGetVersion` gives. Returns the fields that a report gets, or none if all runtimes can start. */
export function compareRuntimes(driverVersion: number): Partial<GpuReport> {
  const folders = [...(process.env['LD_LIBRARY_PATH'] ?? '').split(':'), ...systemFolders];
  const paths = globSync(folders.map((folder) => join(folder, 'libcu{dart,blas}.so.[0-9]*')));
  const majors = paths.map((path) => Number(/\.so\.(\d+)[^/]*$/.exec(path)?.[1]));
  const supported = `${Math.floor(driverVersion / 1_000)}.${Math.floor((driverVersion % 1_000) / 10)}`;
  const newer = majors.filter((major) => major > driverVersion / 1_000);
  if (newer.length === 0) return {};
  const text = `the driver supports CUDA ${supported}, but the image has CUDA ${Math.min(...newer)}`;
  return newer.length === majors.length ? { reason: 'DriverTooOld', error: text } : { unusableRuntime: text };
}
