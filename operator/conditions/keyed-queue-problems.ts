// Detects when `perKey` or `unique` of a TaskQueue does not work as its author expects, and provides the reason and
// message for the queue's `Ready` condition.
import { truncateText } from '#core/base/truncate.ts';
import { plainLine } from '#core/base/plain-text.ts';
import { isKeyed } from '#core/queues/contents/waiting/expected-wait.ts';
import type { KeyedSpec } from '#core/resources/task-queue/key-rules-of.ts';
import type { TaskQueueReason } from '#core/resources/reasons.ts';
import type { TaskQueueStatus } from '#core/resources/task-queue/task-queue.ts';

/** Minimum number of messages without the key before `perKey.key` is reported as wrong. */
const MIN_KEYLESS_MESSAGES = 20;
/** A header is reported once it has kept this many equal calls in a row from merging. */
const MIN_SEPARATED_CALLS = 20;

export interface KeyRulesProblem {
  readonly reason: TaskQueueReason;
  readonly message: string;
  /** Set if the problem keeps tasks from reaching a worker. Otherwise it is only a warning. */
  readonly stopsTasks?: true;
}

interface KeyRulesFacts {
  /** Whether a WorkerPool serves the queue. */
  readonly isServed: boolean;
  /** Whether the operator keeps failing to park the queue's messages by key, or to return them to the queue. */
  readonly isMaintenanceFailing: boolean;
  readonly keyQueues: { readonly parked: number; readonly keyless?: number } | undefined;
}

/** Returns the reason why `perKey` or `unique` of a queue does not work, if there is one. */
export function findKeyRulesProblem(
  spec: KeyedSpec,
  { isServed, isMaintenanceFailing, keyQueues }: KeyRulesFacts,
): KeyRulesProblem | undefined {
  if (isMaintenanceFailing) return sortingFails;
  if (!isKeyed({ spec })) return undefined;
  const { parked = 0, keyless = 0 } = keyQueues ?? {};
  if (!isServed) return parked > 0 ? parkedWithoutPool : withoutPool;
  return keyless >= Math.max(MIN_KEYLESS_MESSAGES, parked) ? keyNotFound(spec.perKey) : undefined;
}

function keyNotFound(perKey: KeyedSpec['perKey']): KeyRulesProblem | undefined {
  if (perKey === undefined) return undefined;
  const message =
    `the key ${perKey.key} cannot be read from any waiting task, so all tasks share one key: correct perKey.key. ` +
    'Use args[0] for a positional argument, or kwargs.tenant | args[0] to cover both ways of passing it; pickled ' +
    'tasks need a key in a header';
  return { reason: 'KeyNotFound', message };
}

interface HeaderFacts {
  readonly separatedByHeader?: Readonly<Record<string, { readonly header: string; readonly calls: number }>>;
}

/** Returns the `unique` tasks whose equal calls repeatedly fail to merge because a header differs. */
export function separatedTasks(
  unique: NonNullable<KeyedSpec['unique']>,
  keyQueues: HeaderFacts | undefined,
): NonNullable<TaskQueueStatus['separatedByHeader']> {
  return unique.flatMap(({ task }) => {
    const { header = '', calls = 0 } = keyQueues?.separatedByHeader?.[task] ?? {};
    // Header names come from clients, so they are sanitized and truncated.
    return calls < MIN_SEPARATED_CALLS ? [] : [{ task, header: truncateText(plainLine(header), 250), calls }];
  });
}

/** Returns a warning if a header keeps `unique` from merging calls. */
export function findHeaderWarnings(spec: KeyedSpec, keyQueues: HeaderFacts | undefined): readonly KeyRulesProblem[] {
  const [first, ...others] = separatedTasks(spec.unique ?? [], keyQueues);
  if (first === undefined) return [];
  const more = others.length === 0 ? '' : ' (status.separatedByHeader lists more tasks)';
  // A key path cannot name a member of `baggage`, which is one string.
  const asKey = /^baggage\./i.test(first.header)
    ? 'send it in a header of its own too, and use that as perKey.key'
    : 'use it as perKey.key instead';
  const message =
    `equal calls of ${first.task} are not deduplicated, because their header ${first.header} differs${more}. ` +
    'If that header does not affect the result, add it to ignoreHeaders. If it identifies a tenant or user, ' +
    `${asKey}, which clears this warning`;
  return [{ reason: 'HeaderPreventsMerging', message }];
}

const withoutPool: KeyRulesProblem = {
  reason: 'KeyRulesNotKept',
  message:
    'no WorkerPool serves the queue, and external Celery workers ignore perKey and unique: add the queue to a ' +
    'WorkerPool',
};

const parkedWithoutPool: KeyRulesProblem = {
  reason: 'ParkedWithoutPool',
  stopsTasks: true,
  message:
    'waiting tasks were moved to per-key queues in Redis, which only workers of a WorkerPool consume, but no ' +
    'pool serves this queue: add the queue to a WorkerPool, or remove perKey and unique, which returns the ' +
    'tasks to the queue',
};

/** The message does not quote the Redis error, because that may contain a task's key. */
const sortingFails: KeyRulesProblem = {
  reason: 'SortingFails',
  stopsTasks: true,
  message:
    'the operator repeatedly fails to move tasks into or out of the per-key queues for perKey or unique; see ' +
    "the operator's log for the error. Per-key queues need Redis 6.2 or later, and a Redis user with access to " +
    'the keys arp:lines:*',
};
