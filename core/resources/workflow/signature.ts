import { z } from 'zod';
import { taskName } from '../scalar-schemas.ts';
import { taskFields } from './task-fields.ts';
import type { cacheSchema } from './cache.ts';

/**
 * The schema of a single task call in a Workflow's spec, as handlers and `finally` use it. It corresponds to Celery's
 * signature.
 */
export const signatureSchema = z.strictObject({
  task: taskName().describe("The task's name, exactly as the workers registered it."),
  ...taskFields,
});

export type Signature = z.output<typeof signatureSchema>;

/**
 * A task call that is a regular step of the canvas. Unlike a handler, it may also have `cache`, `stream` and `binary`.
 */
export type StepSignature = Signature & {
  readonly cache?: z.output<typeof cacheSchema>;
  readonly stream?: boolean;
  readonly binary?: boolean;
};
