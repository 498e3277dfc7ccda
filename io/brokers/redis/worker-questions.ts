// Broadcasts Celery's remote control commands over Redis pub/sub and collects the workers' replies, as `celery inspect`
// does. Redis reports how many workers received a command, so the wait ends as soon as all have replied.
import { randomUUID } from 'node:crypto';
import { setTimeout as after } from 'node:timers/promises';
import type { Redis } from 'ioredis';
import {
  controlExchange,
  decodeControlReply,
  encodeControlRequest,
  replyExchange,
} from '#core/celery/control-message.ts';
import { redisScript } from '../../redis/redis-script.ts';
import { BrokerKeys } from '../broker-keys.ts';
import type { AsksWorkers, WorkerQuestion, WorkerReplies } from '../worker-replies.ts';
import { answered } from './answered.ts';
import { canvasListener } from './canvas-listener.ts';
import { readOldest } from './read-oldest.ts';
import { BINDING_SEPARATOR } from './redis-control.ts';
import { askScript } from './scripts.ts';

/** Celery's own clients wait for one second. A busy node gets one second more. */
const ANSWER_WITHIN_MS = 2_000;
const MIN_POLL_MS = 5;
const MAX_POLL_MS = 100;
/** Replies that nobody reads expire after this time. */
const REPLIES_SECONDS = 60;
/** kombu's own lifetime for bindings that are not permanent. */
const BINDING_MS = 3_600_000;

const askAll = redisScript(askScript);

/** The sending side of Celery's remote control. */
export class WorkerQuestions implements AsksWorkers {
  readonly #client: Redis;
  readonly #keys: BrokerKeys;
  readonly #routingKey = `arpeggio-${randomUUID()}`;

  constructor({ client, prefix }: { readonly client: Redis; readonly prefix: string }) {
    this.#client = client;
    this.#keys = new BrokerKeys(prefix);
  }

  /**
   * Sends the commands, and waits until each worker that received them has replied to all, or for two seconds. Throws
   * `BrokerUnavailable`.
   */
  async ask(questions: readonly WorkerQuestion[]): Promise<WorkerReplies> {
    const tickets = questions.map(() => randomUUID());
    const queue = `${this.#routingKey}.${replyExchange}`;
    const list = this.#keys.list(queue);
    const binding = this.#keys.binding(replyExchange);
    const member = [this.#routingKey, '', queue].join(BINDING_SEPARATOR);
    const messages = questions.map((question, at) => {
      const reply = { routingKey: this.#routingKey, ticket: tickets[at] ?? '' };
      return encodeControlRequest({ ...question, destination: undefined, pattern: undefined, reply }, randomUUID());
    });
    const channel = this.#keys.channel(this.#client.options.db ?? 0, controlExchange);
    const keys = [binding, this.#keys.bindingDeadlines, list, this.#keys.declared];
    const args = [member, replyExchange, Date.now() + BINDING_MS, REPLIES_SECONDS, channel, ...messages];
    try {
      const heard = Number(await answered(askAll.run(this.#client, keys, args)));
      const replies = (await this.#awaited(list, heard * questions.length)).flatMap(
        (text) => decodeControlReply(text) ?? [],
      );
      return ofWorkers({ heard, replies: tickets.map((own) => replies.filter(({ ticket }) => ticket === own)) });
    } finally {
      // If this fails, the keys expire, and the binding is used again.
      await Promise.allSettled([this.#client.srem(binding, member), this.#client.del(list)]);
    }
  }

  /** The permissions that an account needs to query workers, as in `ACL SETUSER`. */
  rightsWanted(): string {
    const channel = this.#keys.channel(this.#client.options.db ?? 0, controlExchange);
    const replies = `${this.#keys.list('arpeggio-*')}.${replyExchange}`;
    const keys = [this.#keys.binding(replyExchange), this.#keys.bindingDeadlines, replies];
    return [`&${channel}`, ...keys.map((key) => `~${key}`)].join(' ');
  }

  /**
   * Returns the replies in the list, once all workers have replied or the time is up. The last element of the list is
   * the script's placeholder.
   */
  async #awaited(list: string, count: number): Promise<readonly string[]> {
    const untilMs = Date.now() + ANSWER_WITHIN_MS;
    for (let waitMs = MIN_POLL_MS; Date.now() < untilMs; waitMs = Math.min(MAX_POLL_MS, waitMs * 2)) {
      if ((await answered(this.#client.llen(list))) > count) break;
      await after(waitMs);
    }
    const texts: string[] = [];
    for (;;) {
      const more = await readOldest(this.#client, list, { passed: 1 + texts.length });
      if (more.length === 0) return texts;
      texts.push(...more);
    }
  }
}

/** Leaves out operators, which subscribe only to receive revokes. */
function ofWorkers({ heard, replies }: WorkerReplies): WorkerReplies {
  const listeners = (replies[0] ?? []).filter(({ nodename }) => nodename === canvasListener).length;
  const own = replies.map((all) => all.filter(({ nodename }) => nodename !== canvasListener));
  return { heard: heard - listeners, replies: own };
}
