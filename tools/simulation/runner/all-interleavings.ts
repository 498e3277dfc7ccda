import type { Canvas } from '../canvas/canvas.ts';
import type { InterleavingResults } from './interleaving-job.ts';
import { runInThread, newCounter } from '../world-threads.ts';

/**
 * Simulates a canvas under every interleaving of its processes that has at most two preemptions, using two threads.
 * Returns the number of interleavings and the invariant violations that were found.
 */
export async function tryAllInterleavings(canvas: Canvas): Promise<InterleavingResults> {
  const job = { canvas, taken: newCounter() };
  const total = { orders: 0, violations: [] as string[] };
  const work = async (): Promise<void> => {
    for await (const { orders, violations } of runInThread(job)) {
      total.orders += orders;
      total.violations.push(...violations);
    }
  };
  await Promise.all([work(), work()]);
  return total;
}
