// Decides what `OutboxSender` does with each message in a run's outbox (messages that are stored but not yet
// published). The decision follows from the stored state of the message's task, so a new leader decides the same.
import { decodeTaskId } from '#core/base/task-id.ts';
import { messageIdOf } from '#core/workflow/publish/message.ts';
import { isInFlight, readSlot } from '#core/workflow/state/slots.ts';
import { taskSlotOf } from '#core/workflow/state/layout.ts';
import { isCancelledOrAborted } from '#core/workflow/state/aborted.ts';
import { isPaused } from '../ports/paused-run.ts';
import type { LiveRun } from '../run/live-run.ts';
import type { OutboxMessage } from '../run/outbox.ts';

/**
 * What to do with an outbox message:
 * - `Send`: publish it.
 * - `Keep`: do not publish it now.
 * - `Drop`: its broker has it, or it is obsolete and was never sent.
 * - `TakeBack`: it is obsolete and may have been sent, so withdraw it.
 */
export type OutboxDelivery = 'Send' | 'Keep' | 'Drop' | 'TakeBack';

export function deliveryOf(message: OutboxMessage, run: LiveRun): OutboxDelivery {
  if (message.progress === 'Sent') return 'Drop';
  const slot = slotOf(message, run);
  if (slot === undefined) return obsoleteDelivery(message, run);
  // A worker has reported on this message. So it was sent, although the sender could not record that.
  if (slot.state !== 'Published') return 'Drop';
  return message.isWithheld || isCancelledOrAborted(run.plan, run.view.state, slot.place) || isPaused(run)
    ? 'Keep'
    : 'Send';
}

/**
 * Decides for a message whose state slot has ended or belongs to another attempt. The message is kept until the store
 * has acknowledged that change.
 */
function obsoleteDelivery({ progress }: OutboxMessage, { isAhead }: LiveRun): OutboxDelivery {
  if (isAhead) return 'Keep';
  return progress === 'Waiting' ? 'Drop' : 'TakeBack';
}

/** The state and position of the state slot that waits for exactly this message. Undefined if there is none. */
function slotOf({ id }: OutboxMessage, { identity, view: { plan, state } }: LiveRun) {
  const fields = decodeTaskId(id);
  const step = plan.steps[fields?.step ?? -1];
  if (fields === undefined || step?.kind !== 'Task' || fields.round !== identity.round) return undefined;
  const at = taskSlotOf(plan, state.maps, fields);
  if (at === undefined) return undefined;
  const slot = readSlot(state.slots, at);
  if (!isInFlight(slot.state) || messageIdOf(identity, fields, slot) !== id) return undefined;
  return { place: fields, state: slot.state };
}
