// Types for a worker that receives a task that it has not registered, for example during a rollout. It reports the task
// through the broker, and the operator replies whether another worker of the queue has it.
import type { TaskAvailability } from '#core/queues/routing/task-availability.ts';

/** A task that a worker has claimed from a queue but has not registered. */
export interface UnknownTask {
  readonly queue: string;
  readonly task: string;
  readonly podUid: string;
}

/** The state of a report of an unknown task. Times are the server's, in milliseconds. */
export interface TaskLocationStatus {
  readonly requestedAtMs: number;
  /** The latest reply. `atMs` is the time of the latest report that it considers. */
  readonly known?: { readonly availability: TaskAvailability; readonly atMs: number };
}

/** The operator's reply about a task of a queue. It considers all reports up to `atMs`. */
export interface TaskLocationReply {
  readonly queue: string;
  readonly task: string;
  readonly availability: TaskAvailability;
  readonly atMs: number;
}

/** Queries the operator, which knows all workers of a queue, for where else a task may be registered. */
export type QueryTaskLocation = (report: Pick<UnknownTask, 'queue' | 'task'>) => Promise<TaskLocationStatus>;

/** Stores the operator's replies to workers' reports of unknown tasks. */
export type StoreTaskLocations = (replies: readonly TaskLocationReply[]) => Promise<void>;
