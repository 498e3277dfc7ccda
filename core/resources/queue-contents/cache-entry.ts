import { z } from 'zod';

/** The schema of a CacheEntry in the data API: the cached result of one task call. Omits the standard object fields. */
export const cacheEntrySchema = z
  .strictObject({
    task: z.string().describe('The name of the task.'),
    version: z.string().describe('The cache.version of the task. Empty if it had none.'),
    workflow: z.string().describe('The Workflow in which the task ran. It may be gone.'),
    image: z.string().exactOptional().describe('The image that made the result. Absent if that is not known.'),
    expiresAt: z.string().describe('When the entry goes at the latest.'),
    bytes: z.int().min(0).describe('What the entry counts towards cache.maxBytes of the chart.'),
    largeBytes: z
      .int()
      .min(0)
      .exactOptional()
      .describe('The size of its large value, if it has one. The items of a batch share theirs.'),
  })
  .describe(
    'The result of a task with cache, which equal calls use instead of running. Its name is the key of the call, or of one item of a chunk or batch. Delete it, and the next such call runs again.',
  );

export type CacheEntryFields = z.output<typeof cacheEntrySchema>;
