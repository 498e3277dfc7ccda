// The errors with which a task's abort signal fires: a time limit, a revoke, or the loss of its message to another
// worker.

/** Why a running task should stop. It is the `name` of the signal's reason. */
export type StopReason = 'SoftTimeLimitExceeded' | 'TimeLimitExceeded' | 'TaskRevoked' | 'MessageLost';

const messages: Readonly<Record<StopReason, string>> = {
  SoftTimeLimitExceeded: 'the soft time limit was exceeded',
  TimeLimitExceeded: 'the time limit was exceeded',
  TaskRevoked: 'the task was revoked',
  MessageLost: "this worker lost the task's message to another worker",
};

/**
 * Builds the reason of a task's `signal`. It has the same name in every thread. Its stack has no frames: they would be
 * the worker's, and would look like a location in the task's code.
 */
export function stopError(reason: StopReason): Error {
  const message = messages[reason];
  return Object.assign(new Error(message), { name: reason, stack: `${reason}: ${message}` });
}

/** True for every reason but the soft time limit, after which a task may still clean up and return a result. */
export function isHardStop(reason: unknown): boolean {
  return reason instanceof Error && reason.name !== 'SoftTimeLimitExceeded';
}
