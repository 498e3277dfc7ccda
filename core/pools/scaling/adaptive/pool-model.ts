// The few figures from which the adaptive policy predicts what a pool can do.

export interface PoolModel {
  /** `targetWait`. */
  readonly waitMs: number;
  /** The mean duration of a task. */
  readonly taskMs: number;
  /** How long a pod takes from its creation until it can begin tasks. */
  readonly startMs: number;
  readonly slotsPerPod: number;
  readonly maxIdleMs: number;
}

/** How long before a task's deadline a pod must be requested for it. Pod starts vary, and readings are late. */
export function leadMs({ startMs }: PoolModel): number {
  return startMs * 1.1 + 1_000;
}

/** Whether a pod that is requested when a task arrives is ready within the target. */
export function startsInTime(model: PoolModel): boolean {
  return leadMs(model) < model.waitMs;
}
