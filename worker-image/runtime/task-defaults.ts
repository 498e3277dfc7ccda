import type { TaskMessage, TimeLimit } from '#core/celery/task-message.ts';
import type { TaskInfo } from '../tasks/task-options.ts';

/**
 * Fills in a message's options from those of its task where the sender set none, as Celery's worker does: each of the
 * two time limits, and whether the result is ignored.
 */
export function withTaskDefaults(message: TaskMessage, info: TaskInfo | undefined): TaskMessage {
  if (info === undefined) return message;
  const { timeLimit, softTimeLimit, ignoreResult } = info;
  if (timeLimit === undefined && softTimeLimit === undefined && ignoreResult === undefined) return message;
  const [hard, soft] = message.timelimit;
  const timelimit: TimeLimit = [secondsOf(hard, timeLimit), secondsOf(soft, softTimeLimit)];
  return { ...message, timelimit, ignoreResult: message.ignoreResult ?? ignoreResult ?? null };
}

/** A limit of 0 counts as unset, as in Celery. */
function secondsOf(sent: number | null, taskDefault: number | undefined): number | null {
  return sent === null || sent === 0 ? (taskDefault ?? null) : sent;
}
