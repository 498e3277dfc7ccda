// Builds the error message and the dead letter for a poison message: a task that repeatedly killed the workers that ran
// it.
import type { DeathCause } from '#core/pools/death-cause.ts';

/** How many workers a task has killed, and why they died. */
export interface PoisonDetails {
  readonly deaths: number;
  /** Absent if the cause could not be determined. */
  readonly cause?: DeathCause | undefined;
  /** Set if the task is retried in another queue, so its message does not become a dead letter. */
  readonly isTriedElsewhere?: boolean;
}

/** Why a task is not run again after it has killed workers. */
export function describePoison({ deaths, cause, isTriedElsewhere = false }: PoisonDetails): string {
  const next = isTriedElsewhere ? 'it is tried again in the queue of retry.escalateTo' : 'it is not run again';
  const text = `${formatWorkerCount(deaths)} died while they ran this task and no other; ${next}`;
  // The cause comes first, because table columns truncate the end.
  return cause === undefined ? text : `${cause}: ${text}`;
}

export function formatWorkerCount(count: number): string {
  return count === 1 ? 'a worker' : `${count} workers`;
}

export function poisonDeadLetterOf(
  task: PoisonDetails,
): { readonly reason: 'Poison'; readonly message: string } | undefined {
  return task.isTriedElsewhere === true ? undefined : { reason: 'Poison', message: describePoison(task) };
}
