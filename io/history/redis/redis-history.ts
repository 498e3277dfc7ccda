// The history of ended runs in Redis, per namespace. The operator adds each run when it ends, and the data API pages
// through them. Step times are also stored by shape (the structure of a run), to estimate when similar runs will end.
import type { Redis } from 'ioredis';
import { parsePastTimes, type PastTimes } from '#core/runs/history/expected-end.ts';
import { lostRunsKeptDays } from '#core/runs/history/history-health.ts';
import { encodePastRunPart, parseSummary, type PastDetails, type PastSummary } from '#core/runs/history/past-run.ts';
import { addPastRunsLua } from '../../brokers/lua-scripts.ts';
import { withBrokerErrors } from '../../brokers/redis/broker-errors.ts';
import { CostStore } from '../../cost/cost-store.ts';
import { pastRunsWithCosts } from '../../cost/with-costs.ts';
import { redisScript, type ScriptArgument } from '../../redis/redis-script.ts';
import { latestFirst, summaryTextOf, type HistoryStore, type PastRunKey } from '../history-store.ts';
import { historyKeys, uncopiedName } from './history-keys.ts';
import { packDetails, unpackDetails } from './packed-details.ts';

/** Where the ended runs of a namespace are stored. */
export interface HistoryLocation {
  readonly client: Redis;
  /** The connection's `resultKeyPrefix`, `''` for none. */
  readonly prefix: string;
  /** A new namespace of the same name has another UID, so it gets none of the old one's runs. */
  readonly namespaceUid: string;
}

export interface HistoryLimits {
  /** Maximum number of runs per namespace. */
  readonly maxRuns: number;
  readonly maxAgeMs: number;
  /**
   * Set if runs are copied to PostgreSQL (`uncopied-runs.ts`). Those that wait for that may exceed `maxRuns`, but their
   * number does not grow while it is `Down`.
   */
  readonly archive?: 'Up' | 'Down' | undefined;
}

export interface NewPastRun {
  readonly summary: PastSummary;
  readonly details: PastDetails;
  readonly endedAtMs: number;
  /** Step times, for estimating later runs. Undefined if the run did not succeed. */
  readonly timed: { readonly shape: string; readonly times: PastTimes } | undefined;
  /** Whether a record that the run already has is the better one, and stays. Default false. */
  readonly keepsRecord?: boolean;
}

/** Maximum number of run shapes whose times are stored in each namespace. */
const maxShapes = 1_000;

/** Enough for the runs that an operator ends at its highest rate in the seconds until they are copied. */
export const maxExtraUncopiedRuns = 10_000;

const script = redisScript(addPastRunsLua);

/**
 * KEYS: the summaries, the details. ARGV: a run's uid, the time of its deletion. That time replaces the summary as the
 * tombstone. The run stays in the sorted set, so that trimming removes the tombstone.
 */
const removeScript = redisScript(`
redis.call('HDEL', KEYS[2], ARGV[1])
if redis.call('HEXISTS', KEYS[1], ARGV[1]) == 1 then redis.call('HSET', KEYS[1], ARGV[1], ARGV[2]) end`);

/** Adds or replaces up to 500 runs. Returns how many uncopied runs were dropped for them. Throws `BrokerUnavailable`. */
export async function addPastRuns(
  location: HistoryLocation,
  runs: readonly NewPastRun[],
  limits: HistoryLimits,
): Promise<number> {
  const texts = runs.flatMap(({ summary, details, endedAtMs, timed, keepsRecord = false }) => [
    ...[summary.uid, endedAtMs, encodePastRunPart(summary), packDetails(details)],
    ...[timed?.shape ?? '', timed === undefined ? '' : JSON.stringify(timed.times)],
    limits.archive === undefined ? '' : uncopiedName({ uid: summary.uid, endedAtMs }),
    Number(keepsRecord),
  ]);
  return (await addAndTrim(location, limits, Math.max(...runs.map(({ endedAtMs }) => endedAtMs)), texts)).lost;
}

