// Implements `kubectl arpeggio why` for a TaskQueue: explains why its tasks wait, or says that none does, and lists the
// problems of the queue and its connection.
import type { MessagesKeptReason, TaskQueueReason } from '#core/resources/reasons.ts';
import { findCause } from '../status-causes.ts';
import { secondsToDrain } from '#core/queues/contents/waiting/expected-wait.ts';
import { waitText } from '#core/queues/contents/waiting/waiting-messages.ts';
import { explainBacklog } from '../backlog/explain-backlog.ts';
import { shortTtlTroubles } from '../pools/expired-tasks.ts';
import { canvasLimitCause } from './canvas-limit.ts';
import { leavingTroubles } from './leaving.ts';
import { constraintOf, queueBlockersOf, queueCauseOf, poolFaultsOfQueue } from './queue-cause.ts';
import { throttleCause } from './queue-limits.ts';
import { describeCommand, doctorCommand } from '../suggested-commands.ts';
import { clientLimitCause, leftBehindCause, valueStoreProblem } from './queue-trouble.ts';
import { reportedOutageOf } from './unavailable-queue.ts';
import { connectionRoot, troubleOf } from '../doctor/root-cause.ts';
import { combineWhys, warningsOf, combineSeriousTroubles } from '../combine-explanations.ts';
import { isStale, unknownWithoutOperator } from '../stale-status.ts';
import { ignoreHeaderCommand, missingKeyWarning } from './why-keys.ts';
import { withCause, conditionOf, pluralize, tasksWait, waitingIn, isBlockingCause } from '../why.ts';
import type { Cause, CauseName, ObservedQueue, WhyContext, Trouble, Why } from '../why.ts';

const causesEvenWhenEmpty: ReadonlySet<CauseName> = new Set([
  'ConnectionNotReady',
  'QueuePaused',
  'QueueCancelled',
  'PoolBroken',
]);

/** The most serious cause comes first. */
export function whyQueue(queue: ObservedQueue, context: WhyContext = {}): Why {
  const troubles = queueTroubles(queue, context);
  const faults = (waitingIn(queue) ?? 0) > 0 ? poolFaultsOfQueue(queue, context) : [];
  return combineWhys([
    combineSeriousTroubles(troubles) ?? describeHealthyQueue(queue, context),
    ...faults,
    ...warningsOf(troubles),
  ]);
}

function describeHealthyQueue(queue: ObservedQueue, context: WhyContext): Why {
  const { metadata } = queue;
  if (queue.status?.conditions === undefined)
    return {
      sentence: `the operator has not reconciled TaskQueue ${metadata.name} yet`,
      command: doctorCommand(metadata),
    };
  if (isStale(metadata, context)) return unknownWithoutOperator(`how many tasks wait in TaskQueue ${metadata.name}`);
  const waiting = waitingIn(queue);
  if (waiting === undefined)
    return { sentence: `the number of waiting tasks in TaskQueue ${metadata.name} is not known yet` };
  return waiting === 0
    ? describeEmptyQueue(queue)
    : withBacklogWait(withCause(tasksWait(waiting), queueCauseOf(queue, context)), queue);
}

/** Returns all problems that need a person. A deliberately stopped pool counts only while tasks wait for it. */
export function queueTroubles(queue: ObservedQueue, context: WhyContext = {}): readonly Trouble[] {
  const waiting = waitingIn(queue) ?? 0;
  const blockers = queueBlockersOf(queue, context).filter(({ cause }) => waiting > 0 || causesEvenWhenEmpty.has(cause));
  const blocked = blockers.map(({ root, ...cause }, at) => {
    const isCounted = at === 0 && waiting > 0 && cause.cause !== 'ConnectionNotReady';
    return troubleOf(isCounted ? withCause(tasksWait(waiting), cause) : cause, root ?? rootCauseOf(cause, queue));
  });
  const own = [clientLimitCause(queue), leftBehindCause(queue)].flatMap((cause) =>
    cause === undefined ? [] : [troubleOf(cause, rootCauseOf(cause, queue))],
  );
  const named = [...blocked, ...own, ...valueStoreTroubles(queue), ...heldCanvases(queue)];
  return [
    ...named,
    ...diagnosedTroubles(queue, context),
    ...readyConditionTrouble(queue, named),
    ...lowMemory(queue),
    ...lostMessages(queue),
    ...shortTtlTroubles(queue, context),
    ...missingKeys(queue),
    ...leavingTroubles(queue),
  ];
}

