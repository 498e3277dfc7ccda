// Computes the `Ready` condition of a TaskQueue. Problems that stop its tasks make it `False`. Warnings, such as a
// missing WorkerPool, leave it `True` and change the reason and message.
import type { TaskQueueReason } from '#core/resources/reasons.ts';
import type { RouteConflict } from '#core/queues/routing/route-conflicts.ts';
import { queueOutageText, type QueueOutage } from '#core/reports/why/queues/unavailable-queue.ts';
import type { Verdict } from './condition-list.ts';
import type { KeyRulesProblem } from './keyed-queue-problems.ts';

/** The facts that decide whether a TaskQueue can be used. */
export interface TaskQueueFacts {
  readonly queueName: string;
  readonly connection: string;
  /** `Opening`: it is not known yet whether the connection works. */
  readonly connectionState: 'Opening' | 'Ready' | { readonly reason: TaskQueueReason; readonly message: string };
  /** An older TaskQueue with the same queue name in the broker and the same connection. */
  readonly namesake?: string;
  readonly routeConflict?: RouteConflict;
  /** Whether the messages are canvases. Default: no. */
  readonly takesCanvases?: boolean;
  /** A WorkerPool that wrongly serves this canvas queue. Its workers would take the canvases. */
  readonly intruder?: string;
  readonly outage?: QueueOutage;
  /** Whether the queue currently rejects messages. Default: false. */
  readonly isFull?: boolean;
  /** Whether the queue has `spec.paused`. Default: false. */
  readonly isPaused?: boolean;
  /** Whether the queue has `largeValues` although its connection names no store for them. Default: false. */
  readonly lacksValueStore?: boolean;
  /** Why the store for the queue's large values does not work. */
  readonly valueStoreProblem?: string;
  /** How the queue in the broker differs from the arguments of the TaskQueue. */
  readonly difference?: string;
  /** Problems that lose work although the queue can be used, the worst first. */
  readonly warnings?: readonly { readonly reason: TaskQueueReason; readonly message: string }[];
  readonly keyRulesProblem?: KeyRulesProblem;
  /** A WorkerPool whose workers cannot apply the queue's weight on this kind of broker. */
  readonly ignoresWeight?: { readonly pool: string; readonly brokerName: string };
  /** No worker takes the waiting messages, and no WorkerPool serves the queue. */
  readonly isUnserved: boolean;
  /** Why no pool of the queue can run its pods, while no worker takes the waiting messages. */
  readonly brokenPool?: { readonly pool: string; readonly detail: string };
  /** The Redis lists that contain messages with a priority. */
  readonly priorityLists: readonly string[];
}

/** Returns whether the queue can be used, or undefined while its connection is being opened. */
export function judgeTaskQueueReady(facts: TaskQueueFacts): Verdict | undefined {
  const { queueName, connection, connectionState, namesake, routeConflict } = facts;
  if (connectionState === 'Opening') return undefined;
  if (connectionState !== 'Ready') return notReady(connectionState.reason, connectionState.message);
  if (namesake !== undefined) {
    return notReady(
      'QueueNameTaken',
      `TaskQueue ${namesake} already uses the broker queue ${queueName} of connection ${connection}: give one ` +
        'of the two TaskQueues another queueName',
    );
  }
  if (routeConflict !== undefined) return notReady('RouteConflict', describeConflict(routeConflict));
  if (facts.intruder !== undefined) return notReady('TakenByWorkers', describeConflictingPool(facts.intruder));
  if (facts.outage !== undefined) return notReady('QueueUnavailable', queueOutageText(queueName, facts.outage));
  if (facts.isFull === true) {
    const wait = 'tasks and Workflows that send to it are blocked until it accepts messages again';
    return notReady(
      'QueueFull',
      `queue ${queueName} is full and rejects messages; ${wait}: add workers, or raise its x-max-length`,
    );
  }
  return judgeAcceptingQueue(facts);
}

/** Returns the condition of a queue that accepts messages. */
function judgeAcceptingQueue(facts: TaskQueueFacts): Verdict {
  const { queueName, connection, keyRulesProblem } = facts;
  if (keyRulesProblem?.stopsTasks === true) return notReady(keyRulesProblem.reason, keyRulesProblem.message);
  if (facts.isPaused === true) {
    const pause =
      `no tasks are consumed from queue ${queueName} of connection ${connection} until spec.paused is false or ` +
      'absent; running tasks continue';
    return withWarnings({ type: 'Ready', status: 'True', reason: 'Paused', message: pause }, facts);
  }
  return withWarnings(withArgumentMismatch(judgeUsableQueue(facts), facts), facts);
}

