// Matches the terminations of a pod's container, as Kubernetes reports them, to the worker processes (incarnations)
// that ran in it, by start time. This attributes a cause of death, such as an OOM kill, to the right worker.
import type { DeathCause } from './death-cause.ts';

/**
 * One run of a worker's container, and why it ended. Times are whole seconds on the node's clock, which the worker
 * shares.
 */
export interface ContainerEnd {
  readonly fromMs: number;
  /** Undefined if no kubelet reported a termination: the pod disappeared while the container was running. */
  readonly untilMs: number | undefined;
  readonly cause: DeathCause;
}

/**
 * The run of the container in which a worker started at this time. A termination that a kubelet reported is preferred.
 */
export function containerEndAt(ends: readonly ContainerEnd[], atMs: number): ContainerEnd | undefined {
  const candidates = ends.filter((end) => covers(end, atMs)).sort((one, other) => other.fromMs - one.fromMs);
  return candidates.find(({ untilMs }) => untilMs !== undefined) ?? candidates[0];
}

/**
 * The incarnation number of the worker that ran in a container, given the start time of each incarnation in the pod. A
 * worker may restart within its container, so it is the last one. The next worker may have started in the same second in which the container ended.
 */
export function incarnationIn(end: ContainerEnd, beganAtMs: ReadonlyMap<number, number>): number | undefined {
  const within = [...beganAtMs].filter(([, atMs]) => covers(end, atMs)).sort(([one], [other]) => one - other);
  return (within.findLast(([, atMs]) => atMs < (end.untilMs ?? Infinity)) ?? within[0])?.[0];
}

function covers({ fromMs, untilMs = Infinity }: ContainerEnd, atMs: number): boolean {
  return fromMs <= atMs && atMs < untilMs + 1_000;
}
