// Handles the sending of a group without members. As in Celery, nothing is sent, and its result is immediately an empty
// list.
import { randomUUID } from 'node:crypto';
import { arrayOf } from '#core/base/json-span.ts';
import { AsyncResult } from './async-result.ts';
import type { Results } from './transport.ts';

const emptyListResults: Results = {
  read: () => Promise.resolve({ state: 'SUCCESS', valueText: arrayOf([]), children: [] }),
  listen: () => () => undefined,
  revoke: () => Promise.resolve(),
  forget: () => Promise.resolve(),
};

/** Replaces a client's send function, because an empty group has no task from which it could get a client. */
export function emptyGroupResult(_sending: unknown, id: string = randomUUID()): Promise<AsyncResult> {
  return Promise.resolve(new AsyncResult(id, () => Promise.resolve(emptyListResults)));
}
