// Derives the engine's memory budgets, and the largest message that it can publish, from the memory limit of the
// operator's container.
import type { PayloadLimits } from '#core/base/payload-limits.ts';
import type { RunMemoryLimits } from './runs-memory.ts';

/**
 * Divides an operator's memory among its runs. A text takes its own length while it is retained, about three times that
 * while it is received and recorded, and up to eight times while a message with it is built and published (measured
 * with lists of 1 to 96 MiB). These fractions leave a fifth of the memory for everything else.
 */
export function memoryLimitsFor(memoryBytes: number): RunMemoryLimits {
  const part = memoryBytes / 16;
  return {
    held: { run: part / 2, namespace: part, all: part * 1.5 },
    seen: part,
    work: { namespace: part / 2, all: part },
  };
}

/**
 * Lowers the payload limits to what fits in memory. A message is published whole, so it may be no larger than the work
 * budget of all runs.
 */
export function payloadsWithin(payloadLimits: PayloadLimits, { work }: RunMemoryLimits): PayloadLimits {
  return { ...payloadLimits, messageBytes: work.all, listBytes: Math.min(payloadLimits.listBytes, work.all) };
}
