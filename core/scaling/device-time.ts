/** For how long devices, such as GPUs, were reserved: the seconds of all devices together. */
export interface DeviceSeconds {
  /** A task ran on them. */
  readonly busy: number;
  readonly idle: number;
  /** Nobody saw whether a task ran. */
  readonly unknown: number;
}

/** The devices of a pod at one moment. */
interface DeviceUse {
  readonly held: number;
  /** Absent while unknown. */
  readonly busy?: number;
}

interface Accelerator {
  readonly count: number;
  readonly perTask?: number;
}

/** What the worker of a pod has reported last. */
export interface DeviceReport {
  readonly slots: number;
  readonly running: number;
  /** The time of all its tasks together. Workers of version 0.1.0 do not say it. */
  readonly workedMs?: number | undefined;
}

/**
 * The time of one pod's devices. Looks at the number of running tasks miss short tasks, and an operator that is slow or
 * new misses long ones. The worker's own sum misses nothing, but does not say which tasks ran side by side. So the sum
 * gives the least and the most that the devices can have been busy, and the looks decide in between.
 */
export interface DeviceAccount {
  /** The use since the last look. */
  readonly use: DeviceUse;
  /** What the looks have found up to the worker's last sum, and what they have found since. */
  readonly covered: DeviceSeconds;
  readonly later: DeviceSeconds;
  /** The worker's last sum. Undefined while it is unknown how much of its work was counted by another operator. */
  readonly workedMs: number | undefined;
  readonly leastBusy: number;
  readonly mostBusy: number;
}

/** How old the last report may have been when it was read. */
const oldestReportSeconds = 10;

export const noDeviceSeconds: DeviceSeconds = { busy: 0, idle: 0, unknown: 0 };

/** `unknown`: the seconds that nobody has counted. `isCounted`: some earlier time of this pod was counted. */
export function openDeviceAccount(unknown: number, isCounted: boolean): DeviceAccount {
  const nothing = { use: { held: 0 }, covered: noDeviceSeconds, leastBusy: 0, mostBusy: 0 };
  return { ...nothing, later: { ...noDeviceSeconds, unknown }, workedMs: isCounted ? undefined : 0 };
}

/** Adds a time in which the use did not change. */
export function afterSeconds(account: DeviceAccount, seconds: number): DeviceAccount {
  const { held, busy } = account.use;
  const more =
    busy === undefined
      ? { busy: 0, idle: 0, unknown: held * seconds }
      : { busy: busy * seconds, idle: (held - busy) * seconds, unknown: 0 };
  return { ...account, later: addSeconds(account.later, more) };
}

/** Takes in a look at the pod. There is no report while the broker does not answer. */
export function withReport(
  account: DeviceAccount,
  accelerator: Accelerator,
  report: DeviceReport | undefined,
): DeviceAccount {
  if (report === undefined) return { ...account, use: { held: accelerator.count } };
  const { slots, running, workedMs } = report;
  const use = { held: accelerator.count, busy: busyDevicesOf(accelerator, running) };
  if (workedMs === undefined) return { ...account, use };
  const sideBySide = Math.max(1, slots);
  const { busy, idle, unknown } = account.later;
  const possible = ((busy + idle + unknown) / accelerator.count + oldestReportSeconds) * sideBySide;
  // A worker that starts again counts from zero, and Celery's may count a task twice in the moment in which it ends.
  const seconds = Math.min(possible, Math.max(0, workedMs - (account.workedMs ?? workedMs)) / 1_000);
  const least = (seconds * busyDevicesOf(accelerator, sideBySide)) / sideBySide;
  return {
    ...{ use, workedMs, covered: addSeconds(account.covered, explained(account.later, least)), later: noDeviceSeconds },
    leastBusy: account.leastBusy + least,
    mostBusy: account.mostBusy + seconds * busyDevicesOf(accelerator, 1),
  };
}

/** Work that no look has found happened while nobody looked, as far as it fits there. */
function explained({ busy, idle, unknown }: DeviceSeconds, leastBusy: number): DeviceSeconds {
  const found = Math.min(unknown, Math.max(0, leastBusy - busy));
  return { busy: busy + found, idle, unknown: unknown - found };
}

export function secondsOf({ covered, later, leastBusy, mostBusy }: DeviceAccount): DeviceSeconds {
  const known = covered.busy + covered.idle;
  const busy = Math.min(known, mostBusy, Math.max(leastBusy, covered.busy));
  return addSeconds({ busy, idle: known - busy, unknown: covered.unknown }, later);
}

export function addSeconds(one: DeviceSeconds, other: DeviceSeconds): DeviceSeconds {
  return { busy: one.busy + other.busy, idle: one.idle + other.idle, unknown: one.unknown + other.unknown };
}

/** How many devices of a pod its tasks use. Each task uses all of them, unless it has its own. */
export function busyDevicesOf({ count, perTask = count }: Accelerator, tasks: number): number {
  return Math.min(count, perTask * tasks);
}
