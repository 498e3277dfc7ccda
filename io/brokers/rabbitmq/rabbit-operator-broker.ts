// The `OperatorBroker` for RabbitMQ. RabbitMQ carries the messages and remote control. Everything about workers and
// their in-flight messages is delegated to a Redis broker (`redisBroker`), because RabbitMQ cannot report it.
import type { Redis } from 'ioredis';
import { isRevoke } from '#core/celery/control/control-message.ts';
import { processTimers } from '../../process-timers.ts';
import { redisScript } from '../../redis/redis-script.ts';
import { BrokerKeys, MARKED_SECONDS } from '../broker-keys.ts';
import type { BrokerDepths, DepthsRequest } from '../broker-depths.ts';
import type { Broker } from '../broker.ts';
import { markWithdrawnLua } from '../lua-scripts.ts';
import type { BrokerTraits, OperatorBroker, QueueDeclaration } from '../operator-broker.ts';
import type { OutboxEntry } from '../outbox-entry.ts';
import { messagePriority } from '../message-text.ts';
import type { OtherQueues } from '../queue-contents.ts';
import { withBrokerErrors } from '../redis/broker-errors.ts';
import { QueueLists } from '../redis/queue-lists.ts';
import { readOldest } from '../redis/read-oldest.ts';
import { RedisSchedule, type RedisScheduleOptions } from '../redis/redis-schedule.ts';
import { revokesOnRedis } from '../revokes/redis-revokes.ts';
import type { OperatorSchedule } from '../schedule.ts';
import type { AmqpTransport } from './amqp/amqp-transport.ts';
import { RabbitControl } from './control/rabbit-control.ts';
import { listDurableQueues, ManagementUnavailable, type ManagementOptions } from './declarations/management-api.ts';
import { ExpiringMembers } from './expiring-members.ts';
import { OperatorParking } from './parking/operator-parking.ts';
import { asBeforeParking, queuesToUnpark } from './parking/unparked-messages.ts';
import { queueFactsReader } from './declarations/queue-facts-reader.ts';
import { RabbitCanvases } from './rabbit-canvases.ts';
import { contentsOnRabbit } from './rabbit-contents.ts';
import { transferOnRabbit } from './rabbit-transfer.ts';
import { openRabbitWorkers, type RabbitWorkers } from './control/rabbit-workers.ts';
import { Republisher } from './republish.ts';
import { ReliableSender, type OutgoingMessage } from './reliable-sender.ts';
import { DeclaredQueues } from './declarations/declared-queues.ts';
import { sampleEtasOnRabbit } from './sample-etas.ts';
import { dueMessagePublisher } from './send-due.ts';

/**
 * RabbitMQ does not report which messages it has delivered, and a worker whose process is busy records such a message
 * late. If the worker hangs, RabbitMQ closes its connection well within this time, and requeues the message.
 */
const LOST_AFTER_MS = 60_000;
const FORGOTTEN_AFTER_MS = 10 * LOST_AFTER_MS;

const MAX_QUEUES = 500;

const markAll = redisScript(markWithdrawnLua);

/** The queues of Celery's remote control, events and delayed delivery. */
const notForTasks = /(^|\.)pidbox$|^celeryev(\.|$)|^celery_delayed_\d+$/;

export interface RabbitOperatorBrokerOptions {
  readonly transport: AmqpTransport;
  /** The broker on the Redis of the results, which has the in-flight records and the requeued messages. */
  readonly redisBroker: OperatorBroker;
  readonly client: Redis;
  /** The key prefix of these records. */
  readonly prefix: string;
  /** The management API, if the connection names it. */
  readonly management?: ManagementOptions | undefined;
  /** See `TaskHolderQueryOptions`. */
  readonly settleMs?: number;
}

export interface RabbitOperatorBroker extends OperatorBroker {
  readonly prepare: (declaration: QueueDeclaration) => Promise<string | undefined>;
}

const traits: BrokerTraits = {
  name: 'RabbitMQ',
  canListWaiting: false,
  canWeighForCelery: false,
  mayDropWaiting: true,
  servesHighestFirst: true,
  // amqplib writes all headers of a message into 64 KiB, and a value may be larger there than in JSON.
  maxHeaderBytes: 32 * 1024,
};

