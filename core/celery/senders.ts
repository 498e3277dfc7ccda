import type { TaskMessage } from './task-message.ts';

const lineage = /"(?:parent_id|root_id)":\s*"([^"\\]{1,255})"/g;

/** The first steps name the sender. Their callbacks, and arguments with such keys, may stand before them in the text. */
const mostIds = 1_000;

/**
 * The ids of tasks that may have sent a canvas, themselves or through others. `send_task` names them in the headers, and
 * `arpeggio_celery` in the options of the steps. The text is only searched, because this is asked of whole backlogs.
 */
export function sendersOf(message: Pick<TaskMessage, 'id' | 'parentId' | 'rootId' | 'argsText'>): readonly string[] {
  const ids = new Set([message.parentId, message.rootId]);
  for (const [, id = ''] of message.argsText.matchAll(lineage)) if (ids.add(id).size >= mostIds) break;
  return [...ids].filter((id): id is string => typeof id === 'string' && id !== message.id);
}
