/** Where a message has a value: `task`, or `args`, `kwargs` or `headers` and then names and places. */
export type KeyPath = readonly (string | number)[];

/** Which calls of a task are merged. */
export interface UniqueRule {
  /** Default: all arguments. */
  readonly key?: KeyPath;
  /** Tried in order when a message has no value at `key`. */
  readonly fallbackKeys?: readonly KeyPath[];
  /** Headers that may differ between merged calls, besides `ignoredHeaders`. A final `*` matches any ending. */
  readonly ignoreHeaders?: readonly string[];
  /** A call with a future eta counts as waiting from the moment it is sent. */
  readonly includeScheduled?: true;
  readonly keepsLast?: true;
  /** A call waits until no equal one has come for so long, but for `maxDelayMs` at most. */
  readonly debounceMs?: number;
  readonly maxDelayMs?: number;
}

/** `perKey` and `unique` of a queue. */
export interface KeyRules {
  /** Without it, no message has a key. */
  readonly key?: KeyPath;
  /** Tried in order when a message has no value at `key`. */
  readonly fallbackKeys?: readonly KeyPath[];
  /** The next task of a key starts only after the last retry of the one before it. Needs `maxInFlight: 1`. */
  readonly strictOrder?: true;
  /** For each key. */
  readonly maxInFlight?: number;
  readonly everyMs?: number;
  /** By the name of the task. */
  readonly unique: Readonly<Record<string, UniqueRule>>;
  /** No more messages leave RabbitMQ, and Workflows send few, while the parked ones have so many bytes. */
  readonly parkedBytes: number;
}

/** Whether workers of 0.4.0 would break these rules. To them such a queue looks paused. */
export function needsCurrentWorkers(rules: KeyRules): boolean {
  const fields = [rules.fallbackKeys, rules.strictOrder];
  const uniqueFields = Object.values(rules.unique).flatMap((rule) => [rule.fallbackKeys, rule.includeScheduled]);
  return [...fields, ...uniqueFields].some((field) => field !== undefined);
}

const step = String.raw`\.[^.\[\]\s]+|\[-?[0-9]{1,4}\]`;
export const keyPathShape: RegExp = new RegExp(
  String.raw`^(task|(args\[-?[0-9]{1,4}\]|(kwargs|headers)\.[^.\[\]\s]+)(${step})*)$`,
);

/** Reads a text that matches `keyPathShape`. A negative place counts from the end. */
export function parseKeyPath(text: string): KeyPath {
  return [...text.matchAll(/\[(-?\d+)\]|[^.[\]]+/g)].map(([name, place]) => (place === undefined ? name : +place));
}

/**
 * The end of `rulesText`: the limits of a key, and then the JSON by which messages are sorted. When that JSON changes,
 * all waiting messages are sorted anew.
 */
export function keyRulesText(rules: KeyRules): string {
  const { maxInFlight = 0, everyMs = 0, parkedBytes, key, unique, fallbackKeys, strictOrder } = rules;
  const sorting = JSON.stringify({ key, unique, fallbackKeys, strictOrder });
  return [maxInFlight, Math.round(everyMs * 1_000), parkedBytes, sorting].join(' ');
}

/** Reads what `keyRulesText` has written. */
export function parseKeyRules(text: string): KeyRules {
  const [maxInFlight = 0, everyUs = 0, parkedBytes = 0] = text.split(' ', 3).map(Number);
  return {
    ...(JSON.parse(text.slice(text.indexOf('{'))) as Omit<KeyRules, 'parkedBytes'>),
    ...(maxInFlight > 0 ? { maxInFlight } : {}),
    ...(everyUs > 0 ? { everyMs: everyUs / 1_000 } : {}),
    parkedBytes,
  };
}
