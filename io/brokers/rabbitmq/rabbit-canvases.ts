// The `CanvasBroker` for RabbitMQ, through which the operator reads the canvases that Celery clients send. Messages
// stay unacknowledged until they are removed, so RabbitMQ requeues them if the operator dies.
import type { Redis } from 'ioredis';
import { revokedIds, terminates } from '#core/celery/control/control-message.ts';
import { writeWithReserve } from '../../redis/full-redis.ts';
import { redisScript } from '../../redis/redis-script.ts';
import { markWithdrawnLua } from '../lua-scripts.ts';
import { BrokerKeys, MAX_DEAD_LETTERS, MARKED_SECONDS } from '../broker-keys.ts';
import {
  CANVAS_BATCH_SIZE,
  type CanvasBroker,
  type PrefetchedMessages,
  type RevokeListener,
  type CanvasSearchOptions,
  type SearchPage,
  type WaitingMessage,
} from '../canvas-broker.ts';
import { DeclaredTasks, type DeclaredTasksReply, type PoolApps, type QueryPurpose } from '../declared-tasks.ts';
import { messageId } from '../message-text.ts';
import { withBrokerErrors } from '../redis/broker-errors.ts';
import { readEarlierRevokes } from '../earlier-revokes.ts';
import type { WorkerInspector } from '../worker-inspector.ts';
import type { AmqpDelivery, AmqpTransport } from './amqp/amqp-transport.ts';
import { PrefetchedCanvases } from './prefetched-canvases.ts';
import { RabbitControl } from './control/rabbit-control.ts';

const markAll = redisScript(markWithdrawnLua);

export interface RabbitCanvasesOptions {
  readonly transport: AmqpTransport;
  readonly questions: WorkerInspector;
  /** The Redis that has the in-flight records. */
  readonly client: Redis;
  /** The key prefix in that Redis. */
  readonly prefix: string;
}

export class RabbitCanvases implements CanvasBroker {
  readonly #options: RabbitCanvasesOptions;
  readonly #keys: BrokerKeys;
  readonly #control: RabbitControl;
  readonly #declared: DeclaredTasks;
  readonly #closed = new AbortController();
  readonly #queues = new Map<string, PrefetchedCanvases>();

  constructor(options: RabbitCanvasesOptions) {
    const { transport, questions, client, prefix } = options;
    this.#options = options;
    this.#keys = new BrokerKeys(prefix);
    this.#control = new RabbitControl({ transport, isUnnamed: true });
    this.#declared = new DeclaredTasks({ client, keys: this.#keys, questions });
  }

  async oldest(queue: string, maxMessages: number): Promise<readonly WaitingMessage[]> {
    const held = this.#prefetchedOf(queue);
    const deliveries = await held.oldest(Math.min(maxMessages, CANVAS_BATCH_SIZE));
    return Promise.all(deliveries.map((delivery) => this.#withRevokedFlag(this.#toWaitingMessage(held, delivery))));
  }

  async count(queue: string): Promise<number> {
    return ((await this.#options.transport.waiting([queue])).get(queue) ?? 0) + this.handedOut(queue).count;
  }

  async search(queue: string, options: CanvasSearchOptions): Promise<SearchPage> {
    const held = this.#prefetchedOf(queue);
    const { deliveries, ...page } = await held.search(options);
    const open = (delivery: AmqpDelivery) => () => this.#withRevokedFlag(this.#toWaitingMessage(held, delivery));
    return { ...page, messages: deliveries.map((delivery) => ({ text: delivery.text, open: open(delivery) })) };
  }

  handedOut(queue: string): PrefetchedMessages {
    return this.#queues.get(queue)?.handedOut ?? { count: 0, bytes: 0 };
  }

  endSearch(queue: string): void {
    void this.#queues.get(queue)?.requeueAll();
    this.#queues.delete(queue);
  }

  /** A waiting message cannot be removed from RabbitMQ, so the ids are only marked as withdrawn. */
  async withdraw(_queue: string, ids: ReadonlySet<string>): Promise<ReadonlySet<string>> {
    await withBrokerErrors(markAll.run(this.#options.client, [this.#keys.marked], [MARKED_SECONDS, ...ids]));
    return new Set();
  }

  async subscribeToRevokes(revoked: RevokeListener): Promise<void> {
    await this.#control.listen('canvases@arpeggio-operator', (request) => {
      if (request.method === 'revoke') revoked(revokedIds(request), terminates(request));
      return undefined;
    });
  }

  revokedBefore(revoked: (ids: readonly string[]) => void): Promise<void> {
    const { client, questions: inspector } = this.#options;
    return readEarlierRevokes({ client, keys: this.#keys, inspector }, revoked, this.#closed.signal);
  }

  declaredTasks(maxAgeMs: number, apps: PoolApps, purpose: QueryPurpose): Promise<DeclaredTasksReply> {
    return this.#declared.read(maxAgeMs, apps, purpose);
  }

  close(): void {
    this.#closed.abort();
    void this.#control.close();
    for (const queue of this.#queues.keys()) this.endSearch(queue);
  }

  #prefetchedOf(queue: string): PrefetchedCanvases {
    return this.#queues.getOrInsertComputed(queue, () => new PrefetchedCanvases(this.#options.transport, queue));
  }

  async #withRevokedFlag(message: WaitingMessage): Promise<WaitingMessage> {
    const mark = await withBrokerErrors(this.#options.client.zscore(this.#keys.marked, messageId(message.text) ?? ''));
    return mark === null ? message : { ...message, isRevoked: true };
  }

  #toWaitingMessage(held: PrefetchedCanvases, delivery: AmqpDelivery): WaitingMessage {
    const { queue, text, isRedelivered } = delivery;
    const remove = (): Promise<void> => {
      held.remove(delivery);
      return Promise.resolve();
    };
    return {
      text,
      isRedelivered,
      remove,
      deadLetter: async (why) => {
        const letter = JSON.stringify({ ...why, at: new Date().toISOString(), text });
        const dead = this.#keys.deadLetters(queue);
        await withBrokerErrors(
          writeWithReserve(this.#options.client, [
            ['LPUSH', dead, letter],
            ['LTRIM', dead, 0, MAX_DEAD_LETTERS - 1],
          ]),
        );
        await remove();
      },
    };
  }
}
