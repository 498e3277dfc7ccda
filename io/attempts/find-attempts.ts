// Searches the stored history of ended task attempts in Redis: by time and predicate, by task id, or for a traceback.
// Attempts are stored in size-limited ring buffers, so old ones may be missing.
import { failureGroupOf, isFailure } from '#core/tasks/attempts/aggregate/failure-groups.ts';
import {
  attemptName,
  latestAttemptsOf,
  unpackAttempts,
  type EndedAttempt,
} from '#core/tasks/attempts/aggregate/recorded-attempt.ts';
import { entrySpanMs } from '#core/tasks/attempts/aggregate/time-buckets.ts';
import { otherTasks } from '#core/tasks/attempts/aggregate/retention-limits.ts';
import type { AttemptStatsStore } from './attempt-stats-store.ts';

export type AttemptRing = 'succeeded' | 'others';

export const attemptRings: readonly AttemptRing[] = ['succeeded', 'others'];

export interface AttemptSearch {
  /** The time range in which the attempts ended. */
  readonly sinceMs: number;
  readonly untilMs: number;
  /** The search stops once it has this many matches. */
  readonly maxMatches: number;
  /** A prefilter: a packed entry is only unpacked if it contains one of these strings. */
  readonly clues?: readonly string[] | undefined;
  readonly isWanted: (attempt: EndedAttempt) => boolean;
}

/**
 * Returns matching attempts from a ring buffer, unordered. They include the `most` latest, and all ties in end time.
 */
export async function searchRing(
  store: AttemptStatsStore,
  ring: AttemptRing,
  search: AttemptSearch,
): Promise<EndedAttempt[]> {
  const { sinceMs, untilMs, maxMatches, clues } = search;
  const found: EndedAttempt[] = [];
  let cutoffMs = -Infinity;
  for await (const { atMs, text } of store.entries(ring, sinceMs, untilMs + entrySpanMs)) {
    if (atMs < cutoffMs) break;
    if (clues?.some((clue) => text.includes(clue)) === false) continue;
    found.push(...filterMatches(unpackAttempts(text), search));
    if (cutoffMs === -Infinity && found.length >= maxMatches)
      cutoffMs = latestAttemptsOf(found, maxMatches).at(-1)?.endedAtMs ?? 0;
  }
  return found;
}

/** Searches the samples stored per task name (latest attempts and example failures), which outlive the ring buffers. */
export async function searchTaskSamples(
  store: AttemptStatsStore,
  tasks: readonly string[] | undefined,
  search: AttemptSearch,
): Promise<EndedAttempt[]> {
  const names = tasks && [...tasks, otherTasks];
  const [profiles, failures] = await Promise.all([store.read('profiles', names), store.read('failures', names)]);
  const texts = [
    ...[...profiles.values()].map(({ latest }) => latest),
    ...[...failures.values()].flat().map(({ examples }) => examples),
  ];
  return filterMatches(texts.flatMap(unpackAttempts), search);
}

/**
 * Returns the latest ended attempt of each task id, if it is still stored. `sinceMs` lets the search skip older
 * entries.
 */
export async function latestAttempts(
  store: AttemptStatsStore,
  ids: readonly string[],
  { sinceMs = 0, untilMs = Infinity } = {},
): Promise<ReadonlyMap<string, EndedAttempt>> {
  const wanted = new Set(ids);
  const search = { sinceMs, untilMs, maxMatches: Infinity, isWanted: ({ id }: EndedAttempt) => wanted.has(id) };
  // The ids of one run share a prefix.
  const clues = [...new Set(ids.map((id) => JSON.stringify(id).slice(0, 9)))];
  const found = await Promise.all(attemptRings.map((ring) => searchRing(store, ring, { ...search, clues })));
  return new Map(
    latestAttemptsOf(found.flat(), Infinity)
      .toReversed()
      .map((attempt) => [attempt.id, attempt]),
  );
}

/** Returns the traceback of an attempt, or else that of the latest task with the same kind of error. */
export async function findTraceback(
  store: AttemptStatsStore,
  attempt: EndedAttempt,
): Promise<{ readonly id: string; readonly text: string } | undefined> {
  if (!isFailure(attempt)) return undefined;
  const start = `${attemptName(attempt)}\n`;
  for await (const { text } of store.entries('tracebacks', attempt.endedAtMs, attempt.endedAtMs))
    if (text.startsWith(start)) return { id: attempt.id, text: text.slice(start.length) };
  const groups = await store.read('failures', [attempt.task, otherTasks]);
  return failureGroupOf([...groups.values()].flat(), attempt)?.traceback;
}

function filterMatches(
  attempts: readonly EndedAttempt[],
  { sinceMs, untilMs, isWanted }: AttemptSearch,
): EndedAttempt[] {
  return attempts.filter((each) => each.endedAtMs >= sinceMs && each.endedAtMs <= untilMs && isWanted(each));
}
