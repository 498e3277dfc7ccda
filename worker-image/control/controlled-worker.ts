// The interface between the TypeScript worker and its handlers for Celery's remote control commands (`celery inspect`
// and `celery control`).
import type { ControlRequest } from '#core/celery/control/control-message.ts';
import type { LogicalClock } from '#core/celery/control/logical-clock.ts';
import type { TaskInfos } from '../runtime/runners/call-runner.ts';
import type { WaitingBatches } from '../runtime/batching/waiting-batches.ts';
import type { DelayBuffer } from '../runtime/intake/delay-buffer.ts';
import type { RateLimits } from '../runtime/intake/rate-limits.ts';
import type { ServedQueues } from '../runtime/intake/served-queues.ts';
import type { TaskEvents } from '../runtime/reporting/task-events.ts';
import type { TaskExecutor } from '../runtime/task-executor.ts';
import type { TaskInfo } from '../tasks/task-options.ts';
import type { WorkerPorts, WorkerSettings } from '../runtime/worker-ports.ts';

export type TimeLimits = Pick<TaskInfo, 'timeLimit' | 'softTimeLimit'>;

/** The parts of a worker that the commands use. */
export interface ControlledWorker {
  readonly settings: WorkerSettings;
  readonly startedMs: number;
  readonly runs: Pick<TaskExecutor, 'running' | 'tally'>;
  readonly delayed: Pick<DelayBuffer, 'held'>;
  readonly batches: Pick<WaitingBatches, 'calls'>;
  readonly tasks: TaskInfos;
  readonly queues: Pick<ServedQueues, 'names' | 'add' | 'cancel'>;
  readonly revoked: readonly string[];
  readonly logicalClock: LogicalClock;
  readonly events: Pick<TaskEvents, 'setEnabled'>;
  readonly rateLimits: Pick<RateLimits, 'change'>;
  /** The messages in the schedule that this worker reports to clients. Throws `BrokerUnavailable`. */
  listScheduled(): Promise<readonly string[]>;
  /** Changes the time limits of a task, in seconds. They apply where the sender of a message set none. */
  setTimeLimits(task: string, limits: TimeLimits): void;
  revoke(ids: readonly string[], options: { readonly terminate: boolean }): readonly string[];
}

/** What commands need in addition to the worker. */
export type ControlPorts = Pick<WorkerPorts, 'nowMs' | 'heart' | 'onShutDown' | 'consumer' | 'log'>;

/** Handles one command, and returns the reply as JSON in the form that a Celery worker uses. */
export type ControlCommand = (request: ControlRequest, worker: ControlledWorker, ports: ControlPorts) => unknown;
