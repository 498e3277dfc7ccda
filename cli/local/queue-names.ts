import { payloadKeys } from '#core/resources/validation/empty-keys.ts';
import { fieldsOf } from '../manifest/manifest.ts';

const queueKeys: ReadonlySet<string> = new Set(['queue', 'escalateTo']);

/**
 * Returns the name of every TaskQueue that a Workflow spec refers to, at any depth, so that a local run can create
 * those queues. Task arguments are not searched.
 */
export function queueNamesIn(value: unknown): readonly string[] {
  if (Array.isArray(value)) return value.flatMap(queueNamesIn);
  return Object.entries(fieldsOf(value)).flatMap(([key, each]) => {
    if (payloadKeys.has(key)) return [];
    return queueKeys.has(key) && typeof each === 'string' ? [each] : queueNamesIn(each);
  });
}
