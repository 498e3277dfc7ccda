// The operator's communication with the workers on a RabbitMQ, both Arpeggio's and Celery's. It queries which tasks
// they hold, broadcasts revokes, and follows their events to learn which workers exist or shut down.
import { randomUUID } from 'node:crypto';
import type { Channel } from 'amqplib';
import type { Redis } from 'ioredis';
import { chunksOf } from '#core/base/chunks.ts';
import { errorText } from '#core/base/error-text.ts';
import { drainingNodenameOf, eventNodenameOf, revokeRequest } from '#core/celery/control/control-message.ts';
import { eventExchange } from '#core/celery/control/event.ts';
import { refusesJson } from '../../app-reports.ts';
import { BrokerKeys } from '../../broker-keys.ts';
import { BrokerUnavailable, type Broker } from '../../broker.ts';
import type { TaskHolders } from '../../task-holders.ts';
import { TaskHolderQuery } from '../../task-holder-query.ts';
import type { OperatorBroker, ShutdownListener } from '../../operator-broker.ts';
import { withBrokerErrors } from '../../redis/broker-errors.ts';
import type { WorkerInspector } from '../../worker-inspector.ts';
import type { AmqpTransport } from '../amqp/amqp-transport.ts';
import { CeleryExchanges, receivedText } from './celery-exchange.ts';
import { KnownWorkers } from './known-workers.ts';
import { RabbitControl } from './rabbit-control.ts';
import { RabbitInspector } from './rabbit-inspector.ts';

/** How many ids one request contains. A worker looks up each of them before it does anything else. */
const REVOKE_BATCH_SIZE = 100;

/** Celery's workers remember the same number of revoked ids. */
const MAX_REVOKED_IDS = 50_000;

export interface RabbitWorkersOptions {
  readonly transport: AmqpTransport;
  /** The Redis that has the in-flight records. */
  readonly client: Redis;
  /** The key prefix in that Redis. */
  readonly prefix: string;
  /** See `TaskHolderQueryOptions`. */
  readonly settleMs?: number | undefined;
}

/** Remote control and events for the workers on one RabbitMQ. */
export interface RabbitWorkers extends Pick<Broker, 'queryWorkers'>, Pick<OperatorBroker, 'subscribeToShutdowns'> {
  readonly questions: WorkerInspector;
  /** Like `queryWorkers`, but without the grace period for workers that may still be reconnecting. */
  queryConnectedWorkers(ids: ReadonlySet<string>): Promise<TaskHolders>;
  /** Revokes these tasks at all workers and, unless `terminate` is false, stops those that run. */
  revoke(ids: ReadonlySet<string>, terminate?: boolean): Promise<void>;
  close(): Promise<void>;
}

export function openRabbitWorkers({ transport, client, prefix, settleMs }: RabbitWorkersOptions): RabbitWorkers {
  const keys = new BrokerKeys(prefix);
  const workers = new KnownWorkers({ transport, client, keys });
  const questions = new RabbitInspector({ transport, workers });
  const query = { questions, refusalIn, refusesJson: () => refusesJson(client, keys) };
  const holderQuery = new TaskHolderQuery({ ...query, settleMs });
  // This query never pauses, because it confirms withdrawals, which broadcast a revoke anyway.
  const connectedQuery = new TaskHolderQuery({ ...query, settleMs: 0, refusesJson: () => Promise.resolve(false) });
  const listeners = new Set<ShutdownListener>();
  const mingleResponder = respondToMingle({ transport, client, keys });
  const exchanges = new CeleryExchanges();
  let isListening = false;
  const events = transport.channel(async (channel) => {
    await exchanges.ensure(channel, eventExchange);
    await subscribeToWorkerEvents(
      channel,
      (text) => {
        const leaving = drainingNodenameOf(text);
        if (leaving !== undefined) for (const { left } of listeners) left(leaving);
      },
      (nodename) => workers.markSeen(nodename),
    );
    holderQuery.markConnected();
    isListening = true;
    for (const { missed } of listeners) missed();
  });
  return {
    questions,
    queryWorkers: (ids) => holderQuery.queryWorkers(ids),
    queryConnectedWorkers: (ids) => connectedQuery.queryWorkers(ids),
    revoke: async (ids, terminate = true) => {
      for (const part of chunksOf([...ids], REVOKE_BATCH_SIZE)) {
        const request = revokeRequest(part);
        await questions.broadcast({ ...request, arguments: { ...request.arguments, terminate } });
      }
    },
    subscribeToShutdowns: (listener) => {
      listeners.add(listener);
      if (isListening) listener.missed();
      return () => listeners.delete(listener);
    },
    close: async () => {
      await Promise.all([events.close(), mingleResponder.close(), questions.close()]);
    },
  };
}

/**
 * Calls `onOffline` with the event of each worker that shuts down, and `onSeen` with the nodename of every other worker
 * event.
 */
async function subscribeToWorkerEvents(
  channel: Channel,
  onOffline: (text: string) => void,
  onSeen: (nodename: string) => void,
): Promise<void> {
  const { queue } = await channel.assertQueue('', { exclusive: true });
  await channel.bindQueue(queue, eventExchange, 'worker.#');
  await channel.consume(
    queue,
    (message) => {
      if (message === null) return;
      const text = receivedText(message);
      const nodename = eventNodenameOf(text);
      if (message.fields.routingKey === 'worker.offline') onOffline(text);
      else if (nodename !== undefined) onSeen(nodename);
    },
    { noAck: true },
  );
}

function refusalIn(error: unknown): string | undefined {
  return error instanceof BrokerUnavailable && error.isForbidden
    ? `the operator's broker account is not permitted to send remote control commands to the workers: ` +
        errorText(error)
    : undefined;
}

/**
 * Until it is closed, replies with the ids of withdrawn tasks to the `hello` that each Celery worker broadcasts at
 * startup (mingle). A waiting message cannot be removed from RabbitMQ, so a worker that starts later would otherwise
 * run tasks that were cancelled.
 */
function respondToMingle({
  transport,
  client,
  keys,
}: {
  readonly transport: AmqpTransport;
  readonly client: Redis;
  readonly keys: BrokerKeys;
}): { close(): Promise<void> } {
  const control = new RabbitControl({ transport, isUnnamed: true });
  const helloReply = async (): Promise<unknown> => {
    const revoked = await withBrokerErrors(client.zrevrange(keys.marked, 0, MAX_REVOKED_IDS - 1));
    return { revoked, clock: 0 };
  };
  // Every operator pod replies, and Celery warns about two replies under one name.
  const name = `operator@arpeggio-${randomUUID().slice(0, 8)}`;
  // If the account may not subscribe, nothing can be done: workers then learn from the marks in Redis, or run the
  // tasks.
  control.listen(name, ({ method }) => (method === 'hello' ? helloReply() : undefined)).catch(() => undefined);
  return control;
}
