// The ground truth of a world that tests cost accounting: what each simulated pod and task attempt really did. The cost
// checker compares it with what the operator has charged.
import type { PodSize } from '#core/reports/cost/pod-account.ts';

/** One attempt. Times are virtual, and Infinity until they have occurred. */
export interface RealAttempt {
  /** Empty for a plain task. */
  readonly run: string;
  readonly fromMs: number;
  untilMs: number;
  /**
   * When Redis first accepted a batch that its worker wrote after its start. That batch has its attempt event, or
   * reports a gap.
   */
  reportedAtMs: number;
}

/** One pod. */
export interface RealPod extends PodSize {
  /** When it got its node, and when it was deleted. */
  fromMs: number;
  untilMs: number;
  /** Whether its pool keeps it ready for a run while it is idle (`startAhead`). */
  readonly isHeld: boolean;
  readonly attempts: RealAttempt[];
  /** Whether a worker in it died, or learned that a write had failed. */
  hasLostEvents: boolean;
  /** The number of writes of its workers that Redis has not performed. */
  openWrites: number;
  /**
   * Each write of its account: the time, since when that operator had watched the pods, and when it began that poll.
   */
  readonly charges: { readonly atMs: number; readonly watchesSinceMs: number; readonly polledAtMs: number }[];
}

/** The slot milliseconds that these attempts used. */
export function slotMsOf(attempts: readonly RealAttempt[]): number {
  return sumOf(attempts, ({ fromMs, untilMs }) => untilMs - fromMs);
}

/** The GPU milliseconds that one run used in a pod. Concurrent tasks share the GPUs, up to `gpusPerTask` each. */
export function gpuMsOf({ attempts, gpus, gpusPerTask }: RealPod, run: string): number {
  const times = attempts.flatMap(({ fromMs, untilMs }) => [fromMs, untilMs]).sort((one, other) => one - other);
  return sumOf(times.slice(1), (untilMs, at) => {
    const fromMs = times[at]!;
    const running = attempts.filter((each) => each.fromMs <= fromMs && untilMs <= each.untilMs);
    const own = running.filter((each) => each.run === run).length;
    return own === 0 ? 0 : (untilMs - fromMs) * own * Math.min(gpusPerTask, gpus / running.length);
  });
}

export function sumOf<T>(list: readonly T[], amountOf: (each: T, at: number) => number): number {
  return list.reduce((sum, each, at) => sum + amountOf(each, at), 0);
}
