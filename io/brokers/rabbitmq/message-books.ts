import type { Redis } from 'ioredis';
import { resultPlaces } from '#core/celery/result-key.ts';
import { resultKeyPrefix } from '#core/celery/result-meta.ts';
import { redisScript, type RedisScript } from '../../redis/redis-script.ts';
import type { BrokerKeys } from '../broker-keys.ts';
import { attemptKey, endsWithResult, messageId } from '../message-text.ts';
import { answered } from '../redis/answered.ts';
import { queueRulesLua } from '../lua-scripts.ts';

/** A message under the tag by which this worker has it, or wants to have it. */
export interface TaggedMessage {
  readonly tag: string;
  readonly queue: string;
  readonly text: string;
  /** It may have been delivered, or sent, more than once. */
  readonly isAgain: boolean;
  /** Asks whether RabbitMQ still counts it as delivered to this worker. */
  readonly isStillOurs?: () => Promise<boolean>;
}

/**
 * What to do with a message. `Run` and `Withdrawn`: it belongs to this worker now. `Copy`: another worker has this
 * message, or this worker has it under another tag. `Ended`: its task has a final result, or is noted as over. `Shut`:
 * the rules of its queue allow no more tasks now, or this pod rests.
 */
export type Verdict = 'Run' | 'Withdrawn' | 'Copy' | 'Ended' | 'Shut';

const verdicts = ['Run', 'Withdrawn', 'Copy', 'Ended', 'Shut', 'Unsure'] as const;

/**
 * Records messages in the same way as `claimScript`. An entry of the index counts only while its tag is in `unacked`, so
 * an entry that was left over never hides a message. A repeated call changes nothing.
 *
 * KEYS: unacked, unacked_index, the index of tags by attempt, the marks, the rules, the retried attempts, the key that
 * makes this pod rest. ARGV: for each message its tag, its attempt, its id or nothing, its result's key or nothing, its
 * entry, its queue, and `Again`, `First` or `New`. A message that comes for the `First` time although its task has ended
 * is `Unsure`: it is either a `New` call with the same id, or its connection broke and its copy has overtaken it.
 */
const enterAll = redisScript(`${queueRulesLua}
local time = redis.call('TIME')
local score = time[1] .. '.' .. string.format('%06d', time[2])
local hasAny = redis.call('EXISTS', KEYS[4], KEYS[5], KEYS[6], KEYS[7]) > 0
local function has(key) return hasAny and redis.call('EXISTS', key) == 1 end
local hasMarks, hasRules, hasRetried, rests = has(KEYS[4]), has(KEYS[5]), has(KEYS[6]), has(KEYS[7])
local function hasEnded(key)
  local status = string.match(redis.call('GETRANGE', key, 0, 63), '^{%s*"status":%s*"([^"]*)"')
  return status == 'SUCCESS' or status == 'FAILURE' or status == 'REVOKED'
end
local answer = {}
for i = 1, #ARGV, 7 do
  local tag, attempt, id, result, entry, queue, arrival = unpack(ARGV, i, i + 6)
  if hasRetried and arrival == 'New' then redis.call('ZREM', KEYS[6], attempt) end
  local holder = redis.call('HGET', KEYS[3], attempt)
  if holder and holder ~= tag and redis.call('HEXISTS', KEYS[1], holder) == 1 then
    answer[#answer + 1] = 2
  elseif (arrival ~= 'New' and result ~= '' and hasEnded(result)) or (hasRetried and redis.call('ZSCORE', KEYS[6], attempt)) then
    answer[#answer + 1] = arrival == 'First' and 5 or 3
  elseif (rests or hasRules) and redis.call('HEXISTS', KEYS[1], tag) == 0 and (rests or startsOf(KEYS[5], queue, time) <= 0) then
    answer[#answer + 1] = 4
  else
    if redis.call('HSETNX', KEYS[1], tag, entry) == 1 then
      redis.call('ZADD', KEYS[2], score, tag)
      if hasRules then noteStarts(KEYS[5], queue, time, KEYS[1], {tag}) end
      countTaken(KEYS[5], queue, 1)
    end
    redis.call('HSET', KEYS[3], attempt, tag)
    answer[#answer + 1] = hasMarks and id ~= '' and redis.call('ZSCORE', KEYS[4], id) and 1 or 0
  end
end
return answer
`);

