/**
 * The reasons of a TaskQueue's `Ready` condition that concern keyed queues (`perKey` and `unique`), each with its
 * documentation.
 */
export const keyedQueueReasons = {
  KeyRulesNotKept:
    'The queue can be used, and has perKey or unique, which only workers of a WorkerPool keep. No pool serves it.',
  KeyNotFound: 'The queue can be used, and none of its many parked tasks has the key that perKey names.',
  WorkersIgnoreHeaders:
    'The queue can be used, and has unique. A pool has workers of 0.4.0, which merge calls even if their headers differ.',
  HeaderPreventsMerging:
    'The queue can be used, and equal calls of a unique task are not merged, because a header differs each time. The message names it.',
  ParkedWithoutPool:
    'Tasks are parked in Redis for perKey or unique, and no WorkerPool serves the queue any more. Nobody else finds them there.',
  SortingFails: 'The operator keeps failing to sort the tasks for perKey or unique, or to return them. See its log.',
} as const;
