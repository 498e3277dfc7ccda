// Writes the status of TaskQueues, and throttles the writes so that constantly changing depths and rates do not load
// the API server.
import { isSameJson } from '#core/base/same-json.ts';
import { defined } from '#core/base/defined.ts';
import type { TaskQueue, TaskQueueStatus } from '#core/resources/task-queue/task-queue.ts';
import { formatRate } from '#core/queues/traffic/queue-flow.ts';
import { keyOf } from '#io/kube/object.ts';
import { resources } from '#io/kube/resource.ts';
import type { Requeue } from '../../control/controller.ts';
import { StatusWriter } from '../../control/status-writer.ts';
import type { ControllerDeps } from '../controller-deps.ts';

/** Minimum interval between two writes of queue depths. They are for people, who do not need them more often. */
const MIN_WRITE_INTERVAL_MS = 2_000;
/** Minimum interval between writes in which only the rates or the oldest wait have changed. */
const RATE_WRITE_INTERVAL_MS = 60_000;
/** How long until the first rates are available. */
const FIRST_RATE_MS = 12_000;
const NO_RATE = formatRate(0);
const OLDEST_SINCE_TOLERANCE_MS = 2_000;

/**
 * Rates and the oldest wait change constantly. They are written together with other changes, when they first become
 * known, and otherwise at most once a minute.
 */
export class QueueStatusWriter {
  readonly #writer: StatusWriter<TaskQueue>;
  readonly #nowMs: () => number;
  readonly #writtenAtMs = new Map<string, number>();

  constructor({
    client,
    reflectors,
    timers,
    nowMs,
  }: Pick<ControllerDeps, 'client' | 'reflectors' | 'timers' | 'nowMs'>) {
    const parts = { client, resource: resources.taskQueues, reflector: reflectors.taskQueues, timers };
    this.#writer = new StatusWriter({ ...parts, quietMs: MIN_WRITE_INTERVAL_MS });
    this.#nowMs = nowMs;
  }

  /** Returns when to reconcile the queue again if nothing else happens. Throws what `StatusWriter.write` throws. */
  async write(queue: TaskQueue, observed: TaskQueueStatus): Promise<Requeue | undefined> {
    const { status: current = {} } = queue;
    const next = { ...observed, ...stableOldestSince(current, observed) };
    const waitMs = this.#waitMs(keyOf(queue), current, next);
    if (waitMs > 0) return { requeueAfterMs: waitMs };
    return (await this.#writer.write(queue, next)) ?? requeueForRates(next);
  }

  forget(key: string): void {
    this.#writer.forget(key);
    this.#writtenAtMs.delete(key);
  }

  /** How long to delay a status in which only the rates or the oldest wait have changed. */
  #waitMs(key: string, current: TaskQueueStatus, next: TaskQueueStatus): number {
    if (isSameStatus(current, next)) return 0;
    const nowMs = this.#nowMs();
    const waitMs = (this.#writtenAtMs.get(key) ?? -Infinity) + RATE_WRITE_INTERVAL_MS - nowMs;
    const isKnownNow = current.rateIn === undefined && next.rateIn !== undefined;
    if (waitMs > 0 && !isKnownNow && isSameStatus(withoutRates(current), withoutRates(next))) return waitMs;
    this.#writtenAtMs.set(key, nowMs);
    return 0;
  }
}

/** Rates keep changing while nothing happens, until they reach 0. */
function requeueForRates({ rateIn, rateOut }: TaskQueueStatus): Requeue | undefined {
  if (rateIn === undefined) return { requeueAfterMs: FIRST_RATE_MS };
  return rateIn === NO_RATE && rateOut === NO_RATE ? undefined : { requeueAfterMs: RATE_WRITE_INTERVAL_MS };
}

/** Keeps the current `oldestSince` if the new one differs only by measurement noise. */
function stableOldestSince(current: TaskQueueStatus, next: TaskQueueStatus): Pick<TaskQueueStatus, 'oldestSince'> {
  const [before, after] = [current, next].map(({ oldestSince }) => Date.parse(oldestSince ?? ''));
  const isSame = Math.abs((before ?? Number.NaN) - (after ?? Number.NaN)) <= OLDEST_SINCE_TOLERANCE_MS;
  return isSame ? defined({ oldestSince: current.oldestSince }) : {};
}

function withoutRates(status: TaskQueueStatus): TaskQueueStatus {
  const { oldestSince: _since, rateIn: _in, rateOut: _out, rateTaken: _taken, ...others } = status;
  return others;
}

function isSameStatus(one: TaskQueueStatus, other: TaskQueueStatus): boolean {
  return isSameJson(one, other);
}
