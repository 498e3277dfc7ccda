// The metrics that are sampled from TaskQueues and WorkerPools for the dashboard's trend charts, and how the samples of
// a minute are aggregated into one point.
import { msOf } from '../base/iso-date.ts';
import type { PoolPoint, QueuePoint } from '../resources/queue-contents/trend.ts';
import type { TaskQueue } from '../resources/task-queue/task-queue.ts';
import type { WorkerPool } from '../resources/worker-pool/worker-pool.ts';
import { parseRatePerSecond } from '#core/queues/traffic/queue-flow.ts';

/** One number for each measure, in order. Undefined means unknown, which is different from 0. */
export type Sample = readonly (number | undefined)[];

/** The name of a metric, and how its samples of a minute are aggregated: the maximum (`most`) or the mean. */
export type Measure<Point = Record<string, unknown>> = readonly [
  name: Exclude<keyof Point, 'at'> & string,
  summary: 'most' | 'mean',
];

/** Stored trends have their numbers in this order, so append new measures at the end. */
export const queueMeasures: readonly Measure<QueuePoint>[] = [
  ['waiting', 'most'],
  ['inFlight', 'most'],
  ['inPerSecond', 'mean'],
  ['outPerSecond', 'mean'],
  ['oldestSeconds', 'most'],
];

/** Stored trends have their numbers in this order, so append new measures at the end. */
export const poolMeasures: readonly Measure<PoolPoint>[] = [
  ['desired', 'most'],
  ['ready', 'most'],
  ['busySlots', 'mean'],
  ['slots', 'mean'],
];

export function sampleQueue({ status = {} }: TaskQueue, nowMs: number): Sample {
  const { waiting, held = 0, inFlight, rateIn, rateOut, oldestSince } = status;
  const depth = waiting === undefined ? undefined : waiting + held;
  const waited = oldestSince === undefined ? undefined : Math.max(0, Math.round((nowMs - msOf(oldestSince)) / 1_000));
  return [depth, inFlight, parseRatePerSecond(rateIn), parseRatePerSecond(rateOut), depth === 0 ? 0 : waited];
}

export function samplePool({ status = {} }: WorkerPool): Sample {
  const { lastDecision, readyReplicas, slots } = status;
  return [lastDecision?.replicas, readyReplicas, slots?.busy, slots && slots.busy + slots.free];
}

/** Aggregates the samples of a minute into one. A number is unknown only if it is unknown in every sample. */
export function aggregateSamples(samples: readonly Sample[], measures: readonly Measure[]): Sample {
  return measures.map(([, summary], index) => {
    const known = samples.flatMap((sample) => sample[index] ?? []);
    if (known.length === 0) return undefined;
    if (summary === 'most') return Math.max(...known);
    return Number((known.reduce((sum, each) => sum + each, 0) / known.length).toPrecision(3));
  });
}
