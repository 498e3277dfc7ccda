// The dashboard actions that drop waiting tasks from a queue through the data API. Dropped tasks never run, and end as
// REVOKED.
import { chunksOf } from '#core/base/chunks.ts';
import type { QueuedTask } from '#core/queues/contents/show-queued-task.ts';
import { shellQuote } from '#core/reports/why/suggested-commands.ts';
import type { Action } from '../actions/action.ts';
import { Problem } from '../connection/problem.ts';
import { dataPath, readList, readPage } from '../connection/request.ts';
import { fieldSelectorOf } from '../tasks/task-selector.ts';
import { formatCount, formatCountOf } from '../text/counts.ts';

interface DropTarget {
  readonly namespace: string;
  readonly queue: string;
  readonly task: string;
}

const LIST_PAGE_SIZE = 1_000;
/** The most tasks that one action drops. The limit exists because each request searches the queue. */
const MAX_TASKS = 5_000;
/** The room for names in the URL of one request. Proxies commonly allow 8 KB for all of it. */
const MAX_NAME_CHARACTERS = 4_000;

const cutNote = 'More are waiting. To drop those too, repeat this action.';
const note =
  'A dropped task never runs and ends as REVOKED, and so does the rest of its chain. Its chord fails, and its step ' +
  'in a Workflow is cancelled.';

export function dropOneAction({ metadata: { namespace, name }, queue, task, taskId }: QueuedTask): Action {
  return {
    label: 'Drop',
    question: `Drop the task ${taskId} from ${namespace}/${queue}?`,
    note,
    isDangerous: true,
    command: commandFor([{ taskId }], { namespace, queue, task }),
    run: (report) => drop({ namespace, queue, task }, [name], report),
  };
}

/**
 * Drops those tasks with a name that wait in a queue when the dialog opens, and that the page shows: the matches of its
 * `search`, or else those that a backlog counts, which are not scheduled for later.
 */
export function dropAllAction(
  target: DropTarget,
  search?: Readonly<Record<'q' | 'taskId', string | undefined>>,
): Action {
  const { namespace, queue, task } = target;
  const action: Action = {
    label: 'Drop all',
    question: `Drop all ${task} tasks from ${namespace}/${queue}?`,
    note,
    isDangerous: true,
    command: `kubectl arpeggio tasks drop --task ${shellQuote(task)} --queue ${queue} -n ${namespace}`,
    run: async (report) => (await prepare()).run(report),
  };
  const prepare = async (): Promise<Action> => {
    const query = {
      fieldSelector: fieldSelectorOf({ ...search, queue, task }),
      limit: LIST_PAGE_SIZE,
      atLeast: MAX_TASKS + 1,
    };
    const { items, warnings } = await readList<QueuedTask>(dataPath('queuedtasks', namespace), null, query);
    const shown = items.filter(({ scheduled }) => search !== undefined || scheduled !== true);
    const chosen = shown.slice(0, MAX_TASKS);
    const names = chosen.map(({ metadata }) => metadata.name);
    const isCut = shown.length > MAX_TASKS;
    const isEveryTask = shown.length === items.length && fieldSelectorOf(search ?? {}) === '';
    const scheduled = formatCount(items.filter((each) => each.scheduled === true).length);
    const later =
      search === undefined
        ? `Tasks that are scheduled for later stay: ${scheduled}.`
        : `Scheduled for later: ${scheduled} of them.`;
    const tasks = formatCountOf(names.length, `${task} task`);
    return {
      ...action,
      label: isCut ? `Drop ${formatCount(MAX_TASKS)}` : action.label,
      question: `Drop ${isCut ? 'the first ' : ''}${tasks} from ${namespace}/${queue}?`,
      note: [...(isCut ? [cutNote] : []), ...(scheduled === '0' ? [] : [later]), note, ...new Set(warnings)].join(' '),
      command: isEveryTask ? action.command : commandFor(chosen, target),
      run: (report) => drop(target, names, report),
    };
  };
  return { ...action, prepare };
}

function commandFor(tasks: readonly Pick<QueuedTask, 'taskId'>[], { namespace, queue }: DropTarget): string {
  return `kubectl arpeggio tasks drop ${tasks.map(({ taskId }) => shellQuote(taskId)).join(' ')} --queue ${queue} -n ${namespace}`;
}

/** Drops the QueuedTasks with these names. Throws if some may have stayed in the queue. */
async function drop(
  { namespace, queue, task }: DropTarget,
  names: readonly string[],
  report: ((progress: string) => void) | undefined,
): Promise<string> {
  const warnings = new Set<string>();
  let count = 0;
  // All names in a queue have the same length.
  const batchSize = Math.floor(MAX_NAME_CHARACTERS / encodeURIComponent(`${names[0] ?? ''},`).length);
  // From the back of the queue, because a request searches all of it if a worker has taken one of its tasks.
  for (const batch of chunksOf(names, batchSize).toReversed()) {
    const fieldSelector = `${fieldSelectorOf({ queue, task })},metadata.name in (${batch.join()})`;
    const query = new URLSearchParams({ fieldSelector });
    const expected = count + batch.length;
    do {
      query.set('limit', String(expected - count));
      const page = await readPage(`${dataPath('queuedtasks', namespace)}?${query.toString()}`, { method: 'DELETE' });
      count += page.items.length;
      for (const warning of page.warnings) warnings.add(warning);
      report?.(`${formatCount(count)} dropped so far. Keep this page open until the action finishes.`);
      query.set('continue', page.next);
    } while (query.get('continue') !== '' && count < expected);
  }
  const dropped = `Dropped ${formatCountOf(count, 'task')} from ${namespace}/${queue}.`;
  if (count === names.length) return dropped;
  if (warnings.size > 0) throw new Problem('Refused', [dropped, ...warnings].join('\n'));
  return `${dropped} ${formatCount(names.length - count)} had already left the queue.`;
}
