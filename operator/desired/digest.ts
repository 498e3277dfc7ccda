import { createHash } from 'node:crypto';

/**
 * A short SHA-256 digest, for the annotations that record which pod template a Deployment has. Released operators have
 * written such digests into Deployments, so the algorithm must not change.
 */
export function digestOf(text: string): string {
  return createHash('sha256').update(text).digest('hex').slice(0, 16);
}
