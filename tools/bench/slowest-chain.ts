// Measures how much the work of one namespace delays the Workflows of another.
import { setTimeout as sleep } from 'node:timers/promises';
import type { Bench } from './bench.ts';
import { chainOf } from './canvases.ts';

/** Runs chains of three, `intervalMs` apart, until `work` is over. Returns the seconds of the slowest. */
export async function slowestChain({ feed }: Bench, work: Promise<void>, intervalMs: number): Promise<number> {
  const isOver = work.then(() => true);
  // A failure of the work is thrown below, after the current chain.
  isOver.catch(() => undefined);
  const tookMs: number[] = [];
  do tookMs.push((await feed.runNext('beside', chainOf(3))).acceptedToEndMs);
  while (!(await Promise.race([isOver, sleep(intervalMs, false)])));
  return Math.max(...tookMs) / 1_000;
}
