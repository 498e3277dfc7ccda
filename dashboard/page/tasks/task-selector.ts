// Converts the filters of the dashboard's task pages into Kubernetes field selectors for the data API.
import { escapeSelectorValue } from '#core/tasks/attempts/show/selector-value.ts';
import type { Query } from '../address/routes.ts';

/**
 * Builds a field selector, and omits empty values. Each word of `q` becomes a `text=` term, so all of them must match.
 */
export function fieldSelectorOf({ q = '', ...fields }: Readonly<Record<string, string | undefined>>): string {
  const words = q.split(/\s+/).map((word) => ['text', word] as const);
  return [...Object.entries(fields), ...words]
    .flatMap(([key, value = '']) => (value === '' ? [] : [`${key}=${escapeSelectorValue(value)}`]))
    .join();
}

/** The field selector for the filters in the URL of the Tasks page. */
export function attemptSelectorOf({ state, task, queue, pool, pod, since, until, q }: Query): string {
  return fieldSelectorOf({ state, task, queue, pool, pod, since: since === 'all' ? '' : since, until, q });
}
