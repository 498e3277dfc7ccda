// Derives the Kubernetes-style name and UID for the run of a canvas that a Celery client sent. Clients that send
// directly to workers derive them the same way.
import { createHash } from 'node:crypto';

const uuid = /^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$/;
const HASH_DIGITS = 40;

/**
 * The name of the Workflow for a task id. Celery clients usually choose UUIDs, and may choose any text. `number` counts
 * the runs of an id that is used again.
 */
export function workflowNameOf(taskId: string, number = 1): string {
  const part = uuid.test(taskId) ? taskId : createHash('sha256').update(taskId).digest('hex').slice(0, HASH_DIGITS);
  return number === 1 ? `canvas-${part}` : `canvas-${part}-${number}`;
}

/** Which run of a task id has this name. Undefined if none can. */
export function runNumberIn(name: string, taskId: string): number | undefined {
  const first = workflowNameOf(taskId);
  if (name === first) return 1;
  const number = Number(name.slice(first.length + 1));
  return Number.isSafeInteger(number) && number > 1 && name === `${first}-${number}` ? number : undefined;
}

/**
 * The third group of a CanvasRun's UID. It makes the UID a UUID of version 8, while those of Kubernetes objects are of
 * version 4.
 */
export const canvasRunUidMarker = '8a7e';

/** Builds a CanvasRun's UID from a random UUID and `tag`, the eight digits that identify the connection. */
export function canvasRunUidOf(tag: string, random: string): string {
  return `${random.slice(0, 14)}${canvasRunUidMarker}-8${random.slice(20, 28)}${tag}`;
}
