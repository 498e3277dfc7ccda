// Decides what the worker does with a message that it has taken from the broker: run it, wait for its eta or rate
// limit, end it without running (revoked, expired, a duplicate, or one that killed workers), pass it on to workers that
// know the task, or dead-letter it.
import { msOf } from '#core/base/iso-date.ts';
import { latestAttemptEventIdOf } from '#core/base/task-id.ts';
import { carrierTask } from '#core/celery/carrier.ts';
import type { DecodeError } from '#core/celery/decode-error.ts';
import { lossesOf, MAX_DEATHS } from '#core/celery/headers/redelivery.ts';
import { stepIdOf } from '#core/celery/headers/step-id-header.ts';
import { maxDeathsHeader, onLostHeader, type TaskMessage } from '#core/celery/task-message.ts';
import { mappedTask } from '#core/celery/map-call.ts';
import { unknownSinceMs } from '#core/celery/headers/unknown-since.ts';
import { mergedEndOf } from '#core/tasks/execution/merged-outcome.ts';
import type { Outcome } from '#core/tasks/execution/outcome.ts';
import type { TaskAvailability } from '#core/queues/routing/task-availability.ts';
import type { Delivery } from '#io/brokers/broker.ts';
import { isMap } from '../../tasks/calls/run-map.ts';
import { accumulate, accumulateTask } from '../accumulate.ts';
import type { TaskInfos } from '../runners/call-runner.ts';
import { decodeMessage } from './decode-message.ts';
import type { RateLimits } from './rate-limits.ts';
import { withTaskDefaults } from '../task-defaults.ts';

/**
 * How long a message waits for workers that know its task. It equals the default progress deadline of a Deployment's
 * rollout.
 */
const MAX_UNKNOWN_TASK_MS = 10 * 60_000;

/** What to do with a claimed message. */
export type TriageDecision =
  | { readonly todo: 'Run'; readonly message: TaskMessage }
  | { readonly todo: 'Wait'; readonly message: TaskMessage; readonly delayMs: number; readonly limitedTask?: string }
  | { readonly todo: 'Carry'; readonly message: TaskMessage }
  /**
   * The message has an outcome without its task being run. With `mergedInto` it is the outcome of that primary call.
   */
  | { readonly todo: 'End'; readonly message: TaskMessage; readonly outcome: Outcome; readonly mergedInto?: string }
  /** The message is requeued, for workers that know its task. */
  | { readonly todo: 'PassOn'; readonly message: TaskMessage }
  | { readonly todo: 'Bury'; readonly error: DecodeError };

export interface TriageContext {
  readonly tasks: Pick<TaskInfos, 'has' | 'get'>;
  readonly isRevoked: (id: string) => boolean;
  readonly nowMs: number;
  /** How far `nowMs` is ahead of cluster time. Default: 0. */
  readonly clockOffsetMs?: (() => number) | undefined;
  /**
   * Whether other workers may know a task that this worker does not know. Undefined while that is not clear yet.
   * Default: `Nowhere`.
   */
  readonly placeOf?: ((task: string) => TaskAvailability | undefined) | undefined;
  /** Whether the message has to wait for a rate limit. Default: it never does. */
  readonly limitOf?: RateLimits['waitOf'];
}

/** The first condition that is true decides. */
export function triageMessage(
  delivery: Pick<Delivery, 'text' | 'queue' | 'isWithdrawn'>,
  context: TriageContext,
): TriageDecision {
  const decoded = decodeMessage(delivery.text);
  if (!decoded.ok) return { todo: 'Bury', error: decoded.error };
  // Retries and successors are sent to the queue that the routing key names, and an exchange's key may name none.
  const routed =
    decoded.value.routingKey === delivery.queue ? decoded.value : { ...decoded.value, routingKey: delivery.queue };
  const message = withTaskDefaults(routed, context.tasks.get(routed.task));
  const merged = mergedEndOf(message);
  // A duplicate has run no code, so it can neither have been interrupted nor have killed a worker.
  const lost = merged === undefined ? lostBefore(message) : undefined;
  if (lost !== undefined) return { todo: 'End', message, outcome: lost };
  if (delivery.isWithdrawn === true || context.isRevoked(message.id)) {
    return { todo: 'End', message, outcome: { kind: 'Revoked', reason: 'revoked' } };
  }
  return merged === undefined ? triageByTime(message, context) : { todo: 'End', message, ...merged };
}

