import type { Observation } from '#core/workflow/decide/observation.ts';
import { succeeds } from '#core/workflow/decide/record.ts';
import { messageIdOf } from '#core/workflow/publish/message.ts';
import { isInFlight, readSlot } from '#core/workflow/state/slots.ts';
import { taskSlotOf } from '#core/workflow/state/layout.ts';
import type { DrivenRun } from '../run/driven-run.ts';
import type { Outstanding } from '../run/outstanding.ts';
import type { RunPorts } from '../ports/run-ports.ts';
import { stopAll } from './withdraw.ts';

/**
 * Ends the newer attempt of a task after an older one succeeded. The older success counts, so the newer message is
 * taken back from its queue, or its worker is asked to stop. This is best effort: a result that comes all the same
 * changes nothing.
 */
export async function endNewerAttempt(
  driver: DrivenRun,
  seen: Observation,
  ports: Pick<RunPorts, 'broker' | 'log'>,
): Promise<void> {
  const newer = succeeds(seen) ? newerAttempt(driver, seen) : undefined;
  // A message in the outbox needs no such request. Once the success is recorded, `OutboxSender` drops it or takes it
  // back.
  if (newer !== undefined && !driver.run.outbox.holds(newer.messageId)) await stopAll([newer], ports);
}

/**
 * Finds the newer attempt in flight. The id of the result may come from a stranger, so there may be no such step or
 * member.
 */
function newerAttempt(driver: DrivenRun, { step, member, attempt }: Observation): Outstanding | undefined {
  const { identity, view } = driver.run;
  const { slots, maps } = view.state;
  const planned = view.plan.steps[step];
  const at = taskSlotOf(view.plan, maps, { step, member });
  if (planned === undefined || at === undefined) return undefined;
  const slot = readSlot(slots, at);
  if (!isInFlight(slot.state) || slot.attempt <= attempt) return undefined;
  const place = { step, member, attempt: slot.attempt };
  const messageId = messageIdOf(identity, place, slot);
  return { driver, slot: at, ...place, id: messageId, messageId };
}
