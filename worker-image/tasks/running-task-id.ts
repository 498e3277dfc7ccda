// Lets the client (`arpeggio/client`) find the id of the running task when that task sends other tasks.

type FindId = () => string | undefined;

/** The client is bundled separately from the worker, so the two can only share a global symbol. */
const key = Symbol.for('arpeggio.runningTaskId');
const shared = globalThis as { [key]?: FindId };

export function shareRunningTaskId(findId: FindId): void {
  shared[key] = findId;
}

/** The id of the task whose code calls this. Undefined outside a task. */
export function runningTaskId(): string | undefined {
  return shared[key]?.();
}
