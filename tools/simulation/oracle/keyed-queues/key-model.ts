// An independent model of the rules `perKey` and `unique`, written from the manual. It says which key a call has, and
// which calls are equal. It shares no code with the implementation that it checks.
import { decodeTaskId } from '#core/base/task-id.ts';
import { decodeTaskMessage } from '#core/celery/decode-task-message.ts';
import { mergedHeader } from '#core/celery/headers/merged-call.ts';
import { decodeString } from '#core/celery/signature.ts';
import { parsePythonJson } from '#core/base/python-json.ts';
import type { KeyedSpec } from '#core/resources/task-queue/key-rules-of.ts';
import { rateIntervalMsOf } from '../pools/queue-limit-checker.ts';

/** A message as its sender and a worker see it. */
export interface KeyedCall {
  readonly id: string;
  /** The id and the number of retries. */
  readonly attempt: string;
  /** Whether it repeats an earlier call, as a retry or as a further attempt of a Workflow. */
  readonly isRepeat: boolean;
  readonly task: string;
  readonly args: readonly unknown[];
  readonly kwargs: Readonly<Record<string, unknown>>;
  /** Its priority rank. The lowest is the most urgent. */
  readonly urgency: number;
  /** Set only for a duplicate: the outcome of its primary call. */
  readonly outcome: string | undefined;
}

export function decodeKeyedCall(text: string): KeyedCall {
  const decoded = decodeTaskMessage(text);
  if (!decoded.ok) throw new Error(`a message that no worker can read: ${decoded.error.message}`);
  const { id, task, retries, argsText, kwargsText, priority, headers } = decoded.value;
  return {
    id,
    task,
    attempt: `${id}.${retries}`,
    urgency: Math.floor(priority / 3),
    isRepeat: retries > 0 || (decodeTaskId(id)?.attempt ?? 0) > 0,
    args: parsePythonJson(argsText) as KeyedCall['args'],
    kwargs: parsePythonJson(kwargsText) as KeyedCall['kwargs'],
    outcome: decodeString(headers.get(mergedHeader)),
  };
}

/** The key paths that simulated worlds use. */
const paths: Readonly<Record<string, (call: KeyedCall) => unknown>> = {
  'kwargs.tenant': ({ kwargs }) => kwargs['tenant'],
  'args[0]': ({ args }) => args[0],
  task: ({ task }) => task,
};

export class KeyModel {
  readonly hasRules: boolean;
  readonly maxInFlight: number;
  /** The time between two tasks of a key under its rate limit. */
  readonly everyMs: number;
  /** A text that is equal for rules that differ only in their limits. */
  readonly sorting: string;
  readonly #spec: KeyedSpec;

  constructor(spec: KeyedSpec) {
    const { perKey, unique } = (this.#spec = spec);
    this.hasRules = perKey !== undefined || unique !== undefined;
    this.maxInFlight = perKey?.maxInFlight ?? Infinity;
    this.everyMs = perKey?.rateLimit === undefined ? 0 : rateIntervalMsOf(perKey.rateLimit);
    this.sorting = JSON.stringify([perKey?.key, unique]);
  }

  /** Empty for a call without a key, to which no limits apply. */
  keyOf(call: KeyedCall): string {
    const value = paths[this.#spec.perKey?.key ?? '']?.(call) ?? undefined;
    return value === undefined ? '' : JSON.stringify(value);
  }

  /** A text that equal calls share. Undefined for a call that is not deduplicated. */
  dedupKeyOf(call: KeyedCall): string | undefined {
    const rule = this.#ruleOf(call);
    const value = rule?.key === undefined ? [call.args, call.kwargs] : paths[rule.key]!(call);
    return rule && JSON.stringify([call.task, this.keyOf(call), value], withSortedKeys);
  }

  keepsLast(call: KeyedCall): boolean {
    return this.#ruleOf(call)?.keep === 'Last';
  }

  #ruleOf(call: KeyedCall) {
    return this.#spec.unique?.find(({ task }) => task === call.task);
  }
}

function withSortedKeys(_: string, value: unknown): unknown {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return value;
  return Object.fromEntries(Object.entries(value).toSorted(([one], [other]) => (one < other ? -1 : 1)));
}
