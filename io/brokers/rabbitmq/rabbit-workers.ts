import type { Channel } from 'amqplib';
import type { Redis } from 'ioredis';
import { chunksOf } from '#core/base/chunks.ts';
import { errorText } from '#core/base/error-text.ts';
import { leavingNodename, nodenameIn, revokeRequest } from '#core/celery/control-message.ts';
import { eventExchange } from '#core/celery/event.ts';
import { BrokerKeys } from '../broker-keys.ts';
import { BrokerUnavailable, type Broker } from '../broker.ts';
import type { Census } from '../census.ts';
import { Inquiry } from '../inquiry.ts';
import type { OperatorBroker, ShutdownListener } from '../operator-broker.ts';
import type { AsksWorkers } from '../worker-replies.ts';
import type { AmqpTransport } from './amqp-transport.ts';
import { CeleryExchanges, receivedText } from './celery-exchange.ts';
import { greetWorkers } from './greet-workers.ts';
import { KnownWorkers } from './known-workers.ts';
import { RabbitQuestions } from './rabbit-questions.ts';

/** How many ids one request contains: a worker looks up each of them before it does anything else. */
const IDS_A_REQUEST = 100;

export interface RabbitWorkersOptions {
  readonly transport: AmqpTransport;
  /** The Redis of the books. */
  readonly client: Redis;
  /** The prefix of the books. */
  readonly prefix: string;
  /** See `InquiryOptions`. */
  readonly settleMs?: number | undefined;
}

/** The workers on a RabbitMQ, Arpeggio's and Celery's, as the operator talks with them. */
export interface RabbitWorkers extends Pick<Broker, 'ask'>, Pick<OperatorBroker, 'hearShutdowns'> {
  readonly questions: AsksWorkers;
  /** Like `ask`, but workers that may be on their way back after a lost connection do not count. */
  askConnected(ids: ReadonlySet<string>): Promise<Census>;
  /** Tells all workers not to run these tasks and, unless `terminate` is false, to stop those that run. */
  revoke(ids: ReadonlySet<string>, terminate?: boolean): Promise<void>;
  close(): Promise<void>;
}

export function openRabbitWorkers({ transport, client, prefix, settleMs }: RabbitWorkersOptions): RabbitWorkers {
  const keys = new BrokerKeys(prefix);
  const workers = new KnownWorkers({ transport, client, keys });
  const questions = new RabbitQuestions({ transport, workers });
  const inquiry = new Inquiry({ questions, settleMs, refusalIn });
  const ofConnected = new Inquiry({ questions, settleMs: 0, refusalIn });
  const listeners = new Set<ShutdownListener>();
  const greeter = greetWorkers({ transport, client, keys });
  const exchanges = new CeleryExchanges();
  let isListening = false;
  const events = transport.channel(async (channel) => {
    await exchanges.use(channel, eventExchange);
    await hearWorkers(
      channel,
      (text) => {
        const leaving = leavingNodename(text);
        if (leaving !== undefined) for (const { left } of listeners) left(leaving);
      },
      (nodename) => workers.note(nodename),
    );
    inquiry.noteConnected();
    isListening = true;
    for (const { missed } of listeners) missed();
  });
  return {
    questions,
    ask: (ids) => inquiry.ask(ids),
    askConnected: (ids) => ofConnected.ask(ids),
    revoke: async (ids, terminate = true) => {
      for (const part of chunksOf([...ids], IDS_A_REQUEST)) {
        const request = revokeRequest(part);
        await questions.tell({ ...request, arguments: { ...request.arguments, terminate } });
      }
    },
    hearShutdowns: (listener) => {
      listeners.add(listener);
      if (isListening) listener.missed();
      return () => listeners.delete(listener);
    },
    close: async () => {
      await Promise.all([events.close(), greeter.close(), questions.close()]);
    },
  };
}

/** Calls `seen` with the nodename of each event of a worker, and `left` with the events of those that shut down. */
async function hearWorkers(
  channel: Channel,
  left: (text: string) => void,
  seen: (nodename: string) => void,
): Promise<void> {
  const { queue } = await channel.assertQueue('', { exclusive: true });
  await channel.bindQueue(queue, eventExchange, 'worker.#');
  await channel.consume(
    queue,
    (message) => {
      if (message === null) return;
      const text = receivedText(message);
      const nodename = nodenameIn(text);
      if (message.fields.routingKey === 'worker.offline') left(text);
      else if (nodename !== undefined) seen(nodename);
    },
    { noAck: true },
  );
}

function refusalIn(error: unknown): string | undefined {
  return error instanceof BrokerUnavailable && error.isForbidden
    ? `the operator's account may not ask the workers of the broker: ${errorText(error)}`
    : undefined;
}
