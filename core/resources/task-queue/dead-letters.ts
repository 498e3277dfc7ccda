import { z } from 'zod';
import { limits } from '#core/base/limits.ts';
import { positiveDuration } from '../scalar-schemas.ts';

/** The schema of a TaskQueue's `deadLetters` field: which dead letters it retains, how many, and for how long. */
export const deadLettersSchema = z
  .strictObject({
    keepFailed: z
      .boolean()
      .exactOptional()
      .describe(
        'If true, the message of a task that fails permanently becomes a dead letter with the reason Failed, so ' +
          'that it can be sent again. Tasks of Workflows are excluded, because spec.retryFailed of the Workflow ' +
          'runs them again.',
      ),
    maxKept: z
      .int()
      .min(1)
      .max(limits.deadLetters)
      .exactOptional()
      .describe(`How many of the newest dead letters are kept. The default is ${limits.deadLetters}.`),
    ttl: positiveDuration()
      .exactOptional()
      .describe('How long a dead letter is kept, such as 7d. Without this field, only maxKept limits retention.'),
  })
  .describe(
    'Settings for dead letters: messages that are set aside so that you can inspect them and send them again. ' +
      'Messages that no worker could handle always become dead letters. Dead letters that exceed maxKept or ttl ' +
      'are deleted within a minute.',
  );
