// The `OperatorBroker` for RabbitMQ. RabbitMQ carries the messages and remote control. Everything about workers and
// their in-flight messages is delegated to a Redis broker (`redisBroker`), because RabbitMQ cannot report it.
import type { Redis } from 'ioredis';
import type { QueueFacts } from '#core/resources/task-queue/queue-facts.ts';
import { processTimers } from '../../process-timers.ts';
import { BrokerKeys } from '../broker-keys.ts';
import type { BrokerDepths, DepthsRequest } from '../broker-depths.ts';
import type { BrokerTraits, OperatorBroker, QueueDeclaration } from '../operator-broker.ts';
import type { OutboxEntry } from '../outbox-entry.ts';
import { messagePriority } from '../message-text.ts';
import { withBrokerErrors } from '../redis/broker-errors.ts';
import { QueueLists } from '../redis/queue-lists.ts';
import { readOldest } from '../redis/read-oldest.ts';
import { AbsentMessages } from './absent-messages.ts';
import type { AmqpTransport } from './amqp/amqp-transport.ts';
import { readQueueSettings, type ManagementOptions } from './declarations/management-api.ts';
import { otherQueuesOnRabbit } from './other-queues.ts';
import { OperatorParking } from './parking/operator-parking.ts';
import { asBeforeParking, queuesToUnpark } from './parking/unparked-messages.ts';
import { factsOf } from './declarations/queue-settings.ts';
import { RabbitCanvases } from './rabbit-canvases.ts';
import { contentsOnRabbit } from './rabbit-contents.ts';
import { scheduleOnRabbit } from './rabbit-schedule.ts';
import { openRabbitWorkers } from './control/rabbit-workers.ts';
import { Republisher } from './republish.ts';
import { ReliableSender, type OutgoingMessage } from './reliable-sender.ts';
import { DeclaredQueues } from './declarations/declared-queues.ts';
import { withdrawWaiting } from './withdraw-waiting.ts';

export interface RabbitOperatorBrokerOptions {
  readonly transport: AmqpTransport;
  /** The broker on the Redis of the results, which has the in-flight records and the requeued messages. */
  readonly redisBroker: OperatorBroker;
  readonly client: Redis;
  /** The key prefix of these records. */
  readonly prefix: string;
  /** The key prefix of the results, which are in the same database. Default: none. */
  readonly resultPrefix?: string | undefined;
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
  const { transport, redisBroker, client, prefix, resultPrefix, management } = options;
  const [keys, absent] = [new BrokerKeys(prefix), new AbsentMessages()];
  const workers = openRabbitWorkers({ transport, client, prefix, settleMs: options.settleMs });
  const queues = new DeclaredQueues(options);
  const sender = new ReliableSender(queues);
  const lists = new QueueLists({ client, prefix });
  const left = new Republisher({ transport, client, keys });
  const parking = new OperatorParking({ ...options, queues });
  const thenSend = async (returned: Promise<number>): Promise<number> => {
    const count = await returned;
    await left.send().catch(() => undefined);
    return count;
  };
  return {
    traits,
    schedule: scheduleOnRabbit({ transport, queues, client, prefix, resultPrefix, lists }),
    records: redisBroker.records,
    addressOf: redisBroker.addressOf,
    publish: async (entries) => {
      const [stored, sent] = [entries.filter((entry) => 'list' in entry.destination), entries.flatMap(outgoing)];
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
    retire: (podUid, end, upTo) => thenSend(redisBroker.retire(podUid, end, upTo)),
    requeueFromUnresponsive: (podUid) => thenSend(redisBroker.requeueFromUnresponsive(podUid)),
    readDepths: (request) => readDepths({ ...options, left, queues, parking }, request),
    setAside: async (queue, ids, forMs) => redisBroker.setAside?.(queue, ids, forMs),
    maintainKeyQueues: (queue) => parking.maintain(queue),
    readdress: async (queue) => (await left.send()) + (await sendLists({ client, lists, sender }, queue)),
    ...queueDeclarers(transport, queues),
    ...managementReaders(management),
    contentsOf: (queue) => contentsOnRabbit(options, queue),
    openCanvases: () => new RabbitCanvases({ transport, questions: workers.questions, client, prefix }),
    findFailure: () => transport.findFailure(),
    close: async () => {
      await Promise.all([workers.close(), parking.close()]);
      await transport.close();
    },
  };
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

function managementReaders(
  management: ManagementOptions | undefined,
): Pick<OperatorBroker, 'readQueueFacts' | 'otherQueues'> {
  if (management === undefined) return { readQueueFacts: undefined };
  return {
    readQueueFacts: (names) => readQueueFacts(management, names),
    otherQueues: (known) => otherQueuesOnRabbit(management, known),
  };
}

async function readQueueFacts(
  management: ManagementOptions,
  queues: readonly string[],
): Promise<ReadonlyMap<string, QueueFacts>> {
  const read = await readQueueSettings(management, queues);
  return new Map([...read].map(([queue, settings]) => [queue, factsOf(settings)]));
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
  const [read, counted, full, toUnpark] = await Promise.all([
    redisBroker.readDepths(request),
    transport.count(request.queues),
    queues.findFull(request.queues),
    queuesToUnpark(ports),
  ]);
  // While a large fleet was read, a task may have ended and sent the next one.
  const empty = [...counted].flatMap(([queue, { waiting }]) => (waiting === 0 ? queue : []));
  const recounted = read.claimedMeanwhile === undefined ? [] : await transport.count(empty);
  const counts = new Map([...counted, ...recounted].map(([queue, each]) => [queue, parking.countsOf(queue, each)]));
  const keyedQueues = new Set([...(read.keyedQueues ?? []), ...toUnpark]);
  const returned = [...read.waiting].flatMap(([queue, count]) => (count > 0 && !keyedQueues.has(queue) ? [queue] : []));
  // A missing queue has no count: its depth is unknown, not zero.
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
