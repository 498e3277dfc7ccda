// The schema of a TaskQueue's `canvases` field. With it, the queue accepts canvases that Celery clients send. It limits
// how many run at once, and says who drives them and when they get a Workflow.
import { z } from 'zod';
import { limits } from '#core/base/limits.ts';
import { limitedDuration } from './scalar-schemas.ts';

/** The defaults of `canvases`. They are not written into stored specs. */
export const canvasDefaults = {
  maxRunning: 100,
  maxRunningObjectless: 1_000,
  maxFinished: 1_000,
  ttlAfterFinished: '24h',
} as const;

export const canvasesSchema = z.strictObject({
  maxRunning: z
    .int()
    .min(1)
    .max(limits.runningCanvases)
    .exactOptional()
    .describe(
      `How many of these canvases may run at the same time. Further messages wait in the queue. A run lends its place to one canvas at a time that its tasks send. Runs that only wait for a countdown or an eta do not count. Without this field canvases begin at once, and at most ${canvasDefaults.maxRunning} live ones have a Workflow, or ${canvasDefaults.maxRunningObjectless} with workflowAfter. The others get theirs later.`,
    ),
  maxFinished: z
    .int()
    .min(0)
    .max(limits.runningCanvases)
    .exactOptional()
    .describe(
      `How many of these Workflows are kept after they have ended. If there are more, the oldest are deleted early. The default is ${canvasDefaults.maxFinished}.`,
    ),
  ttlAfterFinished: limitedDuration()
    .exactOptional()
    .describe(
      `How long each of these Workflows is kept after it has ended, unless the client sets another time. The default is ${canvasDefaults.ttlAfterFinished}.`,
    ),
  driver: z
    .enum(['Workers', 'Operator'])
    .exactOptional()
    .describe(
      'Who sends the steps of a small canvas that has no Workflow. With Workers, the default, each worker sends the next step as in Celery, so runs go on without an operator. With Operator, the operator sends every step: it restores runs after a loss of Redis data, takes turns between teams, and records every run in the history. A queue with maxRunning always uses Operator.',
    ),
  workflowAfter: limitedDuration()
    .exactOptional()
    .describe(
      'With this field a run lives in Redis alone. It gets its Workflow when its tasks have run for this long, such as 10s, when it fails, or when it is asked for. Time in a queue does not count. Without this field, each canvas gets a Workflow.',
    ),
});
