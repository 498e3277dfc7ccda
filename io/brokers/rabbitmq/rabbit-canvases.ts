// The `CanvasBroker` for RabbitMQ, through which the operator reads the canvases that Celery clients send. Messages
// stay unacknowledged until they are removed, so RabbitMQ requeues them if the operator dies.
import type { Redis } from 'ioredis';
import { revokedIds, terminates } from '#core/celery/control-message.ts';
import { writeWithReserve } from '../../redis/full-redis.ts';
import { redisScript } from '../../redis/redis-script.ts';
import { BrokerKeys, DEAD_LETTERS, MARKED_SECONDS } from '../broker-keys.ts';
import {
  CANVAS_BATCH_SIZE,
  type CanvasBroker,
  type HandedOut,
  type RevokeListener,
  type SearchOrder,
  type SearchPage,
  type WaitingMessage,
} from '../canvas-broker.ts';
import { DeclaredTasks, type DeclaredAnswer, type PoolApps } from '../declared-tasks.ts';
import { messageId } from '../message-text.ts';
import { answered } from '../redis/answered.ts';
import { markScript } from '../redis/scripts.ts';
import { revokedBefore } from '../revoked-before.ts';
import type { AsksWorkers } from '../worker-replies.ts';
import type { AmqpDelivery, AmqpTransport } from './amqp-transport.ts';
import { HeldCanvases } from './held-canvases.ts';
import { RabbitControl } from './rabbit-control.ts';

const markAll = redisScript(markScript);

export interface RabbitCanvasesOptions {
  readonly transport: AmqpTransport;
  readonly questions: AsksWorkers;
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
  readonly #queues = new Map<string, HeldCanvases>();

  constructor(options: RabbitCanvasesOptions) {
    const { transport, questions, client, prefix } = options;
    this.#options = options;
    this.#keys = new BrokerKeys(prefix);
    this.#control = new RabbitControl({ transport, isUnnamed: true });
    this.#declared = new DeclaredTasks({ client, keys: this.#keys, questions });
  }

  async oldest(queue: string, maxMessages: number): Promise<readonly WaitingMessage[]> {
    const held = this.#heldOf(queue);
    const deliveries = await held.oldest(Math.min(maxMessages, CANVAS_BATCH_SIZE));
    return Promise.all(deliveries.map((delivery) => this.#judged(this.#waiting(held, delivery))));
  }

  async search(queue: string, order: SearchOrder): Promise<SearchPage> {
    const held = this.#heldOf(queue);
    const { deliveries, ...page } = await held.search(order);
    const open = (delivery: AmqpDelivery) => () => this.#judged(this.#waiting(held, delivery));
    return { ...page, messages: deliveries.map((delivery) => ({ text: delivery.text, open: open(delivery) })) };
  }

  handedOut(queue: string): HandedOut {
    return this.#queues.get(queue)?.handedOut ?? { count: 0, bytes: 0 };
  }

  letGo(queue: string): void {
    void this.#queues.get(queue)?.letGo();
    this.#queues.delete(queue);
  }

  /** A waiting message cannot be removed from RabbitMQ, so the ids are only marked as withdrawn. */
  async withdraw(_queue: string, ids: ReadonlySet<string>): Promise<ReadonlySet<string>> {
    await answered(markAll.run(this.#options.client, [this.#keys.marked], [MARKED_SECONDS, ...ids]));
    return new Set();
  }

  async subscribeToRevokes(revoked: RevokeListener): Promise<void> {
    await this.#control.listen('canvases@arpeggio-operator', (request) => {
      if (request.method === 'revoke') revoked(revokedIds(request), terminates(request));
      return undefined;
    });
  }

  revokedBefore(revoked: (ids: readonly string[]) => void): Promise<void> {
    return revokedBefore(this.#options.questions, revoked, this.#closed.signal);
  }

  declaredTasks(maxAgeMs: number, apps: PoolApps): Promise<DeclaredAnswer> {
    return this.#declared.read(maxAgeMs, apps);
  }

  close(): void {
    this.#closed.abort();
    void this.#control.close();
    for (const queue of this.#queues.keys()) this.letGo(queue);
  }

  #heldOf(queue: string): HeldCanvases {
    const held = this.#queues.get(queue) ?? new HeldCanvases(this.#options.transport, queue);
    this.#queues.set(queue, held);
    return held;
  }

  async #judged(message: WaitingMessage): Promise<WaitingMessage> {
    const mark = await answered(this.#options.client.zscore(this.#keys.marked, messageId(message.text) ?? ''));
    return mark === null ? message : { ...message, isRevoked: true };
  }

  #waiting(held: HeldCanvases, delivery: AmqpDelivery): WaitingMessage {
    const { queue, text } = delivery;
    const remove = (): Promise<void> => {
      held.remove(delivery);
      return Promise.resolve();
    };
    return {
      text,
      remove,
      bury: async (why) => {
        const letter = JSON.stringify({ ...why, at: new Date().toISOString(), text });
        const dead = this.#keys.dead(queue);
        await answered(
          writeWithReserve(this.#options.client, [
            ['LPUSH', dead, letter],
            ['LTRIM', dead, 0, DEAD_LETTERS - 1],
          ]),
        );
        await remove();
      },
    };
  }
}
