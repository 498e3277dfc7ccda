// Keeps a pool from scaling up for messages whose eta is still far away. Workers only move such messages from the queue
// into the schedule in Redis, where they wait without a worker, so their fraction, estimated from a sample, is
// subtracted from the demand.
import { msOf } from '#core/base/iso-date.ts';
import type { QueueLoad } from './divide-demand.ts';
import { isNextSoon } from './starting-soon.ts';

/**
 * Whether a message with this `eta` header needs no pod yet. False for a time without an offset, because only the
 * application knows its zone.
 */
export function isEarly(eta: string, nowMs: number): boolean {
  const inMs = /(Z|[+-]\d\d:?\d\d)$/.test(eta) ? msOf(eta) - nowMs : Number.NaN;
  return !Number.isNaN(inMs) && !isNextSoon(inMs);
}

/** Returns the fraction of a queue's messages that need a worker soon, from the etas of a non-empty sample. */
export function dueFractionOf(etas: readonly string[], nowMs: number): number {
  return etas.filter((eta) => !isEarly(eta, nowMs)).length / etas.length;
}

/**
 * Returns the loads without the messages that a worker only moves into the schedule. `fractions` has the result of
 * `dueFractionOf` by queue. One pod can move them all, so one message remains if nothing else calls for a pod.
 */
export function withoutEarlyMessages(
  loads: ReadonlyMap<string, QueueLoad>,
  fractions: ReadonlyMap<string, number>,
): ReadonlyMap<string, QueueLoad> {
  const adjusted = new Map(loads);
  const sampled = [...loads].filter(([queue, load]) => fractions.has(queue) && sizeOf(load) > 0);
  for (const [queue, { waiting, held, inFlight }] of sampled) {
    const scale = (count: number): number => Math.ceil(count * (fractions.get(queue) ?? 1));
    const claimed = new Map([...inFlight].map(([pool, count]) => [pool, scale(count)]));
    adjusted.set(queue, { waiting: scale(waiting), held, inFlight: claimed });
  }
  const [first] = sampled;
  if (first !== undefined && sampled.every(([queue]) => sizeOf(adjusted.get(queue)) === 0))
    adjusted.set(first[0], { waiting: 1, held: 0, inFlight: new Map() });
  return adjusted;
}

function sizeOf(load: QueueLoad | undefined): number {
  return load === undefined
    ? 0
    : [...load.inFlight.values()].reduce((sum, count) => sum + count, load.waiting + load.held);
}
