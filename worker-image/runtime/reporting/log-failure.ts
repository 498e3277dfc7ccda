// Writes the worker's log entries for tasks that did not succeed, and for errors that nobody caught. The message of a
// task's failure is omitted, because it may contain user data.
import { formatWorkerCount } from '#core/celery/poison.ts';
import { decodeString } from '#core/celery/signature.ts';
import { keyHeader, type TaskMessage } from '#core/celery/task-message.ts';
import type { Outcome, RaisedError } from '#core/tasks/execution/outcome.ts';
import { describeError, type BackgroundError } from '../../tasks/errors/background-error.ts';
import { userFramesOf } from '../../tasks/errors/user-frames.ts';
import type { WorkerLog } from '../worker-ports.ts';

const maxFrames = 8;
const maxErrorCharacters = 2_000;
/** A stack frame, which ends with a position in a file. A line of an error's message may also begin with `at`. */
const frameLine = /^\s+at .*:\d+:\d+\)?$/;

/** The log entry for an outcome, without the task's name and id. */
interface LogEntry {
  readonly level: 'info' | 'warn' | 'error';
  readonly text: string;
  readonly fields?: object;
}

/**
 * Logs the task, its step, the type of the error and where it was thrown. The error's message is in the result store
 * and, shortened, in the Workflow's status.
 */
export function logTaskFailure(log: WorkerLog, { id, task, retries, headers }: TaskMessage, outcome: Outcome): void {
  const entry = logEntryOf(outcome);
  if (entry === undefined) return;
  const key = decodeString(headers.get(keyHeader));
  const step = key === undefined ? {} : { key };
  log[entry.level]({ task, taskId: id, ...step, ...(retries === 0 ? {} : { retries }), ...entry.fields }, entry.text);
}

/** Logs an error that fails no task, with the task or module that it comes from. No result stores its message. */
export function logBackgroundError(log: WorkerLog, { request, isInShutdown, ...raised }: BackgroundError): void {
  const fields = { ...errorFields(raised), error: describeError(raised).slice(0, maxErrorCharacters) };
  const cause = 'an unawaited promise was rejected, an error event had no listener, or a callback threw';
  if (request === undefined) {
    log.error(fields, isInShutdown ? 'a shutdown hook failed' : `uncaught error in a task module: ${cause}`);
    return;
  }
  const { task, id: taskId, key } = request;
  const taskFields = { task, taskId, ...(key === undefined ? {} : { key }) };
  log.error({ ...taskFields, ...fields }, `uncaught error from a task that had already finished: ${cause}`);
}

const fixedEntries = {
  NotRegistered: {
    level: 'error',
    text: 'received an unregistered task: no module of this worker exports a task of this name',
  },
  Ignored: { level: 'info', text: 'a task raised Ignore, so no result is stored' },
  Requeued: { level: 'info', text: 'a task raised Reject or got no thread, so its message was requeued' },
} as const satisfies Partial<Record<Outcome['kind'], LogEntry>>;

function hasFixedEntry(outcome: Outcome): outcome is Outcome & { readonly kind: keyof typeof fixedEntries } {
  return outcome.kind in fixedEntries;
}

function fixedEntryOf(outcome: Outcome & { readonly kind: keyof typeof fixedEntries }): LogEntry {
  if (outcome.kind !== 'Requeued' || outcome.refusal === undefined) return fixedEntries[outcome.kind];
  return { level: 'info', text: 'a task was throttled, and returns to its queue', fields: outcome.refusal };
}

function logEntryOf(outcome: Outcome): LogEntry | undefined {
  if (hasFixedEntry(outcome)) return fixedEntryOf(outcome);
  switch (outcome.kind) {
    case 'Succeeded':
    case 'Revoked':
      return undefined;
    case 'Failed':
      return { level: 'error', text: 'a task failed', fields: errorFields(outcome) };
    case 'Retried':
      return { level: 'warn', text: 'a task failed and requested a retry', fields: errorFields(outcome) };
    case 'Lost':
      return { level: 'error', text: `a task was lost: ${outcome.logMessage ?? outcome.message}` };
    case 'TimedOut':
      return {
        level: 'error',
        text: `a task ran longer than its time limit of ${outcome.hardSeconds} s, and was terminated`,
      };
    case 'Poisonous':
      return {
        level: 'error',
        text:
          `a task will not run again in this queue: ${formatWorkerCount(outcome.deaths)} died while running only ` +
          'this task',
      };
  }
}

function errorFields({ exception, traceback }: RaisedError): object {
  const frames = (traceback ?? '').split('\n').filter((line) => frameLine.test(line));
  const userFrames = userFramesOf(frames).slice(0, maxFrames);
  return { type: exception.type, at: userFrames.map((frame) => frame.trim().slice('at '.length)) };
}
