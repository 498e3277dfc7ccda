// When a worker rejects a task as unregistered, decides whether other workers of the same queue may know it, as during
// a rolling update, or whether none does.

/** Whether any worker may know a task that some workers of its queue have rejected as unregistered. */
export type TaskAvailability =
  /** `Elsewhere`: workers with other tasks serve the queue, or soon will. */
  'Elsewhere' | 'Nowhere';

/** Workers of one queue that have the same tasks: those of one pod template, or those that a pool is about to get. */
export interface WorkerGroup {
  readonly pool: string;
  readonly image: string;
  /** Whether one of them reported that it does not know the task. */
  readonly hasRefused: boolean;
}

/** A user may apply a new image together with its first Workflow. After this time, both have arrived. */
const applyGraceMs = 2_000;

/**
 * Decides from the groups that have rejected the task. Undefined while it is too early to say `Nowhere`. Two pools with
 * the same image have the same tasks. Within one pool, two templates with the same image may differ, because the
 * image's tag may have moved.
 */
export function taskAvailabilityOf(groups: readonly WorkerGroup[], elapsedMs: number): TaskAvailability | undefined {
  if (groups.some((group) => mayKnowTask(group, groups))) return 'Elsewhere';
  return elapsedMs < applyGraceMs ? undefined : 'Nowhere';
}

/** Whether a worker group may know a task that some of the others rejected. */
export function mayKnowTask({ pool, image, hasRefused }: WorkerGroup, groups: readonly WorkerGroup[]): boolean {
  return !hasRefused && !groups.some((other) => other.hasRefused && other.image === image && other.pool !== pool);
}
