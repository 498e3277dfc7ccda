// Lets the client (`arpeggio/client`) read the headers of the running task when that task sends other tasks.

type FindHeaders = () => Readonly<Record<string, unknown>> | undefined;

/** The client is bundled separately from the worker, so the two can only share a global symbol. */
const key = Symbol.for('arpeggio.runningTaskHeaders');
const shared = globalThis as { [key]?: FindHeaders };

export function shareRunningTaskHeaders(findHeaders: FindHeaders): void {
  shared[key] = findHeaders;
}

/** The headers of the task whose code calls this. Undefined outside a task. */
export function runningTaskHeaders(): ReturnType<FindHeaders> {
  return shared[key]?.();
}
