// Builds the call for a shared run of a batch. It belongs to no caller, so its request has an id of its own, and only
// what the requests of its calls have in common.
import { isDeepStrictEqual } from 'node:util';
import type { JsonText } from '#core/base/json-text.ts';
import { baggageHeader } from '#core/reports/telemetry/trace.ts';
import { isPlainObject } from '../values/copy-value.ts';
import type { TaskCall, TaskRequest } from './call.ts';

const unset = { parentId: null, group: null, groupIndex: null, eta: null, expires: null, queue: '', priority: 0 };

export function sharedCallOf(members: readonly TaskCall[], id: string): TaskCall {
  const common = commonPartOf(members.map(({ request }) => request)) as Partial<TaskRequest>;
  const request = { ...unset, rootId: id, ...common, id, key: undefined } as TaskRequest;
  return { request, argsText: '[]' as JsonText, kwargsText: '{}' as JsonText, logging: members[0]?.logging, members };
}

/** Objects and baggage keep their equal members, because a tenant may travel in them beside the id of a request. */
function commonPartOf(values: readonly unknown[], name = ''): unknown {
  const [first] = values;
  if (values.every((each) => each === first)) return first;
  if (isPlainObject(first) && values.every(isPlainObject)) {
    const fieldOf = (key: string): unknown[] => values.map((each) => each[key]);
    const fields = Object.keys(first).map((key) => [key, commonPartOf(fieldOf(key), key)] as const);
    return Object.fromEntries(fields.filter(([, value]) => value !== undefined));
  }
  if (name === baggageHeader && values.every((each) => typeof each === 'string')) {
    const lists = values.map((each) => new Set(each.split(',').map((member) => member.trim())));
    return [...lists.reduce((common, list) => common.intersection(list))].join() || undefined;
  }
  return values.every((each) => isDeepStrictEqual(each, first)) ? first : undefined;
}
