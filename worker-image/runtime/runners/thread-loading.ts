// Waits for a new task thread or process to load the user's task modules, and turns a failure into `TasksUnusable`.
// There is no time limit, because a module may load a large model.
import type { FromTaskThread, LoadedModules } from '../../tasks/threads/thread-message.ts';
import { ProcessEnded } from './process-ended.ts';
import type { TaskChannel } from './task-channel.ts';

/** The task modules could not be loaded. */
export class TasksUnusable extends Error {
  override readonly name = 'TasksUnusable';
}

/** Returns what the thread has loaded. Throws `TasksUnusable`. */
export async function waitUntilLoaded(worker: TaskChannel): Promise<LoadedModules> {
  const { promise, resolve, reject } = Promise.withResolvers<LoadedModules>();
  const onMessage = (message: FromTaskThread): void => {
    if (message.kind === 'Left' || message.kind === 'Printed') return;
    if (message.kind === 'Ready') resolve(message);
    else
      reject(
        new TasksUnusable(
          message.kind === 'Unusable'
            ? message.message
            : 'the task thread sent an unexpected message while loading the task modules',
        ),
      );
  };
  const onError = (error: unknown): void => {
    const why =
      error instanceof ProcessEnded ? `a task module was being loaded when ${error.message}` : formatError(error);
    reject(new TasksUnusable(why));
  };
  const onExit = (code: number): void => {
    reject(new TasksUnusable(`a task module exited its thread with code ${code} while it was being loaded`));
  };
  worker.on('message', onMessage).on('error', onError).on('exit', onExit);
  try {
    return await promise;
  } finally {
    worker.off('message', onMessage).off('error', onError).off('exit', onExit);
  }
}

export function errorTypeOf(error: unknown): string {
  return error instanceof Error ? error.name : typeof error;
}

export function formatError(error: unknown): string {
  return error instanceof Error ? `${error.name}: ${error.message}` : String(error);
}
