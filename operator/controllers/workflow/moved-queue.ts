// Detects that a Workflow's tasks are stranded because their TaskQueue changed its connection or queue name after they
// were sent. The result is the status reason `QueueMoved`.
import type { CachedWorkflow } from '#core/resources/trimmed.ts';
import { leftBehindText } from '#core/why/queues/left-behind.ts';
import { readSlot, slotBytes, slotStateAt, tickMs } from '#core/workflow/state/slots.ts';
import type { RunReport } from '#core/workflow/status/status.ts';
import { movedGroup } from '../../observed/object-groups.ts';
import type { RunDriver } from '../../engine/driver/run-driver.ts';
import type { ControllerDeps } from '../controller-deps.ts';
import { clusterStartOf } from '#core/workflow/state/run-state.ts';

/** The time of a move is truncated to whole seconds, so one second is added. */
const secondMs = 1_000;

/**
 * Returns the error if the run sent tasks to a TaskQueue before it moved, and tasks still wait in the former location.
 */
export function movedQueueOf(
  { metadata, status }: CachedWorkflow,
  { run }: RunDriver,
  { reflectors }: Pick<ControllerDeps, 'reflectors'>,
): RunReport['error'] {
  const { slots, cancelled } = run.view.state;
  if (cancelled !== '') return undefined;
  for (const queue of reflectors.taskQueues.group(movedGroup(metadata.namespace))) {
    for (const location of queue.status?.movedFrom?.filter(({ waiting = 0 }) => waiting > 0) ?? []) {
      const movedAtTicks = (Date.parse(location.at) + secondMs - clusterStartOf(run.view.state)) / tickMs;
      const isStranded = (slot: number): boolean => {
        if (slotStateAt(slots, slot) !== 'Published' || readSlot(slots, slot).atTicks > movedAtTicks) return false;
        const route = run.routeOf(slot);
        // A queue that has moved to a connection that the run cannot use has no route.
        return route === undefined
          ? location.connection === status?.home?.connection && queue.spec.connection !== location.connection
          : route.taskQueue === queue.metadata.name;
      };
      if (someSlot(slots.length / slotBytes, isStranded))
        return {
          reason: 'QueueMoved',
          message: `TaskQueue ${queue.metadata.name} has moved: ${leftBehindText(location)}`,
        };
    }
  }
  return undefined;
}

function someSlot(count: number, predicate: (slot: number) => boolean): boolean {
  for (let slot = 0; slot < count; slot += 1) if (predicate(slot)) return true;
  return false;
}
