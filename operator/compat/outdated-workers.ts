// The problems that pools and queues report while workers of 0.4.0 or before serve a queue with `perKey` or `unique`.
import { keyRulesVersions, needsCurrentWorkers } from '#core/compat/key-rules-version.ts';
import type { TaskQueueReason } from '#core/resources/reasons.ts';
import { keyRulesOf, type KeyedSpec } from '#core/resources/task-queue/key-rules-of.ts';
import type { PoolProblem, PoolReadyFacts } from '../conditions/pool-ready-facts.ts';

export function workersAreTooOld({
  unsupportedQueue,
  keyRulesVersion,
  runtime,
  image,
}: PoolReadyFacts): PoolProblem | undefined {
  if (unsupportedQueue === undefined) return undefined;
  const advice =
    runtime === 'Celery'
      ? "The pool's pods are being replaced with up-to-date ones, and finish their running tasks first"
      : `Rebuild ${image} FROM the worker image of 0.5.0 or later, or remove those fields from the TaskQueue`;
  const mismatch =
    keyRulesVersion === keyRulesVersions.first
      ? 'uses strictOrder, includeScheduled or alternative key paths, which workers of version 0.4.0 do not support'
      : 'uses perKey or unique, which workers older than version 0.4.0 do not support';
  const message = `the queue ${unsupportedQueue} ${mismatch}, so this pool's workers consume no tasks from it. ${advice}`;
  return { reason: 'WorkersTooOld', message };
}

/** `outdatedPool` names a pool of the queue that has workers of version 0.4.0. */
export function warnOfIgnoredHeaders(
  spec: KeyedSpec,
  outdatedPool: string | undefined,
): readonly { readonly reason: TaskQueueReason; readonly message: string }[] {
  if (outdatedPool === undefined || !dependsOnHeaders(spec)) return [];
  const message =
    `WorkerPool ${outdatedPool} has workers of version 0.4.0, which merge equal calls even if their headers ` +
    `differ, so a caller may get another tenant's result: rebuild its image FROM the worker image of 0.5.0 or ` +
    'later. Pods of a Celery pool are replaced automatically';
  return [{ reason: 'WorkersIgnoreHeaders', message }];
}

/**
 * False for a queue that uses options added after 0.4.0: such workers take nothing from it, and their pool reports
 * that.
 */
function dependsOnHeaders(spec: KeyedSpec): boolean {
  const rules = keyRulesOf(spec);
  if (rules === undefined || needsCurrentWorkers(rules)) return false;
  return Object.values(rules.unique).some(({ ignoreHeaders = [] }) => !ignoreHeaders.includes('*'));
}
