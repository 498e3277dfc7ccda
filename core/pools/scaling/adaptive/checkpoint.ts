// Converts what the adaptive policy has measured to and from the text in `status.adaptive.measurements`, so that a new
// operator continues with it.
import { maxBursts } from './bursts.ts';
import type { AdaptiveCheckpoint, AdaptiveState } from './adaptive-state.ts';
import { newForecast } from './load-forecast.ts';
import { maxBuckets } from './recent-results.ts';
import { defaultMaxIdleMs, emptyBudget } from './wait-budget.ts';

export function encodeCheckpoint({ measured, reserve }: AdaptiveState): string {
  const { atMs, activeAtMs, forecast, budget, bursts, results, work } = measured;
  const checkpoint = { atMs, activeAtMs, forecast, budget, bursts, results, work, reservePods: reserve.pods };
  return JSON.stringify(checkpoint, (_, value: unknown) => (typeof value === 'number' ? shorten(value) : value));
}

/** Undefined for a text of another format. The policy then measures anew. */
export function decodeCheckpoint(text: string | undefined): AdaptiveCheckpoint | undefined {
  try {
    const stored = JSON.parse(text ?? '') as { readonly budget?: object };
    // Format 7 has no `pauseMs`, which means that a pod is kept through any pause.
    const value = { ...stored, budget: { pauseMs: defaultMaxIdleMs, ...stored.budget } };
    if (!hasShape(value, example)) return undefined;
    const checkpoint = value as AdaptiveCheckpoint;
    return checkpoint.bursts.length <= maxBursts && checkpoint.results.waits.length <= maxBuckets
      ? checkpoint
      : undefined;
  } catch {
    return undefined;
  }
}

const example: AdaptiveCheckpoint = {
  atMs: 0,
  activeAtMs: 0,
  forecast: newForecast(0),
  budget: emptyBudget,
  bursts: [{ atMs: 0, tasks: 0, slots: 0, forecast: 0 }],
  results: { waits: [0], workedMs: 0, slotMs: 0 },
  work: { ended: 0, workedMs: 0 },
  reservePods: 0,
};

function hasShape(value: unknown, shape: unknown): boolean {
  if (typeof shape === 'number') return Number.isFinite(value);
  if (Array.isArray(shape)) return Array.isArray(value) && value.every((item) => hasShape(item, shape[0]));
  const fields = new Map(Object.entries(value ?? {}));
  return Object.entries(shape ?? {}).every(([name, field]) => hasShape(fields.get(name), field));
}

function shorten(value: number): number {
  return Math.abs(value) >= 1_000 ? Math.round(value) : Number(value.toFixed(3));
}
