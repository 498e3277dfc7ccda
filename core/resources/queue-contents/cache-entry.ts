import { z } from 'zod';

/** The schema of a CacheEntry in the data API: the cached result of one task call. Omits the standard object fields. */
export const cacheEntrySchema = z
  .strictObject({
    task: z.string().describe('The name of the task.'),
    version: z.string().describe('The cache.version that the Workflow set for the task. Empty if it set none.'),
    workflow: z.string().describe('The Workflow in which the task ran. It may have been deleted.'),
    image: z.string().exactOptional().describe('The image that produced the result. Absent if that is not known.'),
    expiresAt: z.string().describe('When the entry expires. It may be removed earlier.'),
    bytes: z
      .int()
      .min(0)
      .describe('The size of the entry in bytes, as counted towards the limit cache.maxBytes of the Helm chart.'),
    largeBytes: z
      .int()
      .min(0)
      .exactOptional()
      .describe(
        'The size of the result in bytes, if it is stored in an object store or on a volume instead of Redis. ' +
          'If a map sets `batch`, the items of one batch share one stored value.',
      ),
  })
  .describe(
    'A cached task result, which later equal calls reuse instead of ' +
      "running. Its name is the cache key of the call, or of one item of a map's chunk or batch. Delete it to " +
      'make the next such call run again.',
  );

export type CacheEntryFields = z.output<typeof cacheEntrySchema>;
