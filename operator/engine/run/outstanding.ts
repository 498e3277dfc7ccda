// Lists the task attempts of a run that are in flight, with their result and message ids. Polls for results, cancels
// and revokes start from this list.
import { forEachTaskSlot } from '#core/runs/workflow/state/layout.ts';
import { messageIdOf, taskIdOf } from '#core/runs/workflow/publish/message.ts';
import { isInFlight, readSlot, slotStateAt, ticksAt } from '#core/runs/workflow/state/slots.ts';
import type { RunHandle } from './run-handle.ts';

/** One attempt that is in flight: its message was published, and its end is not known. */
export interface Outstanding {
  readonly driver: RunHandle;
  readonly slot: number;
  readonly step: number;
  readonly member: number;
  readonly attempt: number;
  /** The id under which its result is stored. */
  readonly id: string;
  /** The id of its message in the queue. */
  readonly messageId: string;
  /** Set for a task of the step's replacement, which has a queue of its own. */
  readonly queue?: string;
}

/** The attempts of a run in flight whose state has not changed since this tick. Default: all that are in flight. */
export function outstandingOf(driver: RunHandle, sinceTicks = Infinity): readonly Outstanding[] {
  const found: Outstanding[] = [];
  const { identity, view } = driver.run;
  const { slots, maps } = view.state;
  forEachTaskSlot(view.plan, maps, ({ index: step }, member, at) => {
    if (!isInFlight(slotStateAt(slots, at)) || ticksAt(slots, at) > sinceTicks) return;
    const slot = readSlot(slots, at);
    const { attempt } = slot;
    const id = taskIdOf(identity, { step, member, attempt });
    const messageId = messageIdOf(identity, { step, member }, slot);
    found.push({ driver, slot: at, step, member, attempt, id, messageId });
  });
  return found;
}

/** Groups attempts by their queue. Those that currently have no route are left out. */
export function byQueue(outstanding: readonly Outstanding[]): ReadonlyMap<string, readonly Outstanding[]> {
  const queues = new Map<string, Outstanding[]>();
  for (const each of outstanding) {
    const queue = each.driver.run.queueOf(each.slot);
    if (queue === undefined) continue;
    const sent = queues.get(queue) ?? [];
    sent.push(each);
    queues.set(queue, sent);
  }
  return queues;
}
