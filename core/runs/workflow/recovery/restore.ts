// The rules of `restore`, the run store's operation that writes a whole run back to a Redis that has lost it. It checks
// a fencing token against stale leaders, and never overwrites a run of the same or a newer revision.
import { defined } from '#core/base/defined.ts';
import type { StoredRun } from '../state/advance.ts';
import type { RetainedText } from '../state/unfetched-texts.ts';

/** The last acknowledged state of a run that an operator knows, with the operator's fence. */
export interface RestoreRequest extends StoredRun {
  readonly fence: number;
}

export type RestoreResponse =
  /** The run is stored again, at the given revision. */
  | { readonly ok: true; readonly rev: number }
  /** Another operator has taken over this shard. */
  | { readonly ok: false; readonly refusal: 'StaleFence'; readonly fence: number }
  /** The stored run is as new or newer: nothing was lost, or another operator has continued it. */
  | { readonly ok: false; readonly refusal: 'StaleRev'; readonly stored: StoredRun };

export interface RestoreResult {
  readonly answer: RestoreResponse;
  /** Undefined when the request was rejected. Then nothing is written. */
  readonly next?: StoredRun;
}

/**
 * Writes a lost run back atomically, and only if the store has nothing of it, or an older revision. Where the request
 * has only the length of a text, the stored text is kept, if there is one.
 */
export function restore(
  stored: StoredRun | undefined,
  shardFence: number,
  { fence, ...known }: RestoreRequest,
): RestoreResult {
  if (fence < shardFence) return { answer: { ok: false, refusal: 'StaleFence', fence: shardFence } };
  if (stored !== undefined && stored.head.rev >= known.head.rev) {
    return { answer: { ok: false, refusal: 'StaleRev', stored } };
  }
  const { head, slots, maps, backlogCounts, outbox, signals } = known;
  const kept = new Map<number, RetainedText>();
  for (const [at, text] of known.kept) {
    const retained = typeof text === 'string' ? text : stored?.kept.get(at);
    if (retained !== undefined) kept.set(at, retained);
  }
  return {
    answer: { ok: true, rev: head.rev },
    next: { head, slots, kept, maps, backlogCounts, outbox, ...defined({ signals }) },
  };
}
