import type { KeyedSpec } from '#core/resources/key-rules-of.ts';
import type { TaskQueueReason } from '#core/resources/reasons.ts';

/** So many messages without the key are hardly an exception. */
const MANY_KEYLESS = 20;

export interface KeyRulesTrouble {
  readonly reason: TaskQueueReason;
  readonly message: string;
}

interface KeyRulesFacts {
  /** Whether a WorkerPool serves the queue. */
  readonly isServed: boolean;
  readonly lines: { readonly parked: number; readonly keyless?: number } | undefined;
}

/** Why `perKey` or `unique` of a queue does not do what it says. */
export function findKeyRulesTrouble(
  { perKey, unique = [] }: KeyedSpec,
  { isServed, lines }: KeyRulesFacts,
): KeyRulesTrouble | undefined {
  if (perKey === undefined && unique.length === 0) return undefined;
  const { parked = 0, keyless = 0 } = lines ?? {};
  if (!isServed) return parked > 0 ? parkedWithoutPool : withoutPool;
  return keyless >= Math.max(MANY_KEYLESS, parked) ? keyNotFound(perKey) : undefined;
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
  message:
    'tasks are parked in Redis, where only workers of a WorkerPool find them, and no pool serves the queue: add it to one, or remove perKey and unique, which returns the tasks to the queue',
};
