// Encodes and validates the continue token for lists of waiting tasks, which records where in which queue the previous
// page ended.
import { z } from 'zod';
import { decodeToken, encodeToken, invalidToken } from '../serving/continue-token.ts';

const count = z.int().min(0);
const trail = z.object({
  list: z.string(),
  cursor: z.tuple([count, z.string()]),
  names: z.array(z.object({ task: z.string(), count })),
});

const tokenSchema = z.object({
  /** `<namespace>/<name>` of the TaskQueue in which the next page begins. */
  queue: z.string(),
  place: z.object({ stage: count, done: z.array(z.string()), trails: z.array(trail) }),
  /** How many tasks of that queue were on earlier pages. */
  shown: count,
  hasFound: z.boolean(),
  /** The first thing that earlier pages could not search. */
  gap: z.string().optional(),
});

/** Where a page of waiting tasks ended: the `continue` of Kubernetes' lists. */
export type SearchToken = z.output<typeof tokenSchema>;

export function encodeSearchToken(token: Readonly<Record<keyof SearchToken, unknown>>): string {
  return encodeToken(token);
}

export function decodeSearchToken(text: string): SearchToken {
  const token = tokenSchema.safeParse(decodeToken(text));
  if (!token.success) throw invalidToken();
  return token.data;
}
