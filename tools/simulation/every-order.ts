import type { Canvas } from './canvas/canvas.ts';
import type { OrdersTried } from './order-share.ts';
import { inThread, newCounter } from './world-threads.ts';

/**
 * Simulates a canvas under every interleaving of its processes that has at most two preemptions, using two threads.
 * Returns the number of interleavings and the invariant violations that were found.
 */
export async function tryAllInterleavings(canvas: Canvas): Promise<OrdersTried> {
  const job = { canvas, taken: newCounter() };
  const whole = { orders: 0, violations: [] as string[] };
  const work = async (): Promise<void> => {
    for await (const { orders, violations } of inThread(job)) {
      whole.orders += orders;
      whole.violations.push(...violations);
    }
  };
  await Promise.all([work(), work()]);
  return whole;
}
