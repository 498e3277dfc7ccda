// Collects the task ids and queues that a Celery client chose from the raw JSON of its canvas. It works on canvases
// that were rejected, so it assumes nothing about their shape or depth.
import { fieldsOf } from '#core/base/json-fields.ts';
import { parsePythonJson } from '#core/base/python-json.ts';
import { decodeTaskId } from '#core/base/task-id.ts';
import { stepTask } from './step-task.ts';

/** The task ids and queues that the signatures of a canvas set. */
export interface IdsInCanvas {
  readonly ids: readonly string[];
  /** The broker's names of the queues. */
  readonly queues: readonly string[];
}

/**
 * Finds the `task_id` of each task and callback in the arguments of `arpeggio.run`. It never looks into the arguments
 * of a task.
 */
export function idsInCanvas(argsText: string, kwargsText: string): IdsInCanvas {
  const ids = new Set<string>();
  const queues = new Set<string>();
  const pending: unknown[] = [parsePythonJson(argsText), Object.values(fieldsOf(parsePythonJson(kwargsText)))];
  while (pending.length > 0) {
    const next = pending.pop();
    if (Array.isArray(next)) for (const each of next) pending.push(each);
    const { task, subtask_type: type, kwargs, options } = fieldsOf(next);
    if (typeof task !== 'string') continue;
    const { task_id: id, queue, link } = fieldsOf(options);
    const { tasks, header, body, element } = fieldsOf(kwargs);
    pending.push(link);
    if (composites.has(type)) pending.push(tasks, header, body, element);
    else addText(ids, id);
    addText(queues, queue);
  }
  return { ids: [...ids].filter((id) => decodeTaskId(id) === undefined), queues: [...queues] };
}

const composites: ReadonlySet<unknown> = new Set(['chain', 'group', 'chord', stepTask]);

function addText(texts: Set<string>, value: unknown): void {
  if (typeof value === 'string' && value !== '') texts.add(value);
}
