// Replaces the placeholders `{$schedule: time}` and `{$schedule: previousTime}` in the Workflow of a CronWorkflow with
// the times of a run. The dashboard's page imports this file, so it must not load the schemas or their library.
import { isRawNumber } from '#core/base/json-text.ts';
import type { Fields } from '#core/resources/validation/spec-walk.ts';

/** `{$schedule: time}` in the spec of a run is a placeholder for its scheduled time. */
export const scheduleKey = '$schedule';

/** The values of `$schedule`. */
export interface RunTimes {
  readonly time: string;
  readonly previousTime: string;
}

/** Returns `workflow` with a time in place of each `{$schedule: …}`, or undefined if a placeholder is invalid. */
export function fillRunTimes(workflow: Fields, times: RunTimes): Fields | undefined {
  const wrong: unknown[] = [];
  const fill = (value: unknown): unknown => {
    if (typeof value !== 'object' || value === null || isRawNumber(value)) return value;
    if (Array.isArray(value)) return value.map(fill);
    const entries = Object.entries(value);
    if (!Object.hasOwn(value, scheduleKey)) return Object.fromEntries(entries.map(([key, each]) => [key, fill(each)]));
    const name: unknown = entries.length === 1 && entries[0]?.[1];
    return name === 'time' || name === 'previousTime' ? times[name] : wrong.push(value);
  };
  const filled = fill(workflow) as Fields;
  return wrong.length === 0 ? filled : undefined;
}
