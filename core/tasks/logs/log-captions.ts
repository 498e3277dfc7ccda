// The headings and explanations that the kubectl plugin and the dashboard show with the stored log of an attempt.
import type { TaskLogFields } from '#core/resources/queue-contents/task-log.ts';
import type { LogState } from './stored-log.ts';

/**
 * How each state is described. An attempt whose process died is Lost or Failed, depending on who observed it, so the
 * text for Lost uses neither word.
 */
const endings: Readonly<Record<LogState, string>> = {
  Failed: 'failed',
  Retried: 'was retried',
  Lost: 'ended when its process or thread died',
  Revoked: 'was revoked',
  Requeued: 'was requeued',
  Succeeded: 'succeeded',
  Unfinished: 'had not ended when this was saved, so later lines may be missing',
};

/** The heading above a stored log. */
export function storedLogHeading({ pod, state, startTime, truncated }: TaskLogFields): string {
  const what = truncated ? 'The end of the log' : 'The log';
  const began = startTime.replace(/\.\d+Z$/, 'Z');
  return `${what} of the attempt that began at ${began} in ${pod} and ${endings[state]}`;
}

/** Why the data API may have no log of a task. */
export const logRetentionHint =
  'Pools keep the logs of attempts that did not succeed and of steps that ran for over 10 seconds, for up to 7 days; ' +
  'keepLogs of a WorkerPool changes that';

/**
 * The text for an attempt without a log, shown below the logs of `otherLogs` other attempts. It has no initial capital
 * and no full stop.
 */
export function describeMissingLog(otherLogs: number): string {
  if (otherLogs === 0) return `no log of this attempt is kept. ${logRetentionHint}`;
  return otherLogs === 1
    ? 'the log above is that of another attempt'
    : "the logs above are from the task's other attempts";
}
