// The schema of a `repeat` element, which runs its body again until a condition is true.

import { z } from 'zod';
import { limits } from '#core/base/limits.ts';
import { limitedDuration } from '#core/resources/scalar-schemas.ts';

/** The maximum of `maxTimes`. */
export const maxPasses = 10_000;

/** Only `parseWorkflowSpec` validates the body, because unrolling it would make the CRD too large. */
export const repeatSchema = z.strictObject({
  body: z
    .record(z.string(), z.unknown().meta({ 'x-kubernetes-preserve-unknown-fields': true }))
    .describe('The element to repeat. Each pass gets the result of the one before, and the first gets the input.'),
  until: z
    .string('must be text')
    .min(1, 'is empty; give an expression or leave it out')
    .max(limits.conditionCharacters, `is longer than ${limits.conditionCharacters} characters`)
    .exactOptional()
    .describe(
      'A condition in CEL that ends the loop. It is evaluated after each pass, with the result of that pass as ' +
        '`result`. If unset, the body runs maxTimes times.',
    ),
  maxTimes: z
    .int('must be an integer')
    .min(1, 'must be 1 or more')
    .max(maxPasses, `must be at most ${maxPasses}`)
    .describe(
      'The maximum number of passes. If `until` is false after the last one, the element fails with TooManyRepeats.',
    ),
  pause: limitedDuration().exactOptional().describe('The wait between two passes. The default is none.'),
});
