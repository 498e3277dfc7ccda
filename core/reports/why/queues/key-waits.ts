// Part of `kubectl arpeggio why`: explains when the per-key limits (`perKey`) or the deduplication (`unique`) of a
// TaskQueue hold tasks back, in which case more pods would not help.
import type { Parked } from '#core/resources/queue-contents/parked.ts';
import { pluginCommand, shellQuote } from '../suggested-commands.ts';
import { pluralize, type Cause, type ObservedQueue, type Why } from '../why.ts';

/**
 * Returns the cause if `perKey` or `unique` blocks the tasks of a queue. The message names no key, because everybody
 * who can see the queue may read it.
 */
export function keyLimitCause(queue: ObservedQueue, hasFreeSlot: boolean): Cause | undefined {
  const { parked = 0, startable } = queue.status ?? {};
  const isHeld = parked > 0 && (startable === 0 || (hasFreeSlot && (startable ?? 0) < parked && fitsQueue(queue)));
  return isHeld ? rulesOf(queue) : undefined;
}

/**
 * Whether the queue's own `maxInFlight` admits all tasks that their keys allow. Otherwise that limit is the tighter
 * one.
 */
function fitsQueue({ spec: { maxInFlight = Infinity }, status }: ObservedQueue): boolean {
  return (status?.inFlight ?? 0) + (status?.startable ?? 0) <= maxInFlight;
}

function limitsOf(perKey: ObservedQueue['spec']['perKey']): readonly string[] {
  const { maxInFlight, rateLimit, strictOrder } = perKey ?? {};
  const order = strictOrder === true ? ', in strict order even across retries' : '';
  return [
    ...(maxInFlight === undefined
      ? []
      : [`${pluralize(maxInFlight, 'running task')} at a time${order} (perKey.maxInFlight)`]),
    ...(rateLimit === undefined ? [] : [`a rate of ${rateLimit} (perKey.rateLimit)`]),
  ];
}

function rulesOf({ metadata, spec: { perKey, unique = [] } }: ObservedQueue): Cause | undefined {
  const limits = limitsOf(perKey);
  const debounces = unique.some(({ debounce }) => debounce !== undefined);
  const schedules = unique.some(({ includeScheduled }) => includeScheduled === true);
  const equal =
    'calls wait for an equal call to ' +
    `finish${debounces ? ' or for their debounce period' : ''}${schedules ? ' or for their eta' : ''}`;
  const command = pluginCommand('keys', metadata);
  if (limits.length > 0) {
    const sentence = `TaskQueue ${metadata.name} limits each key to ${limits.join(' and ')}`;
    return {
      cause: 'KeyLimit',
      sentence: unique.length > 0 ? `${sentence}, and because of deduplication (unique), ${equal}` : sentence,
      command,
    };
  }
  if (unique.length === 0) return undefined;
  return {
    cause: 'EqualCall',
    sentence: `TaskQueue ${metadata.name} deduplicates calls (unique), so ${equal}`,
    command,
  };
}

/** Returns the rule that blocks one parked task, or undefined if none does. */
export function parkedCauseOf(
  { reason, survivor }: Parked,
  queue: { readonly namespace: string; readonly name: string },
): Omit<Cause, 'sentence'> | undefined {
  if (['Turn', 'Outcome', 'Suspended'].includes(reason)) return undefined;
  if (reason === 'Throttled') return { cause: 'Throttled', command: pluginCommand('keys', queue) };
  if (reason === 'MaxInFlight' || reason === 'RateLimit' || reason === 'StrictOrder')
    return { cause: 'KeyLimit', command: pluginCommand('keys', queue) };
  if (survivor === undefined) return { cause: 'EqualCall' };
  return { cause: 'EqualCall', command: pluginCommand('why', { ...queue, name: shellQuote(`task/${survivor}`) }) };
}

export const unreadableKeyAdvice =
  'a key cannot be read from arguments that are pickled, compressed or very large, so all such tasks share one ' +
  'key: send the key in a header, and set perKey.key to that header, such as headers.tenant';

/** Returns advice if the task's key cannot be read, otherwise undefined. */
export function adviceForParked(parked: Parked | undefined): Why | undefined {
  return parked?.line === 'Unreadable' ? { sentence: unreadableKeyAdvice } : undefined;
}