/** Deletes all runs beyond the limits. Returns how many of them were uncopied. Throws `BrokerUnavailable`. */
export async function trimPastRuns(location: HistoryLocation, limits: HistoryLimits, nowMs: number): Promise<number> {
  for (let total = 0; ;) {
    const { dropped, lost } = await addAndTrim(location, limits, nowMs, []);
    total += lost;
    if (dropped === 0) return total;
  }
}

async function addAndTrim(
  { client, prefix, namespaceUid }: HistoryLocation,
  { maxRuns, maxAgeMs, archive }: HistoryLimits,
  nowMs: number,
  runs: readonly ScriptArgument[],
): Promise<{ readonly dropped: number; readonly lost: number }> {
  const keys = historyKeys(prefix, namespaceUid);
  const limits = [maxRuns, nowMs - maxAgeMs, Math.ceil(maxAgeMs / 1_000), maxShapes];
  const backlog = [archive === undefined ? 0 : maxExtraUncopiedRuns, Number(archive === 'Down')];
  const reply = script.run(
    client,
    [keys.ended, keys.runs, keys.details, keys.times, keys.shapes, keys.uncopied, keys.lost],
    [...limits, ...backlog, lostRunsKeptDays * 86_400, ...runs],
  );
  const [dropped, lost] = (await withBrokerErrors(reply)) as [number, number];
  return { dropped, lost };
}

/** All runs of the history, latest first. Throws `BrokerUnavailable`. */
export async function readRunKeys({ client, prefix, namespaceUid }: HistoryLocation): Promise<readonly PastRunKey[]> {
  const found = await withBrokerErrors(client.zrevrange(historyKeys(prefix, namespaceUid).ended, 0, -1, 'WITHSCORES'));
  const runs = found.flatMap((uid, at) => (at % 2 === 0 ? [{ uid, endedAtMs: Number(found[at + 1]) }] : []));
  return runs.sort(latestFirst);
}

/** How long earlier runs of a shape took. Throws `BrokerUnavailable`. */
export async function readPastTimes(location: HistoryLocation, shape: string): Promise<readonly PastTimes[]> {
  const keys = historyKeys(location.prefix, location.namespaceUid);
  const text = (await withBrokerErrors(location.client.hget(keys.times, shape))) ?? '';
  const times = text.split('\n').map((line) => parsePastTimes(line.slice(line.indexOf(' ') + 1)));
  return times.filter((each) => each !== undefined);
}

/**
 * Returns the store of a namespace's history. Use it for one request only: it caches the order of the runs. Its methods
 * throw `BrokerUnavailable`.
 */
export function redisHistoryStore({ client, prefix, namespaceUid }: HistoryLocation): HistoryStore {
  const keys = historyKeys(prefix, namespaceUid);
  let order: Promise<readonly PastRunKey[]> | undefined;
  return {
    async pageAfter(last, limit, hint = {}) {
      const runs = await (order ??= readRunKeys({ client, prefix, namespaceUid }));
      const from = last === undefined ? 0 : runs.findIndex((run) => latestFirst(run, last) > 0);
      const page = from === -1 ? [] : runs.slice(from, from + limit);
      if (page.length === 0) return [];
      const uids = page.map(({ uid }) => uid);
      const texts = await withBrokerErrors(client.hmget(keys.runs, ...uids));
      const wanted = summaryTextOf(hint);
      const found = page.flatMap((run, at) => {
        const summary = texts[at]?.includes(wanted) === true ? parseSummary(texts[at]) : undefined;
        return summary === undefined ? [] : [{ ...run, summary }];
      });
      // An empty page would look like the end.
      if (found.length === 0) return this.pageAfter(page.at(-1), limit, hint);
      return pastRunsWithCosts(new CostStore({ client, prefix, namespaceUid }), found);
    },
    async details(uid) {
      const packed = await withBrokerErrors(client.hgetBuffer(keys.details, uid));
      return unpackDetails(packed ?? Buffer.alloc(0));
    },
    async remove(uid, deletedAtMs) {
      await withBrokerErrors(removeScript.run(client, [keys.runs, keys.details], [uid, deletedAtMs]));
    },
  };
}
