// Finds the tasks in a Workflow's status that are waiting for a worker, so that `status.ts` can report why nobody takes
// them from their queues.
import type { HandlerStatus, StepStatus } from '#core/resources/workflow/workflow-status.ts';
import { endOf, mapsWithin } from '../state/expanded-map.ts';
import type { RunState } from '../state/run-state.ts';
import type { RunView } from '../evaluate/run-view.ts';
import { slotStateAt } from '../state/slots.ts';
import { rowSlotOf } from './step-rows.ts';

/**
 * Returns the state slots of the listed tasks that are queued or held. For a map, it returns the slot of the first
 * member that was sent and has not started.
 */
export function waitingTaskSlots(
  { plan, state }: RunView,
  { steps, handlers }: { readonly steps: readonly StepStatus[]; readonly handlers: readonly HandlerStatus[] },
): readonly number[] {
  const handlerPaths = new Set(handlers.filter(waits).map(({ path }) => path));
  const ofHandlers = handlerPaths.size === 0 ? [] : plan.steps.filter(({ path }) => handlerPaths.has(path));
  return [
    ...steps.flatMap((row) => {
      const at = rowSlotOf({ plan, state }, row.id);
      return waits(row) ? [at] : queuedMember(state, at);
    }),
    ...ofHandlers.map(({ index }) => rowSlotOf({ plan, state }, index)),
  ];
}

function waits({ state }: { readonly state: string }): boolean {
  return state === 'Queued' || state === 'Held';
}

/** Returns the state slot of a map's first task that was sent and has not started, if there is one. */
export function queuedMember({ maps, slots }: RunState, map: number): readonly number[] {
  for (const [base, end] of slotsOfMap(maps, map))
    for (let at = base; at < end; at += 1) if (slotStateAt(slots, at) === 'Published') return [at];
  return [];
}

/** Returns the ranges of state slots that belong to the members of an outermost map, including those of inner maps. */
export function slotsOfMap(maps: RunState['maps'], map: number): readonly (readonly [base: number, end: number])[] {
  if (!maps.has(map)) return [];
  return [...mapsWithin(maps, [map])].map((each) => [maps.get(each)?.base ?? 0, endOf(maps.get(each))]);
}
