// The dependencies (ports) and settings of `TaskWorker`. `worker-image/main.ts` supplies the real ones; local runs and
// tests supply in-memory ones, and omit the optional ones.
import type { MemoryReading } from '#core/tasks/attempts/event-batch.ts';
import type { CeleryEvent } from '#core/celery/control/event.ts';
import type { LogicalClock } from '#core/celery/control/logical-clock.ts';
import type { TaskMessage } from '#core/celery/task-message.ts';
import type { StoredDeathCause } from '#core/pools/death-cause.ts';
import type { Outcome } from '#core/tasks/execution/outcome.ts';
import type { GpuSample } from '#core/pools/gpu-use.ts';
import type { DownServer, ServerSuspect } from '#core/pools/server-checks.ts';
import type { AttemptEventWrite } from '#io/attempts/attempt-event-writer.ts';
import type { Consumer } from '#io/brokers/broker.ts';
import type { HealthReport, HealthVerdict } from '#io/brokers/ejection/pod-health.ts';
import type { FailedCalls } from '#io/brokers/failing-releases/failed-calls.ts';
import type { QueryTaskLocation } from '#io/brokers/task-locations.ts';
import type { ChordCounter } from '#io/results/chord-counter.ts';
import type { ResultStore } from '#io/results/result-store.ts';
import type { StepClaims } from '#io/worker-driven-runs/record-store.ts';
import type { Tracing } from '#core/reports/telemetry/trace.ts';
import type { JoinCounter } from '#io/values/join-counter.ts';
import type { ValueStore } from '#io/values/value-store.ts';
import type { WorkerInfo } from '../control/worker-info.ts';
import type { CallLogging } from '../tasks/calls/call.ts';
import type { CallRunner, TaskInfos } from './runners/call-runner.ts';
import type { DelayedLimits } from './intake/delay-buffer.ts';
import type { TaskCounters } from './reporting/task-counters.ts';
import type { WorkerClock } from './worker-clock.ts';

export interface WorkerLog {
  debug(fields: object, message: string): void;
  info(fields: object, message: string): void;
  warn(fields: object, message: string): void;
  error(fields: object, message: string): void;
}

/** Tracks the messages that this worker claims and releases, and renews their lease. */
export interface LeaseTracker {
  claimed(tags: readonly string[]): void;
  released(tags: readonly string[]): void;
  /**
   * Reports how many tasks may run in this worker because of a suspect. Undefined means its full concurrency. Absent
   * where nothing scales the workers.
   */
  reportCapacity?(tasks: number | undefined): void;
  /** Reports the largest batch of the tasks that the worker gets. Undefined while its calls run alone. */
  reportBatchSizes?(sizes: Readonly<Record<string, number>> | undefined): void;
  /** Reports for a few seconds that Redis has refused a write with this reply. */
  reportRefusal?(reply: string): void;
}

/** Celery's events about the worker itself: `worker-online`, and `worker-heartbeat` every two seconds. */
export interface Heartbeat {
  /** Announces the worker, once it is subscribed to remote control and can be inspected. */
  goOnline(): void;
  /** Sends an extra heartbeat now. */
  beat(): void;
}

/** Publishes Celery's task events. Resolves to the number of subscribers, and throws `BrokerUnavailable`. */
export type PublishEvents = (events: readonly CeleryEvent[]) => Promise<number>;

/** A running call whose output is captured. */
export interface LoggedCall {
  readonly message: TaskMessage;
  readonly startedMs: number;
  /** Set by `begin`. */
  isJournaled?: boolean;
}

/** Receives the output of calls, and their outcomes. `add` is not called after `ended`. */
export interface CallLogCapture {
  begin(run: LoggedCall): CallLogging;
  add(run: LoggedCall, text: string): void;
  ended(run: LoggedCall, outcome: Outcome): void;
}

export interface EjectionPorts {
  readonly reportHealth: (report: HealthReport) => Promise<HealthVerdict>;
  readonly fatalErrors: readonly { readonly type?: string; readonly message?: string }[];
}

