// Translates a TaskQueue's spec into its traffic rules: the settings that control how workers take tasks from the
// queue, such as pause, concurrency limit, rate limit and weight.
import { parseRateLimitMs } from '../../celery/rate-limit.ts';
import { defined } from '#core/base/defined.ts';
import { parseDurationMs } from '#core/base/duration.ts';
import { limits } from '#core/base/limits.ts';
import { throttleDefaults, type ThrottleSettings } from '#core/queues/traffic/throttle.ts';
import type { TrafficRules } from '#core/queues/traffic/traffic-rules.ts';
import { keyRulesOf, type KeyedSpec } from './key-rules-of.ts';
import type { TaskQueueSpec } from './task-queue.ts';

type TrafficSpec = KeyedSpec &
  Pick<TaskQueueSpec, 'paused' | 'maxInFlight' | 'rateLimit' | 'weight' | 'canvases' | 'deadLetters' | 'throttle'>;

/** Returns the traffic rules, or undefined if all settings have their defaults. */
export function trafficRulesOf(spec: TrafficSpec): TrafficRules | undefined {
  const { paused, maxInFlight, rateLimit, weight, canvases, leaving } = spec;
  const everyMs = rateLimit === undefined ? 0 : (parseRateLimitMs(rateLimit) ?? 0);
  const rules = defined({
    isPaused: paused === true ? true : undefined,
    maxInFlight,
    everyMs: everyMs > 0 ? everyMs : undefined,
    weight: weight === 1 ? undefined : weight,
    takesCanvases: canvases === undefined || leaving === true ? undefined : true,
    byKey: keyRulesOf(spec),
    keptFailures: keptFailuresOf(spec),
    throttle: spec.throttle && throttleSettingsOf(spec.throttle),
  });
  return Object.keys(rules).length === 0 ? undefined : rules;
}

function throttleSettingsOf(throttle: NonNullable<TrafficSpec['throttle']>): ThrottleSettings {
  const { for: names, statusCodes, maxPause = '', giveUpAfter = '' } = throttle;
  return {
    classes: (names ?? []).map((name) => name.slice(name.lastIndexOf('.') + 1)),
    statusCodes: statusCodes ?? (names === undefined ? throttleDefaults.statusCodes : []),
    maxPauseMs: parseDurationMs(maxPause) ?? throttleDefaults.maxPauseMs,
    giveUpAfterMs: parseDurationMs(giveUpAfter) ?? throttleDefaults.giveUpAfterMs,
  };
}

function keptFailuresOf({ deadLetters = {} }: TrafficSpec): number | undefined {
  return deadLetters.keepFailed === true ? (deadLetters.maxKept ?? limits.deadLetters) : undefined;
}
