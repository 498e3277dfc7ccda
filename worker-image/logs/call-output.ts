// Copies what a task logs and prints into the journal file (`journal.ts`), so that its last lines survive if the
// process is killed.
import { logLimits } from '#core/tasks/logs/stored-log.ts';
import type { CallHost, TaskCall } from '../tasks/calls/call.ts';
import { journalLine } from './journal.ts';
import { formatLogLine } from './format-log-line.ts';

type Output = Pick<CallHost, 'log' | 'print'>;

/**
 * Wraps the host of a call whose log is journaled. Output goes into the journal first, in the thread that runs the
 * call.
 */
export function withJournal<Host extends Output>(host: Host, call: TaskCall, hasEnded: () => boolean): Host {
  // A shared run has no attempt of its own. After a crash, its calls run alone and write their own lines.
  const { request, logging } = call.members?.[0] ?? call;
  if (typeof logging !== 'number') return host;
  const attempt = { id: request.id, task: request.task, retries: request.retries, beganAtMs: logging };
  let isFirst = true;
  const journal = (text: string): void => {
    if (text === '' || hasEnded()) return;
    journalLine(attempt, text.slice(-logLimits.attemptBytes - 1), isFirst);
    isFirst = false;
  };
  const output: Output = {
    log(level, message, fields) {
      journal(formatLogLine(level, message, fields));
      host.log(level, message, fields);
    },
    print(text, stream) {
      journal(text);
      host.print?.(text, stream);
    },
  };
  return { ...host, ...output };
}
