import { z } from 'zod';
import { timestamp } from './leaf.ts';

/** A worker that has a task but no longer sends any sign of life. */
export const silentWorkerSchema = z.strictObject({
  path: z.string().max(512).describe("The path of the task's element in spec."),
  pod: z.string().max(253).describe('The pod of the worker.'),
  node: z.string().max(253).describe('The node of the worker.'),
  since: timestamp().describe('When the worker last reported.'),
  againAt: timestamp()
    .exactOptional()
    .describe(
      'When its tasks go back to their queues, unless the worker or its node reports before then. Absent while the node answers.',
    ),
});
