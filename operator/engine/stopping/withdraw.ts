// Stops a run's tasks whose results nobody needs any more: removes their messages from the outbox or the queue if no
// worker has claimed them, and revokes the others. All of it is best effort.
import { errorText } from '#core/base/error-text.ts';
import type { StoredRun } from '#core/workflow/state/advance.ts';
import { messageIdOf } from '#core/workflow/publish/message.ts';
import { isInFlight, readSlot, slotBytes, slotStateAt } from '#core/workflow/state/slots.ts';
import { stepMemberOfSlot } from '#core/workflow/state/expanded-map.ts';
import type { RunKey } from '#io/runs/run-store.ts';
import { outboxMessageOf } from '../run/outbox.ts';
import { byQueue, type Outstanding } from '../run/outstanding.ts';
import type { RunPorts } from '../ports/run-ports.ts';

type BrokerPorts = Pick<RunPorts, 'broker' | 'log'>;

/** The outcome of withdrawing messages. A message that is in neither list was already claimed by a worker. */
export interface WithdrawalOutcome {
  readonly withdrawn: readonly Outstanding[];
  /** Messages whose whereabouts are unknown: their broker did not respond, or they are being sent right now. */
  readonly unanswered: readonly Outstanding[];
}

/**
 * Withdraws the messages that no worker has claimed yet, and returns them. If a broker refuses, that is logged and its
 * messages stay where they are.
 */
export async function withdraw(
  outstanding: readonly Outstanding[],
  ports: BrokerPorts,
): Promise<readonly Outstanding[]> {
  return (await tryWithdraw(outstanding, ports)).withdrawn;
}

/**
 * Like `withdraw`, but also returns the messages whose fate is unknown. Messages that were not sent yet need no request
 * to a broker.
 */
export async function tryWithdraw(
  outstanding: readonly Outstanding[],
  { broker, log }: BrokerPorts,
): Promise<WithdrawalOutcome> {
  const { withheld: withdrawn, leaving: unanswered, sent: inBroker } = withhold(outstanding);
  for (const [queue, sent] of byQueue(inBroker)) {
    try {
      const removed = await broker.withdraw(queue, new Set(sent.map(({ messageId }) => messageId)));
      withdrawn.push(...sent.filter(({ messageId }) => removed.has(messageId)));
    } catch (error) {
      unanswered.push(...sent);
      const message = errorText(error);
      log.warn(
        { queue, error: message },
        'could not remove waiting tasks from their queue; their results will be ignored',
      );
    }
  }
  return { withdrawn, unanswered };
}

interface Withholding {
  readonly withheld: Outstanding[];
  /** Messages that are being sent. It is not known yet whether the broker gets them. */
  readonly leaving: Outstanding[];
  readonly sent: readonly Outstanding[];
}

/** Keeps messages that are still in the outbox from being sent. This needs no broker. */
function withhold(outstanding: readonly Outstanding[]): Withholding {
  const found = Map.groupBy(outstanding, ({ driver: { run }, messageId }) => {
    if (run.outbox.withhold(messageId)) return 'withheld';
    return run.outbox.holds(messageId) ? 'leaving' : 'sent';
  });
  return {
    withheld: found.get('withheld') ?? [],
    leaving: found.get('leaving') ?? [],
    sent: found.get('sent') ?? [],
  };
}

/** Withdraws the waiting messages, and revokes the other tasks. */
export async function stopAll(outstanding: readonly Outstanding[], ports: BrokerPorts): Promise<void> {
  const withdrawn = new Set(await withdraw(outstanding, ports));
  const running = outstanding.filter((each) => !withdrawn.has(each)).map(({ messageId }) => messageId);
  await revoke(new Set(running), ports);
}

/**
 * Like `stopAll` for a run that is known only from the store. It searches each of `queues` for the messages. Returns
 * false if it must be retried: the outbox holds messages that a broker may have, and a broker did not respond.
 */
export async function stopStored(
  { run48 }: RunKey,
  stored: StoredRun,
  queues: readonly string[],
  ports: BrokerPorts,
): Promise<boolean> {
  const ids = new Set([...inFlightIds(run48, stored), ...outboxIds(stored)]);
  let didRespond = true;
  for (const queue of queues) {
    if (ids.size === 0) break;
    try {
      for (const id of await ports.broker.withdraw(queue, ids)) ids.delete(id);
    } catch (error) {
      didRespond = false;
      ports.log.warn(
        { queue, error: errorText(error) },
        'could not remove waiting tasks from their queue; their results will be ignored',
      );
    }
  }
  const isRevoked = await revoke(ids, ports);
  return ids.size === 0 || (didRespond && isRevoked) || stored.outbox.length === 0;
}

/** The ids of the messages in the outbox. It is unknown whether their broker has them. */
function outboxIds({ outbox }: StoredRun): readonly string[] {
  return outbox.map((text) => outboxMessageOf(text).id);
}

function inFlightIds(run48: string, { head, slots, maps }: StoredRun): readonly string[] {
  const identity = { uid: head.uid, run48, round: head.round, roundsAt: head.roundsAt };
  return Array.from({ length: slots.length / slotBytes }, (_, at) => at)
    .filter((at) => isInFlight(slotStateAt(slots, at)))
    .map((at) => messageIdOf(identity, stepMemberOfSlot(maps, at), readSlot(slots, at)));
}

/** Asks workers to stop these tasks. Returns whether the broker accepted the request. */
async function revoke(ids: ReadonlySet<string>, { broker, log }: BrokerPorts): Promise<boolean> {
  if (ids.size === 0) return true;
  try {
    await broker.revoke(ids);
    return true;
  } catch (error) {
    log.warn({ error: errorText(error) }, 'could not revoke running tasks; their results will be ignored');
    return false;
  }
}
