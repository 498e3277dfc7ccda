// A run stores some results twice. The engine gives each attempt a task id of its own, and the result backend has the
// result under that id. If a Celery client chose an id for the task (a client id), the result is under the client id
// too. Once the run has ended, the copy under the engine's id is a duplicate that only takes memory.
//
// This file lists the engine's ids of an ended run, and says which of their results the garbage collector may delete.
// It reads only the run's stored state, so it still works after the run's spec is gone.
import { endedTaskId, hasClientId, rootIdOf, taskIdOf, type RunIdentity } from '../publish/message.ts';
import type { StoredRun } from '../state/advance.ts';
import { stepMemberOfSlot } from '../state/expanded-map.ts';
import { retainedField } from '../state/retained-field.ts';
import { readSlot, slotBytes, slotStateAt, type Slot } from '../state/slots.ts';

export interface EndedRun extends Pick<StoredRun, 'head' | 'slots' | 'maps'> {
  readonly run48: string;
}

/** A task's result in the result backend. The run's own Redis hash may have a copy of it. */
export interface RetainedResult {
  /** The field of that copy in the run's hash (`retainedField`). */
  readonly field: string;
  readonly id: string;
}

export interface ResultsAtDeletion {
  /** The engine's ids of each task's last attempt, and the id of the result of the whole run. */
  readonly ids: readonly string[];
  /** The ids whose time to live determines how long a client can read results of the run. */
  readonly readable: readonly string[];
  /** The engine's ids whose results can be deleted: the client has copies under its client ids, or the cache has. */
  readonly duplicates: readonly string[];
}

/** Whether no task has failed or was cancelled. If such a run has succeeded, `retryFailed` cannot restart it. */
export function hasNoFailure({ slots }: EndedRun): boolean {
  for (let at = 0; at < slots.length / slotBytes; at += 1)
    if (!['Waiting', 'Succeeded', 'PassedOver'].includes(slotStateAt(slots, at))) return false;
  return true;
}

/** Whether no step was sent twice. If such a run has succeeded, no worker has a task of it any more. */
export function hasOnlyFirstAttempts(run: EndedRun): boolean {
  return run.head.round === 0 && startedTasks(run).every(({ slot }) => slot.attempt === 0);
}

/**
 * The results to which the run can refer instead of keeping copies. Results of tasks with a client id are left out,
 * because the client may `forget()` them.
 */
export function succeededResults(run: EndedRun): readonly RetainedResult[] {
  const identity = identityOf(run);
  return startedTasks(run)
    .filter(({ slot }) => slot.state === 'Succeeded' && !hasClientId(identity, slot))
    .map(({ at, id }) => ({ field: retainedField(run.maps, at), id }));
}

/**
 * The engine's ids of the succeeded tasks that also have a client id. Nobody reads these results once the run has
 * ended: its status shows the client ids, and a retry uses the run's own copies.
 */
export function duplicatesAtEnd(run: EndedRun): readonly string[] {
  const identity = identityOf(run);
  const rootId = rootIdOf(identity);
  return startedTasks(run)
    .filter(({ slot, id }) => slot.state === 'Succeeded' && hasClientId(identity, slot) && id !== rootId)
    .map(({ id }) => id);
}

/** `hasClientOutcome` says whether the client of a canvas has the outcome under its own id. */
export function resultsAtDeletion(run: EndedRun, hasClientOutcome: boolean): ResultsAtDeletion {
  const { run48, head } = run;
  const tasks = startedTasks(run);
  const rootId = rootIdOf(identityOf(run));
  const ids = [rootId, ...tasks.map(({ id }) => id)];
  // The outcome of a run stays for its client, also if it is a hit.
  const hits = tasks.filter(({ slot, id }) => slot.cached === true && id !== rootId).map(({ id }) => id);
  if (!tasks.some(({ slot }) => slot.given)) return { ids, readable: ids, duplicates: hits };
  // A further round resets the state slots of failed tasks, but their first attempts have left results.
  const aliased = tasks.filter(({ slot }) => slot.given === true || head.round > 0);
  const firstIds = aliased.map(({ at }) =>
    taskIdOf({ run48, round: 0 }, { ...stepMemberOfSlot(run.maps, at), attempt: 0 }),
  );
  const duplicates = new Set([rootId, ...aliased.map(({ id }) => id), ...firstIds]);
  // The outcome is stored last, and expires according to the settings of the client's app.
  const readable = [rootId, ...ids.filter((id) => !duplicates.has(id))];
  if (!hasClientOutcome) duplicates.delete(rootId);
  return { ids, readable, duplicates: [...duplicates, ...hits] };
}

function identityOf({ head: { uid, round, roundsAt }, run48 }: EndedRun): RunIdentity {
  return { uid, run48, round, roundsAt };
}

function startedTasks(run: EndedRun): readonly { readonly at: number; readonly slot: Slot; readonly id: string }[] {
  const identity = identityOf(run);
  const tasks = [];
  for (let at = 0; at < run.slots.length / slotBytes; at += 1) {
    const slot = readSlot(run.slots, at);
    if (slot.state !== 'Waiting' && slot.state !== 'PassedOver')
      tasks.push({ at, slot, id: endedTaskId(identity, stepMemberOfSlot(run.maps, at), slot) });
  }
  return tasks;
}