/** RabbitMQ cannot be searched, so `find` assumes that any message may be in a queue that is not empty. */
export function operatorBrokerOnRabbit(options: RabbitOperatorBrokerOptions): RabbitOperatorBroker {
  const { transport, redisBroker, client, prefix } = options;
  const keys = new BrokerKeys(prefix);
  const absent = new AbsentMessages();
  const workers = openRabbitWorkers({ transport, client, prefix, settleMs: options.settleMs });
  const queues = new DeclaredQueues(options);
  const sender = new ReliableSender(queues);
  const lists = new QueueLists({ client, prefix });
  const left = new Republisher({ transport, client, keys });
  const parking = new OperatorParking({ ...options, queues });
  const expiring = new ExpiringMembers(transport);
  return {
    traits,
    schedule: scheduleOnRabbit({ transport, queues, client, prefix, lists, expiring }),
    records: redisBroker.records,
    addressOf: redisBroker.addressOf,
    publish: async (entries) => {
      const stored = entries.filter((entry) => 'list' in entry.destination);
      const sent = entries.flatMap(outgoing);
      if (stored.length > 0) await redisBroker.publish(stored);
      await sender.send(sent);
    },
    find: async (queue, ids) => absent.withRecent(await find(options, queue, ids), ids, processTimers.nowMs()),
    withdraw: (queue, ids) => withdrawWaiting({ redisBroker, workers, client, keys }, queue, ids),
    revoke: async (ids) => {
      await workers.revoke(ids);
      await redisBroker.revoke(ids);
    },
    queryWorkers: (ids) => workers.queryWorkers(ids),
    subscribeToShutdowns: (listener) => workers.subscribeToShutdowns(listener),
    retire: (podUid, end, upTo) => thenSend(left, redisBroker.retire(podUid, end, upTo)),
    requeueFromUnresponsive: (podUid) => thenSend(left, redisBroker.requeueFromUnresponsive(podUid)),
    readDepths: (request) => readDepths({ ...options, left, queues, parking }, request),
    setAside: async (queue, ids, forMs) => redisBroker.setAside?.(queue, ids, forMs),
    setKillTimes: async (request) => redisBroker.setKillTimes?.(request),
    maintainKeyQueues: (queue) => parking.maintain(queue),
    readdress: async (queue) => (await left.send()) + (await sendLists({ client, lists, sender }, queue)),
    ...queueDeclarers(transport, queues),
    ...managementReaders(options),
    contentsOf: (queue) => contentsOnRabbit(options, queue),
    transferOf: (queue) => transferOnRabbit(options, parking, queue),
    openCanvases: () => new RabbitCanvases({ transport, questions: workers.questions, client, prefix }),
    findFailure: () => transport.findFailure(),
    close: async () => {
      expiring.close();
      await Promise.all([workers.close(), parking.close()]);
      await transport.close();
    },
  };
}

async function thenSend(republisher: Republisher, returned: Promise<number>): Promise<number> {
  const count = await returned;
  await republisher.send().catch(() => undefined);
  return count;
}

function queueDeclarers(
  transport: AmqpTransport,
  queues: DeclaredQueues,
): Pick<RabbitOperatorBroker, 'prepare' | 'bind' | 'hasQueue' | 'deleteIfIdle'> {
  return {
    prepare: (declaration) => queues.declare(declaration),
    bind: (declaration) => transport.bind(declaration),
    hasQueue: async (queue) => (await transport.waiting([queue])).has(queue),
    deleteIfIdle: (queue, condition) => transport.deleteIfIdle(queue, condition),
  };
}

function managementReaders({
  management,
  transport,
}: RabbitOperatorBrokerOptions): Pick<OperatorBroker, 'readQueueFacts' | 'otherQueues'> {
  if (management === undefined) return { readQueueFacts: undefined };
  return {
    readQueueFacts: queueFactsReader(management, transport),
    otherQueues: (known) => otherQueuesOnRabbit(management, known),
  };
}

async function find(
  { transport, redisBroker }: RabbitOperatorBrokerOptions,
  queue: string,
  ids: ReadonlySet<string>,
): Promise<ReadonlySet<string>> {
  const waiting = await transport.waiting([queue]);
  return (waiting.get(queue) ?? 0) > 0 ? ids : redisBroker.find(queue, ids);
}

