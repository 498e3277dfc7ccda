// Builds what `arpeggio run` prints when a Python task fails, is retried or loses its process: the user's part of the
// traceback, advice, and log lines.
import type { LogEntry } from '../../show/log-line.ts';
import { userPythonFrames } from './filter-traceback.ts';
import type { JobEnd } from './python-job.ts';

const workerLostPattern = /^WorkerLostError\(.Worker exited prematurely: (.*)\..\)$/;
const notJsonAdvice =
  "The task's result must be JSON-serializable: return lists, dictionaries, strings and numbers. For NumPy " +
  'arrays, set binary: true on the step.';

/**
 * Returns the user's frames of a failed task's traceback, plus advice if they do not show the cause. Returns an empty
 * string if nothing is known.
 */
export function formatFailureDetails({ error, traceback }: JobEnd): string {
  // If the process exited, its traceback is followed by that of the WorkerLostError, which repeats it. Only the first
  // is kept.
  const [first = ''] = (traceback ?? '').split(/(?<!exception:|occurred:)\n\n(?=Traceback \(most)/);
  const frames = userPythonFrames(first);
  if (frames === '' && error?.startsWith('EncodeError') === true) return notJsonAdvice;
  const [, how] = workerLostPattern.exec(error ?? '') ?? [];
  return [frames, how === undefined ? '' : adviceForExit(how, frames)].filter((text) => text !== '').join('\n');
}

function adviceForExit(how: string, frames: string): string {
  if (frames === '' && how.includes('SIGKILL'))
    return (
      'SIGKILL usually means that the system ran out of memory: lower --concurrency, or make the task use less ' +
      'memory.'
    );
  if (how.startsWith('signal'))
    return 'The process crashed in this call. Put breakpoint() before it to inspect its arguments.';
  return 'A task must not exit its process: raise an exception instead of calling sys.exit() or os._exit().';
}

/**
 * Returns a log line for the end of a task, if there is something to report that the Workflow's progress does not show.
 */
export function logLineForJobEnd(end: JobEnd): Pick<LogEntry, 'level' | 'message'> | undefined {
  const { state, isOfWorkflow } = end;
  const error = end.error ?? '';
  const [, how] = workerLostPattern.exec(error) ?? [];
  if (state === 'Retrying') return { level: 'warn', message: `will be retried after this error: ${error}` };
  if (isOfWorkflow && state !== 'Broken')
    return how === undefined ? undefined : { level: 'error', message: `the task's process exited: ${how}` };
  if (error === 'NotRegistered')
    return { level: 'warn', message: 'was sent by another task, but did not run: the app has no task of this name' };
  if (!['Raised', 'Broken', 'Rejected'].includes(state)) return undefined;
  return {
    level: 'error',
    message: `was sent by another task and failed: ${error}\n${formatFailureDetails(end)}`.trimEnd(),
  };
}
