// Assembles the `OperatorBroker` for Redis from the parts in this folder. With RabbitMQ as broker the operator also
// uses it, to track which worker holds which message, and for messages that wait for their eta.
import type { Redis } from 'ioredis';
import type { PriorityLists } from '#core/celery/queue-key.ts';
import type { StoredBeatState } from '#core/resources/worker-pool/beat-status.ts';
import { SOON_MS } from '#core/pools/scaling/starting-soon.ts';
import { redisScript } from '../../redis/redis-script.ts';
import type { BrokerDepths } from '../broker-depths.ts';
import { BrokerKeys } from '../broker-keys.ts';
import type { BrokerRecords } from '../broker-records.ts';
import { FailedCalls } from '../failing-releases/failed-calls.ts';
import { ownsUnackedSet } from '../unacked-set.ts';
import { RedisKeyQueues } from '../keyed-queues/redis-key-queues.ts';
import { moveMessagesLua, sampleEtasLua } from '../lua-scripts.ts';
import { messagePriority } from '../message-text.ts';
import type { BrokerTraits, OperatorBroker } from '../operator-broker.ts';
import { revokesOnRedis } from '../revokes/redis-revokes.ts';
import type { OperatorSchedule } from '../schedule.ts';
import { handOverList, type QueueTransfer } from '../queue-transfer.ts';
import { withBrokerErrors } from './broker-errors.ts';
import { CeleryInFlightCounter } from './in-flight/celery-in-flight-counter.ts';
import { subscribeToRedisRevokes } from './control/subscribe-to-revokes.ts';
import { DeathCauses } from './in-flight/death-causes.ts';
import { heldIds, heldMessage } from './in-flight/pod-in-flight.ts';
import { addressesOf, pushedMessage } from './queue-address.ts';
import { QueueLists, type QueueListsOptions } from './queue-lists.ts';
import { readBrokerDepths, type UnackedSetTags } from './depths/read-depths.ts';
import { RedisBroker } from './redis-broker.ts';
import { RedisCanvases } from './canvases/redis-canvases.ts';
import { contentsOnRedis } from './waiting/redis-contents.ts';
import { RedisControl } from './control/redis-control.ts';
import { RedisSchedule } from './redis-schedule.ts';
import { subscribeToShutdownNotices } from './control/redis-shutdown-notices.ts';
import { storeTaskLocations } from './unknown-tasks.ts';
import { mergeCeleryDepths } from './depths/merge-celery-depths.ts';
import { readOldest } from './read-oldest.ts';
import { findUnfinishedDrops } from './waiting/drops.ts';
import { otherQueuesOnRedis } from './waiting/other-queues.ts';
import { setKillTimes } from '../revokes/kill-times.ts';

/** How many messages of one list are moved at a time. The rest follow when the queue is next checked. */
const BATCH_SIZE = 500;

const sample = redisScript(sampleEtasLua);

const moveAll = redisScript(moveMessagesLua);

export interface RedisOperatorBrokerOptions {
  /** A client that is never used for blocking commands. */
  readonly client: Redis;
  readonly db: number;
  /** The connection's `keyPrefix`, `''` for none. */
  readonly prefix: string;
  /** The list names of Celery applications, if the connection defines them. */
  readonly priorityLists?: Partial<PriorityLists> | undefined;
  /** Opens a client that is used only for a subscription. */
  readonly openSubscriber: () => Redis;
  /** See `RedisTaskHolderQueryOptions`. */
  readonly settleMs?: number;
  /** The UID of the connection's namespace. Messages of live Celery workers in other clusters are left alone. */
  readonly cluster?: string | undefined;
}

/** How soon the operator sends in the format that a new pod has reported. */
const FORMATS_REFRESH_MS = 500;

export const redisTraits: BrokerTraits = {
  name: 'Redis',
  canListWaiting: true,
  canWeighForCelery: true,
  mayDropWaiting: false,
  servesHighestFirst: false,
  maxHeaderBytes: 1024 * 1024,
};

