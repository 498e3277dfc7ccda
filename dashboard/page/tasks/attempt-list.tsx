// A short list of task attempts, on the pages of a task and of a failure group.
import type { TaskAttemptFields } from '#core/resources/queue-contents/task-attempt.ts';
import { pageHref } from '../address/routes.ts';
import { RelativeTime } from '../parts/relative-time.tsx';
import { StateLabel } from '../parts/state-icon.tsx';

interface AttemptListItem extends Pick<TaskAttemptFields, 'taskId' | 'error' | 'pod' | 'startTime' | 'endTime'> {
  /** The name of the TaskAttempt. */
  readonly attempt: string;
  readonly state: string;
}

/** Shows the time, state, error and pod of each attempt, with a link to its page. */
export function AttemptList({
  namespace,
  attempts,
}: {
  readonly namespace: string;
  readonly attempts: readonly AttemptListItem[];
}) {
  return (
    <ol className="lines">
      {attempts.map(({ attempt, taskId, state, error, pod, startTime, endTime }) => (
        <li key={attempt}>
          <span className="faint">
            <RelativeTime time={endTime ?? startTime} />
          </span>
          <StateLabel state={state} />
          <span>
            <a href={pageHref('task', { namespace, name: attempt })}>{error ?? taskId}</a>{' '}
            <span className="faint">{pod === undefined ? '' : `in ${pod}`}</span>
          </span>
        </li>
      ))}
    </ol>
  );
}
