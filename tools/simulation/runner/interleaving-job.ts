// The job of one thread in an exhaustive test: it runs a small world under the interleavings that have at most two
// preemptions. Threads divide them by the position of the first preemption.
import type { Canvas } from '../canvas/canvas.ts';
import { runInterleaving, smallWorld, type Preemptions } from './exhaustive.ts';

export interface InterleavingJob {
  readonly canvas: Canvas;
  /**
   * A shared counter of the positions that threads have claimed. The first stands for the interleaving without any
   * preemption.
   */
  readonly taken: Int32Array;
}

export interface InterleavingResults {
  readonly orders: number;
  readonly violations: readonly string[];
}

/** Runs this thread's part of the interleavings, until one breaks an invariant. Returns what it has not reported yet. */
export async function tryInterleavings(
  { canvas, taken }: InterleavingJob,
  report: (part: InterleavingResults) => void,
): Promise<InterleavingResults> {
  // No operator crashes here, so a standby would only read, and each interleaving would be repeated for each timing of
  // its reads.
  const options = smallWorld(canvas, { operators: 1 });
  const violations: string[] = [];
  let orders = 0;
  const attempt = async (preemptions: Preemptions): Promise<number> => {
    const { violation, choices } = await runInterleaving(1, preemptions, options);
    orders += 1;
    if (violation !== undefined) violations.push(`preempted at [${preemptions.join(', ')}]: ${violation}`);
    return choices;
  };
  const hasNoViolation = (): boolean => violations.length === 0;
  const take = (): number => Atomics.add(taken, 0, 1) - 1;
  const { choices: positions } = await runInterleaving(1, [], options);
  for (let first = take(); first < positions && hasNoViolation(); first = take()) {
    if (first === -1) {
      await attempt([]);
      continue;
    }
    const choices = await attempt([first]);
    for (let second = first + 1; second < choices && hasNoViolation(); second += 1) await attempt([first, second]);
    report({ orders, violations: [] });
    orders = 0;
  }
  return { orders, violations };
}
