// Builds the `celery inspect` requests that ask workers which tasks they hold, and parses the replies.
import { fieldsOf, stringOf } from '../../base/json-fields.ts';
import type { ControlRequest } from './control-message.ts';

/** Celery's inspect methods that report the tasks of a worker (celery/worker/control.py, 5.2 to 5.7). */
export type InspectMethod = 'active' | 'query_task' | 'scheduled' | 'stats';

/** A request to all workers. `reply` says where they send their replies. */
export function inspectRequest(
  method: InspectMethod,
  ids: ReadonlySet<string>,
  reply: NonNullable<ControlRequest['reply']>,
): ControlRequest {
  return { method, arguments: inspectArguments(method, ids), destination: undefined, pattern: undefined, reply };
}

/**
 * An argument of `scheduled`: report only the tasks that the worker holds, not the schedule in the broker. Celery's own
 * workers ignore it.
 */
export const heldOnlyArgument = 'arpeggio_held_only';

/** The arguments of an inspect request about these tasks. */
export function inspectArguments(method: InspectMethod, ids: ReadonlySet<string>): Readonly<Record<string, unknown>> {
  // With `safe`, the reply holds the first 1,024 characters of the arguments' repr instead of the arguments themselves.
  if (method === 'active') return { safe: true };
  if (method === 'scheduled') return { [heldOnlyArgument]: true };
  return method === 'query_task' ? { ids: [...ids] } : {};
}

/**
 * The ids of the tasks in a reply; always empty for `stats`. Undefined if the worker replied with an error. A program
 * that does not know the method, such as `celery beat`, has no tasks, so its list is empty.
 */
export function taskIdsInReply(method: InspectMethod, reply: unknown): readonly string[] | undefined {
  if (reply === null || typeof reply !== 'object') return undefined;
  if ('error' in reply && typeof reply.error === 'string') return isUnknown(method, reply.error) ? [] : undefined;
  if (method === 'stats') return [];
  if (method === 'query_task') return Object.keys(reply);
  if (!Array.isArray(reply)) return undefined;
  return (reply as unknown[]).flatMap((each) => idOf(method === 'scheduled' ? fieldsOf(each)['request'] : each) ?? []);
}

/** How long the worker process has been running, according to its `stats`; undefined when they do not say. */
export function uptimeMsOf(stats: unknown): number | undefined {
  const seconds = fieldsOf(stats)['uptime'];
  return typeof seconds === 'number' && seconds >= 0 ? seconds * 1_000 : undefined;
}

/** Whether the error means that the method is unknown, in Celery's wording or in that of Arpeggio's worker. */
function isUnknown(method: InspectMethod, error: string): boolean {
  return error === `KeyError('${method}')` || error === unknownMethodError(method);
}

/** The error that Arpeggio's worker returns for an unknown method. */
export function unknownMethodError(method: string): string {
  return `this worker does not know ${method}`;
}

function idOf(info: unknown): string | undefined {
  return stringOf(fieldsOf(info)['id']);
}
