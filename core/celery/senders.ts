// Finds the tasks that may have sent a canvas, from the `parent_id` and `root_id` values in its message.
import type { TaskMessage } from './task-message.ts';

const lineage = /"(?:parent_id|root_id)":\s*"([^"\\]{1,255})"/g;

/**
 * Maximum number of ids to collect. The first steps name the sender, but their callbacks, and arguments with such keys,
 * may precede them in the text.
 */
const maxIds = 1_000;

/**
 * The ids of tasks that may have sent a canvas, directly or indirectly. `send_task` puts them in the headers, and
 * `arpeggio_celery` in the options of the steps. The text is searched instead of parsed, because this runs over entire
 * backlogs.
 */
export function sendersOf(message: Pick<TaskMessage, 'id' | 'parentId' | 'rootId' | 'argsText'>): readonly string[] {
  const ids = new Set([message.parentId, message.rootId]);
  for (const [, id = ''] of message.argsText.matchAll(lineage)) if (ids.add(id).size >= maxIds) break;
  return [...ids].filter((id): id is string => typeof id === 'string' && id !== message.id);
}