interface DepthsPorts extends RabbitOperatorBrokerOptions {
  readonly left: Republisher;
  readonly queues: DeclaredQueues;
  readonly parking: OperatorParking;
}

async function readDepths(ports: DepthsPorts, request: DepthsRequest): Promise<BrokerDepths> {
  const { transport, redisBroker, left, queues, parking } = ports;
  left.sendIfDue();
  const [read, { counts: counted, outages }, full, toUnpark] = await Promise.all([
    redisBroker.readDepths(request),
    transport.readQueues(request.queues),
    queues.findFull(request.queues),
    queuesToUnpark(ports),
  ]);
  parking.setUnavailable(new Set(outages.keys()));
  // While a large fleet was read, a task may have ended and sent the next one.
  const empty = [...counted].flatMap(([queue, { waiting }]) => (waiting === 0 ? queue : []));
  const recounted = read.claimedMeanwhile === undefined ? [] : await transport.count(empty);
  const counts = new Map([...counted, ...recounted].map(([queue, each]) => [queue, parking.countsOf(queue, each)]));
  const keyedQueues = new Set([...(read.keyedQueues ?? []), ...toUnpark]);
  const returned = [...read.waiting].flatMap(([queue, count]) => (count > 0 && !keyedQueues.has(queue) ? [queue] : []));
  // A missing or unavailable queue has no count: its depth is unknown, not zero.
  const sums = [...counts].map(([queue, { waiting }]) => [queue, waiting + (read.waiting.get(queue) ?? 0)] as const);
  const listeners = new Map([...counts].map((each) => [each[0], each[1].listeners]));
  const keyQueueDepths = { keyQueues: parking.keyQueueDepthsOf(read, counts), keyedQueues };
  return {
    ...read,
    ...keyQueueDepths,
    waiting: new Map(sums),
    lists: new Map(),
    unread: new Set(returned),
    full,
    outages,
    listeners,
  };
}

function outgoing(entry: OutboxEntry): readonly OutgoingMessage[] {
  const { destination, message: text } = entry;
  if ('list' in destination) return [];
  // On RabbitMQ the highest number is the most urgent, as in a Workflow.
  return [{ about: entry, queue: destination.queue, priority: destination.priority ?? 0, text }];
}

/**
 * Publishes requeued messages from Redis to RabbitMQ, where Celery's workers get them. Arpeggio's workers claim them
 * from Redis.
 */
async function sendLists(
  { client, lists, sender }: { readonly client: Redis; readonly lists: QueueLists; readonly sender: ReliableSender },
  queue: string,
): Promise<number> {
  let sent = 0;
  for (const list of await lists.filledListsOf(queue)) {
    // One by one: if RabbitMQ refuses a message, those before it must not be sent again.
    for (const text of await readOldest(client, list)) {
      await sender.send([{ about: {}, queue, priority: messagePriority(text), text: asBeforeParking(text) }]);
      await withBrokerErrors(client.lrem(list, -1, text));
      sent += 1;
    }
  }
  return sent;
}

/**
 * Tracks since when each message has been missing, to give it a grace period before the operator treats it as lost. It
 * may have been delivered to a worker that has not recorded it in Redis yet.
 */
class AbsentMessages {
  /** When each id was first missed, the oldest first. */
  readonly #sinceMs = new Map<string, number>();

  /** Returns `found` plus the ids that have been missing only briefly, and so are probably on their way to a worker. */
  withRecent(found: ReadonlySet<string>, ids: ReadonlySet<string>, nowMs: number): ReadonlySet<string> {
    for (const [id, sinceMs] of this.#sinceMs) {
      if (nowMs - sinceMs < FORGOTTEN_AFTER_MS) break;
      this.#sinceMs.delete(id);
    }
    const present = [...ids].filter((id) => {
      if (found.has(id)) {
        this.#sinceMs.delete(id);
        return true;
      }
      const sinceMs = this.#sinceMs.getOrInsert(id, nowMs);
      return nowMs - sinceMs < LOST_AFTER_MS;
    });
    return new Set(present);
  }
}

/**
 * Finds the queues of the virtual host that have waiting messages, other than the known ones, the longest first. AMQP
 * cannot list queues, so this needs the management API.
 */
