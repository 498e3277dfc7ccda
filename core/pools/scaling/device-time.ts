// Measures how long the GPUs and other devices of a worker pod were busy or idle, for `status.deviceTime` of a
// WorkerPool. It combines the operator's samples of running tasks with the total task time that the worker reports.

/** How long devices, such as GPUs, were reserved, in seconds summed over all devices. */
export interface DeviceSeconds {
  /** A task was running on them. */
  readonly busy: number;
  readonly idle: number;
  /** It was not observed whether a task was running. */
  readonly unknown: number;
}

/** The devices of a pod at one moment. */
interface DeviceUsage {
  readonly held: number;
  /** Absent while unknown. */
  readonly busy?: number;
}

interface Accelerator {
  readonly count: number;
  readonly perTask?: number;
}

/** The latest report of a pod's worker. */
export interface DeviceReport {
  readonly slots: number;
  readonly running: number;
  /** The total running time of all its tasks. Absent while the pod has no worker. */
  readonly workedMs?: number | undefined;
}

/**
 * The device time of one pod. Samples of the number of running tasks miss short tasks, and a slow or new operator
 * misses long ones. The worker's own total misses nothing, but does not say which tasks ran in parallel. So the total
 * gives a lower and an upper bound for the busy time, and the samples choose a value between them.
 */
export interface DeviceAccount {
  /** The usage since the last sample. */
  readonly use: DeviceUsage;
  /** The sampled time up to the worker's last total (`covered`), and since then (`later`). */
  readonly covered: DeviceSeconds;
  readonly later: DeviceSeconds;
  /** The worker's last total. Undefined while it is unknown how much of it another operator has already counted. */
  readonly workedMs: number | undefined;
  readonly minBusy: number;
  readonly maxBusy: number;
}

/** The maximum age that the previous report may have had when it was read. */
const maxReportAgeSeconds = 10;

export const noDeviceSeconds: DeviceSeconds = { busy: 0, idle: 0, unknown: 0 };

/**
 * `unknown` is the number of seconds that no operator has counted. `isCounted` says whether some earlier time of this
 * pod was counted.
 */
export function openDeviceAccount(unknown: number, isCounted: boolean): DeviceAccount {
  const nothing = { use: { held: 0 }, covered: noDeviceSeconds, minBusy: 0, maxBusy: 0 };
  return { ...nothing, later: { ...noDeviceSeconds, unknown }, workedMs: isCounted ? undefined : 0 };
}

/** Adds a period in which the usage did not change. */
export function withElapsedSeconds(account: DeviceAccount, seconds: number): DeviceAccount {
  const { held, busy } = account.use;
  const more =
    busy === undefined
      ? { busy: 0, idle: 0, unknown: held * seconds }
      : { busy: busy * seconds, idle: (held - busy) * seconds, unknown: 0 };
  return { ...account, later: addDeviceSeconds(account.later, more) };
}

/** Adds a sample of the pod. `report` is undefined while the broker does not respond. */
export function withReport(
  account: DeviceAccount,
  accelerator: Accelerator,
  report: DeviceReport | undefined,
): DeviceAccount {
  if (report === undefined) return { ...account, use: { held: accelerator.count } };
  const { slots, running, workedMs } = report;
  const use = { held: accelerator.count, busy: busyDevicesOf(accelerator, running) };
  if (workedMs === undefined) return { ...account, use };
  const concurrency = Math.max(1, slots);
  const { busy, idle, unknown } = account.later;
  const possible = ((busy + idle + unknown) / accelerator.count + maxReportAgeSeconds) * concurrency;
  // Clamps the increase, because a restarted worker counts from zero, and a Celery worker may count a task twice at the
  // moment it ends.
  const seconds = Math.min(possible, Math.max(0, workedMs - (account.workedMs ?? workedMs)) / 1_000);
  const lowerBound = (seconds * busyDevicesOf(accelerator, concurrency)) / concurrency;
  return {
    use,
    workedMs,
    covered: addDeviceSeconds(account.covered, attributeUnseenWork(account.later, lowerBound)),
    later: noDeviceSeconds,
    minBusy: account.minBusy + lowerBound,
    maxBusy: account.maxBusy + seconds * busyDevicesOf(accelerator, 1),
  };
}

/** Attributes work that no sample has seen to the unobserved time, as far as it fits. */
function attributeUnseenWork({ busy, idle, unknown }: DeviceSeconds, minBusy: number): DeviceSeconds {
  const found = Math.min(unknown, Math.max(0, minBusy - busy));
  return { busy: busy + found, idle, unknown: unknown - found };
}

export function deviceSecondsOf({ covered, later, minBusy, maxBusy }: DeviceAccount): DeviceSeconds {
  const known = covered.busy + covered.idle;
  const busy = Math.min(known, maxBusy, Math.max(minBusy, covered.busy));
  return addDeviceSeconds({ busy, idle: known - busy, unknown: covered.unknown }, later);
}

export function addDeviceSeconds(one: DeviceSeconds, other: DeviceSeconds): DeviceSeconds {
  return { busy: one.busy + other.busy, idle: one.idle + other.idle, unknown: one.unknown + other.unknown };
}

/** Returns how many devices of a pod its tasks use. Each task uses all of them, unless `perTask` is set. */
export function busyDevicesOf({ count, perTask = count }: Accelerator, tasks: number): number {
  return Math.min(count, perTask * tasks);
}