/** Returns what the operator has found in the attempts. A finding is only a warning unless tasks wait because of it. */
export function diagnosedTroubles(queue: ObservedQueue, context: WhyContext): readonly Trouble[] {
  if (queue.status?.diagnoses === undefined) return [];
  const { culprits, notes, main } = explainBacklog(queue, constraintOf(queue, context));
  const fact = tasksWait(waitingIn(queue) ?? 0);
  // A backlog that is only too new to judge is no finding.
  const isUnexplained =
    main.cause === 'Undetermined' &&
    queue.status.diagnoses.some(({ cause, percentOfPool }) => cause === 'Undetermined' && percentOfPool !== undefined);
  return [
    ...(isUnexplained ? [{ ...troubleOf(withCause(fact, main)), level: 'Warning' } as const] : []),
    ...culprits.map(({ root, ...cause }, at) => troubleOf(at === 0 ? withCause(fact, cause) : cause, root)),
    ...notes.map(({ root, ...cause }): Trouble => ({ ...troubleOf(cause, root), level: 'Warning' })),
  ];
}

/** Returns the root cause key, which a cause in this queue shares with the same cause in other queues. */
export function rootCauseOf({ cause, sentence, root }: Cause, queue: ObservedQueue): string {
  const { spec } = queue;
  if (cause === 'ConnectionNotReady') return reportedOutageOf(queue) ?? connectionRoot(spec.connection);
  return cause === 'ValueStoreUnavailable' ? `values of ${connectionRoot(spec.connection)}` : (root ?? sentence);
}

/** It is not known whether the steps of a queue without `largeValues` use the store. */
function valueStoreTroubles(queue: ObservedQueue): readonly Trouble[] {
  const cause = valueStoreProblem(queue);
  if (cause === undefined) return [];
  const trouble = troubleOf(cause, rootCauseOf(cause, queue));
  return [queue.spec.largeValues === undefined ? { ...trouble, level: 'Warning' } : trouble];
}

/** Reaching `maxRunning` is only a warning: its author wants canvases to wait, but should still learn that they do. */
function heldCanvases(queue: ObservedQueue): readonly Trouble[] {
  const limit = canvasLimitCause(queue);
  if (limit === undefined) return [];
  return [limit.cause === 'MaxRunning' ? { ...troubleOf(limit), level: 'Warning' } : troubleOf(limit)];
}

const warnings: ReadonlySet<string | undefined> = new Set<TaskQueueReason>([
  'RedisMayEvict',
  'KeysOverlap',
  'TasksLeftBehind',
  'QueueArgumentsDiffer',
  'BindingsMissing',
  'BindingRefused',
  'KeyRulesNotKept',
  'KeyNotFound',
  'HeaderPreventsMerging',
]);
const badThoughReady: ReadonlySet<string> = new Set<TaskQueueReason>(['KeysEvicted', 'WorkerPoolStuck']);
const ofRedis: ReadonlySet<string | undefined> = new Set<TaskQueueReason>(['RedisMayEvict', 'KeysEvicted']);

/**
 * Returns what the condition Ready reports beyond the known troubles. The pools give more detail if they can be read.
 */
function readyConditionTrouble(queue: ObservedQueue, named: readonly Trouble[]): readonly Trouble[] {
  const { metadata } = queue;
  const { status, reason = '', message = '' } = conditionOf(queue, 'Ready') ?? {};
  const why = { sentence: `TaskQueue ${metadata.name}: ${message}`, command: commandFor(reason, queue) };
  const isNamed = named.some(
    (each) =>
      each.why.sentence === why.sentence ||
      each.why.cause === reason ||
      (reason === 'WorkerPoolStuck' && each.why.cause !== undefined),
  );
  const isBad = status === 'False' || badThoughReady.has(reason);
  if (isNamed || !(isBad || warnings.has(reason))) return [];
  const trouble = troubleOf(why, rootCauseOfCondition(queue, reason));
  return [isBad ? trouble : { ...trouble, level: 'Warning' }];
}

