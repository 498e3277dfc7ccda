import type { ClaimVerdict } from '#core/sent-canvases/step-claim.ts';
import type { Delivery } from '#io/brokers/broker.ts';
import type { Chance } from '../kernel/chance.ts';
import type { Faults } from '../kernel/faults.ts';
import type { LinkOptions } from '../kernel/link.ts';
import type { Timeline } from '../kernel/timeline.ts';
import type { Violation } from '../oracle/violation.ts';
import type { FakeRedis } from '../servers/fake-redis.ts';
import type { FakeValues } from '../servers/fake-values.ts';
import type { BodyEnd, Called, PlainCall } from './run-message.ts';
import type { TakenUp } from './worker-judgement.ts';

export interface WorkerSettings {
  readonly podUid: string;
  readonly queues: readonly string[];
  /** Messages taken at once. */
  readonly prefetch: number;
  /** Tasks run at once. */
  readonly slots: number;
  /** Takes nothing while its pod is to rest. Default true. */
  readonly canRest?: boolean;
  /** Until then it takes nothing; virtual time. */
  readonly pausedUntilMs: number;
  /** How long a task usually takes. */
  readonly taskMs: number;
  /** Tells STARTED before it begins. */
  readonly tellsStart: boolean;
  /** An unmodified one. */
  readonly isCelery: boolean;
  /** It does not know the tasks that came with a later image. Default false. */
  readonly isOld?: boolean;
}

/** Sees what workers do with the messages of a queue that may have rules by key. */
export interface KeyWitness {
  /** All that one call has taken, in its order. */
  claimed(deliveries: readonly Delivery[]): void;
  /** A task has run. `outcome` is what its worker has for merged calls. */
  performed(tag: string, outcome: string | undefined): void;
  /** Its result is stored now. */
  storing(tag: string): void;
}

export interface KeySurroundings {
  readonly witness: KeyWitness;
  /** The body of a task that no run has sent. */
  readonly execute: (call: PlainCall) => BodyEnd;
}

/** Runs the tasks of canvases that a Celery client has sent, and sees the verdicts on their claims. */
export interface SentSurroundings {
  execute(called: Pick<Called, 'task' | 'args' | 'given' | 'retries'>): BodyEnd;
  /** Whether the task of this message has failed in some execution. */
  hasFailed(id: string): boolean;
  claimed(verdict: ClaimVerdict): void;
}

/** `Worker`: the process as its owner is told of it. */
export interface WorkerSurroundings<Worker> {
  readonly timeline: Timeline;
  readonly faults: Faults;
  readonly chance: Chance;
  readonly broker: FakeRedis;
  readonly results: FakeRedis;
  readonly values: FakeValues;
  readonly latencyMs: number;
  readonly witness: LinkOptions['witness'];
  /** The body of a task runs; says how it ends. */
  readonly execute: (called: Called) => BodyEnd;
  /** Undefined in a world without rules by key. */
  readonly keys: KeySurroundings | undefined;
  /** Undefined in a world without a Celery client's canvases. */
  readonly sent: SentSurroundings | undefined;
  readonly hasFailed: (id: string) => boolean;
  /** It takes more memory than its container has, whenever it runs. */
  readonly isGreedy: (id: string) => boolean;
  /** It begins with a message, or gives it up without. */
  readonly begins: (text: string, taken: TakenUp) => void;
  /** It is about to take messages. */
  readonly looks: () => void;
  /** A message was taken from its queue. */
  readonly claimed: (delivery: Delivery) => void;
  /** It got what no worker should get. */
  readonly broken: (violation: Violation) => void;
  /** The process is dead; the pod may get another one. */
  readonly died: (worker: Worker) => void;
  /** The cluster takes the pod for gone, though it works on. */
  readonly thoughtDead: (worker: Worker) => void;
}
