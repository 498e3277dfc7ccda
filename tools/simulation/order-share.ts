import type { Canvas } from './canvas/canvas.ts';
import { ordered, smallWorld, type Preemptions } from './exhaustive.ts';

/** Every order of a small world with at most two preemptions. Each thread takes the next place for the first one. */
export interface OrderShare {
  readonly canvas: Canvas;
  /** How many places were taken. The first stands for the order without any preemption. */
  readonly taken: Int32Array;
}

export interface OrdersTried {
  readonly orders: number;
  readonly violations: readonly string[];
}

/** Tries this thread's part of the orders, until one breaks a promise. */
export async function tryOrders({ canvas, taken }: OrderShare): Promise<OrdersTried> {
  // Nobody crashes here, so a standby would only read, and each order would be tried again for each moment of its reads.
  const options = smallWorld(canvas, { operators: 1 });
  const violations: string[] = [];
  let orders = 0;
  const attempt = async (preemptions: Preemptions): Promise<number> => {
    const { violation, choices } = await ordered(1, preemptions, options);
    orders += 1;
    if (violation !== undefined) violations.push(`preempted at [${preemptions.join(', ')}]: ${violation}`);
    return choices;
  };
  const isWell = (): boolean => violations.length === 0;
  const take = (): number => Atomics.add(taken, 0, 1) - 1;
  const { choices: places } = await ordered(1, [], options);
  for (let first = take(); first < places && isWell(); first = take()) {
    if (first === -1) {
      await attempt([]);
      continue;
    }
    const choices = await attempt([first]);
    for (let second = first + 1; second < choices && isWell(); second += 1) await attempt([first, second]);
  }
  return { orders, violations };
}
