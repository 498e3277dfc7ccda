// Decides whether a cache entry is still valid for the code that would run its task now.
import type { CachePolicy } from '#core/runs/canvas/element.ts';
import type { CacheOrigin } from './cache-entry.ts';

/** The id of a release, which is absent if that is unknown. `problem` gives a cause that does not pass by itself. */
export interface KnownRelease {
  readonly release?: string;
  readonly problem?: string;
}

/** Whether an entry was certainly computed by `release`, which is undefined while that is not known. */
export function isOfRelease(origin: CacheOrigin, release: string | undefined): boolean {
  return release !== undefined && origin.release === release;
}

/** Whether a task may use an entry, given the release that would run it. */
export function acceptsRelease(policy: CachePolicy, origin: CacheOrigin, release: string | undefined): boolean {
  return !endsWithRelease(policy) || isOfRelease(origin, release);
}

/** An author who gives a version decides when entries end. */
export function endsWithRelease(policy: CachePolicy): boolean {
  return policy.sameImage ?? policy.version === '';
}
