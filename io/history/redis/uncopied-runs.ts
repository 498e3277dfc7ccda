// The backlog of ended runs that the operator still has to copy from the history in Redis to PostgreSQL. The owner of
// the Redis can write anything here, while PostgreSQL holds the runs of all namespaces. So the namespace is never taken
// from Redis, and all text is validated. All functions throw `BrokerUnavailable`.
import { encodePastRunPart, parseSummary } from '#core/runs/history/past-run.ts';
import { withBrokerErrors } from '../../brokers/redis/broker-errors.ts';
import { CostStore } from '../../cost/cost-store.ts';
import { pastRunsWithCosts } from '../../cost/with-costs.ts';
import type { PastRunKey } from '../history-store.ts';
import type { CopiedRun } from '../postgres/postgres-history.ts';
import { historyKeys } from './history-keys.ts';
import { unpackDetails } from './packed-details.ts';
import type { HistoryLocation } from './redis-history.ts';

export interface CopyBacklog {
  /** The runs to copy, each by its `uncopiedName`. */
  readonly names: readonly string[];
  /** How many runs were recently deleted from Redis before they were copied. */
  readonly lost: number;
}

export async function readCopyBacklog({ client, prefix, namespaceUid }: HistoryLocation): Promise<CopyBacklog> {
  const keys = historyKeys(prefix, namespaceUid);
  const [names, lost] = await withBrokerErrors(Promise.all([client.smembers(keys.uncopied), client.get(keys.lost)]));
  return { names, lost: /^\d{1,15}$/.test(lost ?? '') ? Number(lost) : 0 };
}

/** Inverse of `uncopiedName`. Undefined for a name that PostgreSQL might reject. */
export function parseUncopiedName(name: string): PastRunKey | undefined {
  const [, uid, endedAtMs] = /^([\w-]{1,64}) (\d{1,15})$/.exec(name) ?? [];
  return uid === undefined ? undefined : { uid, endedAtMs: Number(endedAtMs) };
}

/** Reads the runs of these names. Omits runs that the history has already trimmed, and invalid entries. */
export async function readUncopied(location: HistoryLocation, names: readonly string[]): Promise<readonly CopiedRun[]> {
  const { client, prefix, namespaceUid } = location;
  const keys = historyKeys(prefix, namespaceUid);
  // If a run has ended twice, the later end is sorted last and wins.
  const ends = names.flatMap((name) => parseUncopiedName(name) ?? []).sort((a, b) => a.endedAtMs - b.endedAtMs);
  const runs = await Promise.all(
    [...new Map(ends.map(({ uid, endedAtMs }) => [uid, endedAtMs]))].map(async ([uid, endedAtMs]) => {
      const [text, packed] = await withBrokerErrors(
        Promise.all([client.hget(keys.runs, uid), client.hgetBuffer(keys.details, uid)]),
      );
      const summary = parseSummary(text ?? '');
      if (summary === undefined || packed === null) return [];
      return [{ namespaceUid, uid, endedAtMs, summary, details: encodePastRunPart(unpackDetails(packed)) }];
    }),
  );
  const costed = await pastRunsWithCosts(new CostStore(location), runs.flat());
  return costed.map((run) => ({ ...run, summary: encodePastRunPart(run.summary) }));
}

/** Removes copied runs from the backlog. */
export async function forgetUncopied(location: HistoryLocation, names: readonly string[]): Promise<void> {
  const { client, prefix, namespaceUid } = location;
  if (names.length > 0) await withBrokerErrors(client.srem(historyKeys(prefix, namespaceUid).uncopied, ...names));
}
