// Computes the counts and rates in the status of a TaskQueue, such as waiting, in-flight, scheduled and dead messages,
// from the latest depth reading.
import { defined } from '#core/base/defined.ts';
import type { TaskQueue, TaskQueueStatus } from '#core/resources/task-queue.ts';
import { rateText } from '#core/traffic/queue-flow.ts';
import { secondsTime } from '../../conditions/condition-list.ts';
import { separatedTasks } from '../../conditions/key-rules-kept.ts';
import { type DepthReading, inFlightOf } from '../../depths/depth-reading.ts';
import type { ShownFlow } from '../../depths/queue-flows.ts';
import type { CanvasHold } from '../../observed/canvas-holds.ts';

type Counted = Omit<TaskQueueStatus, 'observedGeneration' | 'conditions' | 'queueName' | 'connection' | 'movedFrom'>;

export interface QueueSeen {
  readonly reading: DepthReading | undefined;
  /** Messages held by workers that have no in-flight record in Redis. */
  readonly elsewhere: number;
  readonly hold?: CanvasHold | undefined;
  readonly flow: ShownFlow;
  /** Milliseconds since 1970. */
  readonly nowMs: number;
}

/** Returns the numeric fields of the status. Unknown values are omitted, never shown as zero. */
export function numbersOf({ spec }: TaskQueue, queueName: string, seen: QueueSeen): Counted {
  const { reading, flow, nowMs } = seen;
  const { handedOut, elsewhere } = outOfQueue(seen);
  const waiting = reading?.waiting.get(queueName);
  const held = reading?.held.get(queueName);
  if (reading === undefined || waiting === undefined || held === undefined) return {};
  const inFlight = inFlightOf(reading, queueName);
  const others = defined({
    inFlight: inFlight === undefined ? undefined : inFlight + elsewhere,
    scheduled: scheduledIn(reading, queueName),
    dead: countIn(reading.dead, queueName),
    workers: flow.workers,
    ...keyQueueCountsOf(reading, queueName, spec),
  });
  // The operator takes canvases itself and does not count them, so a canvas queue has no rates.
  const isCounted = spec.canvases === undefined && elsewhere === 0;
  return { waiting: waiting + handedOut, held, ...others, ...(isCounted ? movingOf(flow, nowMs) : {}) };
}

function keyQueueCountsOf({ lines }: DepthReading, queueName: string, { unique = [] }: TaskQueue['spec']): Counted {
  const depth = lines?.get(queueName);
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
function outOfQueue({ hold, elsewhere }: QueueSeen): { readonly handedOut: number; readonly elsewhere: number } {
  const handedOut = hold?.handedOut ?? 0;
  return { handedOut, elsewhere: Math.max(0, elsewhere - handedOut) };
}

/** The tasks for which Workflows keep a timer, plus the messages in the schedule. */
function scheduledIn({ scheduled, schedule }: DepthReading, queueName: string): number | undefined {
  const ofWorkflows = countIn(scheduled, queueName);
  return ofWorkflows === undefined ? undefined : ofWorkflows + (schedule?.counts.get(queueName) ?? 0);
}

/** A queue with a count of zero is absent from the map. */
function countIn(counts: ReadonlyMap<string, number> | undefined, queueName: string): number | undefined {
  return counts === undefined ? undefined : (counts.get(queueName) ?? 0);
}

function movingOf({ rates, takenRate, oldestWaitMs }: ShownFlow, nowMs: number): Counted {
  return {
    ...(rates === undefined ? {} : { rateIn: rateText(rates.in), rateOut: rateText(rates.out) }),
    ...(rates === undefined || takenRate === undefined ? {} : { rateTaken: rateText(takenRate) }),
    ...(oldestWaitMs === undefined ? {} : { oldestSince: secondsTime(nowMs - oldestWaitMs) }),
  };
}
