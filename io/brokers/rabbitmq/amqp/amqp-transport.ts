// The AMQP client for one RabbitMQ virtual host, on which the operator, workers and the SDK declare queues, publish and
// consume. It uses two connections, so that a server that blocks publishers does not block consumers too.
import type { ChannelModel, ConfirmChannel } from 'amqplib';
import type { AmqpAddress } from '#core/connection/amqp-address.ts';
import { processTimers } from '../../../process-timers.ts';
import type { AddressGuard } from '../../../redis/guarded-connector.ts';
import { isCredentialError, type ReloadCredentials } from '../../../credential-rotation.ts';
import type { ServerFailure } from '../../../server-failure.ts';
import { watchSilence } from '../../../silence-watch.ts';
import { checkForAlarm, createAlarmProbe } from './alarm-probe.ts';
import { unavailable, ConnectionBlocked, describeAmqpFailure, isMissing } from './amqp-failure.ts';
import { dial } from './dial.ts';
import { ReopeningChannel } from './reopening-channel.ts';
import { ReconnectingConnection } from './reconnecting-connection.ts';
import type { IdleCondition, QueueDeclaration } from '../../operator-broker.ts';
import { bindQueue } from '../declarations/bind-queue.ts';
import { compareQueue, prepareQueue } from '../declarations/prepare-queue.ts';
import { Publisher, type AmqpPublication, type OnLateConfirm, type PublishOutcome } from './publisher.ts';
import { deleteIdleQueue } from './delete-idle-queue.ts';
import { QueueCounter, type QueueCounts, type QueuesReading } from './queue-counter.ts';
import { QueueReader, type QueueReaderOptions } from './queue-reader.ts';
import { QueuesFeed, type AmqpFeed } from '../queues-feed.ts';
import { SingleActiveQueues } from '../single-active-queues.ts';

/** A queue that nobody declares. The account needs no permission on it, because a refusal is a reply too. */
const PROBE_QUEUE = 'arpeggio-probe';

/** After this time the server counts as unreachable. Opening a connection takes no longer. */
const PROBE_TIMEOUT_MS = 6_000;

export type { AmqpDelivery, AmqpFeed } from '../queues-feed.ts';
export type { AmqpPublication, PublishOutcome as Fate } from './publisher.ts';
export type { QueueDeclaration as QueueWish } from '../../operator-broker.ts';

/**
 * One virtual host of a RabbitMQ. It connects on first use, and reconnects indefinitely. Methods that return a promise
 * reject with `BrokerUnavailable` and nothing else.
 */
export interface AmqpTransport {
  /**
   * The reason that the server gave for blocking publishers, such as a lack of memory. Undefined if it does not block
   * them.
   */
  readonly blockedBecause: string | undefined;
  /** Whether the connection that publishes is open. */
  readonly isConnected: boolean;
  /** The queues that are known to have `x-single-active-consumer`. Feeds and taps read them only through consumers. */
  readonly singleActiveQueues: ReadonlySet<string>;
  /**
   * Updates `singleActiveQueues` from the settings of a TaskQueue: an addition immediately, a removal in the
   * background.
   */
  updateSingleActive(declaration: QueueDeclaration): void;
  /** Probes the server. Resolves to what is wrong with it, or to undefined if it works. Never rejects. */
  findFailure(): Promise<ServerFailure | undefined>;
  /** Updates `blockedBecause`, so that `publish` rejects during an alarm before it writes anything. */
  checkForAlarm(): Promise<void>;
  /** Declares the queue as Celery would, if none has this name. An existing queue keeps its settings. */
  prepare(declaration: QueueDeclaration): Promise<void>;
  /** See `OperatorBroker.bind`. */
  bind(declaration: QueueDeclaration): Promise<string | undefined>;
  /**
   * Says in which argument an existing queue differs from the declaration. Undefined if in none, or if the account may
   * not check.
   */
  compare(declaration: QueueDeclaration): Promise<string | undefined>;
  /**
   * Publishes messages, and returns the outcome for each. Rejects only if nothing was sent: there is no connection, or
   * the server blocks publishers.
   */
  publish(messages: readonly AmqpPublication[], onLateConfirm?: OnLateConfirm): Promise<readonly PublishOutcome[]>;
  /** The number of waiting messages, by queue. A missing queue is left out, and an unavailable one rejects. */
  waiting(queues: readonly string[]): Promise<ReadonlyMap<string, number>>;
  /** Like `waiting`, with the number of consumers. A forbidden or unavailable queue is left out too. */
  count(queues: readonly string[]): Promise<ReadonlyMap<string, QueueCounts>>;
  /** Like `count`, and says which queues are unavailable. */
  readQueues(queues: readonly string[]): Promise<QueuesReading>;
  /**
   * Names the quorum queues that have no majority. They count as unavailable, and their messages are refused unsent,
   * because RabbitMQ would hold all later messages behind them.
   */
  setWithoutMajority(queues: ReadonlySet<string>): void;
  /** Deletes all waiting messages of a queue, and resolves to their number. */
  purge(queue: string): Promise<number>;
  /** See `OperatorBroker.deleteIfIdle`. */
  deleteIfIdle(queue: string, condition: IdleCondition): Promise<boolean>;
  /** Opens a reader for several queues. `onClosed` is called whenever one of its channels closes. */
  feed(queues: readonly string[], onClosed?: () => void, isRepeat?: QueueReaderOptions['isRepeat']): AmqpFeed;
  /** Opens a reader for single messages of one queue. The caller must close it. */
  tap(queue: string, onClosed?: () => void): QueueReader;
  /**
   * Maintains a channel for remote control and events, until it is closed. While the server blocks publishers, it sends
   * no replies on this channel. `setup` runs for each new channel: now, and after each disconnect. If it throws, the
   * channel is closed and reopened.
   */
  channel(setup: (channel: ConfirmChannel) => Promise<void>): AmqpClosable;
  /** Closes the connections. Publications in progress end as `Unknown`. Close the feeds first. */
  close(): Promise<void>;
}

