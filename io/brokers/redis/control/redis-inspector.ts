// Broadcasts Celery's remote control commands over Redis pub/sub and collects the workers' replies, as `celery inspect`
// does. Redis reports how many workers received a command, so the wait ends as soon as all have replied. Replies go
// straight to a list: a binding would need the separator of each worker's app, and break a worker with another one.
import { randomUUID } from 'node:crypto';
import { setTimeout as after } from 'node:timers/promises';
import type { Redis } from 'ioredis';
import {
  controlExchange,
  decodeControlReply,
  encodeControlRequest,
  replyExchange,
} from '#core/celery/control/control-message.ts';
import { redisScript } from '../../../redis/redis-script.ts';
import { broadcastLua } from '../../lua-scripts.ts';
import { BrokerKeys } from '../../broker-keys.ts';
import type { WorkerInspector, WorkerCommand, WorkerReplies } from '../../worker-inspector.ts';
import { withBrokerErrors } from '../broker-errors.ts';
import { revokeListenerNodename } from './revoke-listener-nodename.ts';
import { readOldest } from '../read-oldest.ts';

/** Celery's own clients wait for one second. A busy node gets one second more. */
const REPLY_TIMEOUT_MS = 2_000;
const MIN_POLL_MS = 5;
const MAX_POLL_MS = 100;
/** The reply list must outlast a busy worker's task, or its late reply would create a list that never expires. */
const REPLY_TTL_SECONDS = 7 * 86_400;

const broadcast = redisScript(broadcastLua);

/** The sending side of Celery's remote control. */
export class RedisInspector implements WorkerInspector {
  readonly #client: Redis;
  readonly #keys: BrokerKeys;
  readonly #queue = `arpeggio-${randomUUID()}.${replyExchange}`;
  /** Queries share the reply list, so each waits for the one before. */
  #previous: Promise<unknown> = Promise.resolve();

  constructor({ client, prefix }: { readonly client: Redis; readonly prefix: string }) {
    this.#client = client;
    this.#keys = new BrokerKeys(prefix);
  }

  /**
   * Sends the commands, and waits until each worker that received them has replied to all, or for two seconds. Throws
   * `BrokerUnavailable`.
   */
  inspect(questions: readonly WorkerCommand[]): Promise<WorkerReplies> {
    const replies = this.#previous.then(() => this.#query(questions));
    this.#previous = replies.catch(() => undefined);
    return replies;
  }

  async #query(questions: readonly WorkerCommand[]): Promise<WorkerReplies> {
    const tickets = questions.map(() => randomUUID());
    const list = this.#keys.list(this.#queue);
    const messages = questions.map((question, at) => {
      const reply = { routingKey: this.#queue, ticket: tickets[at] ?? '', isDirect: true } as const;
      return encodeControlRequest({ ...question, destination: undefined, pattern: undefined, reply }, randomUUID());
    });
    const channel = this.#keys.channel(this.#client.options.db ?? 0, controlExchange);
    const keys = [list, this.#keys.declared];
    const args = [REPLY_TTL_SECONDS, channel, ...messages];
    let isComplete = false;
    try {
      const recipients = Number(await withBrokerErrors(broadcast.run(this.#client, keys, args)));
      const replies = (await this.#awaitReplies(list, recipients * questions.length)).flatMap(
        (text) => decodeControlReply(text) ?? [],
      );
      const byCommand = tickets.map((expected) => replies.filter(({ ticket }) => ticket === expected));
      isComplete = byCommand.every(({ length }) => length >= recipients);
      return withoutOperators({ recipients, replies: byCommand });
    } finally {
      // If this fails, the list expires.
      const emptied = isComplete ? this.#client.del(list) : this.#client.ltrim(list, -1, -1);
      await emptied.catch(() => undefined);
    }
  }

  /** The permissions that an account needs to query workers, as in `ACL SETUSER`. */
  requiredPermissions(): string {
    const channel = this.#keys.channel(this.#client.options.db ?? 0, controlExchange);
    const replies = `${this.#keys.list('arpeggio-*')}.${replyExchange}`;
    return `&${channel} ~${replies}`;
  }

  /**
   * Returns the replies in the list, once all workers have replied or the time is up. The last element of the list is
   * the script's placeholder.
   */
  async #awaitReplies(list: string, count: number): Promise<readonly string[]> {
    const untilMs = Date.now() + REPLY_TIMEOUT_MS;
    for (let waitMs = MIN_POLL_MS; Date.now() < untilMs; waitMs = Math.min(MAX_POLL_MS, waitMs * 2)) {
      if ((await withBrokerErrors(this.#client.llen(list))) > count) break;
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
function withoutOperators({ recipients, replies }: WorkerReplies): WorkerReplies {
  const listeners = (replies[0] ?? []).filter(({ nodename }) => nodename === revokeListenerNodename).length;
  const workerReplies = replies.map((all) => all.filter(({ nodename }) => nodename !== revokeListenerNodename));
  return { recipients: recipients - listeners, replies: workerReplies };
}
