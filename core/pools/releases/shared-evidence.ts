// Lets pools that run the same image on one queue use each other's counts and verdicts, so that a pool which was at zero
// follows the one that has run the tasks. A pool's own outcomes come first, because its nodes and settings may differ.
import type { FailedTask, PastRelease, ReleaseHealth } from '#core/resources/worker-pool/release-health.ts';
import { countsOn, hasWorkedOn, historyOf, storedOn, withTask } from './release-history.ts';
import type { History, StoredCounts } from './release-history.ts';
import { memoryError, minAttempts } from './task-outcome.ts';

export interface NamedHealth {
  readonly pool: string;
  readonly health: ReleaseHealth;
}

/** A pool, and the other pools on its queues. */
export interface PoolHistories {
  readonly own: NamedHealth;
  readonly siblings: readonly NamedHealth[];
}

/**
 * Returns the pool's history with the latest counts of a task. A release that has hardly run it takes the counts of a
 * sibling, unless the task works there on the current release too: then the code is not why it fails here.
 */
export function withCounts({ own, siblings }: PoolHistories, task: string, stored: readonly StoredCounts[]): History {
  const withStored = ({ pool, health }: NamedHealth): History =>
    historyOf(health).map((entry) => withTask(entry, task, storedOn(pool, entry, stored)));
  const shared = siblings.flatMap((sibling) => {
    const other = withStored(sibling);
    const isFailing = sibling.health.tasks?.some(({ name }) => name === task) === true;
    return isFailing || !hasWorkedOn(counterpartIn(other, own.health), task) ? [other] : [];
  });
  return withStored(own).map((entry) => {
    if (entry.release === own.health.release || countsOn(entry, task).total >= minAttempts) return entry;
    const counterparts = shared.map((other) => counterpartIn(other, entry));
    const working = counterparts.find((each) => each?.isWithdrawn !== true && hasWorkedOn(each, task));
    return withTask(entry, task, countsOn(working, task));
  });
}

/**
 * The tasks that fail in another pool on the same code, except for lack of memory, because its limit may differ. That
 * pool alone judges the attempts after its undo, so that both try the release again at the same time.
 */
export function tasksOfSibling({ own, siblings }: PoolHistories): readonly FailedTask[] {
  for (const { pool, health } of siblings) {
    const tasks = health.tasks?.filter((task) => task.pool === undefined && task.errorType !== memoryError) ?? [];
    if (tasks.length > 0 && counterpartIn(historyOf(health), own.health)?.release === health.release)
      return tasks.map(({ restored: _, ...task }) => ({ ...task, pool }));
  }
  return [];
}

/** Another pool's release with the same id, or else the one that introduced the image. Later ones changed its settings. */
function counterpartIn(other: History, { release, image }: PastRelease): PastRelease | undefined {
  return other.find((each) => each.release === release) ?? other.findLast((each) => each.image === image);
}
