// The backlog of ended runs that the operator still has to copy from the history in Redis to PostgreSQL.
import { encodePastRunPart, parseSummary } from '#core/history/past-run.ts';
import { withBrokerErrors } from '../../brokers/redis/broker-errors.ts';
import { CostStore } from '../../cost/cost-store.ts';
import { costSettlesWithinMs, pastRunsWithCosts } from '../../cost/with-costs.ts';
import type { CopiedRun } from '../postgres/postgres-history.ts';
import { historyKeys } from './history-keys.ts';
import { unpackDetails } from './packed-details.ts';
import type { HistoryLocation } from './redis-history.ts';

/** Runs to copy, and the members to remove from the backlog once they are copied. */
export interface UncopiedRuns {
  readonly names: readonly string[];
  /** Omits runs that the history has already trimmed, and invalid entries. */
  readonly runs: readonly CopiedRun[];
}

/**
 * Reads some of a namespace's runs that PostgreSQL does not have yet. The owner of this Redis can write anything here,
 * while PostgreSQL holds the runs of all namespaces. So the namespace is never taken from Redis, and all text is
 * validated: a value that PostgreSQL rejects would fail the runs of other namespaces too. Throws `BrokerUnavailable`.
 */
export async function readUncopied(location: HistoryLocation, limit: number): Promise<UncopiedRuns> {
  const { client, prefix, namespaceUid } = location;
  const keys = historyKeys(prefix, namespaceUid);
  // A run that has just ended is left until its cost is final.
  const isFresh = (name: string): boolean => Math.abs(Date.now() - Number(name.split(' ')[1])) < costSettlesWithinMs;
  const names = (await withBrokerErrors(client.srandmember(keys.uncopied, limit))).filter((name) => !isFresh(name));
  // If a run has ended twice, the later end is sorted last and wins.
  const ends = names
    .map((name) => name.split(' '))
    .map(([uid = '', ended]) => [uid, Number(ended)] as const)
    .filter(([uid, endedAtMs]) => /^[\w-]{1,64}$/.test(uid) && Number.isSafeInteger(endedAtMs))
    .sort(([, one], [, other]) => one - other);
  const runs = await Promise.all(
    [...new Map(ends)].map(async ([uid, endedAtMs]) => {
      const [text, packed] = await withBrokerErrors(
        Promise.all([client.hget(keys.runs, uid), client.hgetBuffer(keys.details, uid)]),
      );
      const summary = parseSummary(text ?? '');
      if (summary === undefined || packed === null) return [];
      return [{ namespaceUid, uid, endedAtMs, summary, details: encodePastRunPart(unpackDetails(packed)) }];
    }),
  );
  const costed = await pastRunsWithCosts(new CostStore(location), runs.flat());
  return { names, runs: costed.map((run) => ({ ...run, summary: encodePastRunPart(run.summary) })) };
}

/** Removes copied runs from the backlog. Throws `BrokerUnavailable`. */
export async function forgetUncopied(location: HistoryLocation, names: readonly string[]): Promise<void> {
  const { client, prefix, namespaceUid } = location;
  if (names.length > 0) await withBrokerErrors(client.srem(historyKeys(prefix, namespaceUid).uncopied, ...names));
}
