// Implements `kubectl arpeggio why` for a TaskQueue: explains why its tasks wait, or says that none does, and lists the
// problems of the queue and its connection.
import type { TaskQueueReason } from '#core/resources/reasons.ts';
import { withBacklogWait } from './backlog-wait.ts';
import { canvasBound } from './canvas-bound.ts';
import { blockersIn, causeIn, faultsBehind } from './cause.ts';
import { describeCommand, doctorCommand } from './commands.ts';
import { leftBehind, valueStoreTrouble } from './queue-trouble.ts';
import { connectionRoot, troubleOf } from './root.ts';
import { together, warningsOf, worstOf } from './together.ts';
import { ignoreHeaderCommand, missingKeyWarning } from './why-keys.ts';
import { behind, conditionOf, counted, tasksWait, waitingIn } from './why.ts';
import type { Cause, CauseName, QueueSeen, Surroundings, Trouble, Why } from './why.ts';

const troubleByThemselves: ReadonlySet<CauseName> = new Set(['ConnectionNotReady', 'QueuePaused', 'PoolBroken']);

/** The most serious cause comes first. */
export function whyQueue(queue: QueueSeen, around: Surroundings = {}): Why {
  const troubles = queueTroubles(queue, around);
  const faults = (waitingIn(queue) ?? 0) > 0 ? faultsBehind(queue, around) : [];
  return together([worstOf(troubles) ?? untroubled(queue, around), ...faults, ...warningsOf(troubles)]);
}

function untroubled(queue: QueueSeen, around: Surroundings): Why {
  const { metadata } = queue;
  if (queue.status?.conditions === undefined)
    return {
      sentence: `the operator has not looked at TaskQueue ${metadata.name} yet`,
      command: doctorCommand(metadata),
    };
  const waiting = waitingIn(queue);
  if (waiting === undefined) return { sentence: `it is not known yet what waits in TaskQueue ${metadata.name}` };
  return waiting === 0 ? describeEmptyQueue(queue) : withBacklogWait(behind(tasksWait(waiting), causeIn(queue, around)), queue);
}

/** Returns all problems that need a person. A deliberately stopped pool counts only while tasks wait for it. */
export function queueTroubles(queue: QueueSeen, around: Surroundings = {}): readonly Trouble[] {
  const waiting = waitingIn(queue) ?? 0;
  const blockers = blockersIn(queue, around).filter(({ cause }) => waiting > 0 || troubleByThemselves.has(cause));
  const blocked = blockers.map(({ root, ...cause }, at) => {
    const isCounted = at === 0 && waiting > 0 && cause.cause !== 'ConnectionNotReady';
    return troubleOf(isCounted ? behind(tasksWait(waiting), cause) : cause, root ?? rootOf(cause, queue));
  });
  const own = [leftBehind(queue), valueStoreTrouble(queue)].flatMap((cause) =>
    cause === undefined ? [] : [troubleOf(cause, rootOf(cause, queue))],
  );
  const named = [...blocked, ...own, ...heldCanvases(queue)];
  return [...named, ...shownTrouble(queue, named), ...lowMemory(queue), ...lostMessages(queue), ...missingKeys(queue)];
}

/** Returns the root cause key, which a cause in this queue shares with the same cause in other queues. */
export function rootOf({ cause, sentence, root }: Cause, { spec }: QueueSeen): string {
  if (cause === 'ConnectionNotReady') return connectionRoot(spec.connection);
  return cause === 'ValueStoreUnavailable' ? `values of ${connectionRoot(spec.connection)}` : (root ?? sentence);
}

/** Reaching `maxRunning` is only a warning: its author wants canvases to wait, but should still learn that they do. */
function heldCanvases(queue: QueueSeen): readonly Trouble[] {
  const bound = canvasBound(queue);
  if (bound === undefined) return [];
  return [bound.cause === 'MaxRunning' ? { ...troubleOf(bound), level: 'Warning' } : troubleOf(bound)];
}

