// The cluster-wide limits on a queue (pause, `maxInFlight`, rate limit, weight), the arithmetic of its rate limiter,
// and the text in which the rules are stored in Redis. Workers of the last release read that text too.
import { encodeKeyRules, parseKeyRules, type KeyRules } from './key-rules.ts';
import type { ThrottleSettings } from './throttle.ts';

/** The limits apply to all workers of the cluster together. */
export interface TrafficRules {
  readonly isPaused?: boolean;
  /** Maximum number of tasks that workers may hold at the same time. */
  readonly maxInFlight?: number;
  /** The rate limit, as the interval between two task starts. */
  readonly everyMs?: number;
  /** How often the queue is served first, relative to the other queues of the same worker. Default: 1. */
  readonly weight?: number;
  readonly byKey?: KeyRules;
  /** Set if the operator consumes the messages, as canvases. `arpeggio_celery` sends none to a queue without this. */
  readonly takesCanvases?: boolean;
  /**
   * If set, the messages of failed tasks become dead letters, and this is the maximum number that the queue retains. It
   * is not part of `encodeTrafficRules`, because workers take one message at a time from a queue that has such a text.
   */
  readonly keptFailures?: number;
  /** `encodeTrafficRules` says only whether it is set. The settings are stored apart, as `storedThrottleText`. */
  readonly throttle?: ThrottleSettings;
}

/** The state of a queue that its rules depend on. */
export interface Traffic {
  readonly inFlight: number;
  /** When the next task may start, in milliseconds on the same clock as `nowMs`. */
  readonly nextAtMs: number;
}

/**
 * The burst allowance of the rate limiter: starts that were missed within this time may be taken together. Workers
 * therefore need to poll only twice in this time, however high the rate is.
 */
export const CATCH_UP_MS = 100;

/** How many tasks may start at once after an idle period. */
export function burstOf(everyMs: number): number {
  return Math.max(1, Math.floor(CATCH_UP_MS / everyMs));
}

/** How many tasks may start within `withinMs` from now. */
export function startsWithin(
  rules: TrafficRules,
  { inFlight, nextAtMs }: Traffic,
  nowMs: number,
  withinMs = 0,
): number {
  if (rules.isPaused === true) return 0;
  const permits = Math.max(0, (rules.maxInFlight ?? Infinity) - inFlight);
  const { everyMs = 0 } = rules;
  if (everyMs === 0) return permits;
  const firstAtMs = Math.max(nextAtMs, nowMs - (burstOf(everyMs) - 1) * everyMs);
  return Math.min(permits, Math.max(0, Math.floor((nowMs + withinMs - firstAtMs) / everyMs) + 1));
}

/** When the next task may start, after `count` have started now. */
export function nextStartAfter(
  everyMs: number,
  { nextAtMs }: Pick<Traffic, 'nextAtMs'>,
  nowMs: number,
  count: number,
): number {
  return Math.max(nextAtMs, nowMs - (burstOf(everyMs) - 1) * everyMs) + count * everyMs;
}

/** Inverse of `encodeTrafficRules`, without `throttle`. */
export function parseTrafficRules(text: string): TrafficRules {
  const [, queueWide = text, sixth, byKey, reallyPaused = sixth] =
    /^((?:\d+ ){4}\d+) (\d) (.*\})(?: (\d))?$/s.exec(text) ?? [];
  const rules = parseQueueWideRules(queueWide);
  return byKey === undefined ? rules : { ...rules, isPaused: reallyPaused === '1', byKey: parseKeyRules(byKey) };
}

function parseQueueWideRules(text: string): TrafficRules {
  const [paused = 0, maxInFlight = 0, everyUs = 0, weight = 1, canvases = 0] = text.split(' ').map(Number);
  return {
    isPaused: paused === 1,
    ...(maxInFlight > 0 ? { maxInFlight } : {}),
    ...(everyUs > 0 ? { everyMs: everyUs / 1_000 } : {}),
    ...(weight > 1 ? { weight } : {}),
    ...(canvases === 1 ? { takesCanvases: true } : {}),
  };
}

/** The text that a broker stores for these rules. Undefined if they do not limit what workers may take. */
export function storedRulesText(rules: TrafficRules | undefined): string | undefined {
  if (rules === undefined) return undefined;
  const text = encodeTrafficRules(rules);
  return rules.keptFailures !== undefined && text === encodeTrafficRules({}) ? undefined : text;
}

export function storedThrottleText(rules: TrafficRules | undefined): string | undefined {
  return rules?.throttle && JSON.stringify(rules.throttle);
}

/**
 * The rules as brokers store them: whether the queue is paused, `maxInFlight`, the microseconds between two tasks, and
 * the weight if it is not 1. A queue for canvases always has its weight, followed by a 1. So does one with
 * `throttle`, followed by a 2.
 *
 * For a keyed queue the first number is always 1. Whether it really is paused follows as the sixth number, and then
 * `encodeKeyRules`. With `strictOrder`, `includeScheduled` or alternative key paths, the sixth number is 1 too, and the
 * real value comes last. Redis stores this format, and every worker reads it.
 */
export function encodeTrafficRules(rules: TrafficRules): string {
  const { byKey, weight = 1 } = rules;
  const kind = kindOf(rules);
  if (byKey === undefined)
    return [encodeLimits(rules), ...(kind > 0 ? [weight, kind] : weight === 1 ? [] : [weight])].join(' ');
  const paused = rules.isPaused === true ? 1 : 0;
  const keyed = hasPauseLast(byKey) ? [1, encodeKeyRules(byKey), paused] : [paused, encodeKeyRules(byKey)];
  return [encodeLimits({ ...rules, isPaused: true }), weight, kind, ...keyed].join(' ');
}

function kindOf(rules: TrafficRules): number {
  if (rules.throttle !== undefined) return 2;
  return rules.takesCanvases === true && rules.byKey === undefined ? 1 : 0;
}

function hasPauseLast(rules: KeyRules): boolean {
  const fields = [rules.fallbackKeys, rules.strictOrder];
  const uniqueFields = Object.values(rules.unique).flatMap((rule) => [rule.fallbackKeys, rule.includeScheduled]);
  return [...fields, ...uniqueFields].some((field) => field !== undefined);
}

function encodeLimits({ isPaused = false, maxInFlight = 0, everyMs = 0 }: TrafficRules): string {
  return [isPaused ? 1 : 0, maxInFlight, Math.round(everyMs * 1_000)].join(' ');
}

/** Whether a text from `encodeTrafficRules` says that the operator takes canvases from the queue. */
export function takesCanvases(text: string): boolean {
  return text.split(' ')[4] === '1';
}
