// The schema of `status.template` of a WorkerPool: whether its current pod template is known to work. It outlives the
// pods, so that a pool at zero still reports a release that cannot start.
import { z } from 'zod';
import { timestamp } from '../scalar-schemas.ts';

export const maxTemplateFailureLength = 1024;

export const templateStatusSchema = z.strictObject({
  hash: z
    .string()
    .max(64)
    .describe('A digest of the fields of the spec that shape the pods. An upgrade of the operator does not change it.'),
  state: z
    .enum(['Unverified', 'Verified', 'Failed', 'Failing', 'Undone'])
    .describe(
      'Verified: a pod of this template has been ready. Failed: one could not start, and none has been ready. ' +
        'Unverified: neither has happened yet. Failing: its pods fail tasks that worked before. Undone: the ' +
        'previous template was restored for that reason. status.releaseHealth has the details of the last two.',
    ),
  failure: z
    .strictObject({
      reason: z.string().max(64).describe('The reason that the condition Ready had for the pod.'),
      message: z
        .string()
        .max(maxTemplateFailureLength * 4)
        .describe('Why the pod could not start.'),
    })
    .exactOptional()
    .describe('Why the template failed. Only in the state Failed.'),
  verifyUntil: timestamp()
    .exactOptional()
    .describe('With spec.verifyTemplate: until when a pod is kept for this template, unless one is ready earlier.'),
});

export type TemplateStatus = z.output<typeof templateStatusSchema>;
export type TemplateFailure = NonNullable<TemplateStatus['failure']>;
