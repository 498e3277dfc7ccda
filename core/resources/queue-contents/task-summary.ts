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
    .describe(
      'How long attempts waited before they started. This is an estimate for tasks without an eta. Absent if ' +
        'no waiting time is known.',
    )
    .exactOptional(),
  batches: z
    .strictObject({
      count: z.int().min(0).describe('How many batches were formed, including those of one call.'),
      split: z.int().min(0).describe('How many of them failed as a whole, so that their calls ran again.'),
      meanSize: z.number().describe('The average number of calls in a batch.'),
      limit: z.number().describe('The largest batch that the task allows, or its average if that has changed.'),
    })
    .describe('How full the batches were. Absent unless the task batches single calls.')
    .exactOptional(),
};

const release = z.strictObject({
  ...releaseFields,
  release: z.string().describe('The id of the release, as in status.template.hash of its pool.').exactOptional(),
  firstSeenTime: z.iso
    .datetime()
    .describe(
      "When the first attempt of this task ended on pods of this release (one version of a WorkerPool's pod " +
        'template).',
    ),
  lastSeenTime: z.iso
    .datetime()
    .describe(
      "When the latest attempt of this task ended on pods of this release (one version of a WorkerPool's pod " +
        'template).',
    ),
  ...statisticsFields,
});

const point = z.strictObject({ time: z.iso.datetime().describe('The start of the interval.'), ...statisticsFields });

/** The fields of a TaskSummary, without `apiVersion`, `kind` and `metadata`. */
export const taskSummarySchema = z
  .strictObject({
    task: z
      .string()
      .describe(
        'The name of the task. Only a limited number of names is tracked; all further tasks are counted together ' +
          'as `(other)`.',
      ),
    sinceTime: z.iso
      .datetime()
      .describe(
        'The start of the period that the statistics cover. Choose it with a field selector, such as ' +
          '--field-selector since=24h. It is rounded down to a multiple of stepSeconds.',
      ),
    stepSeconds: z
      .int()
      .describe(
        'The length in seconds of the intervals in which attempts are counted: a minute for a period within the ' +
          'last two hours, otherwise an hour.',
      ),
    ...statisticsFields,
    perMinute: z
      .number()
      .describe('The average number of attempts that ended per minute, while attempts were being recorded.'),
    running: z.int().min(0).describe('Attempts that are running now.'),
    lastSeenTime: z.iso.datetime().describe('When the last attempt ended. Absent if none has.').exactOptional(),
    releases: z
      .array(release)
      .describe(
        'The statistics of the task for each release, over the whole lifetime of that release, newest first. A ' +
          "release is one version of a WorkerPool's pod template.",
      ),
    sinceRelease: z
      .strictObject({
        runRatio: z
          .number()
          .describe(
            "The task's average running time after the latest rollout of its pool, divided by the average " +
              'before the rollout (afterSeconds / beforeSeconds). Above 1, the task got slower.',
          ),
        beforeSeconds: z
          .number()
          .describe("The task's average running time in the previous release (pod template) of its pool."),
        afterSeconds: z
          .number()
          .describe("The task's average running time in the newest release (pod template) of its pool."),
        before: z
          .string()
          .describe(
            "The image of the pool's previous release (pod template). If both releases have the same image, the " +
              'pod-template-hash is added.',
          ),
        after: z
          .string()
          .describe(
            "The image of the pool's newest release (pod template). If both releases have the same image, the " +
              'pod-template-hash is added.',
          ),
        time: z.iso.datetime().describe("When the pool's newest release (pod template) first ran the task."),
      })
      .describe(
        "How the task's running time changed with the latest rollout. It compares the two newest releases (pod " +
          'templates) of one WorkerPool in which the task succeeded at least three times.',
      )
      .exactOptional(),
    series: z
      .array(point)
      .describe(
        'The statistics for each interval of stepSeconds in which attempts ended, oldest first. Present only ' +
          'when a single task is requested.',
      )
      .exactOptional(),
  })
  .describe('Rate, failures, retries, waiting and running time of the tasks with one name, from any client.');

export type TaskSummaryFields = z.output<typeof taskSummarySchema>;
export type TaskStatistics = Omit<z.output<typeof point>, 'time'>;
