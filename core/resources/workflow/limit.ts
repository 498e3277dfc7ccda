// The schemas of `spec.limit`, which limits how many runs with the same name and key are in progress, and of
// `status.ticket`, which orders the runs that wait. `core/runs/workflow/admission/limit-queue.ts` applies them.
import { z } from 'zod';
import { count, objectName } from '../scalar-schemas.ts';

const maxKeyLength = 253;
const maxPermits = 10_000;

const isKey = (value: unknown): boolean =>
  typeof value === 'string' ? value.length <= maxKeyLength : Number.isSafeInteger(value);

export const limitSchema = z.strictObject(
  {
    name: objectName()
      .exactOptional()
      .describe(
        "Runs of a namespace that have the same name and key share the limit. The default is the template's name. " +
          'Without a template, the name is required.',
      ),
    key: z
      .custom<string | number>(isKey, `must be text of at most ${maxKeyLength} characters, or an integer`)
      .meta({ 'x-kubernetes-int-or-string': true, maxLength: maxKeyLength })
      .exactOptional()
      .describe('Gives each value, such as a tenant, a limit of its own. 7 and "7" are the same key.'),
    maxRunning: z
      .int('must be an integer')
      .min(1, 'must be 1 or more')
      .max(maxPermits, `must be at most ${maxPermits}`)
      .exactOptional()
      .describe('This run starts only while fewer than this number of runs hold a permit. The default is 1.'),
    overlap: z
      .enum(['Wait', 'Skip', 'Replace'], 'must be Wait, Skip or Replace')
      .exactOptional()
      .describe(
        'What this run does if no permit is free. Wait, the default: it waits. Skip: it ends as Skipped. Replace: ' +
          'it cancels the oldest runs before it, and starts when they have ended.',
      ),
  },
  'must be an object, such as {name: release, maxRunning: 1}',
);

export type Limit = z.output<typeof limitSchema>;

export const missingLimitName = 'limit.name is required, because there is no template whose name it could take';

export const ticketSchema = z.strictObject({
  resourceVersion: z.string().max(64).describe('The metadata.resourceVersion with which the run began to wait.'),
  retryFailed: count().describe('The value of spec.retryFailed at that time.'),
});

export type Ticket = z.output<typeof ticketSchema>;