/** Appends the warnings. An earlier problem keeps its reason, because `why` and the queue's Workflows depend on it. */
function withWarnings(verdict: Verdict, { warnings: others = [], keyRulesProblem }: TaskQueueFacts): Verdict {
  const warnings = keyRulesProblem === undefined ? others : [...others, keyRulesProblem];
  const [worst] = warnings;
  if (worst === undefined) return verdict;
  const message = [verdict, ...warnings].map((each) => each.message).join('; ');
  return { ...verdict, reason: verdict.reason === 'Ready' ? worst.reason : verdict.reason, message };
}

/**
 * Appends a mismatch of queue arguments. The queue works with any arguments, so an earlier problem keeps its reason.
 */
function withArgumentMismatch(verdict: Verdict, { queueName, difference }: TaskQueueFacts): Verdict {
  if (difference === undefined) return verdict;
  const advice =
    `correct the TaskQueue, or delete ${queueName} in the broker when it is empty, so that the operator ` +
    'recreates it';
  const message =
    `${verdict.message}. The broker queue keeps the arguments with which it was created, and they differ from ` +
    `the TaskQueue: ${difference}; ${advice}`;
  return { ...verdict, reason: verdict.reason === 'Ready' ? 'QueueArgumentsDiffer' : verdict.reason, message };
}

/** Returns the condition of a queue that can be used. */
function judgeUsableQueue(facts: TaskQueueFacts): Verdict {
  const { queueName, connection } = facts;
  if (facts.takesCanvases === true) {
    const message = `the operator runs each canvas that is sent to queue ${queueName} of connection ${connection}`;
    return { type: 'Ready', status: 'True', reason: 'Ready', message };
  }
  const missingStoreWarning =
    facts.lacksValueStore === true
      ? `; largeValues has no effect until the connection Secret ${connection} has the key "values"`
      : '';
  const { ignoresWeight } = facts;
  const ignored =
    ignoresWeight === undefined
      ? ''
      : `; weight has no effect in WorkerPool ${ignoresWeight.pool}, because on ${ignoresWeight.brokerName} ` +
        'Celery consumes from all its queues at once';
  const message = `tasks are sent to queue ${queueName} of connection ${connection}${missingStoreWarning}${ignored}`;
  return judgeProcessing(message, facts);
}

/** Reports whether the tasks of a queue get done. `message` says where they are sent. */
function judgeProcessing(message: string, facts: TaskQueueFacts): Verdict {
  const { valueStoreProblem: trouble, brokenPool } = facts;
  if (brokenPool !== undefined)
    return {
      type: 'Ready',
      status: 'True',
      reason: 'WorkerPoolStuck',
      message: `${message}; ${brokenPool.detail}`,
      causes: [{ reason: 'PoolBroken', ...brokenPool }],
    };
  if (trouble !== undefined) {
    const fullMessage = `${message}; their large results cannot be stored: ${trouble}`;
    return { type: 'Ready', status: 'True', reason: 'ValueStoreUnavailable', message: fullMessage };
  }
  if (!facts.isUnserved) return { type: 'Ready', status: 'True', reason: 'Ready', message };
  const wait =
    'messages are waiting and none has been consumed for 10 s; no WorkerPool serves the queue (an external ' +
    'Celery worker may)';
  return {
    type: 'Ready',
    status: 'True',
    reason: 'NoWorkerPool',
    message: `${message}; ${wait}${idleWorkerHint(facts)}`,
  };
}

/** The likely reason if messages wait although a Celery worker is idle: it reads other lists or another Redis. */
function idleWorkerHint({ priorityLists, connection }: TaskQueueFacts): string {
  if (priorityLists.length === 0)
    return (
      '. If an external Celery worker is running but idle, its broker_url or global_keyprefix does not match ' +
      `connection ${connection}`
    );
  // Quoted, since a separator usually consists of control characters.
  const lists = priorityLists.map((list) => JSON.stringify(list)).join(', ');
  const keys = `prioritySteps and prioritySeparator of connection ${connection}`;
  return (
    `. Messages with a priority are in the Redis lists ${lists}: if an external Celery worker is running but ` +
    `idle, set ${keys} to match its priority_steps and sep`
  );
}

function describeConflict({ route, other, otherRoute }: RouteConflict): string {
  const what = route === otherRoute ? route : `${route} (there written as ${otherRoute})`;
  return (
    `TaskQueue ${other.name} also has the route ${what} with equal precedence, so matching tasks cannot be ` +
    'routed and have to wait: remove the route from one of the two'
  );
}

function describeConflictingPool(pool: string): string {
  return (
    `this queue receives canvases for the operator, but the workers of WorkerPool ${pool} would consume them: ` +
    'remove the queue from the pool'
  );
}

function notReady(reason: TaskQueueReason, message: string): Verdict {
  return { type: 'Ready', status: 'False', reason, message };
}
