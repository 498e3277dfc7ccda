// Scales the amounts, repetitions and waits of every benchmark row by `--size`, so that the same row can run tiny in
// the tests and ten times as large on request.
import type { BenchOptions } from './bench-options.ts';

type Sized = Pick<BenchOptions, 'size'>;

/** Scales a number of tasks, objects or pods. */
export function sized({ size }: Sized, base: number): number {
  return Math.max(1, Math.round(base * size));
}

/** A limit of the product, beyond which an amount is not scaled. */
export interface Cap {
  readonly most: number;
  /** Completes "the size is capped: …". */
  readonly why: string;
}

export function capped(options: Sized, base: number, { most }: Cap): number {
  return Math.min(most, sized(options, base));
}

/** Joins the footnotes of a figure, and adds the cap's reason if it keeps the amount below the chosen size. */
export function noteWithCap(options: Sized, base: number, cap: Cap, ...notes: readonly string[]): { note?: string } {
  const all = sized(options, base) > cap.most ? [...notes, `the size is capped: ${cap.why}`] : notes;
  return all.length === 0 ? {} : { note: all.join('; ') };
}

/** Scales a number of repetitions, only downward. A size above 1 makes each repetition larger instead. */
export function repeats({ size }: Sized, base: number): number {
  return sized({ size: Math.min(1, size) }, base);
}

/** Scales the time for which a row sleeps or observes, only downward. */
export function waitMs({ size }: Sized, baseMs: number): number {
  return baseMs * Math.min(1, Math.max(0.02, size));
}

/** How long a row waits for its work before it fails. */
export function rowTimeoutMs({ size }: Sized): number {
  return 300_000 * Math.max(1, size);
}

/** `10000` → `10,000`. */
export function formatCount(count: number): string {
  return count.toLocaleString('en-US');
}