export function operatorBrokerOnRedis(options: RedisOperatorBrokerOptions): OperatorBroker {
  const { client, db, prefix, priorityLists, openSubscriber, settleMs } = options;
  const lists = new QueueLists({ client, prefix, priorityLists });
  // The engine may send steps before the first depths are read.
  void lists.learnFormats();
  const broker = new RedisBroker({ client, prefix, lists, ...(settleMs === undefined ? {} : { settleMs }) });
  const addressOf = addressesOf({ db, prefix, lists });
  const schedule = new RedisSchedule({ client, prefix, lists });
  return {
    traits: redisTraits,
    schedule: scheduleOnRedis(schedule, lists, options),
    records: recordsOnRedis(options, broker, lists),
    find: (queue, ids) => broker.find(queue, ids),
    withdraw: (queue, ids) => broker.withdraw(queue, ids),
    revoke: (ids) => broker.revoke(ids),
    setKillTimes: (request) => setKillTimes(client, new BrokerKeys(prefix), request),
    queryWorkers: (ids) => broker.queryWorkers(ids),
    retire: (podUid, end, upTo) => broker.retire(podUid, end, upTo),
    requeueFromUnresponsive: (podUid) => broker.requeueFromUnresponsive(podUid),
    publish: (entries) => broker.push(entries.map((entry) => pushedMessage(entry, addressOf))),
    ...depthReaders(options, lists, schedule),
    setAside: (queue, ids, forMs) => new RedisKeyQueues({ client, prefix, lists }).setAside(queue, ids, forMs),
    maintainKeyQueues: (queue) => new RedisKeyQueues({ client, prefix, lists }).maintain(queue, SOON_MS),
    subscribeToShutdowns: ({ left, missed, refused = () => undefined }) =>
      subscribeToShutdownNotices({ openSubscriber, db, prefix, left, missed, refused }),
    // A Redis list exists as soon as it has a message.
    prepare: undefined,
    readQueueFacts: undefined,
    ...queueReaders({ client, prefix, priorityLists }),
    readdress: (queue) => readdress(client, lists, queue),
    openCanvases: () => new RedisCanvases({ client, openSubscriber, db, prefix, priorityLists }),
    addressOf,
    findFailure: () => Promise.resolve(undefined),
    close: () => Promise.resolve(),
  };
}

function recordsOnRedis(
  { client, prefix }: RedisOperatorBrokerOptions,
  broker: RedisBroker,
  lists: QueueLists,
): BrokerRecords {
  const keys = new BrokerKeys(prefix);
  return {
    cordon: (podUids, forMs) => broker.cordon(podUids, forMs),
    uncordon: (podUids) => broker.uncordon(podUids),
    setRules: (rules) => broker.setRules(rules),
    hasLease: async (incarnation) => (await withBrokerErrors(client.exists(keys.lease(incarnation)))) === 1,
    recordContainerEnds: (podUid, ends) => new DeathCauses(client, keys).recordEnds(podUid, ends),
    recordKillTime: (podUid, atMs) => broker.recordKillTime(podUid, atMs),
    reviewFailedCalls: (pool, record) => new FailedCalls(client, prefix, pool).review(record),
    heldIds: (podUid) => heldIds(client, prefix, podUid),
    heldMessage: (podUid, id) => heldMessage(client, prefix, podUid, id),
    readBeat: (app) => readBeat(client, keys, app),
    storeTaskLocations: (answers) => storeTaskLocations(client, prefix, answers),
    unfinishedDrops: (forSeconds) => findUnfinishedDrops({ client, prefix }, forSeconds),
    messageKeysOf: (queue) => ({
      waiting: waitingKeys(keys, queue, lists.listsOf(queue)),
      scheduled: [`${keys.schedule}entries:${queue}`, `${keys.schedule}due:${queue}`],
      dead: [keys.deadLetters(queue)],
    }),
  };
}

/** The keys of a queue's waiting messages: its lists, and the texts of its parked messages. */
function waitingKeys(keys: BrokerKeys, queue: string, lists: readonly string[]): readonly string[] {
  return [...lists, `${keys.keyQueues(queue)}texts`];
}

function depthReaders(
  { client, prefix, cluster }: RedisOperatorBrokerOptions,
  lists: QueueLists,
  schedule: RedisSchedule,
): Pick<OperatorBroker, 'readDepths' | 'hasMessages'> {
  const keys = new BrokerKeys(prefix);
  const inFlightCounter = new CeleryInFlightCounter(client, keys);
  const isOwn = ({ name, silentSeconds }: UnackedSetTags): boolean => ownsUnackedSet(name, cluster, silentSeconds);
  // The messages of short tasks would be gone by the end of the reading, and their pods would seem idle.
  const onSlice = (sets: readonly UnackedSetTags[]): Promise<void> => inFlightCounter.readNew(sets.filter(isOwn));
  let unackedSetKeys: readonly string[] = [];
  return {
    readDepths: async ({ queues, podUids }) => {
      await Promise.all([lists.learnFormats(podUids.length > 0 ? FORMATS_REFRESH_MS : undefined), lists.learn(queues)]);
      const [read, scheduled] = await Promise.all([
        readBrokerDepths(client, prefix, { queues, podUids, cluster, separators: lists.separators(queues), onSlice }),
        schedule.count(queues),
      ]);
      unackedSetKeys = read.unackedSets.map(({ name }) => keys.unackedSet(name).unacked);
      const held = await inFlightCounter.count(read.unackedSets.filter(isOwn), Date.now(), read.cordoned);
      const depths = mergeCeleryDepths(read, held);
      const unread = unreadOf(depths, lists);
      const unreadByPools = new Set([...unread].filter((queue) => lists.isReported(queue)));
      return { ...depths, schedule: scheduled, unread, unreadByPools };
    },
    hasMessages: async (queues) => {
      const separators = lists.separators(queues);
      const waiting = queues.flatMap((queue) => waitingKeys(keys, queue, lists.listsOf(queue, separators)));
      return (await withBrokerErrors(client.exists([keys.unacked, ...unackedSetKeys, ...waiting]))) > 0;
    },
  };
}

