import { fieldsOf } from '../base/json-fields.ts';
import { parsePythonJson } from '../base/python-json.ts';
import { decodeTaskId } from '#core/base/task-id.ts';
import { stepTask } from './step-task.ts';

/** What the signatures of a canvas say about their messages. */
export interface IdsInCanvas {
  readonly ids: readonly string[];
  /** Names on the wire. */
  readonly queues: readonly string[];
}

/**
 * The `task_id`s of the tasks and callbacks in the arguments of `arpeggio.run`. It reads canvases that are refused, so it
 * expects nothing of their shape, and has no limit on their depth. It never looks into the arguments of a task.
 */
export function idsInCanvas(argsText: string, kwargsText: string): IdsInCanvas {
  const [ids, queues] = [new Set<string>(), new Set<string>()];
  const open: unknown[] = [parsePythonJson(argsText), Object.values(fieldsOf(parsePythonJson(kwargsText)))];
  while (open.length > 0) {
    const next = open.pop();
    if (Array.isArray(next)) for (const each of next) open.push(each);
    const { task, subtask_type: type, kwargs, options } = fieldsOf(next);
    if (typeof task !== 'string') continue;
    const { task_id: id, queue, link } = fieldsOf(options);
    const { tasks, header, body, element } = fieldsOf(kwargs);
    open.push(link);
    if (composites.has(type)) open.push(tasks, header, body, element);
    else addText(ids, id);
    addText(queues, queue);
  }
  return { ids: [...ids].filter((id) => decodeTaskId(id) === undefined), queues: [...queues] };
}

const composites: ReadonlySet<unknown> = new Set(['chain', 'group', 'chord', stepTask]);

function addText(texts: Set<string>, value: unknown): void {
  if (typeof value === 'string' && value !== '') texts.add(value);
}
