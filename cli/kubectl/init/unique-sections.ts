// For apps that use celery-once or celery-singleton, `kubectl arpeggio init` suggests replacing their locks with
// deduplication (`unique` in a TaskQueue). This file builds those suggestions, and the comments on how the behaviour
// differs.
import { suggestUniqueForLock, type TaskLock } from '#core/from-celery/lock-to-unique.ts';
import type { AppDescription } from './app-description.ts';
import type { SpecSection } from './commented-yaml.ts';

/** Maximum number of `unique` entries in a TaskQueue. */
const maxUniqueEntries = 100;

const differences: Readonly<Record<TaskLock['library'], string>> = {
  'celery-once':
    'To take celery-once out of a task, remove base=QueueOnce and once=. A repeated call then gets the outcome of the one that runs, and no AlreadyQueued or REJECTED. Without a key, 7 and "7" then differ.',
  'celery-singleton':
    'To take celery-singleton out of a task, remove base=Singleton, unique_on and its other options. A repeated call then has an id of its own with the outcome of the one that runs, and raises no DuplicateTaskError. Its revoke ends only that call: use revoke_unique to stop the run. With a key, 7 and "7" are then equal.',
};

const commonDifferences =
  'Unlike a lock, unique never expires, however long a call waits or runs, and it holds within one queue. Calls whose own headers differ, such as a tenant, run one after the other instead of being merged. 1 equals 1.0, a call whose key is None is not merged, and one that the running task sends itself runs afterwards.';

/** Returns the comments that apply to all locks of the app. */
export function lockComments({ locks, tasks }: AppDescription): readonly string[] {
  const libraries = [...new Set(Object.values(locks).map(({ library }) => library))].toSorted();
  if (libraries.length === 0) return [];
  const unrouted = Object.keys(locks).filter((task) => tasks[task]?.queue === undefined);
  return [
    `NOTE: the app uses ${libraries.join(' and ')}, whose locks go on working in a pool. unique of a TaskQueue can replace them: it leaves no lock behind a killed worker, and also holds for send_task. Turn it on first, and then take the lock out: docs/celery/locks.md`,
    ...libraries.map((library) => differences[library]),
    commonDifferences,
    ...(unrouted.length === 0 ? [] : [`No unique is suggested for ${unrouted.join(', ')}, whose queue is not known.`]),
  ];
}

/**
 * Returns `unique` entries for the locked tasks of a queue. They are commented out, because `unique` merges some calls
 * that the lock lets through.
 */
export function uniqueSections(queue: string | undefined, { locks, tasks }: AppDescription): readonly SpecSection[] {
  const found = Object.entries(locks)
    .filter(([task]) => queue !== undefined && tasks[task]?.queue === queue)
    .map(([task, lock]) => suggestUniqueForLock(task, lock));
  const entries = found.flatMap(({ entry }) => entry ?? []);
  const [unique, further] = [entries.slice(0, maxUniqueEntries), entries.slice(maxUniqueEntries)];
  const comments = [
    ...found.flatMap(({ entry, remarks }) => (entry === undefined ? remarks.map((remark) => `NOTE: ${remark}.`) : [])),
    ...(further.length === 0 ? [] : [`NOTE: ${further.length} more tasks need their locks, or another queue.`]),
    ...(unique.length === 0
      ? []
      : ['CHOOSE: unique can replace the locks of these tasks. Turn it on once only pools serve this queue.']),
    ...found.flatMap(({ entry, remarks }) => (entry === undefined ? [] : remarks.map((remark) => `${remark}.`))),
  ];
  return found.length === 0 ? [] : [{ comments, suggested: unique.length === 0 ? {} : { unique } }];
}
