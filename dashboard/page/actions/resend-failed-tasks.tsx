// The "Send again" button on the pages of a failed task and of a failure group. It looks up the dead letters of the
// failed tasks, and says so if none were retained.
import { matchesErrorPattern } from '#core/tasks/attempts/error-pattern.ts';
import { readAcrossNamespaces } from '../connection/fan-out.ts';
import { lists } from '../connection/live-lists.ts';
import { useObservable } from '../connection/observable.ts';
import { useMayChange } from '../connection/session.ts';
import { useRead } from '../connection/use-remote.ts';
import { Arguments } from '../parts/arguments.tsx';
import { ActionButtons } from './action-buttons.tsx';
import {
  bulkDeadLetterActions,
  deadLetterActions,
  readDeadLetters,
  type DeadLetterObject,
} from './dead-letter-actions.ts';
import { Loaded } from '../parts/loaded.tsx';
import { None } from '../parts/notice.tsx';

interface ResendFailedTasksProps {
  readonly namespace: string;
  readonly task?: string | undefined;
  readonly taskId?: string | undefined;
  /** The TaskQueues from which the failed tasks came. */
  readonly queues: readonly string[];
  /** The error of a failure group. Dead letters with a different error are ignored. */
  readonly error?: string;
}

/** Offers to resend the dead letter of one failed task, or all dead letters with a task name. */
export function ResendFailedTasks({ namespace, task, taskId, queues, error }: ResendFailedTasksProps) {
  const mayChange = useMayChange('letters', namespace);
  const read = useRead(mayChange ? JSON.stringify([namespace, task, taskId]) : undefined, (signal) =>
    readAcrossNamespaces([namespace], () => readDeadLetters(namespace, { task, taskId }, signal)),
  );
  const own = useObservable(lists).queues?.filter((each) => each.namespace === namespace && queues.includes(each.name));
  const lacksSetting = own?.every(({ keepsFailed }) => keepsFailed !== true) ?? false;
  if (read.result === undefined) return null;
  const offer = (known: readonly DeadLetterObject[]) => {
    const letters = known.filter(({ message }) => error === undefined || matchesErrorPattern(message, error));
    const [first] = letters;
    if (first === undefined)
      return <None>There is no dead letter to send again. {lacksSetting ? keepFailedAdvice : noLongerKept}</None>;
    const [send] =
      letters.length === 1
        ? deadLetterActions(first)
        : bulkDeadLetterActions(letters, taskId === undefined ? known : undefined);
    return (
      <>
        <ActionButtons actions={[send]} />
        {letters.length === 1 ? <Arguments {...first} /> : null}
      </>
    );
  };
  return (
    <Loaded read={read} what="dead letters" isSection>
      {({ items }) => offer(items)}
    </Loaded>
  );
}

const keepFailedAdvice =
  'Set deadLetters.keepFailed on the TaskQueue to keep the messages of failed tasks that are not part of a Workflow.';
const noLongerKept = 'It may have been sent again or dropped. The tasks of a Workflow leave none.';
