// The section of a queue's page that counts its waiting tasks by task name, with a button to drop all tasks of a name.
import { numberText } from '#core/queues/contents/waiting/waiting-messages.ts';
import type { BacklogFields } from '#core/resources/queue-contents/backlog.ts';
import type { QueueRow } from '../../messages.ts';
import { ActionButtons } from '../actions/action-buttons.tsx';
import { pageHref } from '../address/routes.ts';
import { dataPath, readJson } from '../connection/request.ts';
import { useMayChange } from '../connection/session.ts';
import { useRemote, missingFrom } from '../connection/use-remote.ts';
import { dropAllAction } from './drop-action.ts';
import { Loaded } from '../parts/loaded.tsx';

const REFRESH_MS = 15_000;

export function BacklogByTask({ namespace, name: queue }: QueueRow) {
  const path = dataPath('backlogs', namespace, queue);
  const mayDrop = useMayChange('waitingTasks', namespace);
  const read = useRemote(path, (signal) => readJson<BacklogFields>(path, signal), { everyMs: REFRESH_MS });
  const { tasks = [], counted = 0, waiting = 0 } = read.value ?? {};
  if (tasks.length === 0 && missingFrom(read.result).length === 0) return null;
  return (
    <section className="waiting" aria-label="Waiting tasks">
      <h2>Waiting tasks by name</h2>
      <Loaded read={read} what="the counts" isSection>
        {() =>
          counted > 0 && counted < waiting ? <p className="faint">Among the next {numberText(counted)}:</p> : null
        }
      </Loaded>
      <ul>
        {tasks.map(({ task, count }) => (
          <li key={task}>
            <span>
              {numberText(count)}{' '}
              {task === '' ? 'without a name' : <a href={pageHref('tasks', {}, { namespace, task, queue })}>{task}</a>}
            </span>
            {mayDrop && task !== '' ? <ActionButtons actions={[dropAllAction({ namespace, queue, task })]} /> : null}
          </li>
        ))}
      </ul>
    </section>
  );
}
