// Encodes a batch of settlements (the messages, results, dead letters and acknowledgements of finished tasks) as the
// arguments of `settle.lua` or `end-steps.lua`, for `redis-settlements.ts`.
import { decodeTaskId } from '#core/base/task-id.ts';
import { resultKeyPrefixesOf } from '#core/celery/results/result-key.ts';
import { resultKeyPrefix } from '#core/celery/results/result-meta.ts';
import type { ScriptArgument } from '../../redis/redis-script.ts';
import { ResultStoreUnavailable } from '../../results/result-store.ts';
import { BrokerUnavailable, type DeadLetter, type Settlement } from '../broker.ts';
import type { BrokerKeys } from '../broker-keys.ts';
import type { QueueLists } from './queue-lists.ts';

/** Where the script stores results, if it does. */
export interface ScriptResultsLocation {
  readonly isHere: boolean;
  readonly db: number;
  readonly prefix: string;
  readonly expiresSeconds: number;
}

export const noResultsLocation: ScriptResultsLocation = { isHere: false, db: 0, prefix: '', expiresSeconds: 0 };

export interface SettlementPorts {
  readonly keys: BrokerKeys;
  readonly lists: QueueLists;
  /** The broker's database. */
  readonly db: number;
}

/** The arguments of `settle.lua`; undefined if there is nothing to do. */
export function settlementArguments(
  batch: readonly Settlement[],
  location: ScriptResultsLocation,
  { keys, lists, db }: SettlementPorts,
): readonly ScriptArgument[] | undefined {
  const publications = batch.flatMap((each) => each.publications);
  const results = location.isHere ? batch.flatMap((each) => each.results) : [];
  const dead = batch.flatMap((each) => each.deadLetters);
  const tags = batch.map(({ tag }) => tag).filter((tag) => tag !== undefined);
  if (publications.length + results.length + dead.length + tags.length === 0) return undefined;
  const keyPrefix = resultKeyPrefixesOf(location.prefix)[0] + resultKeyPrefix;
  const args: ScriptArgument[] = [db, location.db, location.expiresSeconds];
  args.push(publications.length, results.length, dead.length, tags.length);
  for (const { queue, priority, text } of publications)
    args.push(lists.listFor(queue, priority), keys.wakeList(queue), text);
  for (const { id } of results) args.push(keyPrefix + id);
  for (const { text } of results) args.push(text);
  for (const each of dead)
    args.push(
      keys.deadLetters(each.queue),
      encodeDeadLetter(each),
      (each.needsKeepFailed === true ? '?' : '!') + each.queue,
    );
  args.push(...tags);
  return args;
}

/** The arguments of `end-steps.lua`, for settlements that have a `step`. */
export function stepArguments(
  batch: readonly Settlement[],
  { db: resultsDb, prefix, expiresSeconds: ttl }: Omit<ScriptResultsLocation, 'isHere'>,
  { keys, lists, db: brokerDb }: SettlementPorts,
): readonly ScriptArgument[] {
  const keyPrefix = resultKeyPrefixesOf(prefix)[0] + resultKeyPrefix;
  const steps = batch.map(({ step, publications, results, tag }) => ({
    uid: step?.claim.uid,
    index: decodeTaskId(step?.claim.stepId ?? '')?.step,
    messages: publications.map(({ queue, priority }) => ({
      list: lists.listFor(queue, priority),
      wakeList: keys.wakeList(queue),
    })),
    results: results.map(({ id }) => ({ key: keyPrefix + id, ttl })),
    tag,
  }));
  const texts = batch.flatMap(({ publications, results }) => [...publications, ...results].map(({ text }) => text));
  return [JSON.stringify({ prefix, brokerDb, resultsDb, steps }), ...texts];
}

/** The same settlement with only the publications that are in `wanted`. */
export function withOnlyPublications(settlement: Settlement, wanted: ReadonlySet<object>): Settlement {
  return { ...settlement, publications: settlement.publications.filter((each) => wanted.has(each)) };
}

export function encodeDeadLetter({ reason, message, hasRunErrbacks, text }: DeadLetter): string {
  return JSON.stringify({ reason, message, at: new Date().toISOString(), hasRunErrbacks, text });
}

/**
 * Distinguishes a result that is refused permanently from a store that is unreachable. A refused one must not delay
 * others.
 */
export function rethrowStoreError(error: unknown): never {
  const isRefusal = error instanceof ResultStoreUnavailable && error.isRefusal;
  throw new BrokerUnavailable((error as Error).message, { cause: error, isRefusal });
}