const warnings: ReadonlySet<string | undefined> = new Set<TaskQueueReason>([
  'RedisMayEvict',
  'QueueArgumentsDiffer',
  'KeyRulesNotKept',
  'KeyNotFound',
  'WorkersIgnoreHeaders',
  'HeaderPreventsMerging',
]);
const badThoughReady: ReadonlySet<string> = new Set<TaskQueueReason>(['KeysEvicted', 'WorkerPoolStuck']);
const ofRedis: ReadonlySet<string | undefined> = new Set<TaskQueueReason>(['RedisMayEvict', 'KeysEvicted']);

/**
 * Returns what the condition Ready reports beyond the known troubles. The pools give more detail if they can be read.
 */
function shownTrouble(queue: QueueSeen, named: readonly Trouble[]): readonly Trouble[] {
  const { metadata } = queue;
  const { status, reason = '', message = '' } = conditionOf(queue, 'Ready') ?? {};
  const why = { sentence: `TaskQueue ${metadata.name}: ${message}`, command: commandFor(reason, queue) };
  const isNamed = named.some(
    (each) => each.why.sentence === why.sentence || (reason === 'WorkerPoolStuck' && each.why.cause !== undefined),
  );
  const isBad = status === 'False' || badThoughReady.has(reason);
  if (isNamed || !(isBad || warnings.has(reason))) return [];
  const trouble = troubleOf(why, rootShown(queue, reason, message));
  return [isBad ? trouble : { ...trouble, level: 'Warning' }];
}

function commandFor(reason: string, queue: QueueSeen): string {
  const patch = reason === 'HeaderPreventsMerging' ? ignoreHeaderCommand(queue) : undefined;
  return patch ?? describeCommand('taskqueues', queue.metadata);
}

function rootShown({ spec }: QueueSeen, reason: string, message: string): string | undefined {
  if (ofRedis.has(reason)) return `memory of ${connectionRoot(spec.connection)}`;
  return /WorkerPool \S+ cannot run .*/s.exec(message)?.[0];
}

function lowMemory(queue: QueueSeen): readonly Trouble[] {
  const memory = conditionOf(queue, 'RedisMemoryAvailable');
  if (memory?.status !== 'False') return [];
  const root = connectionRoot(queue.spec.connection);
  const why = { sentence: `${root}: ${memory.message}`, command: describeCommand('taskqueues', queue.metadata) };
  if (memory.reason === 'RedisFull') return [troubleOf({ ...why, cause: 'RedisFull' }, root)];
  return [{ ...troubleOf({ ...why, cause: 'RedisNearlyFull' }, `memory usage of ${root}`), level: 'Warning' }];
}

function missingKeys(queue: QueueSeen): readonly Trouble[] {
  const why = missingKeyWarning(queue);
  return why === undefined ? [] : [{ ...troubleOf(why), level: 'Warning' }];
}

function lostMessages(queue: QueueSeen): readonly Trouble[] {
  const { metadata } = queue;
  const kept = conditionOf(queue, 'MessagesKept');
  if (kept?.status !== 'False') return [];
  const sentence = `TaskQueue ${metadata.name} may lose tasks: ${kept.message}`;
  return [troubleOf({ sentence, command: describeCommand('taskqueues', metadata) })];
}

function describeEmptyQueue({ metadata, status = {} }: QueueSeen): Why {
  const { inFlight = 0, scheduled = 0, dead = 0 } = status;
  const parts = [
    `nothing waits in TaskQueue ${metadata.name}`,
    ...(inFlight === 0 ? [] : [`${counted(inFlight, 'task')} at work`]),
    ...(scheduled === 0 ? [] : [`${scheduled} for later`]),
    ...(dead === 0 ? [] : [counted(dead, 'dead letter')]),
  ];
  const command = dead === 0 ? {} : { command: `kubectl arpeggio dead list ${metadata.name} -n ${metadata.namespace}` };
  return { sentence: parts.join('; '), ...command };
}