export interface AmqpClosable {
  close(): Promise<void>;
}

export interface AmqpOptions {
  readonly address: AmqpAddress;
  /** PEM of the certificate authority to trust for TLS. Default: the public authorities. */
  readonly ca?: string | undefined;
  /** The connection's name, which RabbitMQ shows to administrators. */
  readonly name: string;
  /** How the addresses of a guarded host are resolved and checked. */
  readonly guard?: AddressGuard;
  /** Rereads the connection settings when the server refuses the account, or its certificate is not trusted. */
  readonly readAgain?: ReloadCredentials<AmqpAddress> | undefined;
  /**
   * Called for every failed attempt to connect, every disconnect, and every refused message. The text contains no
   * password.
   */
  readonly onError?: (message: string) => void;
  /** How long a publication waits for the server's confirmation once it is sent. Default: 15 s. */
  readonly confirmWithinMs?: number;
  /** How long any other request waits for its reply. Default: 45 s. */
  readonly replyWithinMs?: number;
  /** The interval of heartbeats, unless the address sets one. Default: 10. */
  readonly heartbeatSeconds?: number;
}

export function openAmqp(options: AmqpOptions): AmqpTransport {
  const { address, replyWithinMs, onError = () => undefined } = options;
  // A server that is low on memory or disk stops replying on a connection that publishes, so everything else uses a
  // second one.
  const [publishing, working] = ['publishes', 'works'].map(
    (purpose) =>
      new ReconnectingConnection({ dial: () => dialWithLatest(options, purpose), address, onError, replyWithinMs }),
  ) as [ReconnectingConnection, ReconnectingConnection];
  const counter = new QueueCounter(working);
  const refuses = (queue: string): boolean => counter.withoutMajority.has(queue);
  const publisher = new Publisher({
    connection: publishing,
    onError,
    refuses,
    confirmWithinMs: options.confirmWithinMs,
  });

  const resend = async (message: AmqpPublication): Promise<PublishOutcome> =>
    (await publisher.publish([message]))[0] ?? 'Unknown';
  const singleActive = new SingleActiveQueues((queue) => refusesGet({ connection: working, resend, queue }));
  const singleActiveQueues = singleActive.names;
  const updateSingleActive = (declaration: QueueDeclaration): void =>
    void singleActive.update(declaration, processTimers.nowMs());
  const tapOptions = { connection: working, resend, singleActiveQueues };

  return {
    singleActiveQueues,
    updateSingleActive,
    get blockedBecause() {
      return publishing.blockedBecause;
    },
    get isConnected() {
      return publishing.openModel !== undefined;
    },
    findFailure: createHealthCheck(address, counter, { publishing, working }),
    checkForAlarm: () =>
      checkForAlarm(publishing).catch((error: unknown) => Promise.reject(unavailable(address, error))),
    prepare: (declaration) => {
      updateSingleActive(declaration);
      return prepareQueue(working, counter, declaration);
    },
    bind: (declaration) => bindQueue(working, declaration),
    compare: (declaration) => compareQueue(working, declaration),
    publish: (messages, onLateConfirm) => publisher.publish(messages, onLateConfirm),
    ...countingMethods(counter, working),
    feed: (queues, onClosed, isRepeat) => new QueuesFeed({ ...tapOptions, queues, onClosed, isRepeat }),
    tap: (queue, onClosed) => new QueueReader({ ...tapOptions, queue, onClosed }),
    channel: (setup) => ReopeningChannel.keepOpen(publishing, setup),
    close: async () => {
      await publisher.close();
      await Promise.all([publishing.close(), working.close()]);
    },
  };
}

