// The schema of a TaskQueue's `largeValues` field. Results above its threshold are stored in an object store or on a
// volume instead of Redis, and are passed by reference.
import { z } from 'zod';

const sizePattern = /^[1-9][0-9]{0,5}(Ki|Mi)$/;

export const largeValuesSchema = z
  .strictObject({
    above: z
      .string()
      .max(8)
      .regex(sizePattern, 'is not a valid size; write 256Ki or 1Mi')
      .describe('The size threshold, such as 256Ki or 1Mi. Results up to this size are still stored in Redis.'),
  })
  .describe(
    "Stores large results of this queue's tasks outside Redis, in the object store or on the volume that the " +
      'key `values` of the connection Secret names. Only a reference is passed on, but the receiving task sees ' +
      "the value. This field has no effect if the Secret names neither. Without it, a Workflow's results go there " +
      'only if they exceed the size limit for Redis.',
  );

const unitBytes: Readonly<Record<string, number>> = { Ki: 1024, Mi: 1024 ** 2 };

/** Returns the size in bytes above which a result goes to the value store, or undefined if none does. */
export function largeValueThresholdOf(largeValues: unknown): number | undefined {
  const { above } = (largeValues ?? {}) as { readonly above?: unknown };
  if (typeof above !== 'string' || !sizePattern.test(above)) return undefined;
  return Number.parseInt(above, 10) * (unitBytes[above.slice(-2)] ?? 1);
}
