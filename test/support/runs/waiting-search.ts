// Helpers for tests of the incremental search through a queue's waiting messages (`WaitingMessages.search`).
import { messageId } from '#io/brokers/message-text.ts';
import type { WaitingMessages } from '#io/brokers/queue-contents.ts';
import type { FoundMessage, WaitingSearchOptions } from '#io/brokers/waiting-search.ts';

/** Runs a search to the end of the queue, and returns all matches. `between` runs before each step. */
export async function searchAll(
  waiting: WaitingMessages,
  options: WaitingSearchOptions = { matches: () => true },
  between: (step: number) => Promise<unknown> = () => Promise.resolve(),
): Promise<readonly FoundMessage[]> {
  const found: FoundMessage[] = [];
  const search = waiting.search(options);
  for (let steps = 0; ; steps += 1) {
    await between(steps);
    const step = await search.next(5_000);
    if (step === undefined) return found;
    found.push(...step.found);
  }
}

/** Formats each match as its position and task id, such as `3 c`. */
export function formatPositions(found: readonly FoundMessage[]): readonly string[] {
  return found.map(({ position, entry }) => `${position} ${messageId(entry.tail ?? entry.head)}`);
}
