// Computes the counts and rates in the status of a TaskQueue, such as waiting, in-flight, scheduled and dead messages,
// from the latest depth reading.
import { defined } from '#core/base/defined.ts';
import type { TaskQueue, TaskQueueStatus } from '#core/resources/task-queue/task-queue.ts';
import { formatRate } from '#core/queues/traffic/queue-flow.ts';
import { formatConditionTime } from '../../conditions/condition-list.ts';
import { separatedTasks } from '../../conditions/keyed-queue-problems.ts';
import { type DepthReading, heldEtasIn, inFlightOf } from '../../maintenance/depths/depth-reading.ts';
import type { QueueFlowStats } from '../../maintenance/depths/queue-flows.ts';
import type { CanvasQueueLimitState } from '../../observed/canvas-queue-limits.ts';

type StatusCounts = Omit<
  TaskQueueStatus,
  'observedGeneration' | 'conditions' | 'queueName' | 'connection' | 'movedFrom'
>;

export interface QueueObservation {
  readonly reading: DepthReading | undefined;
  /** Messages held by workers that have no in-flight record in Redis. */
  readonly elsewhere: number;
  readonly hold?: CanvasQueueLimitState | undefined;
  readonly flow: QueueFlowStats;
  /** Milliseconds since 1970. */
  readonly nowMs: number;
}

/** Returns the numeric fields of the status. Unknown values are omitted, never shown as zero. */
export function statusCountsOf({ spec }: TaskQueue, queueName: string, observation: QueueObservation): StatusCounts {
  const { reading, flow, nowMs } = observation;
  const { handedOut, elsewhere } = deliveredCountsOf(observation);
  const waiting = reading?.waiting.get(queueName);
  const held = reading?.held.get(queueName);
  if (reading === undefined || waiting === undefined || held === undefined) return {};
  const inFlight = inFlightOf(reading, queueName);
  const others = defined({
    inFlight: inFlight === undefined ? undefined : inFlight + elsewhere,
    scheduled: scheduledIn(reading, queueName),
    scheduledInRabbitMQ: heldEtasIn(reading, queueName) || undefined,
    dead: countIn(reading.dead, queueName),
    workers: flow.workers,
    throttled: throttledIn(reading, queueName),
    ...keyQueueCountsOf(reading, queueName, spec),
  });
  // The operator takes canvases itself and does not count them, so a canvas queue has no rates.
  const hasRates = spec.canvases === undefined && elsewhere === 0;
  return { waiting: waiting + handedOut, held, ...others, ...(hasRates ? ratesOf(flow, nowMs) : {}) };
}

function throttledIn({ rules }: DepthReading, queueName: string): StatusCounts['throttled'] {
  const throttled = rules?.get(queueName)?.throttled;
  if (throttled === undefined) return undefined;
  const { error, sinceMs, pausedUntilMs } = throttled;
  const pausedUntil = pausedUntilMs === undefined ? undefined : formatConditionTime(pausedUntilMs);
  return { error, since: formatConditionTime(sinceMs), ...defined({ pausedUntil }) };
}

function keyQueueCountsOf(
  { keyQueues }: DepthReading,
  queueName: string,
  { unique = [] }: TaskQueue['spec'],
): StatusCounts {
  const depth = keyQueues?.get(queueName);
  if (depth === undefined) return {};
  const { parked, startable, merged, keyed, missingKey = 0 } = depth;
  const separated = separatedTasks(unique, depth);
  return {
    ...defined({ parked, startable, merged: unique.length > 0 ? merged : undefined }),
    // `keyed` grows with every message, which alone does not justify a status write.
    ...(missingKey > 0 ? defined({ missingKey, keyed }) : {}),
    ...(separated.length > 0 ? { separatedByHeader: separated } : {}),
  };
}

/** Canvases that RabbitMQ has delivered to the operator, but that have not started, still count as waiting. */
function deliveredCountsOf({ hold, elsewhere }: QueueObservation): {
  readonly handedOut: number;
  readonly elsewhere: number;
} {
  const handedOut = hold?.handedOut ?? 0;
  return { handedOut, elsewhere: Math.max(0, elsewhere - handedOut) };
}

/** The tasks for which Workflows keep a timer, plus the messages in the schedule and those that stay in RabbitMQ. */
function scheduledIn(reading: DepthReading, queueName: string): number | undefined {
  const { scheduled, schedule } = reading;
  const ofWorkflows = countIn(scheduled, queueName);
  return ofWorkflows === undefined
    ? undefined
    : ofWorkflows + (schedule?.counts.get(queueName) ?? 0) + heldEtasIn(reading, queueName);
}

/** A queue with a count of zero is absent from the map. */
function countIn(counts: ReadonlyMap<string, number> | undefined, queueName: string): number | undefined {
  return counts === undefined ? undefined : (counts.get(queueName) ?? 0);
}

function ratesOf({ rates, takenRate, oldestWaitMs }: QueueFlowStats, nowMs: number): StatusCounts {
  return {
    ...(rates === undefined ? {} : { rateIn: formatRate(rates.in), rateOut: formatRate(rates.out) }),
    ...(rates === undefined || takenRate === undefined ? {} : { rateTaken: formatRate(takenRate) }),
    ...(oldestWaitMs === undefined ? {} : { oldestSince: formatConditionTime(nowMs - oldestWaitMs) }),
  };
}
