import type { RunCache } from '../cache/run-cache.ts';
import { recoveredWithout } from './data-loss.ts';
import { isPassAccepted, type PassOutcome } from './pass.ts';

/**
 * Adjusts the outcome of a pass (one decide-and-write cycle of the engine) by what the result cache found: the run is
 * rewritten if a cache hit has lost its value, and gets another pass if lookups remain.
 */
export function withCacheFindings(
  run: Parameters<typeof recoveredWithout>[0],
  cache: RunCache,
  outcome: PassOutcome,
): PassOutcome {
  const { runAgain, hasMore } = cache.takeFindings();
  if (!isPassAccepted(outcome)) return outcome;
  const recovered = runAgain.size === 0 ? undefined : recoveredWithout(run, runAgain);
  if (recovered !== undefined) return { did: 'Lost', recovered, isOfCache: true };
  return hasMore || runAgain.size > 0 ? { ...outcome, did: 'Something' } : outcome;
}
