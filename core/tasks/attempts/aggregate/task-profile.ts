// Maintains the stored profile of each task name: its statistics per release and its latest attempts. Also limits the
// number of task names that are tracked in a namespace.
import { attemptRetention, otherTasks } from './retention-limits.ts';
import { latestAttemptsOf, packAttempts, unpackAttempts, type EndedAttempt, type Release } from './recorded-attempt.ts';
import { countAttempt, emptyTally, type Tally } from './tally.ts';

export interface ReleaseTally extends Release {
  /** Absent in counts of formats up to 8. */
  release?: string;
  firstAtMs: number;
  lastAtMs: number;
  readonly tally: Tally;
}

/** What is stored for one task name, besides its time series and its failure groups. */
export interface TaskProfile {
  readonly releases: readonly ReleaseTally[];
  /** The latest attempts, encoded by `packAttempts`. */
  readonly latest: string;
}

/**
 * Adds attempts to a profile. Mutates the releases of `before`. An attempt whose pod the operator has never seen
 * belongs to no release.
 */
export function withAttempts(before: TaskProfile | undefined, attempts: readonly EndedAttempt[]): TaskProfile {
  const releases = [...(before?.releases ?? [])];
  for (const attempt of attempts) {
    const { at, endedAtMs } = attempt;
    if (at.image === '') continue;
    const { pool, revision, image } = at;
    let release = releases.find((each) => each.revision === revision && each.pool === pool && each.image === image);
    if (release === undefined) {
      release = { pool, revision, image, firstAtMs: endedAtMs, lastAtMs: endedAtMs, tally: emptyTally() };
      releases.push(release);
    }
    if (at.release) release.release = at.release;
    release.lastAtMs = Math.max(release.lastAtMs, endedAtMs);
    countAttempt(release.tally, attempt);
  }
  return {
    releases: releases.sort((one, other) => other.lastAtMs - one.lastAtMs).slice(0, attemptRetention.releases),
    latest: packAttempts(
      latestAttemptsOf([...unpackAttempts(before?.latest), ...attempts], attemptRetention.latestAttempts),
    ),
  };
}

/** A release with fewer successful attempts is not compared. */
const minRuns = 3;

/**
 * Returns the release that ran the task last, and the release before it. After a rollback, that is not the order in
 * which they were first seen. During a rollout both run the task, and the one that began later is the new one. Returns
 * undefined while a newer release has too few attempts, because the change would be that of an earlier release.
 */
export function latestReleaseChange(
  releases: readonly ReleaseTally[],
): { readonly before: ReleaseTally; readonly after: ReleaseTally } | undefined {
  const measured = releases.filter(({ tally }) => tally.ran.count >= minRuns).sort((a, b) => b.lastAtMs - a.lastAtMs);
  const pairs = [...Map.groupBy(measured, ({ pool }) => pool).values()];
  const [last, earlier] = pairs.find((ofPool) => ofPool.length > 1) ?? [];
  if (last === undefined || earlier === undefined) return undefined;
  const isRollout = earlier.firstAtMs > last.firstAtMs && last.lastAtMs - earlier.lastAtMs < rolloutMs(last);
  const [after, before] = isRollout ? [earlier, last] : [last, earlier];
  const isNewer = ({ pool, firstAtMs, lastAtMs, tally }: ReleaseTally): boolean =>
    pool === after.pool &&
    tally.ran.count < minRuns &&
    firstAtMs > after.firstAtMs &&
    after.lastAtMs - lastAtMs < rolloutMs(after);
  if (releases.some(isNewer)) return undefined;
  return { before, after };
}

/** How long after a new pod has finished a task an old pod may still finish its last one. */
function rolloutMs({ tally }: ReleaseTally): number {
  return tally.ran.maxMs + 60_000;
}

/** Names a release by its image, and by its id too if the other release has the same image. */
export function releaseLabel({ image, revision, release }: Release, other: Release): string {
  // A restart changes only the revision.
  const id = release === undefined || release === other.release ? revision : release;
  return image === other.image ? `${image} (${id})` : image;
}

export interface AttemptsByTaskName {
  /** Keyed by the name under which the attempts are counted, which may be `otherTasks`. */
  readonly byName: ReadonlyMap<string, readonly EndedAttempt[]>;
  /** Names that have expired, or were evicted for new ones. */
  readonly dropped: readonly string[];
}

/**
 * Groups attempts by task name, keeping the number of names within its limit. `seenAtMs` has the known names, and when
 * each was last seen.
 */
export function groupByTaskName(
  attempts: readonly EndedAttempt[],
  seenAtMs: ReadonlyMap<string, number>,
  nowMs: number,
): AttemptsByTaskName {
  const present = new Set(attempts.map(({ task }) => task));
  const unseenFor = (ms: number): string[] =>
    [...seenAtMs]
      .filter(([name, atMs]) => nowMs - atMs > ms && !present.has(name) && name !== otherTasks)
      .sort(([, one], [, other]) => one - other)
      .map(([name]) => name);
  const known = new Set([...seenAtMs.keys()].filter((name) => name !== otherTasks));
  const fresh = [...present].filter((name) => !known.has(name));
  const excess = Math.max(0, known.size + fresh.length - attemptRetention.names);
  const dropped = new Set([
    ...unseenFor(attemptRetention.ageMs),
    ...unseenFor(attemptRetention.evictNameAfterMs).slice(0, excess),
  ]);
  const capacity = Math.max(0, attemptRetention.names - known.size + dropped.size);
  const named = new Set([...known, ...fresh.slice(0, capacity)]);
  return { byName: Map.groupBy(attempts, ({ task }) => (named.has(task) ? task : otherTasks)), dropped: [...dropped] };
}
