// Records in Redis which RabbitMQ messages a TypeScript worker holds, since RabbitMQ cannot report that. Each delivery
// gets a verdict before its task starts, so that a redelivered copy does not run twice. It wraps the Lua scripts of
// this folder.
import type { Redis } from 'ioredis';
import { entries, objectOf } from '#core/base/json-span.ts';
import { resultKeyPrefixesOf } from '#core/celery/result-key.ts';
import { resultKeyPrefix } from '#core/celery/result-meta.ts';
import { redisScript, type RedisScript } from '../../../redis/redis-script.ts';
import type { BrokerKeys } from '../../broker-keys.ts';
import { finishOnRabbitLua, keepOnRabbitLua, takeFromRabbitLua } from '../../lua-scripts.ts';
import { endsWithResult } from '../../message-text.ts';
import { answered } from '../../redis/answered.ts';
import type { Call } from './call-of.ts';

const [take, finish, keep] = [
  redisScript(takeFromRabbitLua),
  redisScript(finishOnRabbitLua),
  redisScript(keepOnRabbitLua),
];

/** For how many seconds after the end of a task a copy of its message is dropped. */
export const overSeconds = {
  /** The task has not ended: its message was passed on. */
  notOver: 0,
  usual: 10,
  /** No result proves that the task has ended. */
  unproven: 3_600,
  /** RabbitMQ may not have received the acknowledgement, and would then redeliver the message. */
  unheard: 86_400,
} as const;

/** A message, with the tag under which this worker holds it or wants to record it. */
export interface TaggedMessage extends Call {
  readonly tag: string;
  readonly queue: string;
  readonly text: string;
  /** Whether it may have been delivered or published more than once. */
  readonly isAgain: boolean;
  /** Set if it comes from a per-key queue, and so is not a copy. */
  readonly isLined?: boolean;
  /** Checks whether RabbitMQ still counts it as delivered to this worker. */
  readonly isStillOurs?: () => Promise<boolean>;
}

/** What to do with a message: see `take.lua`. */
export type Verdict = 'Run' | 'Withdrawn' | 'Copy' | 'Held' | 'Ended' | 'Shut' | 'Park';

export interface Entered {
  readonly verdict: Verdict;
  /** The message, with headers about what happened to the workers that held it before. */
  readonly text: string;
}

/** See `finish.lua`. */
export interface Finished extends Pick<TaggedMessage, 'tag' | 'call'> {
  readonly overSeconds: number;
  readonly leavesBook?: boolean;
}

export type Answer =
  | { readonly verdict: Verdict }
  | { readonly verdict: 'Unsure'; readonly copies: number }
  | { readonly verdict: 'Lost'; readonly headers: string };

interface Asked extends TaggedMessage {
  readonly knownCopies?: number;
  readonly knowsLoss?: boolean;
}

export interface InFlightRecorderOptions {
  readonly client: Redis;
  readonly keys: BrokerKeys;
  readonly podUid: string;
  /** The key prefix of the results, which are in the same database. */
  readonly resultPrefix: string;
}

/** The in-flight record of one worker on RabbitMQ. Methods throw `BrokerUnavailable` and nothing else. */
export class InFlightRecorder {
  readonly #client: Redis;
  readonly #recordKeys: readonly string[];
  /** The scripts' argument `worker` (`calls.lua`). The script that finishes messages needs fewer of its fields. */
  readonly #worker: string;
  readonly #finisher: string;

  constructor({ client, keys, podUid, resultPrefix }: InFlightRecorderOptions) {
    this.#client = client;
    this.#recordKeys = [keys.unacked, keys.unackedIndex];
    const finisher = { prefix: keys.list(''), bookReturns: true, resultIsLast: true, olderFormat: 'Attempts' };
    const results = resultKeyPrefixesOf(resultPrefix)[0] + resultKeyPrefix;
    this.#finisher = JSON.stringify(finisher);
    this.#worker = JSON.stringify({ ...finisher, pod: podUid, results });
  }

