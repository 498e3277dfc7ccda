import { isKeyed } from '#core/queue-contents/waiting/expected-wait.ts';
import type { KeyedSpec } from '#core/resources/key-rules-of.ts';
import type { TaskQueueReason } from '#core/resources/reasons.ts';

/** So many messages without the key are hardly an exception. */
const MANY_KEYLESS = 20;

export interface KeyRulesTrouble {
  readonly reason: TaskQueueReason;
  readonly message: string;
  /** Tasks do not get to a worker. Default: it is only a warning. */
  readonly stopsTasks?: true;
}

interface KeyRulesFacts {
  /** Whether a WorkerPool serves the queue. */
  readonly isServed: boolean;
  /** Whether the operator keeps failing to sort or to return its messages. */
  readonly isUntended: boolean;
  readonly lines: { readonly parked: number; readonly keyless?: number } | undefined;
}

/** Why `perKey` or `unique` of a queue does not do what it says. */
export function findKeyRulesTrouble(
  spec: KeyedSpec,
  { isServed, isUntended, lines }: KeyRulesFacts,
): KeyRulesTrouble | undefined {
  if (isUntended) return sortingFails;
  if (!isKeyed({ spec })) return undefined;
  const { parked = 0, keyless = 0 } = lines ?? {};
  if (!isServed) return parked > 0 ? parkedWithoutPool : withoutPool;
  return keyless >= Math.max(MANY_KEYLESS, parked) ? keyNotFound(spec.perKey) : undefined;
}

function keyNotFound(perKey: KeyedSpec['perKey']): KeyRulesTrouble | undefined {
  if (perKey === undefined) return undefined;
  const message = `no parked task has ${perKey.key} where it can be read, so they all count as one key: correct perKey.key. An argument that is passed by its place is args[0], and pickled tasks need a key in a header`;
  return { reason: 'KeyNotFound', message };
}

const withoutPool: KeyRulesTrouble = {
  reason: 'KeyRulesNotKept',
  message: 'no WorkerPool serves the queue, and your own Celery workers ignore perKey and unique: add it to a pool',
};

const parkedWithoutPool: KeyRulesTrouble = {
  reason: 'ParkedWithoutPool',
  stopsTasks: true,
  message:
    'tasks are parked in Redis, where only workers of a WorkerPool find them, and no pool serves the queue: add it to one, or remove perKey and unique, which returns the tasks to the queue',
};

/** An error of Redis may name a key, so the message does not quote it. */
const sortingFails: KeyRulesTrouble = {
  reason: 'SortingFails',
  stopsTasks: true,
  message:
    'the operator keeps failing to sort the tasks for perKey or unique, or to return them to the queue, and its log has the error. Sorting needs Redis 6.2 or later, and an account that may use the keys arp:lines:*',
};
