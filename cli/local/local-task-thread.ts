// Entry point of the worker threads that run tasks in a local run.
import { current } from '#worker/tasks/context.ts';
import { captureOutput } from './captured-output.ts';

/**
 * Runs the task thread of the worker image, after redirecting stdout and stderr to the log of the current task, so that
 * each line is shown with the task's name.
 */
const stderr = process.stderr.write.bind(process.stderr);
captureOutput((stream, line) => {
  try {
    current().log[stream === 'stdout' ? 'info' : 'warn'](line);
  } catch {
    // There is no current task while a module is being loaded, so its output goes to the real stderr.
    stderr(`${line}\n`);
  }
});
await import('#worker/tasks/task-thread.ts');
