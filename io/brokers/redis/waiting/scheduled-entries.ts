// Extends the view of a queue's waiting messages with those in its schedule, so that users can count, list and purge
// messages that wait for their eta.
import { HEAD_BYTES, TAIL_BYTES, WHOLE_BYTES, type ListEntry } from '#core/queue-contents/list-entry.ts';
import type { WaitingMessages } from '../../queue-contents.ts';
import type { RedisSchedule, ScheduledText } from '../redis-schedule.ts';

/** Scheduled messages follow those in the lists, in the order in which they are due. */
export function withScheduled(
  lists: Omit<WaitingMessages, 'countScheduled' | 'readScheduled'>,
  schedule: RedisSchedule,
  queue: string,
): WaitingMessages {
  return {
    count: () => lists.count(),
    countScheduled: async () => (await schedule.count([queue])).counts.get(queue) ?? 0,
    readScheduled: async (maxEntries) => {
      const entries: ListEntry[] = [];
      while (entries.length < maxEntries) {
        const found = await schedule.read(queue, entries.length, Math.min(maxEntries - entries.length, 1_000));
        if (found.length === 0) break;
        entries.push(...found.map(entryOf));
      }
      return entries;
    },
    search: (order, from) => lists.search(order, from),
    purge: async () => {
      await schedule.purge(queue);
      await lists.purge();
    },
  };
}

function entryOf({ mark, text }: ScheduledText): ListEntry {
  const bytes = Buffer.byteLength(text);
  if (bytes <= WHOLE_BYTES) return { mark, bytes, head: text, tail: undefined };
  return { mark, bytes, head: text.slice(0, HEAD_BYTES), tail: text.slice(-TAIL_BYTES) };
}
