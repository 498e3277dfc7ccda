// The schema of a TaskQueue's `canvases` field. With it, the queue accepts canvases that Celery clients send. It limits
// how many run at once, and says whether the operator or the workers send their steps, and when they get a Workflow.
import { z } from 'zod';
import { limits } from '#core/base/limits.ts';
import { limitedDuration } from '../scalar-schemas.ts';

/** The defaults of `canvases`. They are not written into stored specs. */
export const canvasDefaults = {
  maxRunning: 100,
  maxRunningWithWorkflowAfter: 1_000,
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
      'How many canvases from this queue may run at once. Further messages wait in the queue. To prevent ' +
        'deadlock, each running canvas may have one child canvas (sent by its tasks) running beyond the limit. ' +
        'Runs that only wait for a countdown, an eta or a signal do not count. Without this field, all canvases start ' +
        `immediately, but at most ${canvasDefaults.maxRunning} unfinished ones have a Workflow object ` +
        `(${canvasDefaults.maxRunningWithWorkflowAfter} if workflowAfter is set). The others get their Workflow ` +
        'later.',
    ),
  maxFinished: z
    .int()
    .min(0)
    .max(limits.runningCanvases)
    .exactOptional()
    .describe(
      `How many finished Workflows of this queue's canvases are kept. If there are more, the oldest are ` +
        `deleted early. The default is ${canvasDefaults.maxFinished}.`,
    ),
  ttlAfterFinished: limitedDuration()
    .exactOptional()
    .describe(
      'How long the Workflow of a canvas is kept after it has ended, unless the client sets another time. The ' +
        `default is ${canvasDefaults.ttlAfterFinished}.`,
    ),
  driver: z
    .enum(['Workers', 'Operator'])
    .exactOptional()
    .describe(
      'Whether the workers or the operator send the tasks of a small canvas (at most 32 elements). Applies ' +
        'only while the canvas has no Workflow object; see canvases.workflowAfter. With Workers, the default, ' +
        'each worker sends the next step as in Celery, so runs continue while the operator is down. With ' +
        'Operator, the operator sends every step: it restores runs after a loss of Redis data, shares workers ' +
        'equally between teams (the label arpeggio.dev/team), and records every run in the history. A queue with ' +
        'maxRunning always uses Operator.',
    ),
  workflowAfter: limitedDuration()
    .exactOptional()
    .describe(
      'If set, a canvas from this queue starts without a Workflow object, and its state is stored only in ' +
        'Redis. The value is a duration, such as 10s. The Workflow is created when the tasks have run for that ' +
        'long, when the canvas fails, or when you run kubectl arpeggio promote. Time in a queue does not count. ' +
        'Without this field, each canvas gets a Workflow.',
    ),
});
