// The schemas for predictive scaling of a WorkerPool. With `autoscaling.startAhead`, the operator starts pods before
// expected work arrives. The status shows how long pods take to start, and the predictions (`guesses`) that have pods.
import { z } from 'zod';
import { maxHoursRule, count, duration, timestamp } from './scalar-schemas.ts';

/** Maximum number of predictions in a pool's status, which is about 40 kB. */
export const maxPredictions = 100;
/** The typical start time is the median over this many recent pods. */
export const podStartSampleSize = 5;
export const maxPredictionTextLength = 400;

export const startAheadSchema = duration()
  .exactOptional()
  .describe(
    'Starts pods so that they are ready when work is expected, and keeps one that is needed again shortly. The value, such as 10m, is the longest time for which a pod waits for work that does not come, its start included. Give at least twice status.podStart.usual. Expected are timers, delayed messages, schedules, and steps of Workflows by the times of earlier runs. By default pods start only for work that is due.',
  )
  .meta(maxHoursRule('startAhead', 24));

const time = () => z.string().max(32);

export const podStartSchema = z.strictObject({
  usual: time().describe('The median of latest, such as 61.2s.'),
  latest: z
    .array(time())
    .max(podStartSampleSize)
    .meta({ 'x-kubernetes-list-type': 'atomic' })
    .describe('The times of the latest pods, the newest first.'),
});

const predictionSchema = z.strictObject({
  id: z.string().max(maxPredictionTextLength).describe('Tells this work from all other.'),
  work: z.string().max(maxPredictionTextLength).describe('The work in words, such as train of Workflow nightly-1.'),
  workflow: z.string().max(253).exactOptional().describe('The Workflow whose step is expected, if there is one.'),
  source: z.string().max(64).describe('Why it is expected: Timer, DelayedMessage, Schedule, Beat or History.'),
  expectedAt: timestamp().describe('When the work was expected at the time of since.'),
  pods: count().describe('How many pods the pool has for it now.'),
  since: timestamp().exactOptional().describe('Since when it has these pods. Absent while it has none.'),
  kept: z.boolean().exactOptional().describe('True if these pods were there already, and would have been removed.'),
  spent: time().exactOptional().describe('For how long it had pods before. This counts towards startAhead.'),
});

export const aheadStatusSchema = z.strictObject({
  pods: count().describe('How many pods the pool has only because of expected work.'),
  guesses: z
    .array(predictionSchema.describe('Work that is expected.'))
    .max(maxPredictions)
    .meta({ 'x-kubernetes-list-type': 'atomic' })
    .describe('The expected work that has pods, or had some and has not come yet.'),
});

export type PodStart = z.output<typeof podStartSchema>;
export type AheadStatus = z.output<typeof aheadStatusSchema>;
export type PredictionStatus = z.output<typeof predictionSchema>;
