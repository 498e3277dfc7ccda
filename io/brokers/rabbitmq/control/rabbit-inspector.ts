// Broadcasts Celery's remote control commands on RabbitMQ and collects the workers' replies. Unlike Redis, RabbitMQ
// does not report how many workers received a command. So each known worker that does not reply is looked up by the
// name of its queue.
import { randomUUID } from 'node:crypto';
import type { ConfirmChannel } from 'amqplib';
import {
  controlExchange,
  decodeControlReply,
  encodeControlRequest,
  replyExchange,
  type ControlReply,
  type ControlRequest,
} from '#core/celery/control/control-message.ts';
import { processTimers, abortableSleep } from '../../../process-timers.ts';
import { BrokerUnavailable } from '../../broker.ts';
import type { WorkerInspector, WorkerCommand, WorkerReplies } from '../../worker-inspector.ts';
import type { AmqpClosable, AmqpTransport } from '../amqp/amqp-transport.ts';
import { isForbidden } from '../amqp/amqp-failure.ts';
import { CeleryExchanges, forbidden, publicationOf, receivedText } from './celery-exchange.ts';
import type { KnownWorkers } from './known-workers.ts';

/** Celery's own clients wait for one second. A busy node gets one second more. */
const REPLY_TIMEOUT_MS = 2_000;
/** Idle workers reply within milliseconds. The wait is at least this long, for workers that are not known yet. */
const MIN_REPLY_WAIT_MS = 250;
const POLL_INTERVAL_MS = 10;
const CONNECT_TIMEOUT_MS = 5_000;

type Workers = Pick<KnownWorkers, 'ready' | 'names' | 'markSeen' | 'isConnected'>;

/** The sending side of Celery's remote control. */
export class RabbitInspector implements WorkerInspector {
  readonly #transport: AmqpTransport;
  readonly #workers: Workers;
  readonly #routingKey = `arpeggio-${randomUUID()}`;
  readonly #openChannel: AmqpClosable;
  readonly #replies = new Map<string, ControlReply[]>();
  #channel = Promise.withResolvers<ConfirmChannel>();
  #refusal: BrokerUnavailable | undefined;

  constructor({ transport, workers }: { readonly transport: AmqpTransport; readonly workers: Workers }) {
    this.#transport = transport;
    this.#workers = workers;
    const exchanges = new CeleryExchanges();
    this.#openChannel = transport.channel(async (channel) => {
      try {
        await this.#listen(channel, exchanges);
      } catch (error) {
        if (isForbidden(error)) this.#refusal = forbidden(error);
        throw error;
      }
    });
  }

  async inspect(questions: readonly WorkerCommand[]): Promise<WorkerReplies> {
    const tickets = questions.map(() => randomUUID());
    await this.#workers.ready();
    for (const ticket of tickets) this.#replies.set(ticket, []);
    try {
      for (const [at, question] of questions.entries()) {
        const reply = { routingKey: this.#routingKey, ticket: tickets[at] ?? '' };
        await this.broadcast({ ...question, destination: undefined, pattern: undefined, reply });
      }
      const unresponsive = await this.#awaitReplies(tickets);
      const replies = tickets.map((ticket) => this.#replies.get(ticket) ?? []);
      const responders = new Set(replies.flat().map(({ nodename }) => nodename));
      const connected = await Promise.all(unresponsive.map((nodename) => this.#workers.isConnected(nodename)));
      return { recipients: responders.size + connected.filter((is) => is).length, replies };
    } finally {
      for (const ticket of tickets) this.#replies.delete(ticket);
    }
  }

  /** Sends a request to all workers. Resolves when RabbitMQ has confirmed it. Throws `BrokerUnavailable`. */
  async broadcast(request: ControlRequest): Promise<void> {
    const channel = await this.#connected();
    const publication = publicationOf(encodeControlRequest(request, randomUUID()));
    await new Promise<void>((resolve, reject) => {
      const fail = (cause: unknown): void => {
        cancel();
        reject(new BrokerUnavailable('RabbitMQ did not accept a remote control message for the workers', { cause }));
      };
      const cancel = processTimers.after(CONNECT_TIMEOUT_MS, () => fail(new Error('RabbitMQ did not respond')));
      const settled = (error: Error | null): void => {
        cancel();
        if (error === null) resolve();
        else fail(error);
      };
      try {
        channel.publish(controlExchange, '', ...publication, settled);
      } catch (error) {
        fail(error);
      }
    });
  }

  close(): Promise<void> {
    return this.#openChannel.close();
  }

  async #listen(channel: ConfirmChannel, exchanges: CeleryExchanges): Promise<void> {
    await exchanges.ensure(channel, controlExchange);
    await exchanges.ensure(channel, replyExchange);
    const { queue } = await channel.assertQueue('', { exclusive: true });
    await channel.bindQueue(queue, replyExchange, this.#routingKey);
    await channel.consume(queue, (message) => message && this.#onReply(receivedText(message)), { noAck: true });
    channel.once('close', () => (this.#channel = Promise.withResolvers()));
    this.#channel.resolve(channel);
    this.#refusal = undefined;
  }

  async #connected(): Promise<ConfirmChannel> {
    if (this.#refusal !== undefined) throw this.#refusal;
    const blocked = this.#transport.blockedBecause;
    if (blocked !== undefined) throw new BrokerUnavailable(`RabbitMQ is blocking publishers: ${blocked}`);
    const end = new AbortController();
    const timeout = abortableSleep(processTimers, CONNECT_TIMEOUT_MS, end.signal).catch(() => undefined);
    const channel = await Promise.race([this.#channel.promise, timeout]);
    end.abort();
    if (channel === undefined) throw new BrokerUnavailable('there is no connection to RabbitMQ for remote control');
    return channel;
  }

  #onReply(text: string): void {
    const reply = decodeControlReply(text);
    if (reply === undefined) return;
    this.#workers.markSeen(reply.nodename);
    this.#replies.get(reply.ticket)?.push(reply);
  }

  /** Waits for the replies, and returns the known workers that have not replied to all commands in time. */
  async #awaitReplies(tickets: readonly string[]): Promise<readonly string[]> {
    const beganMs = performance.now();
    for (;;) {
      const passedMs = performance.now() - beganMs;
      const unresponsive = this.#workers.names().filter((name) => {
        return !tickets.every((ticket) => this.#replies.get(ticket)?.some(({ nodename }) => nodename === name));
      });
      if (passedMs >= REPLY_TIMEOUT_MS || (unresponsive.length === 0 && passedMs >= MIN_REPLY_WAIT_MS))
        return unresponsive;
      await abortableSleep(processTimers, POLL_INTERVAL_MS, new AbortController().signal);
    }
  }
}
