type FindId = () => string | undefined;

/** The client is bundled apart from the worker, so the two meet only at a global symbol. */
const key = Symbol.for('arpeggio.runningTaskId');
const shared = globalThis as { [key]?: FindId };

export function shareRunningTaskId(findId: FindId): void {
  shared[key] = findId;
}

/** The id of the task whose code calls this. Undefined outside a task. */
export function runningTaskId(): string | undefined {
  return shared[key]?.();
}
