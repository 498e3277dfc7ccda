// Applies the product's own worker rules (`triageMessage`, `settle`) in a simulated worker: whether a message is run,
// failed, delayed or passed on, and what is reported or published after its task ends.
import { defined } from '#core/base/defined.ts';
import type { JsonText } from '#core/base/json-text.ts';
import { uniqueHeader } from '#core/celery/headers/merged-call.ts';
import { decodeString } from '#core/celery/signature.ts';
import { encodeMergedOutcome } from '#core/tasks/execution/merged-outcome.ts';
import { encodeTaskMessage } from '#core/celery/encode-task-message.ts';
import { decodeTaskMessage } from '#core/celery/decode-task-message.ts';
import { markUnknownTask } from '#core/celery/headers/unknown-since.ts';
import type { TaskMessage } from '#core/celery/task-message.ts';
import { settle, celeryError } from '#core/tasks/execution/settle.ts';
import type { Delivery, Publication } from '#io/brokers/broker.ts';
import {
  expiryNowMs,
  triageMessage,
  type TriageDecision,
  type TriageContext,
} from '#worker/runtime/intake/triage-message.ts';
import type { Actor } from '../kernel/actor.ts';
import type { Timeline } from '../kernel/timeline.ts';
import type { TaskOutcome, StoredOutcome } from './run-message.ts';

/** A message that a worker has accepted. */
export interface AcceptedMessage {
  readonly message: TaskMessage;
  /**
   * The outcome of a task that ends without running: it is a merged duplicate, it killed too many workers, or no worker
   * knows it.
   */
  readonly given?: TaskOutcome;
  /** Whether it fails because no worker knows its task. */
  readonly isRefused?: boolean;
  readonly isMerged?: boolean;
}

/** What a worker does with a message that it has claimed. */
export type IntakeDecision =
  | AcceptedMessage
  /** It is not yet known whether other workers have the task. Check again after this time. */
  | { readonly waitMs: number }
  /** Other workers may know the task. This text goes to the back of its queue. */
  | { readonly passedOn: string };

export interface WorkerTriageContext extends Pick<TriageContext, 'placeOf'> {
  /** Whether it is an unmodified Celery worker, which counts no deaths and passes no messages on. */
  readonly isCelery: boolean;
  readonly nowMs: number;
  readonly knows: (task: string) => boolean;
}

/** Decides what to do with a message, by the rules of Arpeggio's worker. */
export function triageDelivery(
  delivery: Delivery,
  { isCelery, nowMs, knows, placeOf }: WorkerTriageContext,
): IntakeDecision {
  if (isCelery) {
    const decoded = decodeTaskMessage(delivery.text);
    if (!decoded.ok) throw new Error(`a message that no worker can read: ${decoded.error.message}`);
    return { message: decoded.value };
  }
  const tasks = { has: knows, get: () => undefined };
  const received = triageMessage(delivery, { tasks, isRevoked: () => false, nowMs, ...defined({ placeOf }) });
  if (received.todo === 'Bury') throw new Error(`a message that no worker can read: ${received.error.message}`);
  if (received.todo === 'Wait' && received.message.eta === null) return { waitMs: received.delayMs };
  if (received.todo === 'PassOn') return { passedOn: markUnknownTask(delivery.text, nowMs) };
  return acceptedMessageOf(received, nowMs);
}

/** Judges `expires` as a worker does that has measured the offset of its clock. */
export function hasExpired(message: TaskMessage, timeline: Timeline, { name }: Actor): boolean {
  const clock = { nowMs: timeline.wallMsOf(name), clockOffsetMs: () => timeline.offsetOf(name) };
  return message.expires !== null && expiryNowMs(message, clock) > Date.parse(message.expires);
}

function acceptedMessageOf(received: Exclude<TriageDecision, { todo: 'Bury' }>, nowMs: number): AcceptedMessage {
  const { message } = received;
  if (received.todo !== 'End') return { message };
  if (received.mergedInto !== undefined) return { message, given: endOf(received, nowMs), isMerged: true };
  const isRefused = received.outcome.kind === 'NotRegistered';
  if (!isRefused && received.outcome.kind !== 'Poisonous') return { message };
  const { ended } = settle(message, received.outcome, contextAt(nowMs));
  return ended === undefined ? { message } : { message, given: { end: 'Fails', text: ended.resultText }, isRefused };
}

function endOf({ message, outcome }: TriageDecision & { todo: 'End' }, nowMs: number): TaskOutcome {
  if (outcome.kind === 'Succeeded') return { end: 'Succeeds', text: outcome.resultText };
  if (outcome.kind !== 'Failed') throw new Error(`no simulated survivor ends as ${outcome.kind}`);
  return { end: 'Fails', text: settle(message, outcome, contextAt(nowMs)).ended?.resultText ?? '' };
}

/** What a worker reports to a keyed queue about a deduplicated call, before it stores the result. */
export interface PrimaryCallReport {
  readonly header: string;
  readonly outcome: string | undefined;
}

/** Undefined unless the task is a primary call that has ended and will not be retried. */
export function primaryCallReportOf(
  { id, headers }: TaskMessage,
  { status, text }: StoredOutcome,
): PrimaryCallReport | undefined {
  const header = decodeString(headers.get(uniqueHeader));
  if (header === undefined || status === 'RETRY') return undefined;
  if (status !== 'SUCCESS' && status !== 'FAILURE') return { header, outcome: undefined };
  return { header, outcome: encodeMergedOutcome({ into: id, status, resultText: text as JsonText, traceback: null }) };
}

/** The message with which a task retries itself immediately. */
export function retryPublications(message: TaskMessage, nowMs: number): readonly Publication[] {
  const outcome = { kind: 'Retried', afterSeconds: 0, maxRetries: null, isBare: false } as const;
  const { publish } = settle(message, { ...outcome, ...celeryError('Reject') }, contextAt(nowMs));
  return publish.map((draft) => ({
    queue: draft.queue,
    priority: draft.priority ?? 0,
    text: encodeTaskMessage(draft),
  }));
}

function contextAt(nowMs: number) {
  return { nowMs, newId: () => 'again', arityOf: () => undefined, origin: 'worker@simulation' };
}
