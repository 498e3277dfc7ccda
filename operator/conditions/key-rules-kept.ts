// What the condition `Ready` of a TaskQueue says when `perKey` or `unique` does not work as its author expects.
import { cutText } from '#core/base/cut-text.ts';
import { plainLine } from '#core/base/plain-text.ts';
import { isKeyed } from '#core/queue-contents/waiting/expected-wait.ts';
import { keyRulesOf, type KeyedSpec } from '#core/resources/key-rules-of.ts';
import type { TaskQueueReason } from '#core/resources/reasons.ts';
import type { TaskQueueStatus } from '#core/resources/task-queue.ts';
import { needsCurrentWorkers } from '#core/traffic/key-rules.ts';

/** So many messages without the key are hardly an exception. */
const MANY_KEYLESS = 20;
/** A header is reported once it has kept this many equal calls in a row from merging. */
const MIN_SEPARATED_CALLS = 20;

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
  const message = `no parked task has ${perKey.key} where it can be read, so they all count as one key: correct perKey.key. A positional argument is args[0], kwargs.tenant | args[0] covers both ways to pass it, and pickled tasks need a key in a header`;
  return { reason: 'KeyNotFound', message };
}

interface HeaderFacts {
  readonly separatedByHeader?: Readonly<Record<string, { readonly header: string; readonly calls: number }>>;
}

/** The unique tasks whose equal calls keep staying separate because of a header. */
export function separatedTasks(
  unique: NonNullable<KeyedSpec['unique']>,
  lines: HeaderFacts | undefined,
): NonNullable<TaskQueueStatus['separatedByHeader']> {
  return unique.flatMap(({ task }) => {
    const { header = '', calls = 0 } = lines?.separatedByHeader?.[task] ?? {};
    // Senders choose the names of headers.
    return calls < MIN_SEPARATED_CALLS ? [] : [{ task, header: cutText(plainLine(header), 250), calls }];
  });
}

/** How headers make `unique` merge too much or too little. `outdatedPool` has workers of 0.4.0. */
export function findHeaderWarnings(
  spec: KeyedSpec,
  lines: HeaderFacts | undefined,
  outdatedPool: string | undefined,
): readonly KeyRulesTrouble[] {
  const warnings: KeyRulesTrouble[] = [];
  if (outdatedPool !== undefined && dependsOnHeaders(spec)) {
    const message = `WorkerPool ${outdatedPool} has workers of 0.4.0, which merge equal calls even if their headers differ, so a caller may get another tenant's result: build its image again FROM the worker image of 0.5.0 or later. Pods of a Celery pool are replaced automatically`;
    warnings.push({ reason: 'WorkersIgnoreHeaders', message });
  }
  const [first, ...others] = separatedTasks(spec.unique ?? [], lines);
  if (first !== undefined) {
    const more = others.length === 0 ? '' : ' (status.separatedByHeader lists more tasks)';
    const message = `equal calls of ${first.task} are not merged, because their header ${first.header} differs${more}. If that header does not affect the result, add it to ignoreHeaders. If it identifies a tenant or user, do not: use it as perKey.key, which ends this warning`;
    warnings.push({ reason: 'HeaderPreventsMerging', message });
  }
  return warnings;
}

/** Workers of 0.4.0 take nothing from a queue with later options, and their pool reports that. */
function dependsOnHeaders(spec: KeyedSpec): boolean {
  const rules = keyRulesOf(spec);
  if (rules === undefined || needsCurrentWorkers(rules)) return false;
  return Object.values(rules.unique).some(({ ignoreHeaders = [] }) => !ignoreHeaders.includes('*'));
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
