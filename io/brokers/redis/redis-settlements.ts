// Performs on Redis what a worker must do after a task (its settlement): publishes follow-up messages, stores results
// and dead letters, and acknowledges the message. If one server has both messages and results, that is a single atomic
// script call.
import type { Redis } from 'ioredis';
import { redisScript } from '../../redis/redis-script.ts';
import { endStepsLua, settleLua } from '../lua-scripts.ts';
import type { ResultStore, ResultWrite } from '../../results/result-store.ts';
import type { Publication, Settlement } from '../broker.ts';
import { withBrokerErrors } from './broker-errors.ts';
import type { SendDue } from './redis-schedule.ts';
import {
  rethrowStoreError,
  noResultsLocation,
  withOnlyPublications,
  settlementArguments,
  stepArguments,
  type ScriptResultsLocation,
  type SettlementPorts,
} from './settlement-call.ts';

const settleAll = redisScript(settleLua);
const endSteps = redisScript(endStepsLua);
const emptySettlement: Settlement = { publications: [], results: [], deadLetters: [], tag: undefined };

/**
 * Where results are stored: in a database of the broker's server, or on another server. The first needs `store`
 * only to replace a compressed result, which the script cannot read, and for `keepsEndsFrom`.
 */
export type ResultsLocation =
  | { readonly db: number; readonly prefix: string; readonly expiresSeconds: number; readonly store?: ResultStore }
  | { readonly store: ResultStore };

/** Publishes a worker's messages when RabbitMQ is the broker. */
export interface WorkerPublisher {
  /**
   * Returns the messages that must go to Redis instead. If it throws `BrokerUnavailable`, it is called again with the
   * same messages.
   */
  readonly send: (publications: readonly Publication[]) => Promise<ReadonlySet<object>>;
  readonly sendDue: SendDue;
  /** Whether this worker holds a RabbitMQ message with this tag. */
  readonly hasTag: (tag: string) => boolean;
}

export interface RedisSettlementsOptions extends SettlementPorts {
  readonly client: Redis;
  readonly results: ResultsLocation;
  readonly workerPublisher?: WorkerPublisher;
}

/**
 * With separate servers, publications come first and the acknowledgement last, in Celery's order. Only a `RETRY` state
 * is stored before them. After a crash in between, the task runs again.
 */
export class RedisSettlements {
  readonly #options: RedisSettlementsOptions;
  /** What was sent or stored before an error, so that it is skipped when its settlement is repeated. */
  readonly #done = new WeakSet<Publication | ResultWrite | Settlement>();
  #hasMetCompressed = false;
  readonly #isDone = (part: Publication | ResultWrite): boolean => this.#done.has(part);

  constructor(options: RedisSettlementsOptions) {
    this.#options = options;
  }

  /** Whether one script reaches both the queues and the results. */
  get sharesServer(): boolean {
    return this.#options.workerPublisher === undefined && 'db' in this.#options.results;
  }

  isOneCall(batch: readonly Settlement[]): boolean {
    return this.sharesServer && !this.#hasMetCompressed && !batch.some(mustKeepEnd);
  }

  /** Resolves to the settlements whose `step` was declined. The two scripts share a round trip. */
  async perform(batch: readonly Settlement[]): Promise<readonly Settlement[]> {
    const steps = batch.filter((each) => each.step !== undefined && !this.#done.has(each));
    const ending = this.#endSteps(steps);
    await this.#settle(batch.filter(({ step }) => step === undefined));
    await ending;
    return steps.filter((each) => !this.#done.has(each));
  }

  /** Never rejects: after an error, the worker's own claim shows whether the script has run. */
  async #endSteps(steps: readonly Settlement[]): Promise<void> {
    const { client, keys, results } = this.#options;
    if (steps.length === 0 || !('db' in results)) return;
    const call = endSteps.run(client, [keys.unacked, keys.unackedIndex], stepArguments(steps, results, this.#options));
    const replies = (await call.catch(() => [])) as readonly string[];
    for (const [at, each] of steps.entries()) if (replies[at] === 'Ended') this.#done.add(each);
  }

  async #settle(settlements: readonly Settlement[]): Promise<void> {
    const { results, workerPublisher } = this.#options;
    const remaining = this.sharesServer ? settlements : await this.#storeRetries(settlements);
    const forRedis = await workerPublisher?.send(remaining.flatMap(({ publications }) => publications));
    const batch = forRedis === undefined ? remaining : remaining.map((each) => withOnlyPublications(each, forRedis));
    if ('db' in results && (await this.#call(batch, { ...results, isHere: true }))) return;
    await this.#performInSteps(await this.#storeRetries(batch));
  }

  async #performInSteps(batch: readonly Settlement[]): Promise<void> {
    const writes = batch.flatMap((each) => each.results);
    if (writes.length > 0) {
      const publications = batch.flatMap((each) => each.publications);
      await this.#call([{ ...emptySettlement, publications }], noResultsLocation);
      for (const each of publications) this.#done.add(each);
      await this.#store(writes);
    }
    await this.#call(batch, noResultsLocation);
  }

  /**
   * Stores `RETRY` states first. Celery stores them after it has sent the task again, so if the retry ends in between,
   * its result is overwritten and lost. Returns what remains to be done.
   */
  async #storeRetries(batch: readonly Settlement[]): Promise<readonly Settlement[]> {
    const writes = this.#notYetDone(batch.flatMap(({ isRetry, results }) => (isRetry === true ? results : [])));
    if (writes.length > 0) await this.#store(writes);
    for (const each of writes) this.#done.add(each);
    return batch.map((each) => (each.isRetry === true ? { ...each, results: [] } : each));
  }

  #notYetDone<Part extends Publication | ResultWrite>(parts: readonly Part[]): readonly Part[] {
    return parts.filter((each) => !this.#done.has(each));
  }

  async #store(writes: readonly ResultWrite[]): Promise<void> {
    const { results } = this.#options;
    const batch = [{ ...emptySettlement, results: writes }];
    if ('db' in results && (await this.#call(batch, { ...results, isHere: true }))) return;
    if (results.store === undefined) throw new Error('a compressed result cannot be replaced without a result store');
    await results.store.store(writes).catch(rethrowStoreError);
  }

  /** Resolves to false if the script has done nothing, because a stored result is compressed or an end must stay. */
  async #call(batch: readonly Settlement[], location: ScriptResultsLocation): Promise<boolean> {
    const { client, keys, results } = this.#options;
    if (location.isHere && results.store !== undefined && batch.some(mustKeepEnd)) return false;
    const remaining = batch.map((each) =>
      each.publications.some(this.#isDone) || each.results.some(this.#isDone)
        ? { ...each, publications: this.#notYetDone(each.publications), results: this.#notYetDone(each.results) }
        : each,
    );
    const args = settlementArguments(remaining, location, this.#options);
    if (args === undefined) return true;
    const reply = await withBrokerErrors(
      settleAll.run(client, [keys.unacked, keys.unackedIndex, keys.keptFailures], args),
    );
    this.#hasMetCompressed ||= reply === 'Compressed';
    return reply !== 'Compressed';
  }
}

/** Only the result store applies `keepsEndsFrom`. */
function mustKeepEnd({ results }: Settlement): boolean {
  return results.some(({ keepsEndsFrom }) => keepsEndsFrom !== undefined);
}
