// The schemas for predictive scaling of a WorkerPool. With `autoscaling.startAhead`, the operator starts pods before
// expected work arrives. The status shows how long pods take to start, and the predictions (`guesses`) that have pods.
import { z } from 'zod';
import { maxHoursRule, count, duration, timestamp } from '../scalar-schemas.ts';
import { startPhasesSchema } from './start-phases.ts';

/** Maximum number of predictions in a pool's status, which is about 40 kB. */
export const maxPredictions = 100;
/** The typical start time is the median over this many recent pods. */
export const podStartSampleSize = 5;
export const maxPredictionTextLength = 400;

export const startAheadSchema = duration()
  .exactOptional()
  .describe(
    'Starts pods early so that they are ready for expected work, and keeps a pod that will be needed again ' +
      'shortly. The value, such as 10m, limits how long a pod is reserved for expected work, including its ' +
      'startup time. Use at least twice status.podStart.usual. Work is predicted from timers, delayed messages, ' +
      'schedules, and the step times of earlier Workflow runs. By default only work that expires gets a pod early.',
  )
  .meta(maxHoursRule('startAhead', 24));

export const startBeforeExpirySchema = z
  .boolean()
  .exactOptional()
  .describe(
    'Whether one pod starts early for a beat entry, delayed message or step that would expire while a pod starts ' +
      'from zero. The pod is reserved for at most twice status.podStart.usual, or 6 minutes until that is ' +
      'measured. The default is true.',
  );

export const expiredTasksSchema = z.strictObject({
  count: count().describe('How many tasks expired.'),
  inferred: count().describe(
    'How many of them are known only because they left a RabbitMQ queue that nobody consumed. A purge looks the same.',
  ),
  lastAt: timestamp().describe('When the latest one was noticed.'),
});

const time = () => z.string().max(32);

export const podStartSchema = z.strictObject({
  usual: time().describe('The median of the recent pod startup times, such as 61.2s.'),
  latest: z
    .array(time())
    .max(podStartSampleSize)
    .meta({ 'x-kubernetes-list-type': 'atomic' })
    .describe('The startup times of the latest pods, the newest first.'),
  phases: startPhasesSchema.exactOptional(),
});

const predictionSchema = z.strictObject({
  id: z.string().max(maxPredictionTextLength).describe('The unique id of this prediction.'),
  work: z
    .string()
    .max(maxPredictionTextLength)
    .describe('A description of the expected work, such as "train of Workflow nightly-1" for the step named train.'),
  workflow: z.string().max(253).exactOptional().describe('The Workflow whose step is expected, if there is one.'),
  source: z
    .string()
    .max(64)
    .describe('The source of the prediction: Timer, DelayedMessage, Schedule, Beat or History.'),
  expectedAt: timestamp().describe(
    'When the work was expected to arrive, as predicted when pods were reserved for it.',
  ),
  pods: count().describe('How many pods are reserved for this expected work now.'),
  since: timestamp()
    .exactOptional()
    .describe('When pods were reserved for this expected work. Absent while none are reserved.'),
  kept: z
    .boolean()
    .exactOptional()
    .describe(
      'True if the pods that are reserved for this expected work already existed, and would otherwise have been ' +
        'removed.',
    ),
  spent: time()
    .exactOptional()
    .describe(
      'The total time of earlier pod reservations for this expected work. This counts towards the time limit ' +
        'in autoscaling.startAhead.',
    ),
});

export const aheadStatusSchema = z.strictObject({
  pods: count().describe('How many pods the pool has only because of expected work.'),
  guesses: z
    .array(predictionSchema.describe('Work that is expected.'))
    .max(maxPredictions)
    .meta({ 'x-kubernetes-list-type': 'atomic' })
    .describe(
      'The work that autoscaling.startAhead predicts: work for which pods are reserved now, and work that had ' +
        'pods reserved earlier and has not arrived yet.',
    ),
});

export type ExpiredTasksStatus = z.output<typeof expiredTasksSchema>;
export type PodStart = z.output<typeof podStartSchema>;
export type AheadStatus = z.output<typeof aheadStatusSchema>;
export type PredictionStatus = z.output<typeof predictionSchema>;
