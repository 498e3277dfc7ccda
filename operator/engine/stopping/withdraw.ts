// Stops a run's tasks whose results nobody needs any more: removes their messages from the outbox or the queue if no
// worker has claimed them, and revokes the others. All of it is best effort.
import { errorText } from '#core/base/error-text.ts';
import type { StoredRun } from '#core/runs/workflow/state/advance.ts';
import { messageIdOf, taskIdOf } from '#core/runs/workflow/publish/message.ts';
import { isInFlight, readSlot, slotBytes, slotStateAt } from '#core/runs/workflow/state/slots.ts';
import { stepMemberOfSlot } from '#core/runs/workflow/state/expanded-map.ts';
import type { RunKey } from '#io/runs/run-store.ts';
import { outboxMessageOf } from '../run/outbox.ts';
import { byQueue, type Outstanding } from '../run/outstanding.ts';
import type { RunPorts } from '../ports/run-ports.ts';
import { selectWithRunningParts } from './unstopped-tasks.ts';

type BrokerPorts = Pick<RunPorts, 'broker' | 'results' | 'log'>;

/** An attempt in flight, without the run that it belongs to. */
export type SentTask = Pick<Outstanding, 'id' | 'messageId'>;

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
export async function tryWithdraw(outstanding: readonly Outstanding[], ports: BrokerPorts): Promise<WithdrawalOutcome> {
  const { withheld: withdrawn, leaving: unanswered, sent: inBroker } = withhold(outstanding);
  for (const [queue, sent] of byQueue(inBroker)) {
    try {
      withdrawn.push(...(await withdrawFrom(queue, sent, ports)));
    } catch (error) {
      unanswered.push(...sent);
      const message = errorText(error);
      ports.log.warn(
        { queue, error: message },
        'could not remove waiting tasks from their queue; their results will be ignored',
      );
    }
  }
  return { withdrawn, unanswered };
}

/** On RabbitMQ, every message that no worker holds counts as removed, also that of a task whose replacement runs. */
async function withdrawFrom<T extends SentTask>(queue: string, tasks: readonly T[], ports: BrokerPorts): Promise<T[]> {
  const messageIds = await ports.broker.withdraw(queue, new Set(tasks.map(({ messageId }) => messageId)));
  const removed = tasks.filter(({ messageId }) => messageIds.has(messageId));
  const ids = removed.map(({ id }) => id);
  const replaced = await selectWithRunningParts(ids, ports).catch(() => new Set<string>());
  return removed.filter(({ id }) => !replaced.has(id));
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

/** Withdraws the waiting messages, and revokes the other tasks. Returns those. */
export async function stopAll(
  outstanding: readonly Outstanding[],
  ports: BrokerPorts,
): Promise<readonly Outstanding[]> {
  const withdrawn = new Set(await withdraw(outstanding, ports));
  const running = outstanding.filter((each) => !withdrawn.has(each));
  await revoke(new Set(running.map(({ messageId }) => messageId)), ports);
  return running;
}

/**
 * Like `stopAll` for a run that is known only from the store. It is not done, and must be retried, if the outbox holds
 * messages that a broker may have, and a broker did not respond.
 */
export async function stopStored(
  { run48 }: RunKey,
  stored: StoredRun,
  queues: readonly string[],
  ports: BrokerPorts,
): Promise<{ readonly running: readonly SentTask[]; readonly isDone: boolean }> {
  const { running, didRespond } = await stopMessages(
    [...outboxTasks(stored), ...inFlightTasks(run48, stored)],
    queues,
    ports,
  );
  return { running, isDone: running.length === 0 || didRespond || stored.outbox.length === 0 };
}

/** Searches each of `queues` for the messages of these tasks and withdraws them. Revokes and returns the other tasks. */
export async function stopMessages(
  tasks: readonly SentTask[],
  queues: readonly string[],
  ports: BrokerPorts,
): Promise<{ readonly running: readonly SentTask[]; readonly didRespond: boolean }> {
  const byMessageId = new Map(tasks.map((task) => [task.messageId, task]));
  let didRespond = true;
  for (const queue of queues) {
    if (byMessageId.size === 0) break;
    try {
      for (const each of await withdrawFrom(queue, [...byMessageId.values()], ports))
        byMessageId.delete(each.messageId);
    } catch (error) {
      didRespond = false;
      ports.log.warn(
        { queue, error: errorText(error) },
        'could not remove waiting tasks from their queue; their results will be ignored',
      );
    }
  }
  const isRevoked = await revoke(new Set(byMessageId.keys()), ports);
  return { running: [...byMessageId.values()], didRespond: didRespond && isRevoked };
}

/** The messages in the outbox. It is unknown whether their broker has them. */
function outboxTasks({ outbox }: StoredRun): readonly SentTask[] {
  return outbox.map((text) => outboxMessageOf(text).id).map((id) => ({ id, messageId: id }));
}

function inFlightTasks(run48: string, { head, slots, maps }: StoredRun): readonly SentTask[] {
  const identity = { uid: head.uid, run48, round: head.round, roundsAt: head.roundsAt };
  return Array.from({ length: slots.length / slotBytes }, (_, at) => at)
    .filter((at) => isInFlight(slotStateAt(slots, at)))
    .map((at) => {
      const position = stepMemberOfSlot(maps, at);
      const slot = readSlot(slots, at);
      const id = taskIdOf(identity, { ...position, attempt: slot.attempt });
      return { id, messageId: messageIdOf(identity, position, slot) };
    });
}

/**
 * Lets Celery workers kill these tasks of one run if they have not stopped by then. Call it before they are revoked,
 * because the operator's own revoke may name the id of a sent canvas, and would then pass for its client's.
 */
export async function killLater(
  tasks: readonly Outstanding[],
  afterSeconds: number,
  { broker, log, revoked }: Pick<RunPorts, 'broker' | 'log' | 'revoked'>,
): Promise<void> {
  const canvasId = tasks[0]?.driver.run.settings.callId;
  if (tasks.length === 0 || (canvasId !== undefined && revoked?.has(canvasId) === true)) return;
  try {
    await broker.setKillTimes?.({ ids: tasks.map(({ messageId }) => messageId), afterSeconds, canvasId });
  } catch (error) {
    log.warn({ error: errorText(error) }, 'could not store when running tasks are killed; they may run to their end');
  }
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