export async function otherQueuesOnRabbit(
  management: ManagementOptions,
  known: ReadonlySet<string>,
): Promise<OtherQueues> {
  try {
    const others = (await listDurableQueues(management))
      .filter(({ name, waiting }) => waiting > 0 && !known.has(name) && !notForTasks.test(name))
      .sort((one, other) => other.waiting - one.waiting);
    const gap = others.length > MAX_QUEUES ? { unseen: 'RabbitMQ has too many queues' } : {};
    return { queues: others.slice(0, MAX_QUEUES), ...gap };
  } catch (error) {
    if (!(error instanceof ManagementUnavailable)) throw error;
    return { queues: [], unseen: error.message };
  }
}

interface RabbitScheduleOptions extends Omit<RedisScheduleOptions, 'sendDue'> {
  readonly transport: Pick<AmqpTransport, 'channel' | 'tap' | 'publish'>;
  readonly lists: QueueLists;
  readonly expiring: ExpiringMembers;
  /** Publishes messages, and declares a missing queue as its TaskQueue specifies. */
  readonly queues: Pick<AmqpTransport, 'publish' | 'prepare'>;
}

/**
 * The operator's schedule of messages with a countdown or eta, when the broker is RabbitMQ. The schedule itself is in
 * the Redis of the results. Due messages are published to RabbitMQ, and revokes are received from there.
 */
function scheduleOnRabbit({ transport, queues, expiring, ...redis }: RabbitScheduleOptions): OperatorSchedule {
  const schedule = new RedisSchedule({ ...redis, sendDue: dueMessagePublisher(queues) });
  return {
    releaseAll: () => schedule.releaseAll(),
    ...revokesOnRedis(schedule, redis),
    sampleEtas: (queue) => sampleEtasOnRabbit({ ...redis, transport, expiring }, queue),
    upcoming: (queue, withinMs) => schedule.upcoming(queue, withinMs),
    expiring: (queue, withinMs) => schedule.expiring(queue, withinMs),
    setEnabled: (queue, isOn) => schedule.setEnabled(queue, isOn),
    setTrusted: (trusted) => schedule.setTrusted(trusted),
    subscribeToRevokes: (onRevoke, onMessage) => {
      const control = new RabbitControl({ transport, isUnnamed: true, onMessage });
      // If the account may not subscribe, only workers record revokes.
      control
        .listen('operator@arpeggio', (request) => {
          if (isRevoke(request)) onRevoke(request);
        })
        .catch(() => undefined);
      return () => void control.close();
    },
  };
}

interface WithdrawWaitingOptions {
  readonly redisBroker: Pick<Broker, 'withdraw' | 'find'>;
  readonly workers: Pick<RabbitWorkers, 'queryConnectedWorkers' | 'revoke' | 'questions'>;
  readonly client: Redis;
  readonly keys: BrokerKeys;
}

/**
 * Withdraws waiting tasks when the broker is RabbitMQ, from which a waiting message cannot be removed. Their ids are
 * marked in Redis instead, and from then on no worker starts them. Returns the ids that no worker holds, since those
 * are as good as removed from their queue.
 */
async function withdrawWaiting(
  { redisBroker, workers, client, keys }: WithdrawWaitingOptions,
  queue: string,
  ids: ReadonlySet<string>,
): Promise<ReadonlySet<string>> {
  const withdrawn = await redisBroker.withdraw(queue, ids);
  if (withdrawn.size === ids.size) return withdrawn;
  // A worker of a pool may terminate a task that is marked, so those that have started get no mark.
  const started = await redisBroker.find(queue, ids);
  const remaining = new Set([...ids].filter((id) => !withdrawn.has(id) && !started.has(id)));
  if (remaining.size === 0) return withdrawn;
  await withBrokerErrors(markAll.run(client, [keys.marked], [MARKED_SECONDS, ...remaining]));
  await workers.revoke(remaining, false);
  const { holders, workers: uptimes } = await workers.queryConnectedWorkers(remaining);
  const isKnown = uptimes.ok || (await workers.questions.inspect([{ method: 'ping', arguments: {} }])).recipients === 0;
  if (!isKnown) return withdrawn;
  const held = await redisBroker.find(queue, remaining);
  return new Set([...ids].filter((id) => !started.has(id) && !holders.has(id) && !held.has(id)));
}