/** The state of the sidecars that tasks cannot run without. */
export interface ServerPorts {
  /** Undefined while all are ready. */
  readonly down: DownServer | undefined;
  onChange(listener: () => void): void;
  /** Checks their ports now. Resolves to the name of one that refuses connections. */
  findRefusing(): Promise<string | undefined>;
}

export interface FailedCallPorts {
  readonly failedCalls: Pick<FailedCalls, 'keep'>;
  readonly podUid: string;
}

/** Everything that a worker's loop depends on. */
export interface WorkerPorts extends WorkerClock {
  readonly consumer: Consumer;
  readonly results: ResultStore;
  /** The store for large values. Absent if the connection names none. */
  readonly values?: ValueStore | undefined;
  /** Absent where no list is passed by reference. */
  readonly joins?: JoinCounter | undefined;
  readonly chords: ChordCounter;
  /** Absent where no run is worker-driven. */
  readonly claims?: StepClaims;
  readonly lease: LeaseTracker;
  readonly threads: CallRunner;
  readonly inline: CallRunner;
  readonly tasks: TaskInfos;
  readonly log: WorkerLog;
  readonly newId: () => string;
  /** Default: a new one. */
  readonly logicalClock?: LogicalClock;
  /** Default: a new one. */
  readonly tally?: TaskCounters;
  /** Absent, like `publishEvents`, where nobody can subscribe to events. */
  readonly heart?: Heartbeat;
  readonly publishEvents?: PublishEvents;
  /** Writes attempt events. Absent where nobody reads them. */
  readonly writeAttemptEvents?: (write: AttemptEventWrite) => Promise<void>;
  /** How far `nowMs` is ahead of cluster time. Default: 0. */
  readonly clockOffsetMs?: () => number;
  /** Reads the memory of the container for the batches of attempt events. Absent outside a container. */
  readonly readMemory?: () => MemoryReading | undefined;
  /** The source of the GPU samples in those batches. Absent without NVIDIA GPUs. */
  readonly gpus?: { onReading: ((reading: Omit<GpuSample, 'attempts'>) => void) | undefined } | undefined;
  /** Reads why an earlier worker died. Absent where no operator records that. */
  readonly readCause?: (incarnation: string) => Promise<StoredDeathCause>;
  /** Absent in a pod without servers. */
  readonly servers?: ServerPorts | undefined;
  /** See `DeathCauses.recordServerDeath`. */
  readonly recordServerDeath?: (suspect: ServerSuspect) => Promise<string>;
  /** Stores the logs of attempts. Default: none are stored. */
  readonly logs?: CallLogCapture | undefined;
  /** Default: the pod is never ejected. */
  readonly ejection?: EjectionPorts | undefined;
  /** Absent outside a pool, where no release is judged. */
  readonly failingRelease?: FailedCallPorts | undefined;
  /** Called when remote control asks the worker to shut down, or an ejected worker must restart. */
  readonly onShutDown?: () => void;
  /** Default: no other worker knows a task that this worker does not know. */
  readonly locateTask?: QueryTaskLocation;
  /** Default: tracing is disabled. */
  readonly tracing?: Tracing | undefined;
}

export interface WorkerSettings {
  readonly queues: readonly string[];
  /** How many tasks may run at once. */
  readonly concurrency: number;
  /** Celery's nodename of this worker, which readers of results see: `<pool>@<pod>`. */
  readonly hostname: string;
  /** Identifies the pod in attempt events. */
  readonly pod?: { readonly namespace: string; readonly podUid: string };
  /** When to store STARTED, for tasks without the option: true immediately, false never, undefined after a second. */
  readonly trackStarted: boolean | undefined;
  /** Whether failed tasks are logged. Default true. */
  readonly logsFailures?: boolean;
  /** What `celery inspect` reports about the worker's configuration. */
  readonly facts?: WorkerInfo;
  /** No other worker consumes these queues. Default false. */
  readonly isAlone?: boolean;
  /** Limits for messages that wait for their eta. Default: `delayedLimits`. */
  readonly delayed?: DelayedLimits;
}
