// Runs `read-depths.lua` and parses its reply into `BrokerDepths`: waiting messages by queue, in-flight messages, and
// worker leases. The operator polls this to scale pools.
import type { Throttled } from '#core/queues/traffic/throttle.ts';
import type { Redis } from 'ioredis';
import { decodeEjection } from '#core/tasks/attempts/ejection.ts';
import { chunksOf } from '#core/base/chunks.ts';
import { queueKeySuffixes, defaultPriorityLists } from '#core/celery/queue-key.ts';
import { SOON_MS } from '#core/pools/scaling/starting-soon.ts';
import { redisScript } from '../../../redis/redis-script.ts';
import type { BrokerDepths, DepthsRequest, KeyQueuesDepth, StoredRules } from '../../broker-depths.ts';
import { BrokerKeys } from '../../broker-keys.ts';
import { readDepthsLua } from '../../lua-scripts.ts';
import { MAX_LISTED_TAGS } from '../in-flight/unacked-entries.ts';
import { podUidOf } from '../../unacked-set.ts';
import { parseLeases, countInFlight, tuplesOf, type FlatReply } from './parse-depths.ts';

/**
 * How many queues one call covers, since a script blocks all other clients. All calls of one reading are sent together.
 */
const queuesPerCall = 200;
/** If Celery workers hold more messages than this, they are not counted. */
const maxInFlight = 500_000;
/** The script reads no more messages of workers outside of WorkerPools. */
const maxExternalTags = 1_000;

const PODS_PER_CALL = 200;

const readDepths = redisScript(readDepthsLua);

export interface RedisDepthsRequest extends DepthsRequest {
  /** The separators between a queue's name and a priority. Default: kombu's own. */
  readonly separators?: Iterable<string>;
  /** The cluster in the names of this operator's own unacked sets. */
  readonly cluster?: string | undefined;
  /** Called with each slice of a large fleet, before the next one is read. */
  readonly onSlice?: (unackedSets: readonly UnackedSetTags[]) => Promise<void>;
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
  { queues, podUids, cluster, separators = [defaultPriorityLists.separator], onSlice }: RedisDepthsRequest,
): Promise<RedisDepths> {
  const common = { prefix, cluster, steps: queueKeySuffixes(separators).slice(1), soonMs: SOON_MS, queues: [] };
  const call = async (request: object): Promise<Reply> => {
    const flat = await readDepths.run(broker, [], [JSON.stringify({ ...common, ...request })]);
    return Object.fromEntries(tuplesOf(flat as FlatReply, 2)) as Reply;
  };
  const [first = [], ...rest] = chunksOf(queues, queuesPerCall);
  const readQueues = (workers: object): Promise<[Reply, ...Reply[]]> =>
    Promise.all([call({ queues: first, ...workers }), ...rest.map((chunk) => call({ queues: chunk }))]);
  const tooLarge = { podUids: [], maxSets: -1 };
  const before = await readQueues(podUids.length > PODS_PER_CALL ? tooLarge : { podUids, maxSets: PODS_PER_CALL });
  const { setNames } = before[0];
  if (setNames === undefined) return { ...parseQueuesReplies(queues, before), ...parseWorkersReply(before[0]) };

  const readSlice = async (request: object): Promise<Reply> => {
    const slice = await call(request);
    await onSlice?.(slice.books.map(parseUnackedSetTags));
    return slice;
  };
  const pods = await readSlices(readSlice, podUids, setNames);
  const { unacked } = new BrokerKeys(prefix);
  const sharedTags = (await broker.hlen(unacked)) > MAX_LISTED_TAGS ? undefined : await broker.hkeys(unacked);
  const externalTags = sharedTags?.filter((tag) => !tag.startsWith('arp:')).slice(0, maxExternalTags);
  // The lists are read last. A message that is not in them by then was either in flight throughout, or claimed meanwhile.
  const after = await readQueues({ ...tooLarge, externalTags });
  const { takenEver } = parseQueuesReplies(queues, before);
  const depths = parseQueuesReplies(queues, after);
  const claimedMeanwhile = new Set(queues.filter((queue) => takenEver?.get(queue) !== depths.takenEver?.get(queue)));
  const workers = parseWorkersReply({ ...after[0], ...pods, sharedTags });
  // A worker that has started meanwhile may hold messages in an unacked set that was not read.
  const known = new Set(setNames);
  for (const name of after[0].setNames ?? []) if (!known.has(name)) workers.cordoned.delete(podUidOf(name));
  return { ...depths, ...workers, claimedMeanwhile };
}

/** The script's reply. Only the first call of a reading returns the optional fields. */
interface Reply extends PodsReply {
  readonly waiting: readonly number[];
  readonly takenEver: readonly number[];
  readonly lists: readonly string[];
  readonly dead: FlatReply;
  readonly lines: readonly string[];
  readonly pods: number;
  readonly setNames?: readonly string[];
  readonly sharedTags?: readonly string[] | undefined;
  readonly servedElsewhere?: readonly string[];
  readonly unknown?: FlatReply;
  readonly rules?: FlatReply;
  readonly keptFailures?: FlatReply;
  readonly throttles?: readonly string[];
  readonly linedQueues?: readonly string[];
}

