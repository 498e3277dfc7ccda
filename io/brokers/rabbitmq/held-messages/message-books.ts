import type { Redis } from 'ioredis';
import { entries, objectOf } from '#core/base/json-span.ts';
import { resultPlaces } from '#core/celery/result-key.ts';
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
  /** The task is not over: its message has gone elsewhere. */
  notOver: 0,
  usual: 10,
  /** No result proves that it is over. */
  unproven: 3_600,
  /** RabbitMQ may not have heard the acknowledgement, and then has a copy. */
  unheard: 86_400,
} as const;

/** A message under the tag by which this worker has it, or wants to have it. */
export interface TaggedMessage extends Call {
  readonly tag: string;
  readonly queue: string;
  readonly text: string;
  /** It may have been delivered, or sent, more than once. */
  readonly isAgain: boolean;
  /** It comes from the lines of its queue, and is no copy. */
  readonly isLined?: boolean;
  /** Asks whether RabbitMQ still counts it as delivered to this worker. */
  readonly isStillOurs?: () => Promise<boolean>;
}

/** What to do with a message: see `take.lua`. */
export type Verdict = 'Run' | 'Withdrawn' | 'Copy' | 'Held' | 'Ended' | 'Shut' | 'Park';

export interface Entered {
  readonly verdict: Verdict;
  /** The message, with what happened to the workers that had it before. */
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

export interface MessageBooksOptions {
  readonly client: Redis;
  readonly keys: BrokerKeys;
  readonly podUid: string;
  /** The prefix of the results, which are in the same database. */
  readonly resultPrefix: string;
}

/** Records in Redis which messages of a RabbitMQ this worker has. Methods throw `BrokerUnavailable` and nothing else. */
export class MessageBooks {
  readonly #client: Redis;
  readonly #book: readonly string[];
  /** See `calls.lua`. To finish a message, a script needs less of it. */
  readonly #worker: string;
  readonly #finisher: string;

  constructor({ client, keys, podUid, resultPrefix }: MessageBooksOptions) {
    this.#client = client;
    this.#book = [keys.unacked, keys.unackedIndex];
    const finisher = { prefix: keys.list(''), bookReturns: true, resultIsLast: true, olderFormat: 'Attempts' };
    const results = resultPlaces(resultPrefix)[0] + resultKeyPrefix;
    this.#finisher = JSON.stringify(finisher);
    this.#worker = JSON.stringify({ ...finisher, pod: podUid, results });
  }

  /** Records messages, and says of each what to do with it. May be repeated after an error. */
  async enter(messages: readonly TaggedMessage[]): Promise<readonly Entered[]> {
    return messages.length === 0 ? [] : this.#enter(messages);
  }

  /**
   * Records messages again that Redis has lost. Returns those that belong to this worker; the others were returned to
   * their queues.
   */
  async keep<T extends TaggedMessage>(held: readonly T[]): Promise<readonly T[]> {
    if (held.length === 0) return [];
    const messages = held.map(({ tag, call, queue }) => ({ tag, call, queue }));
    const areKept = await this.#ask<boolean>(keep, { messages, canStop: true }, held);
    return held.filter((_each, at) => areKept[at]);
  }

  /** Notes that this worker is done with messages. A later call can only make the time longer for which they are over. */
  async finish(finished: readonly Finished[]): Promise<void> {
    if (finished.length === 0) return;
    const messages = finished.map(({ tag, call, overSeconds, leavesBook }) => ({ tag, call, overSeconds, leavesBook }));
    await answered(finish.run(this.#client, this.#book, [this.#finisher, JSON.stringify({ messages })]));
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
    return JSON.parse((await answered(script.run(this.#client, this.#book, args))) as string) as T[];
  }
}

/** Whether a message may have been delivered, or sent, before. */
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

/** `more` is a JSON object. */
export function withHeaders(text: string, more: string): string {
  const message = entries(text);
  const headers = entries(message?.get('headers') ?? '');
  if (message === undefined || headers === undefined) return text;
  message.set('headers', objectOf(new Map([...headers, ...(entries(more) ?? [])])));
  return objectOf(message);
}
