// The section of a queue's page that counts its waiting tasks by task name, with a button to drop all tasks of a name.
import { useState } from 'react';
import { numberText } from '#core/queue-contents/waiting/waiting-messages.ts';
import type { BacklogFields } from '#core/resources/queue-contents/backlog.ts';
import type { QueueRow } from '../../messages.ts';
import { ActionButtons } from '../actions/action-buttons.tsx';
import { pageHref } from '../address/routes.ts';
import { dataPath, readJson } from '../connection/request.ts';
import { useMayChange } from '../connection/session.ts';
import { useRemote } from '../connection/use-remote.ts';
import { dropAction, describeDropResult } from './drop-action.ts';

const REFRESH_MS = 15_000;

export function BacklogByTask({ namespace, name: queue }: QueueRow) {
  const path = dataPath('backlogs', namespace, queue);
  const mayDrop = useMayChange('waitingTasks', namespace);
  const [statusMessage, setStatusMessage] = useState<string>();
  const { value, reload } = useRemote(path, (signal) => readJson<BacklogFields>(path, signal), { everyMs: REFRESH_MS });
  const { tasks = [], counted = 0, waiting = 0 } = value ?? {};
  const dropped = (count: number): void => {
    setStatusMessage(describeDropResult(count));
    reload();
  };
  if (tasks.length === 0 && statusMessage === undefined) return null;
  return (
    <section className="waiting" aria-label="Waiting tasks">
      <h2>Waiting tasks by name</h2>
      <p className="faint" role="status">
        {statusMessage} {counted > 0 && counted < waiting ? `Among the next ${numberText(counted)}:` : ''}
      </p>
      <ul>
        {tasks.map(({ task, count }) => (
          <li key={task}>
            <span>
              {numberText(count)}{' '}
              {task === '' ? 'without a name' : <a href={pageHref('tasks', {}, { task, queue })}>{task}</a>}
            </span>
            {mayDrop && task !== '' ? (
              <ActionButtons actions={[dropAction({ namespace, queue, task }, dropped)]} />
            ) : null}
          </li>
        ))}
      </ul>
    </section>
  );
}
