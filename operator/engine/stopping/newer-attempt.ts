// Stops a redundant retry: if an older attempt of a task succeeds after a newer one was published, the older success
// counts and the newer attempt is withdrawn or revoked.
import type { Observation } from '#core/runs/workflow/decide/observation.ts';
import { succeeds } from '#core/runs/workflow/decide/task-transitions.ts';
import { messageIdOf } from '#core/runs/workflow/publish/message.ts';
import { isInFlight, readSlot } from '#core/runs/workflow/state/slots.ts';
import { taskSlotOf } from '#core/runs/workflow/state/layout.ts';
import type { RunHandle } from '../run/run-handle.ts';
import type { Outstanding } from '../run/outstanding.ts';
import type { RunPorts } from '../ports/run-ports.ts';
import { stopAll } from './withdraw.ts';

/** Best effort: a result of the newer attempt that still arrives changes nothing. */
export async function endNewerAttempt(
  driver: RunHandle,
  seen: Observation,
  ports: Pick<RunPorts, 'broker' | 'results' | 'log'>,
): Promise<void> {
  const newer = succeeds(seen) ? newerAttempt(driver, seen) : undefined;
  // A message in the outbox needs no such request. Once the success is recorded, `OutboxSender` drops or withdraws it.
  if (newer !== undefined && !driver.run.outbox.holds(newer.messageId)) await stopAll([newer], ports);
}

/** Finds the newer attempt in flight. Anybody can store a result under any id, so the step or member may not exist. */
function newerAttempt(driver: RunHandle, { step, member, attempt }: Observation): Outstanding | undefined {
  const { identity, view } = driver.run;
  const { slots, maps } = view.state;
  const planned = view.plan.steps[step];
  const at = taskSlotOf(view.plan, maps, { step, member });
  if (planned === undefined || at === undefined) return undefined;
  const slot = readSlot(slots, at);
  if (!isInFlight(slot.state) || slot.attempt <= attempt) return undefined;
  const position = { step, member, attempt: slot.attempt };
  const messageId = messageIdOf(identity, position, slot);
  return { driver, slot: at, ...position, id: messageId, messageId };
}
