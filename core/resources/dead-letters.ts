import { z } from 'zod';
import { limits } from '#core/base/limits.ts';
import { positiveSpan } from './leaf.ts';

/** How many dead letters a TaskQueue keeps, and for how long. */
export const deadLettersSchema = z
  .strictObject({
    maxKept: z
      .int()
      .min(1)
      .max(limits.deadLetters)
      .exactOptional()
      .describe(`How many of the newest dead letters are kept. The default is ${limits.deadLetters}.`),
    ttl: positiveSpan()
      .exactOptional()
      .describe(
        'How long a dead letter is kept after it died, such as 168h. Without this field, only maxKept limits them.',
      ),
  })
  .describe(
    'Limits for dead letters, which are messages that no worker could handle. Those beyond a limit are dropped within a minute.',
  );
