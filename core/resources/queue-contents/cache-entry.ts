import { z } from 'zod';

/** The schema of a CacheEntry in the data API: the cached result of one task call. Omits the standard object fields. */
export const cacheEntrySchema = z
  .strictObject({
    task: z.string().describe('The name of the task.'),
    version: z.string().describe('The cache.version of the task. Empty if it had none.'),
    workflow: z.string().describe('The Workflow in which the task ran. It may have been deleted.'),
    image: z.string().exactOptional().describe('The image that produced the result. Absent if that is not known.'),
    expiresAt: z.string().describe('When the entry expires. It may be removed earlier.'),
    bytes: z.int().min(0).describe('The bytes that the entry counts towards cache.maxBytes of the chart.'),
    largeBytes: z
      .int()
      .min(0)
      .exactOptional()
      .describe("The size of the entry's large value, if it has one. The items of a batch share one large value."),
  })
  .describe(
    'A cached task result, which equal calls reuse instead of running. Its name is the cache key of the call, ' +
      'or of one item of a chunk or batch. Delete it to make the next such call run again.',
  );

export type CacheEntryFields = z.output<typeof cacheEntrySchema>;