function unreadOf(
  { waiting, lists: filled }: Pick<BrokerDepths, 'waiting' | 'lists'>,
  lists: QueueLists,
): ReadonlySet<string> {
  // `filled` lacks the list of step 0, which workers do not read if their steps begin above it.
  const candidatesOf = (queue: string): string[] => [...lists.listsOf(queue, new Set()), ...(filled.get(queue) ?? [])];
  const queues = [...waiting].flatMap(([queue, count]) => (count > 0 ? queue : []));
  return new Set(queues.filter((queue) => candidatesOf(queue).some((list) => !lists.isReadByCelery(queue, list))));
}

function queueReaders(options: QueueListsOptions): Pick<OperatorBroker, 'contentsOf' | 'transferOf' | 'otherQueues'> {
  return {
    contentsOf: (queue) => contentsOnRedis(options, queue),
    transferOf: (queue) => transferOnRedis(options, queue),
    otherQueues: (known) => otherQueuesOnRedis(options, known),
  };
}

function transferOnRedis(options: QueueListsOptions, queue: string): QueueTransfer {
  const { client, prefix } = options;
  const deadLetters = new BrokerKeys(prefix).deadLetters(queue);
  return {
    handOverWaiting: async (receiver) => {
      for (const list of await new QueueLists(options).filledListsOf(queue)) await handOverList(client, list, receiver);
    },
    handOverDead: (receiver) => handOverList(client, deadLetters, receiver),
    addDead: async (letters) => {
      await withBrokerErrors(client.lpush(deadLetters, ...letters));
    },
  };
}

function scheduleOnRedis(
  schedule: RedisSchedule,
  lists: QueueLists,
  options: RedisOperatorBrokerOptions,
): OperatorSchedule {
  return {
    releaseAll: () => schedule.releaseAll(),
    ...revokesOnRedis(schedule, { client: options.client, prefix: options.prefix, lists }),
    sampleEtas: async (queue) => sampleEtasIn(options.client, await lists.filledListsOf(queue)),
    upcoming: (queue, withinMs) => schedule.upcoming(queue, withinMs),
    expiring: (queue, withinMs) => schedule.expiring(queue, withinMs),
    setEnabled: (queue, isOn) => schedule.setEnabled(queue, isOn),
    subscribeToRevokes: (onRevoke, onMessage) => {
      const control = new RedisControl({ ...options, onMessage });
      // If the account may not subscribe, only workers record revokes.
      subscribeToRedisRevokes(control, onRevoke).catch(() => undefined);
      return () => control.close();
    },
  };
}

/**
 * Reads the state of a pool's Celery beat from Redis: which pod sends the periodic tasks, and how far each schedule has
 * got. `python/arpeggio_launcher/beat/state_store.py` writes it. Throws `BrokerUnavailable`.
 */
export async function readBeat(client: Redis, keys: BrokerKeys, app: string): Promise<StoredBeatState> {
  const [{ pod, pool = '', trouble = '' }, cursors] = await withBrokerErrors(
    Promise.all([client.hgetall(`${keys.beat}${app}:lease`), client.hgetall(`${keys.beat}${app}:cursors`)]),
  );
  return { cursors, ...(pod === undefined ? {} : { sender: { pod, pool, trouble } }) };
}

/**
 * Rescues messages from Redis priority lists that the queue's Celery workers never read, because their app names those
 * lists differently (`priority_steps`, `sep`). The operator moves the messages to the lists that the workers do read.
 * Moves the oldest messages first, and resolves to their number. Throws `BrokerUnavailable`.
 */
export async function readdress(client: Redis, lists: QueueLists, queue: string): Promise<number> {
  let moved = 0;
  for (const list of await lists.filledListsOf(queue)) {
    if (lists.isReadByCelery(queue, list)) continue;
    for (let seen = 0; seen < BATCH_SIZE;) {
      const texts = await readOldest(client, list);
      if (texts.length === 0) break;
      const args = texts.flatMap((text) => [lists.listForCelery(queue, messagePriority(text)), text]);
      moved += Number(await withBrokerErrors(moveAll.run(client, [list], args)));
      seen += texts.length;
    }
  }
  return moved;
}

/** Samples the etas of the messages in these lists, so that the operator can tell whether a backlog is not due yet. */
async function sampleEtasIn(client: Redis, lists: readonly string[]): Promise<readonly string[]> {
  return lists.length === 0 ? [] : ((await withBrokerErrors(sample.run(client, lists, []))) as readonly string[]);
}
