import { answerUnknownTasks } from './answer-unknown-tasks.ts';
import { checkValueStore } from './check-value-store.ts';
import { collectRuns } from './collect-runs.ts';
import { copyPastRuns } from './copy-past-runs.ts';
import { countKeyedMessages } from './count-keyed-messages.ts';
import { deleteStaleValues } from './delete-stale-values.ts';
import { dropOldDeadLetters } from './drop-old-dead-letters.ts';
import { findUnresponsiveWorkers } from './find-unresponsive-workers.ts';
import { finishDrops } from './finish-drops.ts';
import { aggregateAttempts } from './aggregate-attempts.ts';
import type { Job } from './job.ts';
import { recordDeathCauses } from './record-death-causes.ts';
import { maintainEngine } from './maintain-engine.ts';
import { keepKeysAlive } from './keep-keys-alive.ts';
import { findStalledQueues, readDepths } from './read-depths.ts';
import { readQueueFacts } from './read-queue-facts.ts';
import { readdressStalled } from './readdress-stalled.ts';
import { recordTrends } from './record-trends.ts';
import { releaseDueMessages } from './release-due-messages.ts';
import { rememberQueues } from './remember-queues.ts';
import { requeueLostMessages } from './requeue-lost-messages.ts';
import { stopTasksOfDeletedNamespaces } from './stop-tasks-of-deleted-namespaces.ts';
import { storeRevokes } from './store-revokes.ts';
import { maintainKeyedQueues } from './maintain-keyed-queues.ts';
import { trimRecords } from './trim-records.ts';
import { unregisterLostDataApi } from './unreachable-data-api.ts';
import { watchRedisMemory } from './watch-redis-memory.ts';

/**
 * All background jobs that the leading operator runs. They receive each reading of queue depths in this order, and
 * before the controllers do.
 */
export const jobs = {
  readDepths,
  keepEngine: maintainEngine,
  findStalledQueues,
  keepDeathCauses: recordDeathCauses,
  returnLostMessages: requeueLostMessages,
  findSilentWorkers: findUnresponsiveWorkers,
  stopUnwantedTasks: stopTasksOfDeletedNamespaces,
  answerUnknownTasks,
  readdressStalled,
  releaseDueMessages,
  storeRevokes,
  tendLines: maintainKeyedQueues,
  countKeyedMessages,
  readQueueFacts,
  watchRedisMemory,
  checkValueStore,
  collectRuns,
  deleteStaleValues,
  dropOldDeadLetters,
  keepKeysAlive,
  finishDrops,
  recordTrends,
  foldRecords: aggregateAttempts,
  trimRecords,
  copyPastRuns,
  rememberQueues,
  unregisterLostDataApi,
} satisfies Readonly<Record<string, Job>>;
