// Runs `read-depths.lua` and parses its reply into `BrokerDepths`: waiting messages by queue, in-flight messages, and
// worker leases. The operator polls this to scale pools.
import type { Redis } from 'ioredis';
import { decodeEjection } from '#core/attempts/ejection.ts';
import { chunksOf } from '#core/base/chunks.ts';
import { queueKeySuffixes, defaultPriorityLists } from '#core/celery/queue-key.ts';
import { SOON_MS } from '#core/scaling/starting-soon.ts';
import { redisScript } from '../../../redis/redis-script.ts';
import type { BrokerDepths, DepthsRequest, KeyQueuesDepth, StoredRules } from '../../broker-depths.ts';
import { readDepthsLua } from '../../lua-scripts.ts';
import { parseLeases, parseInFlight, tuplesOf, type FlatReply } from './parse-depths.ts';

/**
 * How many queues one call covers, since a script blocks all other clients. All calls of one reading are sent together.
 */
const queuesPerCall = 200;

const readDepths = redisScript(readDepthsLua);

export interface RedisDepthsRequest extends DepthsRequest {
  /** The separators between a queue's name and a priority. Default: kombu's own. */
  readonly separators?: Iterable<string>;
  /** The cluster in the names of this operator's own unacked sets. */
  readonly cluster?: string | undefined;
}

export interface RedisDepths extends Omit<BrokerDepths, 'unread'> {
  /** The unacked sets of Celery workers. `taken` does not count their messages. */
  readonly unackedSets: readonly UnackedSetTags[];
}

/** The tags of the messages that one Celery worker holds. */
export interface UnackedSetTags {
  readonly name: string;
  readonly count: number;
  /** Empty if there are too many to read in one call. */
  readonly tags: readonly string[];
  /** How long ago another cluster's worker last reported. Undefined if it has not yet, or if all unacked sets are empty. */
  readonly silentSeconds?: number;
}

/**
 * Reads the depths of a broker's queues, the messages that workers have claimed, and the leases of the workers in these
 * pods.
 */
export async function readBrokerDepths(
  broker: Redis,
  prefix: string,
  { queues, podUids, cluster, separators = [defaultPriorityLists.separator] }: RedisDepthsRequest,
): Promise<RedisDepths> {
  const [first = [], ...rest] = chunksOf(queues, queuesPerCall);
  const steps = queueKeySuffixes(separators).slice(1);
  const requests = [{ queues: first, podUids, cluster }, ...rest.map((chunk) => ({ queues: chunk }))];
  const common = { prefix, steps, soonMs: SOON_MS };
  const calls = requests.map((request) => readDepths.run(broker, [], [JSON.stringify({ ...common, ...request })]));
  const replies = (await Promise.all(calls)).map((flat) => Object.fromEntries(tuplesOf(flat as FlatReply, 2)) as Reply);
  const [waiting, takenEver] = [replies.flatMap((each) => each.waiting), replies.flatMap((each) => each.takenEver)];
  return {
    waiting: new Map(queues.map((queue, at) => [queue, waiting[at] ?? 0])),
    takenEver: new Map(queues.map((queue, at) => [queue, takenEver[at] ?? 0])),
    dead: numbersByName(replies.flatMap(({ dead }) => dead)),
    lists: listsByQueue(replies.flatMap(({ lists }) => tuplesOf(lists, 2))),
    keyQueues: keyQueueDepthsByQueue(replies.flatMap(({ lines }) => tuplesOf(lines, 2))),
    ...parseWorkersReply(replies[0] ?? {}),
  };
}

/** The script's reply for the queues of one call. */
interface Reply extends WorkersReply {
  readonly waiting: readonly number[];
  readonly takenEver: readonly number[];
  readonly lists: readonly string[];
  readonly dead: FlatReply;
  readonly lines: readonly string[];
}

/** The fields that only the first call returns. */
interface WorkersReply {
  readonly taken?: FlatReply;
  readonly servedElsewhere?: readonly string[];
  readonly books?: readonly FlatReply[];
  readonly leases?: readonly string[];
  readonly resting?: FlatReply;
  readonly ejections?: readonly string[];
  readonly unknown?: FlatReply;
  readonly rules?: FlatReply;
  readonly keptFailures?: FlatReply;
  readonly linedQueues?: readonly string[];
}

function parseWorkersReply(reply: WorkersReply): Omit<RedisDepths, keyof Omit<Reply, keyof WorkersReply>> {
  const { taken, books = [], leases = [], resting = [], unknown = [], rules = [], keptFailures = [] } = reply;
  return {
    unackedSets: books.map(parseUnackedSetTags),
    keyedQueues: new Set(reply.linedQueues),
    servedElsewhere: new Set(reply.servedElsewhere),
    ...(taken === undefined ? {} : { taken: parseInFlight(taken) }),
    leases: parseLeases(leases),
    rules: parseStoredRules(rules, keptFailures),
    cordoned: numbersByName(resting),
    ...parseEjections(reply.ejections),
    unknown: tuplesOf(unknown, 2).map(([report, atMs]) => {
      const [queue = '', task = '', podUid = ''] = JSON.parse(String(report)) as string[];
      return { queue, task, podUid, atMs: Number(atMs) };
    }),
  };
}

function parseEjections(flat: readonly string[] = []): Pick<BrokerDepths, 'ejections'> {
  const entries = tuplesOf(flat, 2).flatMap(([podUid = '', text = '']) => {
    const ejection = decodeEjection(text);
    return ejection === undefined ? [] : [[podUid, ejection] as const];
  });
  return entries.length === 0 ? {} : { ejections: new Map(entries) };
}

function numbersByName(flat: FlatReply): ReadonlyMap<string, number> {
  return new Map(tuplesOf(flat, 2).map(([name, number]) => [String(name), Number(number)]));
}

function parseStoredRules(rules: FlatReply, failed: FlatReply): ReadonlyMap<string, StoredRules> {
  const stored = new Map<string, StoredRules>();
  for (const [queue, text, waitMs] of tuplesOf(rules, 3))
    stored.set(String(queue), { text: String(text), nextInMs: Number(waitMs) });
  for (const [queue, maxDeadLetters] of tuplesOf(failed, 2))
    stored.set(String(queue), {
      text: '',
      nextInMs: 0,
      ...stored.get(String(queue)),
      keptFailures: Number(maxDeadLetters),
    });
  return stored;
}

function parseUnackedSetTags([name, sinceReport, count, ...tags]: FlatReply): UnackedSetTags {
  const silentSeconds = sinceReport === '' ? {} : { silentSeconds: Number(sinceReport) };
  return { name: String(name), count: Number(count), tags: tags.map(String), ...silentSeconds };
}

function listsByQueue(found: readonly (readonly string[])[]): ReadonlyMap<string, readonly string[]> {
  const byQueue = Map.groupBy(found, ([queue = '']) => queue);
  return new Map([...byQueue].map(([queue, pairs]) => [queue, pairs.map(([, list = '']) => list)]));
}

function keyQueueDepthsByQueue(found: readonly (readonly string[])[]): ReadonlyMap<string, KeyQueuesDepth> {
  return new Map(found.map(([queue = '', json = '']) => [queue, JSON.parse(json) as KeyQueuesDepth]));
}
