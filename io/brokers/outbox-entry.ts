// Encodes and decodes the entries of a run's transactional outbox. When the broker is not the run's own Redis, the run
// records its messages there first, and the operator publishes them afterwards.
import type { Destination } from '#core/runs/workflow/state/destination.ts';

/** A message that stays in its run's outbox until the operator has published it. */
export interface OutboxEntry {
  readonly destination: Destination | StoredAddress;
  readonly message: string;
}

/** The Redis keys of a queue and its wake-up list, which format 1 has instead of a destination. */
export interface StoredAddress {
  readonly list: string;
  readonly bell: string;
}

type StoredEntry = (Destination | StoredAddress) & { readonly message: string };

export function encodeOutboxEntry(destination: Destination, message: string): string {
  return JSON.stringify({ ...destination, message } satisfies StoredEntry);
}

export function decodeOutboxEntry(text: string): OutboxEntry {
  const { message, ...destination } = JSON.parse(text) as StoredEntry;
  return { destination, message };
}
