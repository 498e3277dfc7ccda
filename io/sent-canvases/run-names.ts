// The name and the UID of the run of a sent canvas. Clients that send directly make them too.
import { createHash } from 'node:crypto';

const uuid = /^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$/;
const HASH_DIGITS = 40;

/** The name of the Workflow for a task id. Celery clients usually choose UUIDs, and may choose any text. */
export function workflowNameOf(taskId: string): string {
  const part = uuid.test(taskId) ? taskId : createHash('sha256').update(taskId).digest('hex').slice(0, HASH_DIGITS);
  return `canvas-${part}`;
}

/** The third group of the UID of a run without an object. The UIDs of objects are UUIDs of version 4, and these are of version 8. */
export const objectlessUidMark = '8a7e';

/** Such a UID, from a random UUID and the eight digits that name the connection. */
export function objectlessUidOf(tag: string, random: string): string {
  return `${random.slice(0, 14)}${objectlessUidMark}-8${random.slice(20, 28)}${tag}`;
}
