// Decides whether a cache entry is still valid for the code that would run its task now.
import type { CachePolicy } from '#core/canvas/element.ts';
import type { CacheOrigin } from './cache-entry.ts';

/** Whether an entry was certainly computed by `release`, which is undefined while that is not known. */
export function isOfRelease(origin: CacheOrigin, release: string | undefined): boolean {
  return release !== undefined && origin.release === release;
}

/** Whether a task may use an entry, given the release that would run it. An author who gives a version takes over. */
export function acceptsRelease(policy: CachePolicy, origin: CacheOrigin, release: string | undefined): boolean {
  const endsWithRelease = policy.sameImage ?? policy.version === '';
  return !endsWithRelease || isOfRelease(origin, release);
}
