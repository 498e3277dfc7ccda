// The logger of the local worker in `arpeggio run`. It labels each entry with the task that wrote it, and that task's
// path in the spec.
import type { WorkerLog } from '#worker/runtime/worker-ports.ts';
import { current } from '#worker/tasks/context.ts';
import type { LogEntry } from '../show/log-line.ts';

type Write = (fields: object, message: string) => void;

/**
 * Creates the logger. For a task in a thread, the worker passes the task's name and id as fields. For an inline task
 * they come from the task context.
 */
export function taskLog(
  onEntry: (entry: LogEntry) => void,
  pathOf: (taskId: string) => string | undefined,
): Record<'debug' | 'info' | 'warn' | 'error', Write> & WorkerLog {
  const write =
    (level: LogEntry['level']): Write =>
    (given, message) => {
      const { task, taskId, ...fields } = { ...inlineTask(), ...(given as Record<string, unknown>) };
      const path = typeof taskId === 'string' ? pathOf(taskId) : undefined;
      onEntry({
        level,
        message,
        fields: typeof taskId === 'string' && task === undefined ? { taskId, ...fields } : fields,
        ...(typeof task === 'string' ? { task } : {}),
        ...(path === undefined ? {} : { path }),
      });
    };
  return { debug: () => undefined, info: write('info'), warn: write('warn'), error: write('error') };
}

function inlineTask(): { readonly task?: string; readonly taskId?: string } {
  try {
    const { task, id } = current().request;
    return { task, taskId: id };
  } catch {
    return {};
  }
}
