import type { CeleryEvent } from '#core/celery/event.ts';
import type { LogicalClock } from '#core/celery/logical-clock.ts';
import type { TaskMessage } from '#core/celery/task-message.ts';
import type { KeptCause } from '#core/deaths/death-cause.ts';
import type { Outcome } from '#core/execution/outcome.ts';
import type { NoteWrite } from '#io/attempts/attempt-record.ts';
import type { Consumer } from '#io/brokers/broker.ts';
import type { AskWhereKnown } from '#io/brokers/task-places.ts';
import type { ChordCounter } from '#io/results/chord-counter.ts';
import type { ResultStore } from '#io/results/result-store.ts';
import type { StepClaims } from '#io/sent-canvases/record-store.ts';
import type { Tracing } from '#core/telemetry/trace.ts';
import type { JoinBooks } from '#io/values/join-books.ts';
import type { ValueStore } from '#io/values/value-store.ts';
import type { WorkerFacts } from '../control/worker-facts.ts';
import type { CallLogging } from '../tasks/call.ts';
import type { CallRunner, TaskInfos } from './call-runner.ts';
import type { DelayedBounds } from './delayed.ts';
import type { TaskTally } from './task-tally.ts';
import type { WorkerClock } from './worker-clock.ts';

export interface WorkerLog {
  debug(fields: object, message: string): void;
  info(fields: object, message: string): void;
  warn(fields: object, message: string): void;
  error(fields: object, message: string): void;
}

/** Receives the messages that this worker claims and releases, and keeps their lease fresh. */
export interface LeaseBooks {
  took(tags: readonly string[]): void;
  released(tags: readonly string[]): void;
  /**
   * How many tasks may run in this worker from now on. Undefined means its full concurrency. Left out where nobody
   * scales the workers.
   */
  hasRoomFor?(tasks: number | undefined): void;
}

/** Celery's events about the worker itself: `worker-online`, and `worker-heartbeat` every two seconds. */
export interface Heart {
  /** The worker hears remote control from now on, so it may be asked about itself. */
  goOnline(): void;
  /** Sends one heartbeat more, now. */
  beat(): void;
}

/** Publishes events of tasks. Resolves to the number of listeners, and throws `BrokerUnavailable`. */
export type PublishEvents = (events: readonly CeleryEvent[]) => Promise<number>;

/** A call that runs. */
export interface LoggedRun {
  readonly message: TaskMessage;
  readonly startedMs: number;
  /** `begin` sets it. */
  isJournaled?: boolean;
}

/** Hears what calls write, and how they end. `add` is not called after `ended`. */
export interface RunLogs {
  begin(run: LoggedRun): CallLogging;
  add(run: LoggedRun, text: string): void;
  ended(run: LoggedRun, outcome: Outcome): void;
}

/** Everything that a worker's loop depends on. */
export interface WorkerPorts extends WorkerClock {
  readonly consumer: Consumer;
  readonly results: ResultStore;
  /** Where large values are. Absent if the connection names no such store. */
  readonly values?: ValueStore | undefined;
  /** Left out where no list travels by reference. */
  readonly joins?: JoinBooks | undefined;
  readonly chords: ChordCounter;
  /** Left out where no run is worker-driven. */
  readonly claims?: StepClaims;
  readonly lease: LeaseBooks;
  readonly threads: CallRunner;
  readonly inline: CallRunner;
  readonly tasks: TaskInfos;
  readonly log: WorkerLog;
  readonly newId: () => string;
  /** Default: a new one. */
  readonly logicalClock?: LogicalClock;
  /** Default: a new one. */
  readonly tally?: TaskTally;
  /** Left out, like `publishEvents`, where nobody can listen. */
  readonly heart?: Heart;
  readonly publishEvents?: PublishEvents;
  /** Writes to the record of attempts. Left out where nobody can read it. */
  readonly writeNotes?: (write: NoteWrite) => Promise<void>;
  /** Why an earlier worker died. Left out where no operator could say. */
  readonly readCause?: (incarnation: string) => Promise<KeptCause>;
  /** Keeps the logs of attempts. Default: none are kept. */
  readonly logs?: RunLogs | undefined;
  /** Called when remote control asks the program to end. */
  readonly onShutDown?: () => void;
  /** Default: no other worker knows a task that this worker does not know. */
  readonly askWhereKnown?: AskWhereKnown;
  /** Default: nobody collects traces. */
  readonly tracing?: Tracing | undefined;
}

export interface WorkerSettings {
  readonly queues: readonly string[];
  /** How many tasks may run at once. */
  readonly concurrency: number;
  /** Celery's nodename of this worker, which readers of results see: `<pool>@<pod>`. */
  readonly hostname: string;
  /** For the record of attempts. */
  readonly pod?: { readonly namespace: string; readonly podUid: string };
  /**
   * When to store STARTED, for tasks that do not say it themselves: true at once, false never, undefined after a
   * second.
   */
  readonly trackStarted: boolean | undefined;
  /** Whether failed tasks are logged. Default true. */
  readonly tellsFailures?: boolean;
  /** What `inspect` tells about the worker's surroundings. */
  readonly facts?: WorkerFacts;
  /** No other worker takes from these queues. Default false. */
  readonly isAlone?: boolean;
  /** Limits for messages that wait for their eta. Default: `delayedBounds`. */
  readonly delayed?: DelayedBounds;
}
