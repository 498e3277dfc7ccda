// Maintains `status.releaseHealth.history`, the list of a pool's last releases with the counts of their tasks, and
// chooses from it the release that an undo restores.
import { defined } from '#core/base/defined.ts';
import { failureLimits, unknownTask } from '#core/resources/worker-pool/release-health.ts';
import type { OutcomeCounts, PastRelease, ReleaseHealth } from '#core/resources/worker-pool/release-health.ts';
import { isWorking, minAttempts } from './task-outcome.ts';

/** The newest release is first. One to which the owner returns keeps its place. */
export type History = readonly PastRelease[];

/** The counts of a task in Redis, for the pods of one template. Those of format 8 name no release. */
export interface StoredCounts extends OutcomeCounts {
  readonly pool: string;
  readonly image: string;
  readonly release?: string;
}

/** Format 9 has only the previous release, and its counts with the failing tasks. */
export function historyOf({ history, release, image, previous, tasks = [] }: ReleaseHealth): History {
  if (history !== undefined) return history;
  const counts = tasks.map(({ name, before }) => ({ name, ...before }));
  return [{ release, image }, ...(previous === undefined ? [] : [{ ...previous, hasWorked: true, tasks: counts }])];
}

/** The ids of the releases that are older than one, which is the newest if the history does not have it yet. */
export function releasesBefore(health: ReleaseHealth | undefined, release: string): readonly string[] {
  const ids = health === undefined ? [] : historyOf(health).map((each) => each.release);
  return ids.slice(ids.indexOf(release) + 1);
}

/** Returns the history once the spec has the release `next`. Going back to an older one withdraws all newer ones. */
export function withRelease(known: ReleaseHealth, next: PastRelease): History {
  const isKnown = ({ release }: PastRelease): boolean => release === known.release;
  if (isKnown(next)) return historyOf(known).map((each) => (isKnown(each) ? { ...each, ...next } : each));
  const left = historyOf(known).map((each) => (isKnown(each) ? asLeft(each, known) : each));
  const same = left.find(({ release }) => release === next.release);
  // A revert of the image may come with other changes, and so have a new id.
  const older = same ?? left.find(({ image }) => image === next.image && image !== known.image);
  const history = left.map((each, at) => {
    if (each === same) return { ...next, ...defined({ hasWorked: each.hasWorked }) };
    return older !== undefined && at < left.indexOf(older) ? { ...each, isWithdrawn: true } : each;
  });
  return same === undefined ? [next, ...history].slice(0, failureLimits.releases) : history;
}

function asLeft(entry: PastRelease, { workingSince, verdict, tasks }: ReleaseHealth): PastRelease {
  return {
    ...entry,
    ...(workingSince !== undefined && { hasWorked: true }),
    ...(verdict === 'Undone' && { isWithdrawn: true }),
    ...(tasks && { tasks: tasks.map(({ name, failed, total }) => ({ name, failed, total, isFailing: true })) }),
  };
}

/**
 * Returns the newest release that is not withdrawn and on which most of the failing tasks worked. If none has worked
 * anywhere, the result serves only for comparison: it is the newest on which some task worked and none was failing.
 */
export function chooseTarget(history: History, current: string, failing: readonly string[]): PastRelease | undefined {
  const candidates = history.filter(({ release, isWithdrawn }) => release !== current && isWithdrawn !== true);
  const scoreOf = (entry: PastRelease): number => failing.filter((task) => hasWorkedOn(entry, task)).length;
  const [best] = candidates.toSorted((one, other) => scoreOf(other) - scoreOf(one));
  if (best !== undefined && scoreOf(best) > 0) return best;
  return candidates.find((entry) => hasWorkedOn(entry, unknownTask) && !entry.tasks?.some(isFailing)) ?? best;
}

export function hasWorkedOn(entry: PastRelease | undefined, task: string): boolean {
  const counts = countsOn(entry, task);
  if (entry?.tasks?.some((each) => each.name === task && isFailing(each)) === true) return false;
  if (task === unknownTask) return entry?.hasWorked === true;
  // A rare task may have had few calls.
  return isWorking(counts) || counts.total - counts.failed >= Math.max(minAttempts, counts.failed + 1);
}

function isFailing(task: { readonly isFailing?: boolean }): boolean {
  return task.isFailing === true;
}

export function countsOn(entry: PastRelease | undefined, task: string): OutcomeCounts {
  const { failed = 0, total = 0 } = { ...entry?.tasks?.find(({ name }) => name === task) };
  return { failed, total };
}

export function storedOn(pool: string, entry: PastRelease, stored: readonly StoredCounts[]): OutcomeCounts {
  const found = stored.filter(
    (each) =>
      each.pool === pool && (each.release === undefined ? each.image === entry.image : each.release === entry.release),
  );
  const sumOf = (field: keyof OutcomeCounts): number => found.reduce((sum, each) => sum + each[field], 0);
  return { failed: sumOf('failed'), total: sumOf('total') };
}

/** Returns the release with the task's counts, unless it has higher ones: Redis may have dropped or lost its own. */
export function withTask(entry: PastRelease, name: string, counts: OutcomeCounts): PastRelease {
  const { tasks = [] } = entry;
  const known = tasks.find((each) => each.name === name);
  if (counts.total <= (known?.total ?? 0)) return entry;
  const others = tasks.filter((each) => each !== known);
  const failingFirst = [{ ...known, name, ...counts }, ...others].sort((a, b) => +isFailing(b) - +isFailing(a));
  return { ...entry, tasks: failingFirst.slice(0, 2 * failureLimits.tasks) };
}