/** A purge or a deletion counts first, because it would wait for an unavailable queue, or take it for a missing one. */
function countingMethods(
  counter: QueueCounter,
  working: ReconnectingConnection,
): Pick<AmqpTransport, 'waiting' | 'count' | 'readQueues' | 'setWithoutMajority' | 'purge' | 'deleteIfIdle'> {
  return {
    waiting: async (queues) => {
      const counts = await counter.count(queues);
      return new Map([...counts].map(([queue, { waiting }]) => [queue, waiting]));
    },
    count: async (queues) => (await counter.read(queues)).counts,
    readQueues: (queues) => counter.read(queues),
    setWithoutMajority: (queues) => {
      counter.withoutMajority = queues;
    },
    purge: (queue) => counter.count([queue]).then(() => purgeQueue(working, queue)),
    deleteIfIdle: (queue, condition) => counter.count([queue]).then(() => deleteIdleQueue(working, queue, condition)),
  };
}

/**
 * Whether the queue refuses `basic.get`. Uses a separate channel, because a refusal closes the channel. A message that
 * it receives is requeued.
 */
async function refusesGet(options: Omit<QueueReaderOptions, 'singleActiveQueues'>): Promise<boolean> {
  const refusing = new Set<string>();
  const tap = new QueueReader({ ...options, singleActiveQueues: refusing });
  try {
    for (const delivery of (await tap.take(1)).deliveries) tap.release(delivery, 'Back');
    return refusing.has(options.queue);
  } finally {
    await tap.close();
  }
}

async function dialWithLatest(options: AmqpOptions, purpose: string): Promise<ChannelModel> {
  try {
    return await dial(options, purpose);
  } catch (error) {
    const latest = isCredentialError(error) ? options.readAgain?.() : undefined;
    if (latest === undefined) throw error;
    return dial({ ...options, ...latest }, purpose);
  }
}

/**
 * Creates `AmqpTransport.findFailure`, which probes the server with a passive queue declaration, and also reports a
 * server that blocks publishers. Only the publishing connection is notified of that.
 */
function createHealthCheck(
  address: AmqpAddress,
  counter: QueueCounter,
  { publishing, working }: Readonly<Record<'publishing' | 'working', ReconnectingConnection>>,
): () => Promise<ServerFailure | undefined> {
  // Try twice: after a disconnect, only the next connection shows whether anything is wrong, and what.
  const probe = (): Promise<unknown> => counter.read([PROBE_QUEUE]).catch(() => counter.read([PROBE_QUEUE]));
  const probeAlarm = createAlarmProbe(publishing);
  let pending: Promise<unknown> | undefined;
  return async () => {
    // Concurrent checks share the probe that is in progress.
    pending ??= probe().finally(() => (pending = undefined));
    const timeout = Promise.withResolvers<never>();
    const watch = { timeoutMs: PROBE_TIMEOUT_MS, progress: () => working.downloadProgress };
    const stopWatching = watchSilence(watch, () => timeout.reject(new Error('timeout')));
    try {
      await Promise.race([pending, timeout.promise]);
    } catch (error) {
      return describeAmqpFailure(address, (error as Error).cause ?? error);
    } finally {
      stopWatching();
    }
    probeAlarm();
    const why = publishing.blockedBecause;
    return why === undefined ? undefined : describeAmqpFailure(address, new ConnectionBlocked(why));
  };
}

/** Deletes all waiting messages of a RabbitMQ queue. Resolves to their number, or 0 if there is no such queue. */
async function purgeQueue(connection: ReconnectingConnection, queue: string): Promise<number> {
  const channel = new ReopeningChannel(connection);
  try {
    return (await (await channel.get()).purgeQueue(queue)).messageCount;
  } catch (error) {
    if (isMissing(error)) return 0;
    throw unavailable(connection.address, error);
  } finally {
    await channel.close();
  }
}
