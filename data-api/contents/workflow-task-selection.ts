// Parses a list request for WorkflowTasks: validates its selectors, extracts the requested order and Workflows, and
// encodes and decodes its continue token.
import type { TaskCursor } from '#core/queue-contents/find-tasks.ts';
import type { Requirement } from '#core/queue-contents/selector.ts';
import { ApiFailure } from '../serving/api-failure.ts';
import { decodeToken, encodeToken, invalidToken } from '../serving/continue-token.ts';
import type { ObjectRef, Selection } from './served-resource.ts';

/** The parsed parameters of a list request. */
export interface WorkflowTaskSelection {
  readonly wanted: readonly Requirement[];
  readonly failedFirst: boolean;
  /** The Workflows that the selectors name. Undefined if they name none. */
  readonly workflows: readonly string[] | undefined;
  /** Whether only unfinished tasks can match, so that ended Workflows can be skipped. */
  readonly isLive: boolean;
  readonly after: WorkflowTaskCursor | undefined;
}

const liveStates: ReadonlySet<string> = new Set(['Waiting', 'Scheduled', 'Held', 'Queued', 'Running', 'Retrying']);

/** Where a page ended: in which Workflow, and after which of its tasks. */
export interface WorkflowTaskCursor extends TaskCursor, ObjectRef {}

const fields = ['workflow', 'state', 'task', 'member', 'pass', 'path', 'name', 'metadata.name', 'metadata.namespace'];

/** `order` is not a field of a task, but selects another sort order. Throws `BadRequest`. */
export function workflowTaskSelectionOf({ labels, fields: requested, after }: Selection): WorkflowTaskSelection {
  const orders = requested.filter(({ key }) => key === 'order');
  const others = requested.filter(({ key }) => key !== 'order');
  const unknown = others.find(({ key }) => !fields.includes(key));
  if (unknown !== undefined)
    throw new ApiFailure(
      'BadRequest',
      `cannot select by field ${unknown.key}; the supported fields are ${fields.join(', ')}`,
    );
  if (orders.some(({ operator, values }) => operator !== 'In' || values.join() !== 'FailedFirst'))
    throw new ApiFailure('BadRequest', 'order can only be FailedFirst; omit it to list tasks in the order of the spec');
  const wanted = [...labels, ...others];
  const named = wanted.find(({ key, operator }) => key === 'workflow' && operator === 'In');
  const isLive = wanted.some(
    ({ key, operator, values }) => key === 'state' && operator === 'In' && values.every((each) => liveStates.has(each)),
  );
  return { wanted, failedFirst: orders.length > 0, workflows: named?.values, isLive, after: decodeTaskCursor(after) };
}

export function encodeTaskCursor(cursor: WorkflowTaskCursor): string {
  return encodeToken(cursor);
}

function decodeTaskCursor(text: string | undefined): WorkflowTaskCursor | undefined {
  if (text === undefined) return undefined;
  const { namespace, name, ...at } = decodeToken(text) as WorkflowTaskCursor;
  const { pass, step, member } = at;
  const isValid = [pass, step, member].every((each) => Number.isSafeInteger(each) && each >= -1);
  if (isValid && typeof namespace === 'string' && typeof name === 'string')
    return { namespace, name, pass, step, member };
  throw invalidToken();
}