/**
 * Finds out why messages are no longer recorded for this worker. If the server has lost its data, the index does not
 * know them either, and they are recorded again. Returns 1 for each message that belongs to this worker.
 *
 * KEYS: unacked, unacked_index, the index. ARGV: for each message its tag, its attempt and its entry.
 */
const keepAll = redisScript(`
local time = redis.call('TIME')
local answer = {}
for i = 1, #ARGV, 3 do
  local tag, attempt, entry = unpack(ARGV, i, i + 2)
  if redis.call('HEXISTS', KEYS[1], tag) == 0 and not redis.call('HGET', KEYS[3], attempt) then
    redis.call('HSET', KEYS[1], tag, entry)
    redis.call('ZADD', KEYS[2], time[1], tag)
    redis.call('HSET', KEYS[3], attempt, tag)
  end
  answer[#answer + 1] = redis.call('HEXISTS', KEYS[1], tag)
end
return answer
`);

/** Empties entries of the index that lead to these tags. KEYS: the index. ARGV: for each its attempt and tag. */
const letGoAll = redisScript(`
for i = 1, #ARGV, 2 do
  if redis.call('HGET', KEYS[1], ARGV[i]) == ARGV[i + 1] then redis.call('HSET', KEYS[1], ARGV[i], '') end
end
return 1
`);

/** Removes entries of the index that still lead to these tags, or are empty. KEYS and ARGV: the same. */
const forgetAll = redisScript(`
for i = 1, #ARGV, 2 do
  local holder = redis.call('HGET', KEYS[1], ARGV[i])
  if holder == ARGV[i + 1] or holder == '' then redis.call('HDEL', KEYS[1], ARGV[i]) end
end
return 1
`);

/** For so long a copy of a message is recognised whose task is noted as over. */
const RETRIED_SECONDS = 3_600;

/** KEYS: the retried attempts. ARGV: more of them. */
const noteAllRetried = redisScript(`
local now = redis.call('TIME')[1]
for i = 1, #ARGV do redis.call('ZADD', KEYS[1], now, ARGV[i]) end
redis.call('ZREMRANGEBYSCORE', KEYS[1], 0, now - ${RETRIED_SECONDS})
return redis.call('EXPIRE', KEYS[1], ${RETRIED_SECONDS})
`);

/** Removes the records of messages. KEYS: unacked, unacked_index. ARGV: their tags. */
const removeAll = redisScript(`
redis.call('HDEL', KEYS[1], unpack(ARGV))
return redis.call('ZREM', KEYS[2], unpack(ARGV))
`);

export interface MessageBooksOptions {
  readonly client: Redis;
  readonly keys: BrokerKeys;
  readonly podUid: string;
  /** The prefix of the results, which are in the same database. */
  readonly resultPrefix: string;
}

/** Records in Redis which messages of a RabbitMQ this worker has. Methods throw `BrokerUnavailable` and nothing else. */
export class MessageBooks {
  readonly #options: MessageBooksOptions;
  readonly #resultPrefix: string;

  constructor(options: MessageBooksOptions) {
    this.#options = options;
    this.#resultPrefix = resultPlaces(options.resultPrefix)[0] + resultKeyPrefix;
  }

  /** Records messages, and says of each what to do with it. May be repeated after an error. */
  async enter(messages: readonly TaggedMessage[]): Promise<readonly Verdict[]> {
    const found = await this.#enter(messages, 'First');
    const unsure = messages.filter((_each, index) => found[index] === 'Unsure');
    const areOurs = await Promise.all(unsure.map(async ({ isStillOurs }) => (await isStillOurs?.()) ?? true));
    const newCalls = unsure.filter((_each, index) => areOurs[index]);
    const ofNewCalls = await this.#enter(newCalls, 'New');
    return messages.map((each, index) => {
      const verdict = ofNewCalls[newCalls.indexOf(each)] ?? found[index] ?? 'Run';
      return verdict === 'Unsure' ? 'Ended' : verdict;
    });
  }

