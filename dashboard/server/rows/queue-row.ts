// Converts a TaskQueue to the compact row that the dashboard's server streams to browsers.
import { defined } from '#core/base/defined.ts';
import type { TaskQueue } from '#core/resources/task-queue/task-queue.ts';
import { parseRatePerSecond } from '#core/queues/traffic/queue-flow.ts';
import { conditionOf, type ObservedQueue } from '#core/reports/why/why.ts';
import type { QueueRow } from '../../messages.ts';
import { identityOf, isConditionTrue, rowMetadataOf } from './row-fields.ts';

export function queueRow(queue: TaskQueue): QueueRow {
  const { spec, status = {} } = queue;
  const { waiting, held, inFlight, scheduled, dead, workers, oldestSince, rateIn, rateOut } = status;
  return {
    ...rowMetadataOf(queue),
    isReady: isConditionTrue(status.conditions, 'Ready'),
    isPaused: spec.paused === true,
    seen: observedQueueOf(queue),
    ...(spec.canvases === undefined ? {} : { hasCanvasRuns: true }),
    ...(spec.deadLetters?.keepFailed === true ? { keepsFailed: true } : {}),
    ...defined({
      waiting,
      held,
      inFlight,
      scheduled,
      dead,
      workers,
      oldestSince,
    }),
    ...defined({ inPerSecond: parseRatePerSecond(rateIn), outPerSecond: parseRatePerSecond(rateOut) }),
  };
}

/**
 * The fields that the page needs to diagnose problems. Routes are included only while they conflict, because they can
 * be long and the row is resent whenever a count changes.
 */
function observedQueueOf({ metadata, spec, status = {} }: TaskQueue): ObservedQueue {
  const { connection, queueName, paused, maxInFlight, rateLimit, etaWaitsIn, canvases, perKey, unique } = spec;
  const routes = conditionOf({ status }, 'Ready')?.reason === 'RouteConflict' ? spec.routes : undefined;
  return {
    metadata: identityOf(metadata),
    spec: {
      connection,
      ...defined({ queueName, paused, maxInFlight, rateLimit, etaWaitsIn, canvases, routes }),
      ...defined({ perKey, unique, leaving: spec.leaving, queueArguments: spec.queueArguments }),
      ...defined({ largeValues: spec.largeValues }),
    },
    status,
  };
}
