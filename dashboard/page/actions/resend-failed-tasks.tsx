// The "Send again" button on the pages of a failed task and of a failure group. It looks up the dead letters of the
// failed tasks, and says so if none were retained.
import { useState } from 'react';
import { matchesErrorPattern } from '#core/attempts/error-pattern.ts';
import { useMayChange } from '../connection/session.ts';
import { useRemote } from '../connection/use-remote.ts';
import { Arguments } from '../parts/arguments.tsx';
import { ActionButtons } from './action-buttons.tsx';
import { bulkDeadLetterActions, deadLetterActions, readDeadLetters } from './dead-letter-actions.ts';

interface ResendFailedTasksProps {
  readonly namespace: string;
  readonly task?: string | undefined;
  readonly taskId?: string | undefined;
  /** The error of a failure group. Dead letters with a different error are ignored. */
  readonly error?: string;
}

/** Offers to resend the dead letter of one failed task, or all dead letters with a task name. */
export function ResendFailedTasks({ namespace, task, taskId, error }: ResendFailedTasksProps) {
  const mayChange = useMayChange('letters', namespace);
  const key = JSON.stringify([namespace, task, taskId, error]);
  const [sentKey, setSentKey] = useState<string>();
  const {
    value: known,
    problem,
    reload,
  } = useRemote(mayChange ? key : undefined, (signal) => readDeadLetters(namespace, { task, taskId }, signal));
  if (known === undefined) return problem === undefined ? null : <p className="faint">{problem.message}</p>;
  const value = known.filter(({ message }) => error === undefined || matchesErrorPattern(message, error));
  const [first] = value;
  if (first === undefined)
    return <p className="faint">{sentKey === key ? 'The task was sent again.' : noDeadLetterMessage}</p>;
  const [send] =
    value.length === 1
      ? deadLetterActions(first.metadata)
      : bulkDeadLetterActions(value, taskId === undefined ? known : undefined);
  const done = (): void => {
    setSentKey(key);
    reload();
  };
  return (
    <>
      <ActionButtons actions={[send]} done={done} />
      {value.length === 1 ? <Arguments {...first} /> : null}
    </>
  );
}

const noDeadLetterMessage =
  'There is no dead letter to send again. Set deadLetters.keepFailed on the TaskQueue to keep the messages of ' +
  'failed tasks that are not part of a Workflow.';
