// Adds the cause of death (such as an out-of-memory kill) to the outcome of a task that fails because its earlier
// workers died.
import { lostWorkersOf } from '#core/celery/headers/redelivery.ts';
import type { TaskMessage } from '#core/celery/task-message.ts';
import { joinDeathCauses, deathCauseTimings, unknownCause } from '#core/pools/death-cause.ts';
import type { Outcome } from '#core/tasks/execution/outcome.ts';
import { pause } from './worker-clock.ts';
import type { WorkerPorts } from './worker-ports.ts';

/**
 * The operator records the causes. A container may restart before the operator has seen it die, so this waits a while
 * for the latest cause.
 */
export async function explainLoss(message: TaskMessage, outcome: Outcome, ports: WorkerPorts): Promise<Outcome> {
  const { readCause } = ports;
  if (readCause === undefined || (outcome.kind !== 'Poisonous' && outcome.kind !== 'Lost')) return outcome;
  const workers = lostWorkersOf(message, outcome.kind === 'Lost' ? 1 : outcome.deaths);
  const readAll = () =>
    Promise.all(workers.map(async (each) => each && readCause(each).catch(() => 'Awaited' as const)));
  let found = await readAll();
  for (
    let ms = 0;
    found.at(-1) === 'Awaited' && ms < deathCauseTimings.waitMs;
    ms += deathCauseTimings.checkIntervalMs
  ) {
    await pause(ports, deathCauseTimings.checkIntervalMs);
    found = await readAll();
  }
  const cause = joinDeathCauses(found.map((each) => (typeof each === 'object' ? each.cause : unknownCause)));
  return outcome.kind === 'Lost'
    ? { ...outcome, cause, message: `${cause}: ${outcome.message}` }
    : { ...outcome, cause };
}
