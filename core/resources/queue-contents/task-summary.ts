// The schema of a TaskSummary in the data API: statistics for one task name (rate, failures, waiting and running time),
// overall, for each release, and as a time series.
import { z } from 'zod';
import { releaseFields } from './task-attempt.ts';

const seconds = z.strictObject({
  count: z.int().min(0).describe('How many attempts were measured.'),
  mean: z.number().describe('The average.'),
  p50: z.number().describe('The median, accurate to 10%.'),
  p95: z.number().describe('The 95th percentile, accurate to 10%.'),
  max: z.number().describe('The maximum.'),
});

const statisticsFields = {
  ended: z.int().min(0).describe('All attempts that ended.'),
  succeeded: z.int().min(0).describe('Attempts that succeeded.'),
  failed: z.int().min(0).describe('Attempts that failed permanently or were rejected.'),
  retried: z.int().min(0).describe('Attempts after which the task was retried.'),
  lost: z.int().min(0).describe('Attempts whose worker was lost while they ran.'),
  runSeconds: seconds.describe('The running time of successful attempts. Absent if there were none.').exactOptional(),
  waitSeconds: seconds
    .describe('The waiting time, which is an estimate for tasks without an eta. Absent if none is known.')
    .exactOptional(),
};

const release = z.strictObject({
  ...releaseFields,
  firstSeenTime: z.iso.datetime().describe('When the first attempt of this task ended in this release.'),
  lastSeenTime: z.iso.datetime().describe('When the last attempt of this task ended in this release.'),
  ...statisticsFields,
});

const point = z.strictObject({ time: z.iso.datetime().describe('The start of the interval.'), ...statisticsFields });

/** The fields of a TaskSummary, without `apiVersion`, `kind` and `metadata`. */
export const taskSummarySchema = z
  .strictObject({
    task: z.string().describe('The name of the task. `(other)` combines all names beyond the limit on tracked names.'),
    sinceTime: z.iso
      .datetime()
      .describe('The start of the counted period: the selector `since`, rounded down to stepSeconds.'),
    stepSeconds: z.int().describe('The length of an interval: a minute for the last two hours, otherwise an hour.'),
    ...statisticsFields,
    perMinute: z
      .number()
      .describe('The average number of attempts that ended per minute, while attempts were being recorded.'),
    running: z.int().min(0).describe('Attempts that are running now.'),
    lastSeenTime: z.iso.datetime().describe('When the last attempt ended. Absent if none has.').exactOptional(),
    releases: z
      .array(release)
      .describe('The statistics of each release (pod template of a pool) over its lifetime, newest first.'),
    sinceRelease: z
      .strictObject({
        runRatio: z.number().describe('afterSeconds divided by beforeSeconds. Above 1 the task got slower.'),
        beforeSeconds: z.number().describe('The average running time in the previous release.'),
        afterSeconds: z.number().describe('The average running time in the newest release.'),
        before: z.string().describe('The image of the previous release, and its revision if the images are the same.'),
        after: z.string().describe('The image of the newest release, and its revision if the images are the same.'),
        time: z.iso.datetime().describe('When the newest release first ran the task.'),
      })
      .describe('Compares the two newest releases of one pool in which the task succeeded at least three times.')
      .exactOptional(),
    series: z
      .array(point)
      .describe('The intervals in which attempts ended, oldest first. Only when a single task is requested.')
      .exactOptional(),
  })
  .describe('Rate, failures, retries, waiting and running time of the tasks with one name, from any client.');

export type TaskSummaryFields = z.output<typeof taskSummarySchema>;
export type TaskStatistics = Omit<z.output<typeof point>, 'time'>;
