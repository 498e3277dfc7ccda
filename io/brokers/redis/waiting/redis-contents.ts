// Implements `QueueContents` for Redis: counts, searches and purges a queue's waiting messages, also those in per-key
// queues (parked) and those that wait for their eta (scheduled), and manages its dead letters. The data API uses it to
// show users what a queue contains.
import type { Redis } from 'ioredis';
import { HEAD_BYTES, TAIL_BYTES, WHOLE_BYTES, type ListEntry } from '#core/queues/contents/list-entry.ts';
import { BrokerKeys } from '../../broker-keys.ts';
import { ParkedContents } from '../../keyed-queues/parked-contents.ts';
import type {
  DeadLetterEntries,
  QueueContents,
  EntryRange,
  PositionedEntry,
  QueueEntries,
  RemovableEntry,
  WaitingMessages,
} from '../../queue-contents.ts';
import { withBrokerErrors } from '../broker-errors.ts';
import { pruneDeadLetters, resendDeadLetter, type ResendTarget } from '../dead-letters.ts';
import { countMessages, dropMessages } from './queue-backlog.ts';
import { QueueLists, type QueueListsOptions } from '../queue-lists.ts';
import { RedisSchedule, type ScheduledText } from '../redis-schedule.ts';
import { dropEntry, findEntry, readEntries } from './list-contents.ts';
import { RedisSearch } from './redis-search.ts';

/** The messages in a queue's Redis lists, per-key queues and schedule, and its dead letters. */
export function contentsOnRedis(options: QueueListsOptions, queue: string): QueueContents {
  const { client, prefix } = options;
  const keys = new BrokerKeys(prefix);
  // The broker's shared QueueLists may be a second out of date. A purge would then miss the lists of a new application.
  const lists = new QueueLists(options);
  const filled = (): Promise<readonly string[]> => lists.filledListsOf(queue);
  const parked = new ParkedContents(options, queue);
  const hasParked = async (): Promise<boolean> => (await parked.size()) > 0;
  const count = async (): Promise<number> => {
    // Sent together, so that few messages are parked between the two counts.
    const [inLists, inKeyQueues] = await Promise.all([countMessages(client, await filled()), parked.size()]);
    return inLists + inKeyQueues;
  };
  const purge = async (): Promise<void> => {
    await dropMessages(client, await filled());
    if (!(await hasParked())) return;
    await parked.purge();
    // Parked messages return to the lists when the rules change.
    await dropMessages(client, await filled());
  };
  return {
    waiting: withScheduled(
      {
        count,
        search: (order, from) => new RedisSearch({ client, prefix, queue, filled, hasParked }, order, from),
        purge,
      },
      new RedisSchedule({ client, prefix, lists }),
      queue,
    ),
    parked,
    dead: deadLettersIn(client, keys.deadLetters(queue), async (priority) => {
      await lists.learnFormats();
      return { list: lists.listFor(queue, priority), wakeList: keys.wakeList(queue) };
    }),
  };
}

/** The dead letters in a Redis list. `targetOf` says where a message goes that is sent again. */
export function deadLettersIn(
  client: Redis,
  list: string,
  targetOf: (priority: number) => ResendTarget | Promise<ResendTarget>,
): DeadLetterEntries {
  return {
    ...entriesOfLists(client, () => Promise.resolve([list])),
    sendAgain: async (mark, priority) => resendDeadLetter(client, { list, mark }, await targetOf(priority)),
    countNotKept: async () => Number(await withBrokerErrors(client.get(`${list}$notKept`))),
    dropOld: (retention) => pruneDeadLetters(client, list, retention),
  };
}

/**
 * Presents several Redis lists as one sequence of entries that can be counted, paged and searched. It implements
 * `QueueEntries`, through which users list what a queue contains. `listsOf` is called again for each operation.
 */
function entriesOfLists(client: Redis, listsOf: () => Promise<readonly string[]>): QueueEntries {
  return {
    count: async () => countMessages(client, await listsOf()),
    async *read(range = {}) {
      yield* readLists(client, await listsOf(), range);
    },
    find: async (mark) => findInLists(client, await listsOf(), mark),
  };
}

async function* readLists(
  client: Redis,
  lists: readonly string[],
  { start = 0, last = Infinity }: EntryRange,
): AsyncGenerator<PositionedEntry> {
  let before = 0;
  for (const list of lists) {
    const length = await withBrokerErrors(client.llen(list));
    for (let passed = Math.min(length, Math.max(0, start - before)); ;) {
      const maxEntries = last - before - passed;
      const entries = maxEntries > 0 ? await readEntries(client, list, { passed, most: maxEntries }) : [];
      for (const entry of entries) yield { entry, position: before + (passed += 1) };
      if (entries.length === 0) {
        before += passed;
        break;
      }
    }
  }
}

async function findInLists(client: Redis, lists: readonly string[], mark: string): Promise<RemovableEntry | undefined> {
  let before = 0;
  for (const list of lists) {
    const { entry, count } = await findEntry(client, list, mark);
    if (entry !== undefined) return { entry, position: before + count, remove: () => dropEntry(client, list, mark) };
    before += count;
  }
  return undefined;
}

/**
 * Extends the view of a queue's waiting messages with those in its schedule, so that users can count, list and purge
 * messages that wait for their eta. Scheduled messages follow those in the lists, in the order in which they are due.
 */
function withScheduled(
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