  /**
   * Records messages again that Redis has lost. Returns those that belong to this worker; the others were returned to
   * their queues.
   */
  async keep<T extends Omit<TaggedMessage, 'isAgain'>>(messages: readonly T[]): Promise<readonly T[]> {
    if (messages.length === 0) return [];
    const { client, keys } = this.#options;
    const args = messages.flatMap((each) => [each.tag, attemptOf(each), heldEntry(each)]);
    const answer = await answered(keepAll.run(client, [keys.unacked, keys.unackedIndex, keys.attempts], args));
    return messages.filter((_each, index) => (answer as readonly number[])[index] === 1);
  }

  /**
   * From then on, an equal message is not taken for a copy. Unlike `forget`, this does not look like a loss of data, after
   * which `keep` would record the messages again.
   */
  letGo(messages: readonly Pick<TaggedMessage, 'tag' | 'text'>[]): Promise<void> {
    return this.#change(letGoAll, messages);
  }

  /**
   * Call it once nothing is left to do for these messages, if no final result says so. RabbitMQ delivers them again if it
   * misses the acknowledgement, and after a death both RabbitMQ and Redis return them.
   */
  async noteOver(messages: readonly Pick<TaggedMessage, 'tag' | 'text'>[]): Promise<void> {
    const { client, keys } = this.#options;
    if (messages.length > 0) await answered(noteAllRetried.run(client, [keys.retried], messages.map(attemptOf)));
  }

  /** Forgets which worker had these messages. */
  forget(messages: readonly Pick<TaggedMessage, 'tag' | 'text'>[]): Promise<void> {
    return this.#change(forgetAll, messages);
  }

  /** Removes messages that `keep` has recorded although nobody has them any more. */
  async remove(messages: readonly Pick<TaggedMessage, 'tag' | 'text'>[]): Promise<void> {
    if (messages.length === 0) return;
    const { client, keys } = this.#options;
    const tags = messages.map(({ tag }) => tag);
    await answered(removeAll.run(client, [keys.unacked, keys.unackedIndex], tags));
    await this.forget(messages);
  }

  async #enter(messages: readonly TaggedMessage[], arrival: 'First' | 'New'): Promise<(Verdict | 'Unsure')[]> {
    if (messages.length === 0) return [];
    const { client, keys, podUid } = this.#options;
    const args = messages.flatMap(({ tag, queue, text, isAgain }) => {
      const id = messageId(text) ?? '';
      const result = id !== '' && (!isAgain || endsWithResult(text)) ? this.#resultPrefix + id : '';
      return [
        tag,
        attemptOf({ tag, text }),
        id,
        result,
        heldEntry({ queue, text }),
        queue,
        isAgain ? 'Again' : arrival,
      ];
    });
    const answer = await answered(
      enterAll.run(
        client,
        [keys.unacked, keys.unackedIndex, keys.attempts, keys.marked, keys.traffic, keys.retried, keys.rest(podUid)],
        args,
      ),
    );
    return (answer as readonly number[]).map((verdict) => verdicts[verdict] ?? 'Run');
  }

  async #change(script: RedisScript, messages: readonly Pick<TaggedMessage, 'tag' | 'text'>[]): Promise<void> {
    const args = messages.flatMap((each) => [attemptOf(each), each.tag]);
    if (args.length > 0) await answered(script.run(this.#options.client, [this.#options.keys.attempts], args));
  }
}

/** A message without an attempt is its own. */
function attemptOf({ tag, text }: Pick<TaggedMessage, 'tag' | 'text'>): string {
  return attemptKey(text) ?? tag;
}

/** The entry in kombu's key `unacked`, as `claimScript` writes it. */
function heldEntry({ queue, text }: Pick<TaggedMessage, 'queue' | 'text'>): string {
  const message = /^\s*\{[^]*\}\s*$/.test(text) ? text : JSON.stringify(text);
  return `[${message}, "", ${JSON.stringify(queue)}]`;
}
