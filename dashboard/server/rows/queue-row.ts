// Converts a TaskQueue to the compact row that the dashboard's server streams to browsers.
import { defined } from '#core/base/defined.ts';
import type { TaskQueue } from '#core/resources/task-queue.ts';
import { perSecondOf } from '#core/traffic/queue-flow.ts';
import { conditionOf, type QueueSeen } from '#core/why/why.ts';
import type { QueueRow } from '../../messages.ts';
import { identityOf, isTrue, namedAs } from './row-of.ts';

export function queueRow(queue: TaskQueue): QueueRow {
  const { spec, status = {} } = queue;
  const { waiting, held, inFlight, scheduled, dead, workers, oldestSince, rateIn, rateOut } = status;
  return {
    ...namedAs(queue),
    isReady: isTrue(status.conditions, 'Ready'),
    isPaused: spec.paused === true,
    seen: seenOf(queue),
    ...(spec.canvases === undefined ? {} : { hasCanvasRuns: true }),
    ...defined({
      waiting,
      held,
      inFlight,
      scheduled,
      dead,
      workers,
      oldestSince,
    }),
    ...defined({ inPerSecond: perSecondOf(rateIn), outPerSecond: perSecondOf(rateOut) }),
  };
}

/**
 * The fields that the page needs to diagnose problems. Routes are included only while they conflict, because they can
 * be long and the row is resent whenever a count changes.
 */
function seenOf({ metadata, spec, status = {} }: TaskQueue): QueueSeen {
  const { connection, queueName, paused, maxInFlight, rateLimit, etaWaitsIn, canvases, perKey, unique } = spec;
  const routes = conditionOf({ status }, 'Ready')?.reason === 'RouteConflict' ? spec.routes : undefined;
  return {
    metadata: identityOf(metadata),
    spec: {
      connection,
      ...defined({ queueName, paused, maxInFlight, rateLimit, etaWaitsIn, canvases, routes }),
      ...defined({ perKey, unique }),
    },
    status,
  };
}
