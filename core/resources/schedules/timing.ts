import { z } from 'zod';
import { positiveDuration, limitedDuration } from '../scalar-schemas.ts';

/**
 * The schemas of the CronWorkflow fields that determine when it runs: cron expressions or an interval, and the time
 * zone.
 */
export const timingFields = {
  cron: z
    .array(z.string().min(1).max(400))
    .min(1)
    .max(32)
    .exactOptional()
    .describe(
      'When runs start, as cron expressions such as ["0 3 * * *"]. The five fields are minute, hour, day of the ' +
        'month, month and weekday. Shorthands such as @daily work, too. A time that matches several expressions ' +
        'runs once.',
    ),
  every: positiveDuration()
    .exactOptional()
    .describe(
      'The time between two runs, in whole seconds, such as 30s or 6h. Intervals are counted from ' +
        '1970-01-01T00:00:00Z, so restarts do not shift them.',
    ),
  offset: limitedDuration()
    .exactOptional()
    .describe(
      'Shifts the start times of a schedule that uses the field `every`. With every: 1h and offset: 5m, runs ' +
        'begin five minutes past each hour of UTC.',
    ),
  timeZone: z
    .string()
    .min(1)
    .max(64)
    .exactOptional()
    .describe('The time zone of the cron expressions, such as Europe/Berlin. The default is UTC.'),
  days: z
    .enum(['Both', 'Either'])
    .exactOptional()
    .describe(
      'Required if a cron expression restricts both the day of the month and the weekday. Both: a day must ' +
        'match both, as in Celery. Either: one is enough, as in cron.',
    ),
  clockChanges: z
    .enum(['Once', 'Follow'])
    .exactOptional()
    .describe(
      'How cron expressions handle daylight saving time changes. Once: a repeated time runs at its first ' +
        'occurrence, and a skipped time when the gap ends. Follow: a time runs as often as the clocks show it. ' +
        'The default is Follow if the minute or hour begins with *, and otherwise Once.',
    ),
} as const;

export type Timing = z.output<z.ZodObject<typeof timingFields>>;
