// The tasks of `gpu_app.py`, for the TypeScript worker.
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';

export async function hold(path: string): Promise<void> {
  writeFileSync(path, '');
  while (existsSync(path)) await sleep(50);
}

export function describe(): object {
  const isInherited = readFileSync('/proc/self/maps', 'utf8').includes('libcuda');
  let device = 'cuda';
  try {
    process.dlopen({ exports: {} }, 'libcuda.so.1');
  } catch (error) {
    if (!String(error).includes('self-register')) device = 'cpu';
  }
  return { device, isInherited, searchPath: process.env['LD_LIBRARY_PATH'] ?? null };
}
