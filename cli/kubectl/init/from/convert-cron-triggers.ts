// Translates the cron triggers of a KEDA ScaledObject into `autoscaling.windows`.
import { scalingWindowSchema, type ScalingWindow } from '#core/resources/worker-pool/scaling-window.ts';
import { problemsOfWindows } from '#core/pools/scaling/scaling-windows.ts';
import { fieldsOf } from '../../../manifest/manifest.ts';
import { decision, type WithNotices } from '../notices.ts';
import type { Fields } from './workload.ts';

/** While a trigger is active, KEDA keeps the count between `minReplicaCount` and `maxReplicaCount`. */
export function convertCronTrigger(trigger: Fields, min: number, max: number): WithNotices<readonly ScalingWindow[]> {
  const { start, end, timezone, desiredReplicas } = fieldsOf(trigger['metadata']);
  const minReplicas = Math.min(max, Math.max(min, Number(desiredReplicas)));
  const { data: window } = scalingWindowSchema.safeParse({
    start: cronOf(start),
    end: cronOf(end),
    timeZone: timezone ?? 'UTC',
    minReplicas,
  });
  if (window !== undefined && window.start !== window.end && problemsOfWindows([window]).length === 0)
    return { value: [window], notices: [] };
  const given = JSON.stringify({ start, end, timezone, desiredReplicas });
  return {
    value: [],
    notices: decision(`the cron trigger ${given} is not a valid window. Add it to autoscaling.windows.`),
  };
}

/** KEDA reads a step of 1 as `*`, which decides whether a day must match both of its fields. */
function cronOf(expression: unknown): unknown {
  if (typeof expression !== 'string') return expression;
  return expression
    .trim()
    .split(/\s+/)
    .map((field) => (field === '*/1' ? '*' : field))
    .join(' ');
}
