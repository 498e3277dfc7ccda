// Reports the calls of a queue with `throttle` to `report-call.lua`, which decides whether an API has refused one, and
// returns a refused call to its queue. `consuming/throttle.py` does the same for Celery workers.
import { isoOf } from '#core/base/iso-date.ts';
import { withEta } from '#core/celery/headers/redelivery.ts';
import { onLostHeader } from '#core/celery/task-message.ts';
import type { Outcome, Refusal } from '#core/tasks/execution/outcome.ts';
import type { Delivery } from '#io/brokers/broker.ts';
import type { TaskCall } from '../tasks/calls/call.ts';
import { requeue } from './intake/requeue-unstarted.ts';
import { tryUntilStored, type RetryPorts } from './try-until-stored.ts';
import type { WorkerPorts } from './worker-ports.ts';

export type ThrottlePorts = Pick<WorkerPorts, 'nowMs'> &
  RetryPorts & { readonly consumer: Pick<WorkerPorts['consumer'], 'throttle'> };

/** One call, or the calls that ran as one batch. */
export interface EndedCalls {
  readonly queue: string;
  readonly calls: readonly TaskCall[];
  readonly beganMs: number;
}

/** Undefined unless the outcome may be a refusal. It then resolves to the outcome that the calls have. */
export function reportToThrottle(
  { queue, calls, beganMs }: EndedCalls,
  outcome: Outcome,
  ports: ThrottlePorts,
): Promise<Outcome> | undefined {
  const { throttle } = ports.consumer;
  if (throttle?.queues.has(queue) !== true) return undefined;
  const requests = calls.map(({ request }) => request);
  const report = () => ({
    queue,
    task: requests[0]?.task ?? '',
    calls: requests.map(({ id, retries }) => `${id}.${retries}`.toWellFormed()),
    elapsedMs: Math.round(ports.nowMs() - beganMs),
    mayReturn: !requests.some(({ headers }) => onLostHeader in headers),
  });
  // A success that goes unreported only delays the next starts.
  if (outcome.kind === 'Succeeded') throttle.report(report()).catch(() => undefined);
  if (!('exception' in outcome)) return undefined;
  const { type, bases = [], status, retryAfterMs } = outcome.exception;
  const error = { classes: [type, ...bases].map((name) => name.toWellFormed()), status, retryAfterMs };
  return tryUntilStored(ports, () => throttle.report({ ...report(), error })).then((delayMs) =>
    delayMs === undefined ? outcome : { kind: 'Requeued', refusal: { type, delayMs } },
  );
}

/** Returns the message to the front of its queue. One that must wait alone gets an eta. */
export function returnRefused({ tag, queue, text }: Delivery, { delayMs }: Refusal, ports: WorkerPorts): Promise<void> {
  return requeue([{ tag, queue, text: delayMs > 0 ? withEta(text, isoOf(ports.nowMs() + delayMs)) : text }], ports);
}
