// Runs `read-depths.lua` and parses its reply into `BrokerDepths`: waiting messages by queue, in-flight messages, and
// worker leases. The operator polls this to scale pools.
import type { Redis } from 'ioredis';
import { chunksOf } from '#core/base/chunks.ts';
import { listEndings, usualPriorityLists } from '#core/celery/queue-key.ts';
import { SOON_MS } from '#core/scaling/starting-soon.ts';
import { redisScript } from '../../../redis/redis-script.ts';
import type { BrokerDepths, DepthsWanted, KeyQueuesDepth, StoredRules } from '../../broker-depths.ts';
import { readDepthsLua } from '../../lua-scripts.ts';
import { parseLeases, parseTaken, partsOf, type Flat } from './parse-depths.ts';

/**
 * How many queues one call covers, since a script blocks all other clients. All calls of one reading are sent together.
 */
const queuesPerCall = 200;

const readDepths = redisScript(readDepthsLua);

export interface RedisDepthsWanted extends DepthsWanted {
  /** The separators between a queue's name and a priority. Default: kombu's own. */
  readonly separators?: Iterable<string>;
}

export interface RedisDepths extends Omit<BrokerDepths, 'unread'> {
  /** The unacked sets of Celery workers. `taken` does not count their messages. */
  readonly books: readonly UnackedSetTags[];
}

/** The tags of the messages that one Celery worker holds. */
export interface UnackedSetTags {
  readonly name: string;
  readonly count: number;
  /** Empty if there are too many to read in one call. */
  readonly tags: readonly string[];
  /** How long ago the worker last reported. Undefined if it has not yet, or if all unacked sets are empty. */
  readonly silentSeconds?: number;
}

/**
 * Reads the depths of a broker's queues, the messages that workers have claimed, and the leases of the workers in these
 * pods.
 */
export async function readBrokerDepths(
  broker: Redis,
  prefix: string,
  { queues, podUids, separators = [usualPriorityLists.separator] }: RedisDepthsWanted,
): Promise<RedisDepths> {
  const [first = [], ...rest] = chunksOf(queues, queuesPerCall);
  const steps = listEndings(separators).slice(1);
  const requests = [{ queues: first, podUids }, ...rest.map((chunk) => ({ queues: chunk }))];
  const common = { prefix, steps, soonMs: SOON_MS };
  const calls = requests.map((request) => readDepths.run(broker, [], [JSON.stringify({ ...common, ...request })]));
  const replies = (await Promise.all(calls)).map((flat) => Object.fromEntries(partsOf(flat as Flat, 2)) as Reply);
  const [waiting, takenEver] = [replies.flatMap((each) => each.waiting), replies.flatMap((each) => each.takenEver)];
  return {
    waiting: new Map(queues.map((queue, at) => [queue, waiting[at] ?? 0])),
    takenEver: new Map(queues.map((queue, at) => [queue, takenEver[at] ?? 0])),
    dead: numbersByName(replies.flatMap(({ dead }) => dead)),
    lists: listsByQueue(replies.flatMap(({ lists }) => partsOf(lists, 2))),
    lines: keyQueueDepthsByQueue(replies.flatMap(({ lines }) => partsOf(lines, 2))),
    ...ofWorkers(replies[0] ?? {}),
  };
}

/** The script's reply for the queues of one call. */
interface Reply extends ReplyOnWorkers {
  readonly waiting: readonly number[];
  readonly takenEver: readonly number[];
  readonly lists: readonly string[];
  readonly dead: Flat;
  readonly lines: readonly string[];
}

/** The fields that only the first call returns. */
interface ReplyOnWorkers {
  readonly taken?: Flat;
  readonly servedElsewhere?: readonly string[];
  readonly books?: readonly Flat[];
  readonly leases?: readonly string[];
  readonly resting?: Flat;
  readonly unknown?: Flat;
  readonly rules?: Flat;
  readonly keptFailures?: Flat;
  readonly linedQueues?: readonly string[];
}

function ofWorkers(reply: ReplyOnWorkers): Omit<RedisDepths, keyof Omit<Reply, keyof ReplyOnWorkers>> {
  const { taken, books = [], leases = [], resting = [], unknown = [], rules = [], keptFailures = [] } = reply;
  return {
    books: books.map(parseUnackedSetTags),
    linedQueues: new Set(reply.linedQueues),
    servedElsewhere: new Set(reply.servedElsewhere),
    ...(taken === undefined ? {} : { taken: parseTaken(taken) }),
    leases: parseLeases(leases),
    rules: parseStoredRules(rules, keptFailures),
    resting: numbersByName(resting),
    unknown: partsOf(unknown, 2).map(([question, atMs]) => {
      const [queue = '', task = '', podUid = ''] = JSON.parse(String(question)) as string[];
      return { queue, task, podUid, atMs: Number(atMs) };
    }),
  };
}

function numbersByName(flat: Flat): ReadonlyMap<string, number> {
  return new Map(partsOf(flat, 2).map(([name, number]) => [String(name), Number(number)]));
}

function parseStoredRules(rules: Flat, failed: Flat): ReadonlyMap<string, StoredRules> {
  const stored = new Map<string, StoredRules>();
  for (const [queue, text, waitMs] of partsOf(rules, 3))
    stored.set(String(queue), { text: String(text), nextInMs: Number(waitMs) });
  for (const [queue, maxDeadLetters] of partsOf(failed, 2))
    stored.set(String(queue), { text: '', nextInMs: 0, ...stored.get(String(queue)), keptFailures: Number(maxDeadLetters) });
  return stored;
}

function parseUnackedSetTags([name, silent, count, ...tags]: Flat): UnackedSetTags {
  const silentSeconds = silent === '' ? {} : { silentSeconds: Number(silent) };
  return { name: String(name), count: Number(count), tags: tags.map(String), ...silentSeconds };
}

function listsByQueue(found: readonly (readonly string[])[]): ReadonlyMap<string, readonly string[]> {
  const byQueue = Map.groupBy(found, ([queue = '']) => queue);
  return new Map([...byQueue].map(([queue, pairs]) => [queue, pairs.map(([, list = '']) => list)]));
}

function keyQueueDepthsByQueue(found: readonly (readonly string[])[]): ReadonlyMap<string, KeyQueuesDepth> {
  return new Map(found.map(([queue = '', json = '']) => [queue, JSON.parse(json) as KeyQueuesDepth]));
}
