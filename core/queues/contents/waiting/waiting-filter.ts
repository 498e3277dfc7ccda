// Turns the selectors of a list request for QueuedTasks into a filter on waiting messages. It also says which parts of
// each message the filter needs, so that the data API reads no more than that.
import { taskSelectionOf } from '#core/tasks/attempts/show/task-selection.ts';
import { ok, type Result } from '#core/base/result.ts';
import { entryNameOf } from '../entry-name.ts';
import { isSelected, type Requirement } from '../selector.ts';

interface Message {
  readonly task: string;
  readonly id: string;
  readonly mark: string;
}

/** The filter that the selectors of a list of waiting tasks describe. */
export interface WaitingFilter {
  /** Whether the selectors filter the tasks within a queue. If so, the entire queue is scanned. */
  readonly isSearch: boolean;
  readonly needsMarks: boolean;
  /** Whether the filter depends on task names, so that a message whose name is unknown might be a match. */
  readonly needsNames: boolean;
  /** Returns the predicate for the messages of a queue, or undefined if none of them can match. */
  readonly within: (queue: {
    readonly namespace: string;
    readonly name: string;
  }) => ((message: Message) => boolean) | undefined;
}

const taskFields = ['task', 'taskId', 'text', 'metadata.name'];

/**
 * Builds the filter. `text` matches a part of the task's name or id, ignoring case. Fails with a message for the user.
 */
export function waitingFilterOf(
  labels: readonly Requirement[],
  fields: readonly Requirement[],
): Result<WaitingFilter, string> {
  const isSupportedLabel = ({ key }: Requirement): boolean => key === 'queue' || key === 'task';
  const selection = taskSelectionOf(
    [...labels.filter(isSupportedLabel), ...fields],
    ['queue', 'task', 'taskId', 'text'],
    0,
  );
  if (!selection.ok) return selection;
  const { keys, allows, isWanted } = selection.value;
  // Kubernetes tools list every resource with their own labels. No waiting task has such labels, so these requests scan
  // nothing.
  const mayHaveAny = isSelected(
    {},
    labels.filter((each) => !isSupportedLabel(each)),
  );
  const needsMarks = keys.includes('metadata.name');
  const needsText = keys.includes('text');
  return ok({
    isSearch: keys.some((key) => taskFields.includes(key)),
    needsMarks,
    needsNames: keys.includes('task') || needsText,
    within: ({ namespace, name: queue }) => {
      if (!mayHaveAny || !allows('queue', queue) || !allows('metadata.namespace', namespace)) return undefined;
      return ({ task, id, mark }) => {
        const name = needsMarks ? entryNameOf({ queue, mark }) : '';
        const known = { queue, task, taskId: id, 'metadata.name': name, 'metadata.namespace': namespace };
        return isWanted(known, needsText ? `${task}\n${id}` : '');
      };
    },
  });
}
