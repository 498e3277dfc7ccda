// Records in Redis which RabbitMQ messages a TypeScript worker holds, since RabbitMQ cannot report that. Each delivery
// is checked there before its task starts, so that a redelivered copy does not run twice. It wraps the Lua scripts of
// this folder.
import type { Redis } from 'ioredis';
import { entries, objectOf } from '#core/base/json-span.ts';
import { resultKeyPrefixesOf } from '#core/celery/results/result-key.ts';
import { resultKeyPrefix } from '#core/celery/results/result-meta.ts';
import { redisScript, type RedisScript } from '../../../redis/redis-script.ts';
import type { BrokerKeys } from '../../broker-keys.ts';
import { finishOnRabbitLua, keepOnRabbitLua, takeFromRabbitLua } from '../../lua-scripts.ts';
import { endsWithResult, isFromExchange, wasRouted } from '../../message-text.ts';
import { withBrokerErrors } from '../../redis/broker-errors.ts';
import { callOf, type Call } from './call-identity.ts';

const take = redisScript(takeFromRabbitLua);
const finish = redisScript(finishOnRabbitLua);
const keep = redisScript(keepOnRabbitLua);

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

/** What to do with a message: see `claim.lua`. */
export type Verdict = 'Run' | 'Withdrawn' | 'Copy' | 'Held' | 'Ended' | 'Shut' | 'Park';

export interface RecordedMessage {
  readonly verdict: Verdict;
  /** The message, with headers about what happened to the workers that held it before. */
  readonly text: string;
}

/** See `finish.lua`. */
export interface FinishedMessage extends Pick<TaggedMessage, 'tag' | 'call' | 'queue'> {
  readonly overSeconds: number;
  readonly leavesBook?: boolean;
}

export type VerdictReply =
  | { readonly verdict: Verdict }
  | { readonly verdict: 'Unsure'; readonly copies: number }
  | { readonly verdict: 'Lost'; readonly headers: string };

interface VerdictRequest extends TaggedMessage {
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
  readonly #workerJson: string;
  readonly #finishWorkerJson: string;

  constructor({ client, keys, podUid, resultPrefix }: InFlightRecorderOptions) {
    this.#client = client;
    this.#recordKeys = [keys.unacked, keys.unackedIndex];
    const finisher = { prefix: keys.list(''), bookReturns: true, resultIsLast: true };
    const results = resultKeyPrefixesOf(resultPrefix)[0] + resultKeyPrefix;
    this.#finishWorkerJson = JSON.stringify(finisher);
    this.#workerJson = JSON.stringify({ ...finisher, pod: podUid, results });
  }

  /** Records messages, and returns a verdict for each. May be repeated after an error. */
  async record(messages: readonly TaggedMessage[]): Promise<readonly RecordedMessage[]> {
    return messages.length === 0 ? [] : this.#record(messages);
  }

  /**
   * Records messages again after Redis has lost them. Returns those that still belong to this worker. The others were
   * requeued.
   */
  async restore<T extends TaggedMessage>(held: readonly T[]): Promise<readonly T[]> {
    if (held.length === 0) return [];
    const messages = held.map(({ tag, call, queue }) => ({ tag, call, queue }));
    const areKept = await this.#runScript<boolean>(keep, { messages, canStop: true }, held);
    return held.filter((_each, at) => areKept[at]);
  }

  /**
   * Records that this worker has finished with messages. A later call can only extend the time for which their copies
   * are dropped.
   */
  async finish(finished: readonly FinishedMessage[]): Promise<void> {
    if (finished.length === 0) return;
    const messages = finished.map(({ tag, call, queue, overSeconds, leavesBook }) => ({
      tag,
      call,
      queue,
      overSeconds,
      leavesBook,
    }));
    await withBrokerErrors(
      finish.run(this.#client, this.#recordKeys, [this.#finishWorkerJson, JSON.stringify({ messages })]),
    );
  }

  async #record(requested: readonly VerdictRequest[]): Promise<readonly RecordedMessage[]> {
    const replies = await this.#runScript<VerdictReply>(
      take,
      { messages: requested.map(requestOf), nowMs: Date.now() },
      requested,
    );
    return Promise.all(requested.map((each, at) => this.#resolveVerdict(each, replies[at] ?? { verdict: 'Run' })));
  }

  async #resolveVerdict(message: VerdictRequest, reply: VerdictReply): Promise<RecordedMessage> {
    const { text } = message;
    const again = async (more: Partial<VerdictRequest>): Promise<RecordedMessage> =>
      (await this.#record([{ ...message, ...more }]))[0] ?? { verdict: 'Run', text };
    if (reply.verdict === 'Lost') return again({ knowsLoss: true, text: withHeaders(text, reply.headers) });
    if (reply.verdict !== 'Unsure') return { verdict: reply.verdict, text };
    const isOurs = (await message.isStillOurs?.()) ?? true;
    return isOurs ? again({ knownCopies: reply.copies }) : { verdict: 'Ended', text };
  }

  async #runScript<T>(script: RedisScript, request: object, messages: readonly TaggedMessage[]): Promise<readonly T[]> {
    const args = [
      this.#workerJson,
      JSON.stringify(request),
      ...messages.map((each) => (each.isLined === true && script === take ? '' : unackedEntry(each))),
    ];
    return JSON.parse((await withBrokerErrors(script.run(this.#client, this.#recordKeys, args))) as string) as T[];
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

/**
 * Whether a first delivery equals a call that runs or has just ended. Workers would drop it as a copy of that call if
 * it were requeued, because RabbitMQ then marks it as redelivered.
 */
export async function repeatsRecentCall(
  { client, keys }: Pick<InFlightRecorderOptions, 'client' | 'keys'>,
  { text, queue, isRedelivered }: { readonly text: string; readonly queue: string; readonly isRedelivered: boolean },
): Promise<boolean> {
  const key = keys.call(callOf(text, '').call);
  return !isRedelivered && (await client.exists(key, `${key}@${queue}`)) > 0;
}

function requestOf(requested: VerdictRequest): object {
  const { tag, call, id, queue, sending, isAgain, isLined, knownCopies, knowsLoss } = requested;
  if (isLined === true) return { tag, call, id, queue, isLined };
  const ofCopy = isAgain ? { isAgain, knowsLoss, ...resultFlagsOf(requested) } : {};
  return { tag, call, id, queue, sending, knownCopies, ...ofCopy };
}

/** The entry in kombu's key `unacked`, as on a Redis broker. */
function unackedEntry({ queue, text }: TaggedMessage): string {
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

/** Says what a stored result proves about a message that may be a copy (`claim.lua`). */
function resultFlagsOf({ text, isStillOurs }: TaggedMessage): object {
  if (!endsWithResult(text)) return {};
  if (!wasRouted(text)) return { endsWithResult: true, isResent: mayBeCopy({ text }) };
  const isFromRabbit = isStillOurs !== undefined;
  return { isFromExchange: isFromRabbit && isFromExchange(text) };
}
