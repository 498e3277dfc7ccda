// A lock between the processes of one machine, made of a folder that names its holder. It protects the shared caches of
// tools and tests.
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { identityOf } from './processes.ts';
import { say } from './progress.ts';

const POLL_INTERVAL_MS = 200;

/** Runs `work` while holding the lock at `path`. The lock of a dead process is taken over. */
export async function withLock<T>(path: string, work: () => Promise<T>): Promise<T> {
  mkdirSync(dirname(path), { recursive: true });
  await acquire(path);
  try {
    return await work();
  } finally {
    rmSync(path, { recursive: true, force: true });
  }
}

async function acquire(path: string): Promise<void> {
  let hasReported = false;
  while (!tryAcquire(path)) {
    const holder = holderOf(path);
    if (holder !== undefined && identityOf(Number.parseInt(holder, 10)) !== holder) {
      rmSync(path, { recursive: true, force: true });
      continue;
    }
    if (!hasReported) say(`waiting for process ${holder?.split(' ')[0] ?? '(starting)'}, which holds ${path}`);
    hasReported = true;
    await sleep(POLL_INTERVAL_MS);
  }
}

function tryAcquire(path: string): boolean {
  try {
    mkdirSync(path);
  } catch (error) {
    if (error instanceof Error && 'code' in error && error.code === 'EEXIST') return false;
    throw error;
  }
  writeFileSync(join(path, 'holder'), identityOf(process.pid) ?? '');
  return true;
}

/** The process that holds the lock; undefined in the moment between taking the lock and writing who holds it. */
function holderOf(path: string): string | undefined {
  try {
    const holder = readFileSync(join(path, 'holder'), 'utf8');
    return holder === '' ? undefined : holder;
  } catch {
    return undefined;
  }
}
