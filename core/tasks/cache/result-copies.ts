// Decides whether the result of a cached task is also kept under its task id. The run has its own copy for later steps,
// and the cache one for later runs, so this copy only serves people who inspect the run. For a large map it would fill
// Redis, and with every run from the cache once more.
import type { JsonText } from '#core/base/json-text.ts';
import type { TaskStep } from '#core/runs/canvas/plan.ts';
import { finalTasks } from '#core/runs/canvas/read-values.ts';
import type { RunView } from '#core/runs/workflow/evaluate/run-view.ts';
import { clientIdOf } from '#core/runs/workflow/publish/client-id.ts';
import { enclosingMapOf, type ExpandedMaps } from '#core/runs/workflow/state/expanded-map.ts';

/** What the copies of one step of a map may take together. Hits get less, because they cost a run no time. */
const maxBytesOfStep = { Hit: 1024 ** 2, Computed: 16 * 1024 ** 2 } as const;

/** Approximate Redis memory per result, in addition to its value. */
const overheadBytes = 300;

interface CachedResult {
  /** The task's state slot. */
  readonly at: number;
  readonly step: TaskStep;
  readonly member: number;
  readonly result: JsonText;
}

/**
 * Each member of a map has an equal share of the limit. A client's id gets its result from this copy. So do people if
 * the map ends the run, because its final result may be too large to store.
 */
export function keepsCopy(
  { plan, state }: RunView,
  { at, step, member, result }: CachedResult,
  origin: keyof typeof maxBytesOfStep,
): boolean {
  if (finalTasks(plan).steps.has(step.index)) return true;
  const members = membersAt(state.maps, at);
  if (members === 1 || clientIdOf(plan, { step: step.index, member }) !== undefined) return true;
  return result.length + overheadBytes <= maxBytesOfStep[origin] / members;
}

function membersAt(maps: ExpandedMaps, at: number): number {
  const map = enclosingMapOf(maps, at);
  return map === undefined ? 1 : (maps.get(map)?.count ?? 1) * membersAt(maps, map);
}
