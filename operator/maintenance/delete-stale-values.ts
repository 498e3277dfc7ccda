import { errorText } from '#core/base/error-text.ts';
import { runUidOf } from '#core/resources/run-uid.ts';
import type { Workflow } from '#core/resources/workflow.ts';
import { isCacheFolder, runOfFolder } from '#core/celery/large-value.ts';
import { nameOf } from '#io/kube/object.ts';
import { afterlifeSeconds } from '#io/runs/run-keys.ts';
import { readReservations } from '#io/runs/redis/retention/reservations.ts';
import { BookedValueStore, ValueBooks } from '#io/values/redis/value-books.ts';
import { CachedValues } from '#io/cache/redis/cached-values.ts';
import { objectStoreOf } from '../connections/object-store-of.ts';
import { isLive } from '../controllers/workflow/workflow-settings.ts';
import type { ConnectionWork, Job, JobDeps, JobScope } from './job.ts';

const lookEveryMs = 5 * 60_000;
/** Many Workflows may be deleted at about the same time, and a look may list them all. One look serves them all. */
const gatherMs = 5_000;
/** How soon to look again at a run whose state is about to be deleted. That may show that its results have expired. */
const collectedMs = 10_000;

/**
 * Deletes the large values of runs that nobody needs any more: their Workflow is gone and their results have expired, or
 * they ended so long ago that nothing of the run is kept. Looks when a connection opens, after a Workflow was deleted, and
 * every few minutes. So it also finds what was left while no operator ran.
 */
export const deleteStaleValues: Job = (deps, scopesIn) => ({
  close: deps.reflectors.workflows.subscribe(({ key, object }) => {
    if (object === undefined) for (const scope of scopesIn(nameOf(key).namespace)) scope.runWithin(gatherMs);
  }),
  onConnection: (scope) => (scope.connection.settings.values === undefined ? undefined : deleteOn(scope, deps)),
});

/** Finds the runs whose values nobody needs. */
type StaleAmong = (runs: readonly string[]) => Promise<readonly string[]>;

function deleteOn({ connection, runWithin }: JobScope, deps: JobDeps): ConnectionWork {
  const { config, log, nowMs } = deps;
  const books = new ValueBooks(connection.results, connection.settings.resultKeyPrefix);
  const cached = new CachedValues(connection.results, connection.settings.resultKeyPrefix);
  const objects = objectStoreOf(connection, config);
  const store = objects === undefined ? undefined : new BookedValueStore(objects, books);
  let usersAtMs = -Infinity;
  // Since when runs without a Workflow have had state: as of the last look, and of this one.
  let [waitingSinceMs, stillWaiting] = [new Map<string, number>(), new Map<string, number>()];
  const staleAmong: StaleAmong = async (runs) => {
    const orphans = await withoutListedOwner(runs, deps);
    const reserved = await readReservations(connection.results, connection.settings.resultKeyPrefix, orphans);
    // The state of a run of an older release may only expire, so a run hastens the looks for a limited time.
    for (const [run, { hasState }] of reserved) {
      if (!hasState) continue;
      const sinceMs = waitingSinceMs.get(run) ?? nowMs();
      stillWaiting.set(run, sinceMs);
      if (nowMs() - sinceMs < 6 * collectedMs) runWithin(collectedMs);
    }
    const unread = orphans.filter((run) => !reserved.has(run));
    // The local copy may lack a Workflow that has just been created, or that another operator drives.
    return unread.length === 0 ? [] : notNeededBy(await deps.reflectors.workflows.listAfresh(), unread, nowMs());
  };
  const look = async (): Promise<void> => {
    const folders = await books.runs();
    [waitingSinceMs, stillWaiting] = [stillWaiting, new Map<string, number>()];
    for (const folder of await staleFolders(cached, folders, staleAmong)) {
      if (isCacheFolder(folder)) await cached.forget(folder);
      // The operator mounts no volumes of users. The next worker that runs deletes the values there.
      await (store?.removeRun(folder) ?? books.leaveToWorkers(folder));
    }
    // This reads the users of every cached value, so the looks that follow deleted Workflows leave it out.
    if (nowMs() - usersAtMs < lookEveryMs - gatherMs) return;
    usersAtMs = nowMs();
    await cached.dropStaleUsers(folders.filter(isCacheFolder), staleAmong);
  };
  const message = 'large values that nobody needs could not be deleted; trying again in some minutes';
  runWithin(gatherMs);
  return {
    run: async () => {
      await look().catch((error: unknown) => log.warn({ ...connection.ref, error: errorText(error) }, message));
      return lookEveryMs;
    },
  };
}

/** The folder of a cached task is needed by its entry, by the run that made it, and by those that took it from there. */
async function staleFolders(
  cached: CachedValues,
  folders: readonly string[],
  staleAmong: StaleAmong,
): Promise<readonly string[]> {
  const users = await cached.withoutEntry(folders.filter(isCacheFolder));
  const open = folders.filter((folder) => !isCacheFolder(folder) || users.has(folder));
  const runsOf = (folder: string): readonly string[] => [runOfFolder(folder), ...(users.get(folder) ?? [])];
  const stale = new Set(await staleAmong([...new Set(open.flatMap(runsOf))]));
  return open.filter((folder) => runsOf(folder).every((run) => stale.has(run)));
}

async function withoutListedOwner(
  runs: readonly string[],
  { reflectors, objectless, nowMs }: JobDeps,
): Promise<readonly string[]> {
  return [...(await objectless.without(notNeededBy(reflectors.workflows.list(), runs, nowMs()), 'Any'))];
}

function notNeededBy(workflows: readonly Workflow[], runs: readonly string[], nowMs: number): readonly string[] {
  const isNeeded = (workflow: Workflow): boolean =>
    isLive(workflow) || !(nowMs - Date.parse(workflow.status?.finishedAt ?? '') > afterlifeSeconds * 1_000);
  const needed = new Set(workflows.filter(isNeeded).map(runUidOf));
  return runs.filter((run) => !needed.has(run));
}
