import { createHash } from 'node:crypto';

/** Released operators have written such digests into Deployments, so the way to compute them must stay. */
export function digestOf(text: string): string {
  return createHash('sha256').update(text).digest('hex').slice(0, 16);
}