type QueueDepths = Pick<RedisDepths, 'waiting' | 'takenEver' | 'dead' | 'lists' | 'keyQueues'>;

function parseQueuesReplies(queues: readonly string[], replies: readonly Reply[]): QueueDepths {
  const waiting = replies.flatMap((each) => each.waiting);
  const takenEver = replies.flatMap((each) => each.takenEver);
  return {
    waiting: new Map(queues.map((queue, at) => [queue, waiting[at] ?? 0])),
    takenEver: new Map(queues.map((queue, at) => [queue, takenEver[at] ?? 0])),
    dead: numbersByName(replies.flatMap(({ dead }) => dead)),
    lists: listsByQueue(replies.flatMap(({ lists }) => tuplesOf(lists, 2))),
    keyQueues: keyQueueDepthsByQueue(replies.flatMap(({ lines }) => tuplesOf(lines, 2))),
  };
}

function parseWorkersReply(reply: Reply): Omit<RedisDepths, keyof QueueDepths> & { cordoned: Map<string, number> } {
  const { sharedTags, books, leases, resting, unknown = [] } = reply;
  const unackedSets = books.map(parseUnackedSetTags);
  const isCounted = sharedTags !== undefined && unackedSets.reduce((sum, { count }) => sum + count, 0) <= maxInFlight;
  return {
    unackedSets: isCounted ? unackedSets : [],
    keyedQueues: new Set(reply.linedQueues),
    servedElsewhere: new Set(reply.servedElsewhere),
    ...(isCounted ? { taken: countInFlight(sharedTags) } : {}),
    leases: parseLeases(leases),
    rules: parseStoredRules(reply),
    cordoned: numbersByName(resting),
    ...parseEjections(reply.ejections),
    unknown: tuplesOf(unknown, 2).map(([report, atMs]) => {
      const [queue = '', task = '', podUid = ''] = JSON.parse(String(report)) as string[];
      return { queue, task, podUid, atMs: Number(atMs) };
    }),
  };
}

function parseEjections(flat: readonly string[]): Pick<BrokerDepths, 'ejections'> {
  const entries = tuplesOf(flat, 2).flatMap(([podUid = '', text = '']) => {
    const ejection = decodeEjection(text);
    return ejection === undefined ? [] : [[podUid, ejection] as const];
  });
  return entries.length === 0 ? {} : { ejections: new Map(entries) };
}

function numbersByName(flat: FlatReply): Map<string, number> {
  return new Map(tuplesOf(flat, 2).map(([name, number]) => [String(name), Number(number)]));
}

function parseStoredRules({ rules = [], keptFailures = [], throttles = [] }: Reply): ReadonlyMap<string, StoredRules> {
  const stored = new Map<string, StoredRules>();
  for (const [queue, text, waitMs] of tuplesOf(rules, 3))
    stored.set(String(queue), { text: String(text), nextInMs: Number(waitMs) });
  for (const [queue, maxDeadLetters] of tuplesOf(keptFailures, 2))
    stored.set(String(queue), {
      text: '',
      nextInMs: 0,
      ...stored.get(String(queue)),
      keptFailures: Number(maxDeadLetters),
    });
  for (const [queue = '', throttle = '', state] of tuplesOf(throttles, 3)) {
    const throttled = state ? { throttled: JSON.parse(state) as Throttled } : {};
    stored.set(queue, { text: '', nextInMs: 0, ...stored.get(queue), throttle, ...throttled });
  }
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

/** The script's reply about some pods. */
interface PodsReply {
  readonly books: readonly FlatReply[];
  readonly leases: readonly string[];
  readonly resting: FlatReply;
  readonly ejections: readonly string[];
}

/**
 * Reads these pods, and the unacked sets of these names, also if they belong to other pods. A large fleet takes several
 * calls, since a script blocks all other clients. A pod's cordon, lease and unacked sets are read atomically, and the
 * shared hash after all cordons. A cordoned pod claims nothing, so one that seems idle is idle
 * (`docs/design/scaling.md`).
 */
async function readSlices(
  readSlice: (request: object) => Promise<PodsReply & { readonly pods: number }>,
  podUids: readonly string[],
  setNames: readonly string[],
): Promise<PodsReply> {
  const namesByPod = Map.groupBy(setNames, podUidOf);
  const known = new Set(podUids);
  const otherUids = [...namesByPod.keys()].filter((uid) => !known.has(uid));
  const sets = [...podUids, ...otherUids].map((uid) => namesByPod.get(uid) ?? []);
  const slices: PodsReply[] = [];
  // One call at a time, because Redis may run pipelined calls without serving other clients in between.
  for (let at = 0; at < sets.length;) {
    const end = at + PODS_PER_CALL;
    const slice = await readSlice({ podUids: podUids.slice(at, end), sets: sets.slice(at, end) });
    slices.push(slice);
    at += slice.pods;
  }
  return {
    books: slices.flatMap(({ books }) => books),
    leases: slices.flatMap(({ leases }) => leases),
    resting: slices.flatMap(({ resting }) => resting),
    ejections: slices.flatMap(({ ejections }) => ejections),
  };
}
