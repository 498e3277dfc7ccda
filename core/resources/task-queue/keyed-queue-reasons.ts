/**
 * The reasons of a TaskQueue's `Ready` condition that concern keyed queues (`perKey` and `unique`), each with its
 * documentation.
 */
export const keyedQueueReasons = {
  KeyRulesNotKept:
    'The queue can be used, but spec.perKey and spec.unique are not enforced: only workers of a WorkerPool ' +
    'enforce them, and no pool serves the queue.',
  KeyNotFound:
    'The queue can be used, but many tasks are waiting and none of them has a value at the path in ' +
    'spec.perKey.key, such as kwargs.tenant.',
  HeaderPreventsMerging:
    'The queue can be used, but equal calls of a task in spec.unique are not deduplicated, because a message ' +
    'header differs each time. The message names the header.',
  ParkedWithoutPool:
    'Tasks are waiting in per-key queues in Redis (spec.perKey or spec.unique), but no WorkerPool serves the ' +
    'queue any more. Other workers cannot read them there.',
  SortingFails:
    'The operator repeatedly fails to move tasks into the per-key queues in Redis (spec.perKey or ' +
    "spec.unique), or back out of them. See the operator's log.",
} as const;
