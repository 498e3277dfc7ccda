// Corrects the timestamps of a pool's pods when the operator's clock is behind that of the API server. Otherwise an
// unschedulable pod would count as new for as long as the clocks differ.
import type { PodFacts } from '../../conditions/pod-facts.ts';

type TimeField = 'createdAtMs' | 'readySinceMs' | 'unreadySinceMs' | 'unscheduledSinceMs';
const fields: readonly TimeField[] = ['createdAtMs', 'readySinceMs', 'unreadySinceMs', 'unscheduledSinceMs'];

/** Replaces each timestamp that lies in the future with the time when it was first seen. */
export class ClockSkewCorrector {
  #seenAtMs: ReadonlyMap<string, number> = new Map();

  correct(pods: readonly PodFacts[], nowMs: number): readonly PodFacts[] {
    const seenAtMs = new Map<string, number>();
    const corrected = pods.map((pod) => {
      if (this.#seenAtMs.size === 0 && fields.every((field) => (pod[field] ?? 0) <= nowMs)) return pod;
      const times = fields.flatMap((field) => {
        const atMs = pod[field];
        const name = `${pod.name} ${field} ${String(atMs)}`;
        const firstMs = this.#seenAtMs.get(name) ?? (atMs !== undefined && atMs > nowMs ? nowMs : undefined);
        if (firstMs === undefined) return [];
        seenAtMs.set(name, firstMs);
        return [[field, firstMs] as const];
      });
      return times.length === 0 ? pod : { ...pod, ...Object.fromEntries(times) };
    });
    this.#seenAtMs = seenAtMs;
    return corrected;
  }
}