  /** Records messages, and returns a verdict for each. May be repeated after an error. */
  async enter(messages: readonly TaggedMessage[]): Promise<readonly Entered[]> {
    return messages.length === 0 ? [] : this.#enter(messages);
  }

  /**
   * Records messages again after Redis has lost them. Returns those that still belong to this worker. The others were
   * requeued.
   */
  async keep<T extends TaggedMessage>(held: readonly T[]): Promise<readonly T[]> {
    if (held.length === 0) return [];
    const messages = held.map(({ tag, call, queue }) => ({ tag, call, queue }));
    const areKept = await this.#ask<boolean>(keep, { messages, canStop: true }, held);
    return held.filter((_each, at) => areKept[at]);
  }

  /**
   * Records that this worker has finished with messages. A later call can only extend the time for which their copies
   * are dropped.
   */
  async finish(finished: readonly Finished[]): Promise<void> {
    if (finished.length === 0) return;
    const messages = finished.map(({ tag, call, overSeconds, leavesBook }) => ({ tag, call, overSeconds, leavesBook }));
    await answered(finish.run(this.#client, this.#recordKeys, [this.#finisher, JSON.stringify({ messages })]));
  }

  async #enter(asked: readonly Asked[]): Promise<readonly Entered[]> {
    const answers = await this.#ask<Answer>(take, { messages: asked.map(requestOf), nowMs: Date.now() }, asked);
    return Promise.all(asked.map((each, at) => this.#follow(each, answers[at] ?? { verdict: 'Run' })));
  }

  async #follow(message: Asked, answer: Answer): Promise<Entered> {
    const { text } = message;
    const again = async (more: Partial<Asked>): Promise<Entered> =>
      (await this.#enter([{ ...message, ...more }]))[0] ?? { verdict: 'Run', text };
    if (answer.verdict === 'Lost') return again({ knowsLoss: true, text: withHeaders(text, answer.headers) });
    if (answer.verdict !== 'Unsure') return { verdict: answer.verdict, text };
    const isOurs = (await message.isStillOurs?.()) ?? true;
    return isOurs ? again({ knownCopies: answer.copies }) : { verdict: 'Ended', text };
  }

  async #ask<T>(script: RedisScript, request: object, messages: readonly TaggedMessage[]): Promise<readonly T[]> {
    const args = [
      this.#worker,
      JSON.stringify(request),
      ...messages.map((each) => (each.isLined === true && script === take ? '' : heldEntry(each))),
    ];
    return JSON.parse((await answered(script.run(this.#client, this.#recordKeys, args))) as string) as T[];
  }
}

/** Whether a message may have been delivered or published before. */
export function mayBeCopy({
  text,
  isRedelivered = false,
}: {
  readonly text: string;
  isRedelivered?: boolean;
}): boolean {
  return isRedelivered || text.includes('"redelivered":true');
}

function requestOf(asked: Asked): object {
  const { tag, call, id, queue, text, sending, isAgain, isLined, knownCopies, knowsLoss } = asked;
  if (isLined === true) return { tag, call, id, queue, isLined };
  const ofCopy = isAgain ? { isAgain, knowsLoss, endsWithResult: endsWithResult(text) } : {};
  return { tag, call, id, queue, sending, knownCopies, ...ofCopy };
}

/** The entry in kombu's key `unacked`, as on a Redis broker. */
function heldEntry({ queue, text }: TaggedMessage): string {
  const message = /^\s*\{[^]*\}\s*$/.test(text) ? text : JSON.stringify(text);
  return `[${message}, "", ${JSON.stringify(queue)}]`;
}

/** Adds headers to a message. `more` is a JSON object. */
export function withHeaders(text: string, more: string): string {
  const message = entries(text);
  const headers = entries(message?.get('headers') ?? '');
  if (message === undefined || headers === undefined) return text;
  message.set('headers', objectOf(new Map([...headers, ...(entries(more) ?? [])])));
  return objectOf(message);
}