function triageByTime(message: TaskMessage, context: TriageContext): TriageDecision {
  const { nowMs } = context;
  if (message.expires !== null && msOf(message.expires) <= expiryNowMs(message, context)) {
    return { todo: 'End', message, outcome: { kind: 'Revoked', reason: 'expired' } };
  }
  const delayMs = message.eta === null ? 0 : msOf(message.eta) - nowMs;
  if (delayMs > 0) return { todo: 'Wait', message, delayMs };
  return triageDue(message, context);
}

/** A step expires by the earlier of the worker's clock and cluster time, because either may have dated its message. */
export function expiryNowMs(
  message: TaskMessage,
  { nowMs, clockOffsetMs }: Pick<TriageContext, 'nowMs' | 'clockOffsetMs'>,
): number {
  const isStep = latestAttemptEventIdOf(stepIdOf(message)) !== undefined;
  return isStep ? nowMs - Math.max(0, clockOffsetMs?.() ?? 0) : nowMs;
}

/**
 * The outcome of a task that must not run again because of what happened to it in other workers. Undefined if it may
 * run.
 */
function lostBefore(message: TaskMessage): Outcome | undefined {
  const { wasInterrupted, deaths } = lossesOf(message);
  if (wasInterrupted && message.headers.has(onLostHeader)) {
    return {
      kind: 'Lost',
      forbiddenBy: 'onLost',
      message: 'the worker that had it before was lost, and retry.onLost is Fail',
    };
  }
  const isTriedElsewhere = message.headers.has(maxDeathsHeader);
  const maxDeaths = isTriedElsewhere ? Number(message.headers.get(maxDeathsHeader)) : MAX_DEATHS;
  return deaths >= maxDeaths ? { kind: 'Poisonous', deaths, isTriedElsewhere } : undefined;
}

function triageDue(message: TaskMessage, context: TriageContext): TriageDecision {
  const { task } = message;
  if (task === carrierTask) return { todo: 'Carry', message };
  if (task === accumulateTask) return { todo: 'End', message, outcome: accumulate(message) };
  const called = isMap(task) ? mappedTask(message.kwargsText) : task;
  if (called === undefined || context.tasks.has(called)) {
    const limit = context.limitOf?.(message);
    return limit === undefined ? { todo: 'Run', message } : { todo: 'Wait', message, ...limit };
  }
  return triageUnknownTask(message, called, context);
}

/**
 * Decides about a task that this worker does not know. During a rollout, newer workers may know it, so the message goes
 * back to its queue. If no worker can know it, for example because the name is misspelt, the task fails.
 */
function triageUnknownTask(message: TaskMessage, called: string, { nowMs, placeOf }: TriageContext): TriageDecision {
  const forMs = nowMs - (unknownSinceMs(message) ?? nowMs);
  const availability = forMs > MAX_UNKNOWN_TASK_MS ? 'Nowhere' : (placeOf ?? nowhere)(called);
  if (availability === undefined) return { todo: 'Wait', message, delayMs: Math.min(Math.max(forMs / 8, 250), 2_000) };
  if (availability === 'Elsewhere') return { todo: 'PassOn', message };
  // A map runs anyway: it fails by itself, with an error that names the unknown task.
  return called === message.task
    ? { todo: 'End', message, outcome: { kind: 'NotRegistered' } }
    : { todo: 'Run', message };
}

function nowhere(): TaskAvailability {
  return 'Nowhere';
}
