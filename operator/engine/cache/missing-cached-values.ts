// Recovers from a cache hit whose large value no longer exists. The operator cannot read volumes, so it learns of this
// only when a later task fails. The cached task then runs after all, and the failed task is retried.
import { limits } from '#core/base/limits.ts';
import { folderOf, isCacheFolder, storedReferences, runOfFolder } from '#core/celery/values/large-value.ts';
import type { Observation } from '#core/runs/workflow/decide/observation.ts';
import type { RunView } from '#core/runs/workflow/evaluate/run-view.ts';
import { factsOf } from '#core/runs/workflow/state/failure.ts';
import { forEachTaskSlot } from '#core/runs/workflow/state/layout.ts';
import { runsOnce } from '#core/runs/workflow/state/runs-once.ts';
import { isCachedAt, readSlot } from '#core/runs/workflow/state/slots.ts';
import type { CachingRun } from './cache-ports.ts';

export interface MissingCachedValues {
  /** Cache folders in which a worker did not find a value. */
  readonly folders: readonly string[];
  /** The state slots of the hits that had these values. Their tasks must run after all. */
  readonly runAgain: ReadonlySet<number>;
  /** The observations, with each task that failed because of such a hit changed to lost, so that it runs again. */
  readonly seen: readonly Observation[];
}

/** Finds the failures that a missing cached value caused, and the hits that must run again. */
export function missingValuesIn({ view, identity }: CachingRun, seen: readonly Observation[]): MissingCachedValues {
  const folders = [...new Set(seen.flatMap((each) => missingFolderOf(each) ?? []))];
  if (folders.length === 0) return { folders, runAgain: new Set(), seen };
  const hits = hitsIn(view, folders);
  // A hit with another run's value may already be running again, because an earlier task failed on that value.
  const ofHits = new Set([...hits.values(), ...folders.filter((folder) => runOfFolder(folder) !== identity.uid)]);
  const asLost = (each: Observation): Observation =>
    each.seen === 'Failed' && ofHits.has(missingFolderOf(each) ?? '') ? { ...each, seen: 'Lost' } : each;
  return { folders, runAgain: new Set(hits.keys()), seen: seen.map(asLost) };
}

function missingFolderOf(seen: Observation): string | undefined {
  if (seen.seen !== 'Failed') return undefined;
  const folder = folderOf(factsOf(seen.failure).missingValue ?? '');
  return isCacheFolder(folder) ? folder : undefined;
}

/** For each hit that has its value in one of these folders and may run again: that folder, by state slot. */
function hitsIn({ plan, state }: RunView, folders: readonly string[]): ReadonlyMap<number, string> {
  const hits = new Map<number, string>();
  if (state.cancelled !== '') return hits;
  forEachTaskSlot(plan, state.maps, (step, _member, at) => {
    const result = isCachedAt(state.slots, at) && !runsOnce(step) ? state.kept.get(at) : undefined;
    const resultFolders = typeof result === 'string' ? storedReferences(result).map(({ url }) => folderOf(url)) : [];
    const folder = folders.find((each) => resultFolders.includes(each));
    if (folder !== undefined && readSlot(state.slots, at).lost < limits.lostAttempts) hits.set(at, folder);
  });
  return hits;
}
