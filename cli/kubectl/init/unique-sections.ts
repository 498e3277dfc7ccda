// For apps that use celery-once or celery-singleton, `kubectl arpeggio init` suggests replacing their locks with
// deduplication (`unique` in a TaskQueue). This file builds those suggestions, and the comments on how the behaviour
// differs.
import { suggestUniqueForLock, type TaskLock } from '#core/runs/from-celery/app/lock-to-unique.ts';
import type { AppDescription } from './app-description.ts';
import type { SpecSection } from '../../manifest/commented-yaml.ts';

/** Maximum number of `unique` entries in a TaskQueue. */
const maxUniqueEntries = 100;

const differences: Readonly<Record<TaskLock['library'], string>> = {
  'celery-once':
    'To remove celery-once from a task, remove base=QueueOnce and once=. A duplicate call then gets the result ' +
    'of the call that runs, instead of AlreadyQueued or REJECTED. If the unique entry has no key, the ' +
    'arguments 7 and "7" then count as different.',
  'celery-singleton':
    'To remove celery-singleton from a task, remove base=Singleton, unique_on and its other options. A ' +
    'duplicate call then has its own task id, gets the result of the call that runs, and raises no ' +
    'DuplicateTaskError. Revoking a duplicate ends only that call: use revoke_unique to stop the running task. ' +
    'If the unique entry has a key, the arguments 7 and "7" then count as equal.',
};

const commonDifferences =
  'Unlike a lock, unique never expires, however long a call waits or runs, and it applies only within one ' +
  'queue. Calls whose custom headers differ, such as a tenant, run one after the other instead of being ' +
  'merged. The arguments 1 and 1.0 count as equal, a call whose key is None is not merged, and a call that the ' +
  'running task itself sends runs after that task.';

/** Returns the comments that apply to all locks of the app. */
export function lockComments({ locks, tasks }: AppDescription): readonly string[] {
  const libraries = [...new Set(Object.values(locks).map(({ library }) => library))].toSorted();
  if (libraries.length === 0) return [];
  const unrouted = Object.keys(locks).filter((task) => tasks[task]?.queue === undefined);
  return [
    `NOTE: the app uses ${libraries.join(' and ')}, whose locks continue to work in a pool. The deduplication ` +
      'of a TaskQueue (spec.unique) can replace them: it leaves no stale lock when a worker is killed, and also ' +
      'applies to send_task. Enable it first, and then remove the lock: docs/celery/locks.md',
    ...libraries.map((library) => differences[library]),
    commonDifferences,
    ...(unrouted.length === 0
      ? []
      : [`No unique entry is suggested for ${unrouted.join(', ')}, whose queue is not known.`]),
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
  const unique = entries.slice(0, maxUniqueEntries);
  const further = entries.slice(maxUniqueEntries);
  const comments = [
    ...found.flatMap(({ entry, remarks }) => (entry === undefined ? remarks.map((remark) => `NOTE: ${remark}.`) : [])),
    ...(further.length === 0
      ? []
      : [
          `NOTE: the unique list of this queue is full, so ${further.length} more tasks must keep their locks or ` +
            'move to another queue.',
        ]),
    ...(unique.length === 0
      ? []
      : [
          'CHOOSE: deduplication with unique can replace the locks of these tasks. Enable it when all workers of ' +
            'this queue run in WorkerPools.',
        ]),
    ...found.flatMap(({ entry, remarks }) => (entry === undefined ? [] : remarks.map((remark) => `${remark}.`))),
  ];
  return found.length === 0 ? [] : [{ comments, suggested: unique.length === 0 ? {} : { unique } }];
}
