// The settings of a simulated worker, and the context that it gets from its world: the fake servers, and the hooks
// through which the checkers observe it.
import type { ClaimVerdict } from '#core/runs/worker-driven/step-claim.ts';
import type { Delivery } from '#io/brokers/broker.ts';
import type { SeededRandom } from '../kernel/seeded-random.ts';
import type { Faults } from '../kernel/faults.ts';
import type { LinkOptions } from '../kernel/link.ts';
import type { Timeline } from '../kernel/timeline.ts';
import type { Violation } from '../oracle/violation.ts';
import type { FakeRedis } from '../servers/fake-redis.ts';
import type { FakeValues } from '../servers/fake-values.ts';
import type { TaskOutcome, TaskInvocation, PlainCall } from './run-message.ts';
import type { AcceptedMessage } from './worker-triage.ts';

export interface WorkerSettings {
  readonly podUid: string;
  readonly queues: readonly string[];
  /** Maximum number of messages in one claim. */
  readonly prefetch: number;
  /** Maximum number of concurrent tasks. */
  readonly slots: number;
  /** The virtual time until which it claims nothing. */
  readonly pausedUntilMs: number;
  /** How long a task usually takes. */
  readonly taskMs: number;
  /** Whether it stores the state STARTED before it runs a task. */
  readonly reportsStarted: boolean;
  /** Whether it is an unmodified Celery worker. */
  readonly isCelery: boolean;
  /** Whether it has the old image, which lacks the tasks that a rollout adds. Default false. */
  readonly isOld?: boolean;
}

/** Observes what workers do with the messages of a queue that may be keyed. */
export interface KeyedQueueObserver {
  /** Called with all messages of one claim, in order. */
  claimed(deliveries: readonly Delivery[]): void;
  /** Called when a task has run. `outcome` is what its worker reports for the duplicates of the call. */
  performed(tag: string, outcome: string | undefined): void;
  /** Called when the result of a task is stored. */
  storing(tag: string): void;
}

export interface KeyedQueueHooks {
  readonly witness: KeyedQueueObserver;
  /** Runs the body of a task that belongs to no run. */
  readonly execute: (call: PlainCall) => TaskOutcome;
}

export type OneTripReply = 'Ended in one trip' | 'Declined in one trip';

/** Runs the tasks of canvases that a Celery client has sent, and sees the verdicts on their claims. */
export interface SentCanvasHooks {
  execute(called: Pick<TaskInvocation, 'task' | 'args' | 'given' | 'retries'>): TaskOutcome;
  /** Whether the task of this message has failed in some execution. */
  hasFailed(id: string): boolean;
  claimed(verdict: ClaimVerdict | OneTripReply): void;
}

/** `Worker` is the type of the worker process that the callbacks receive. */
export interface WorkerContext<Worker> {
  readonly timeline: Timeline;
  readonly faults: Faults;
  readonly chance: SeededRandom;
  readonly broker: FakeRedis;
  readonly results: FakeRedis;
  readonly values: FakeValues;
  readonly latencyMs: number;
  readonly witness: LinkOptions['witness'];
  /** Runs the body of a task, and returns its outcome. */
  readonly execute: (called: TaskInvocation) => TaskOutcome;
  /** Undefined in a world without a keyed queue. */
  readonly keys: KeyedQueueHooks | undefined;
  /** Undefined in a world without a Celery client's canvases. */
  readonly sent: SentCanvasHooks | undefined;
  /** As in `SentSwarmConfig`. */
  readonly oneTripSteps: number;
  readonly hasFailed: (id: string) => boolean;
  /** Whether the task runs its container out of memory every time. */
  readonly isGreedy: (id: string) => boolean;
  /** Called when the worker starts a task, or ends it without running it. */
  readonly onBegin: (text: string, taken: AcceptedMessage) => void;
  /** Called before the worker claims messages. */
  readonly onPoll: () => void;
  /** Called for each message that it has claimed. */
  readonly claimed: (delivery: Delivery) => void;
  /** Called when it receives a message that no worker should receive. */
  readonly onViolation: (violation: Violation) => void;
  /** Called when the process has died. The pod may start another one. */
  readonly died: (worker: Worker) => void;
  /** Called when the cluster declares the pod dead, although its worker keeps running. */
  readonly onDeclaredDead: (worker: Worker) => void;
}
