import { z } from 'zod';
import { positiveDuration } from '../scalar-schemas.ts';

/** The schema of a task's `cache` field: for how long, and under which version, its results are reused. */
export const cacheSchema = z.strictObject(
  {
    ttl: positiveDuration().describe(
      'How long a result is cached, such as 7d. The task also ignores results older than this.',
    ),
    version: z
      .string('must be text; put a number in quotes, as in "3"')
      .max(255, 'is longer than 255 characters')
      .exactOptional()
      .describe(
        'Only cached results of the same version are used. They outlast releases, so change it when the code or data ' +
          'of the task change.',
      ),
    sameImage: z
      .boolean('must be true or false')
      .exactOptional()
      .describe(
        "Ignore cached results from other releases or configurations of the queue's pools. The default is true without a version.",
      ),
  },
  'must be an object, such as {ttl: 24h}',
);
