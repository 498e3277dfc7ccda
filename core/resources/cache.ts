import { z } from 'zod';
import { positiveDuration } from './scalar-schemas.ts';

/** The schema of a task's `cache` field: for how long, and under which version, its results are reused. */
export const cacheSchema = z.strictObject(
  {
    ttl: positiveDuration().describe(
      'How long a result is kept, such as 7d. The task also uses no result that is older than this.',
    ),
    version: z
      .string('must be text; put a number in quotes, as in "3"')
      .max(255, 'is longer than 255 characters')
      .exactOptional()
      .describe(
        'Only results of the same version are used. Change it when the code or the data behind the task change. The default is the empty text.',
      ),
    sameImage: z
      .boolean('must be true or false')
      .exactOptional()
      .describe(
        'Use no result of another image. What counts is the name of the image in the WorkerPools of the queue.',
      ),
  },
  'must be an object, such as {ttl: 24h}',
);
