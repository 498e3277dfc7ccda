// Part of `kubectl arpeggio why`: explains when the `maxInFlight`, `rateLimit` or `throttle` of a TaskQueue holds its
// tasks back, and gives the command that raises the limit.
import { parseRateLimitMs } from '#core/celery/rate-limit.ts';
import { etaInWorkersBy } from '#core/resources/task-queue/eta-in-workers.ts';
import { patchCommand, pluginCommand } from '../suggested-commands.ts';
import { seesNoNeedToScale } from '../pools/pool-capacity.ts';
import { pluralize, type Cause, type ObservedPool, type ObservedQueue } from '../why.ts';

/** The largest `maxInFlight` that a TaskQueue may have. */
const maxInFlightCeiling = 10_000;

/** Returns the cause if an API has refused calls lately. The message names no key, as in `keyLimitCause`. */
export function throttleCause({ metadata, spec: { perKey }, status }: ObservedQueue): Cause | undefined {
  if (status?.throttled === undefined) return undefined;
  const { error, since, pausedUntil } = status.throttled;
  const who = `${perKey === undefined ? '' : 'at least one key of '}TaskQueue ${metadata.name}`;
  const fact = `${who} has been throttled by ${error} since ${since}`;
  const pause = pausedUntil === undefined ? '' : `, and pauses until ${pausedUntil}`;
  const sentence = `${fact}${pause}; only a higher limit of the API helps, not more pods`;
  return { cause: 'Throttled', fact, sentence, ...(perKey && { command: pluginCommand('keys', metadata) }) };
}

/** Returns the cause if the queue has reached `maxInFlight`. */
export function inFlightLimitCause({ metadata, spec: { maxInFlight }, status }: ObservedQueue): Cause | undefined {
  const inFlight = status?.inFlight ?? 0;
  if (maxInFlight === undefined || inFlight < maxInFlight) return undefined;
  const more = Math.min(maxInFlightCeiling, maxInFlight * 2);
  const command = patchCommand('taskqueues', metadata, { maxInFlight: more > inFlight ? more : null });
  return { cause: 'MaxInFlight', sentence: inFlightText(metadata.name, maxInFlight), command };
}

/**
 * Returns the cause if tasks wait although a slot is free, and messages may be waiting for their eta in workers. Those
 * messages hold a permit under `maxInFlight`, but the status does not count them as in flight.
 */
export function etaPermitsCause({ metadata, spec: current }: ObservedQueue): Cause | undefined {
  const { maxInFlight, leaving } = current;
  const setting = etaInWorkersBy(current);
  if (maxInFlight === undefined || setting === undefined) return undefined;
  const early = `with ${setting}, tasks that are waiting for a countdown or a retry also count towards that limit`;
  // Workers keep the messages that they already have, so the limit must be raised as well.
  const raised = { maxInFlight: Math.min(maxInFlightCeiling, maxInFlight * 2) };
  const spec = leaving === true ? raised : { etaWaitsIn: 'Redis', ...raised };
  return {
    cause: 'MaxInFlight',
    sentence: `${inFlightText(metadata.name, maxInFlight)}, and ${early}`,
    command: patchCommand('taskqueues', metadata, spec),
  };
}

function inFlightText(name: string, maxInFlight: number): string {
  return `TaskQueue ${name} is limited to ${pluralize(maxInFlight, 'running task')} at a time (maxInFlight)`;
}

/**
 * A queue that delivers this fraction of its rate limit counts as throttled. The measured rate is a mean over a minute.
 */
const nearRate = 0.8;
/** A rate limit with at most this interval would have let a task start within the measured minute. */
const seenWithinMs = 30_000;

/** Returns the cause if `rateLimit` holds tasks back: the queue runs at its rate, or its pools could do more. */
export function rateLimitCause(
  queue: ObservedQueue,
  pools: readonly ObservedPool[],
  hasFreeSlot: boolean,
): Cause | undefined {
  const { metadata, spec, status: { rateOut = '' } = {} } = queue;
  if (spec.rateLimit === undefined) return undefined;
  const intervalMs = parseRateLimitMs(spec.rateLimit) ?? 0;
  if (rateOut === '0/m' && intervalMs <= seenWithinMs) return undefined;
  if (!isAtRate(rateOut, intervalMs) && !hasFreeSlot && !pools.some(seesNoNeedToScale)) return undefined;
  const fact = `TaskQueue ${metadata.name} is limited to a rate of ${spec.rateLimit} (rateLimit)`;
  return {
    cause: 'RateLimit',
    fact,
    sentence: `${fact}; remove the limit only if it is safe to run the tasks faster`,
    command: patchCommand('taskqueues', metadata, { rateLimit: null }),
  };
}

function isAtRate(rateOut: string, intervalMs: number): boolean {
  const measuredIntervalMs = parseRateLimitMs(rateOut) ?? 0;
  return measuredIntervalMs > 0 && measuredIntervalMs * nearRate <= intervalMs;
}
