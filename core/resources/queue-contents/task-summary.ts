// The schema of a TaskSummary in the data API: statistics for one task name (rate, failures, waiting and running time),
// overall, for each release, and as a time series.
import { z } from 'zod';
import { releaseFields } from './task-attempt.ts';

const seconds = z.strictObject({
  count: z.int().min(0).describe('How many attempts were measured.'),
  mean: z.number().describe('The average.'),
  p50: z.number().describe('The median, within a tenth.'),
  p95: z.number().describe('The 95th percentile, within a tenth.'),
  max: z.number().describe('The longest.'),
});

const statisticsFields = {
  ended: z.int().min(0).describe('All attempts that ended.'),
  succeeded: z.int().min(0).describe('Those that succeeded.'),
  failed: z.int().min(0).describe('Those that failed for good or were rejected.'),
  retried: z.int().min(0).describe('Those after which the task was retried.'),
  lost: z.int().min(0).describe('Those whose worker went while they ran.'),
  runSeconds: seconds.describe('The running time of those that succeeded. Absent if none did.').exactOptional(),
  waitSeconds: seconds
    .describe('The waiting time, which is an estimate for tasks without an eta. Absent if none is known.')
    .exactOptional(),
};

const release = z.strictObject({
  ...releaseFields,
  firstSeenTime: z.iso.datetime().describe('When the first attempt of this task ended in such a pod.'),
  lastSeenTime: z.iso.datetime().describe('When the last one did.'),
  ...statisticsFields,
});

const point = z.strictObject({ time: z.iso.datetime().describe('When the step begins.'), ...statisticsFields });

/** The fields of a TaskSummary, without `apiVersion`, `kind` and `metadata`. */
export const taskSummarySchema = z
  .strictObject({
    task: z.string().describe('The name of the task. `(other)` stands for all names beyond the limit.'),
    sinceTime: z.iso.datetime().describe('The figures count from here: the selector `since`, rounded down to a step.'),
    stepSeconds: z.int().describe('A minute for the last two hours, otherwise an hour.'),
    ...statisticsFields,
    perMinute: z.number().describe('Attempts that ended in a minute, on average, while the record was kept.'),
    running: z.int().min(0).describe('Attempts that run now.'),
    lastSeenTime: z.iso.datetime().describe('When the last attempt ended. Absent if none has.').exactOptional(),
    releases: z.array(release).describe('The figures of each release over its whole life, the newest first.'),
    sinceRelease: z
      .strictObject({
        runRatio: z.number().describe('afterSeconds divided by beforeSeconds. Above 1 the task got slower.'),
        beforeSeconds: z.number().describe('The average running time in the release before.'),
        afterSeconds: z.number().describe('The average running time in the newest release.'),
        before: z.string().describe('The image of the release before, and its revision if the images are the same.'),
        after: z.string().describe('The same of the newest release.'),
        time: z.iso.datetime().describe('When the newest release first ran the task.'),
      })
      .describe('Compares the two newest releases of one pool in which the task succeeded at least three times.')
      .exactOptional(),
    series: z
      .array(point)
      .describe('The steps in which attempts ended, the oldest first. Only when one task is asked for.')
      .exactOptional(),
  })
  .describe('Rate, failures, retries, waiting and running time of the tasks with one name, whoever sent them.');

export type TaskSummaryFields = z.output<typeof taskSummarySchema>;
export type TaskStatistics = Omit<z.output<typeof point>, 'time'>;
