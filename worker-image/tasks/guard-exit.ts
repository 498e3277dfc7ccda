import type { TaskRequest } from './calls/call.ts';
import { currentRequest } from './context.ts';

/**
 * Patches `process.exit` to throw when leftover code of a finished task calls it while another task runs in the same
 * thread, which it would kill. `shouldRefuse` gets the request of the task whose code makes the call.
 */
export function guardExit(shouldRefuse: (caller: TaskRequest) => boolean): void {
  const exit = process.exit.bind(process);
  process.exit = (...code) => {
    const caller = currentRequest();
    if (caller === undefined || !shouldRefuse(caller)) return exit(...code);
    const message = 'process.exit was called by a task that had already finished, while another task is running';
    throw Object.assign(new Error(message), { name: 'LateExit' });
  };
}
