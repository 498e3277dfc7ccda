import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { bundleProgram, workerEntries } from '../../scripts/program-bundle.ts';
import { BUNDLED_WORKER } from './worker-process.ts';

/**
 * Vitest calls this before the integration suite, and what it returns after it. The suite starts a hundred workers, and
 * the program of the image starts in two thirds of the time that the sources need.
 */
export async function setup(): Promise<() => void> {
  const folder = mkdtempSync(join(tmpdir(), 'arpeggio-worker-'));
  await bundleProgram(workerEntries(), folder);
  process.env[BUNDLED_WORKER] = join(folder, 'main.mjs');
  return () => rmSync(folder, { recursive: true, force: true });
}