function commandFor(reason: string, queue: ObservedQueue): string {
  const patch = reason === 'HeaderPreventsMerging' ? ignoreHeaderCommand(queue) : undefined;
  return patch ?? describeCommand('taskqueues', queue.metadata);
}

function rootCauseOfCondition(queue: ObservedQueue, reason: string): string | undefined {
  if (ofRedis.has(reason)) return `memory of ${connectionRoot(queue.spec.connection)}`;
  return findCause(conditionOf(queue, 'Ready'), 'PoolBroken')?.detail;
}

function lowMemory(queue: ObservedQueue): readonly Trouble[] {
  const memory = conditionOf(queue, 'RedisMemoryAvailable');
  if (memory?.status !== 'False') return [];
  const root = connectionRoot(queue.spec.connection);
  const why = { sentence: `${root}: ${memory.message}`, command: describeCommand('taskqueues', queue.metadata) };
  if (memory.reason === 'RedisFull') return [troubleOf({ ...why, cause: 'RedisFull' }, root)];
  return [{ ...troubleOf({ ...why, cause: 'RedisNearlyFull' }, `memory usage of ${root}`), level: 'Warning' }];
}

function missingKeys(queue: ObservedQueue): readonly Trouble[] {
  const why = missingKeyWarning(queue);
  return why === undefined ? [] : [{ ...troubleOf(why), level: 'Warning' }];
}

/** Somebody has configured these limits, and it is not known whether a message has ever reached one. */
const limitsOfBroker: ReadonlySet<string> = new Set<MessagesKeptReason>([
  'OldestDropped',
  'MessagesExpire',
  'QueueExpires',
  'LowDeliveryLimit',
]);

function lostMessages(queue: ObservedQueue): readonly Trouble[] {
  const { metadata } = queue;
  const kept = conditionOf(queue, 'MessagesKept');
  if (kept?.status !== 'False') return [];
  const sentence = `TaskQueue ${metadata.name} may lose tasks: ${kept.message}`;
  const trouble = troubleOf({ sentence, command: describeCommand('taskqueues', metadata) });
  return [limitsOfBroker.has(kept.reason) ? { ...trouble, level: 'Warning' } : trouble];
}

function describeEmptyQueue(queue: ObservedQueue): Why {
  const { metadata, status = {} } = queue;
  const { inFlight = 0, scheduled = 0, dead = 0 } = status;
  const parts = [
    `no tasks are waiting in TaskQueue ${metadata.name}`,
    ...(inFlight === 0 ? [] : [`${pluralize(inFlight, 'task')} in flight`]),
    ...(scheduled === 0 ? [] : [`${scheduled} scheduled for later`]),
    ...(dead === 0 ? [] : [pluralize(dead, 'dead letter')]),
    ...[throttleCause(queue)].flatMap((cause) => cause?.fact ?? []),
  ];
  const command = dead === 0 ? {} : { command: `kubectl arpeggio dead list ${metadata.name} -n ${metadata.namespace}` };
  return { sentence: parts.join('; '), ...command };
}

/** Appends an estimate of when the queue's last waiting task will start, if workers are taking tasks from it. */
export function withBacklogWait(why: Why, queue: ObservedQueue): Why {
  // Under per-key limits there is no estimate, because each key advances at its own rate.
  const isOpenEnded = isBlockingCause(why) || why.cause === 'KeyLimit' || why.cause === 'EqualCall';
  const seconds = isOpenEnded ? undefined : secondsToDrain(waitingIn(queue) ?? 0, queue);
  return seconds === undefined
    ? why
    : { ...why, sentence: `${why.sentence}; the last waiting task starts in ${waitText(seconds)}` };
}
