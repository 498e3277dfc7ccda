// The rules of a keyed queue (a TaskQueue with `perKey` or `unique`): how to find a message's key, the limits for each
// key, and which calls are deduplicated. Also their text encoding, which Lua scripts and workers read from Redis.

/** The path to a value in a message: `task`, or `args`, `kwargs` or `headers` followed by names and indexes. */
export type KeyPath = readonly (string | number)[];

/** Which calls of a task are deduplicated. */
export interface UniqueRule {
  /** Default: all arguments. */
  readonly key?: KeyPath;
  /** Tried in order when a message has no value at `key`. */
  readonly fallbackKeys?: readonly KeyPath[];
  /** Headers that may differ between duplicates, in addition to `ignoredHeaders`. A final `*` matches any suffix. */
  readonly ignoreHeaders?: readonly string[];
  /** A call with a future eta counts as waiting from the moment it is sent. */
  readonly includeScheduled?: true;
  readonly keepsLast?: true;
  /** A call waits until no equal call has arrived for this time, but at most for `maxDelayMs`. */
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
  /** The concurrency limit for each key. */
  readonly maxInFlight?: number;
  readonly everyMs?: number;
  /** By the name of the task. */
  readonly unique: Readonly<Record<string, UniqueRule>>;
  /** While the parked messages total this many bytes, no more are taken from RabbitMQ, and Workflows send few. */
  readonly parkedBytes: number;
}

/** How soon a worker polls a keyed queue again while none of its messages waits. Otherwise it polls sooner. */
export const EMPTY_KEYED_POLL_MS = 1_000;

const step = String.raw`\.[^.\[\]\s]+|\[-?[0-9]{1,4}\]`;
export const keyPathShape: RegExp = new RegExp(
  String.raw`^(task|(args\[-?[0-9]{1,4}\]|(kwargs|headers)\.[^.\[\]\s]+)(${step})*)$`,
);

/** Parses a text that matches `keyPathShape`. A negative index counts from the end. */
export function parseKeyPath(text: string): KeyPath {
  return [...text.matchAll(/\[(-?\d+)\]|[^.[\]]+/g)].map(([name, index]) => (index === undefined ? name : +index));
}

/**
 * The last part of `encodeTrafficRules`: the limits of a key, and then the JSON by which messages are sorted into
 * per-key queues. When that JSON changes, all waiting messages are sorted again.
 */
export function encodeKeyRules(rules: KeyRules): string {
  const { maxInFlight = 0, everyMs = 0, parkedBytes, key, unique, fallbackKeys, strictOrder } = rules;
  const sorting = JSON.stringify({ key, unique, fallbackKeys, strictOrder });
  return [maxInFlight, Math.round(everyMs * 1_000), parkedBytes, sorting].join(' ');
}

/** Inverse of `encodeKeyRules`. */
export function parseKeyRules(text: string): KeyRules {
  const [maxInFlight = 0, everyUs = 0, parkedBytes = 0] = text.split(' ', 3).map(Number);
  return {
    ...(JSON.parse(text.slice(text.indexOf('{'))) as Omit<KeyRules, 'parkedBytes'>),
    ...(maxInFlight > 0 ? { maxInFlight } : {}),
    ...(everyUs > 0 ? { everyMs: everyUs / 1_000 } : {}),
    parkedBytes,
  };
}
