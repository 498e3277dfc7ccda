import { keyRulesText, needsCurrentWorkers, parseKeyRules, type KeyRules } from './key-rules.ts';

/** What workers may take from a queue, all workers of the cluster together. */
export interface TrafficRules {
  readonly isPaused?: boolean;
  /** How many tasks may be at workers at the same time. */
  readonly maxInFlight?: number;
  /** The time between one task and the next. */
  readonly everyMs?: number;
  /** How often the queue is served first, beside others of the same worker. Default: 1. */
  readonly weight?: number;
  readonly byKey?: KeyRules;
  /** The operator takes the messages, as canvases. `arpeggio_celery` sends none to a queue without this. */
  readonly takesCanvases?: boolean;
  /**
   * The messages of failed tasks become dead letters, and the queue keeps so many letters. It is no part of `rulesText`:
   * workers take one message at a time from a queue that has such a text.
   */
  readonly keptFailures?: number;
}

/** What happened on a queue, as far as its rules depend on it. */
export interface Traffic {
  readonly inFlight: number;
  /** When the next task may begin, in milliseconds of the same clock as now. */
  readonly nextAtMs: number;
}

/**
 * Tasks that were not taken in time may be taken together, as many as belong to so long. So workers need to look only
 * twice in this time, however fast the rate is.
 */
export const CATCH_UP_MS = 100;

/** How many tasks may begin at once if none did for long. */
export function burstOf(everyMs: number): number {
  return Math.max(1, Math.floor(CATCH_UP_MS / everyMs));
}

/** How many tasks may begin within `withinMs` from now on. */
export function startsWithin(
  rules: TrafficRules,
  { inFlight, nextAtMs }: Traffic,
  nowMs: number,
  withinMs = 0,
): number {
  if (rules.isPaused === true) return 0;
  const places = Math.max(0, (rules.maxInFlight ?? Infinity) - inFlight);
  const { everyMs = 0 } = rules;
  if (everyMs === 0) return places;
  const firstAtMs = Math.max(nextAtMs, nowMs - (burstOf(everyMs) - 1) * everyMs);
  return Math.min(places, Math.max(0, Math.floor((nowMs + withinMs - firstAtMs) / everyMs) + 1));
}

/** When the next task may begin after `count` have begun now. */
export function nextAfter(
  everyMs: number,
  { nextAtMs }: Pick<Traffic, 'nextAtMs'>,
  nowMs: number,
  count: number,
): number {
  return Math.max(nextAtMs, nowMs - (burstOf(everyMs) - 1) * everyMs) + count * everyMs;
}

/** Reads what `rulesText` has written. */
export function parseRules(text: string): TrafficRules {
  const [, own = text, sixth, byKey, reallyPaused = sixth] =
    /^((?:\d+ ){4}\d+) (\d) (.*\})(?: (\d))?$/s.exec(text) ?? [];
  const rules = parseOwnRules(own);
  return byKey === undefined ? rules : { ...rules, isPaused: reallyPaused === '1', byKey: parseKeyRules(byKey) };
}

function parseOwnRules(text: string): TrafficRules {
  const [paused = 0, maxInFlight = 0, everyUs = 0, weight = 1, canvases = 0] = text.split(' ').map(Number);
  return {
    isPaused: paused === 1,
    ...(maxInFlight > 0 ? { maxInFlight } : {}),
    ...(everyUs > 0 ? { everyMs: everyUs / 1_000 } : {}),
    ...(weight > 1 ? { weight } : {}),
    ...(canvases === 1 ? { takesCanvases: true } : {}),
  };
}

/** The text that a broker stores for these rules. Undefined if they say nothing about what workers may take. */
export function storedText(rules: TrafficRules | undefined): string | undefined {
  if (rules === undefined) return undefined;
  const text = rulesText(rules);
  return rules.keptFailures !== undefined && text === rulesText({}) ? undefined : text;
}

/**
 * The rules as brokers store them: whether the queue is paused, `maxInFlight`, microseconds between two tasks, and the
 * weight if it is not 1. A queue for canvases always has its weight, and then a 1.
 *
 * To workers that know no rules by key, a queue with such rules looks paused: they would break its mutex. Whether it
 * really is follows as the sixth number, and then `keyRulesText`. If workers of 0.4.0 would break the rules too, the sixth
 * number is 1, and the real value comes last. Since that text does not end with `}`, those workers also sort nothing.
 */
export function rulesText({ byKey, ...rules }: TrafficRules): string {
  if (byKey === undefined) return ownRulesText(rules);
  const own = ownRulesText({ ...rules, isPaused: true, weight: 1, takesCanvases: false });
  const paused = rules.isPaused === true ? 1 : 0;
  const keyed = needsCurrentWorkers(byKey) ? [1, keyRulesText(byKey), paused] : [paused, keyRulesText(byKey)];
  return [own, rules.weight ?? 1, 0, ...keyed].join(' ');
}

function ownRulesText(rules: TrafficRules): string {
  const { isPaused = false, maxInFlight = 0, everyMs = 0, weight = 1 } = rules;
  const more = rules.takesCanvases === true ? [weight, 1] : weight === 1 ? [] : [weight];
  return [isPaused ? 1 : 0, maxInFlight, Math.round(everyMs * 1_000), ...more].join(' ');
}

/** Whether a text of `rulesText` says that the operator takes canvases from the queue. */
export function takesCanvases(text: string): boolean {
  return text.split(' ')[4] === '1';
}
