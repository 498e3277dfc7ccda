// Measures how long the accelerators (such as GPUs) of a WorkerPool's pods were busy and idle, for `status.deviceTime`.
import { acceleratorOf } from '#core/pools/pool-accelerator.ts';
import type { DeviceTime } from '#core/resources/worker-pool/device-time.ts';
import type { WorkerPool } from '#core/resources/worker-pool/worker-pool.ts';
import {
  addDeviceSeconds,
  withElapsedSeconds,
  noDeviceSeconds,
  openDeviceAccount,
  deviceSecondsOf,
  withReport,
  type DeviceAccount,
  type DeviceReport,
  type DeviceSeconds,
} from '#core/pools/scaling/device-time.ts';
import type { WorkerLease } from '#io/brokers/broker-depths.ts';
import { formatConditionTime } from '../../conditions/condition-list.ts';
import type { Pod } from '../../observed/observed-objects.ts';
import { scheduledAtMs, holdsNode } from '../../observed/workers/pod-facts.ts';

/** How often the totals in status are updated while pods hold devices. */
const writeIntervalMs = 5 * 60_000;
/**
 * How often the workers' reports are sampled. A killed worker loses its total, so its work since the last sample is
 * lost.
 */
const checkIntervalMs = 10_000;

interface Meter {
  readonly sinceMs: number;
  /** What earlier operators have counted, plus the time of pods that no longer exist. */
  readonly closed: DeviceSeconds;
  /** The pods that held devices at `atMs`, by UID. */
  readonly accounts: ReadonlyMap<string, DeviceAccount>;
  readonly atMs: number;
  /** The totals that status shows. */
  readonly shown: DeviceTime;
  readonly shownAtMs: number;
}

/** The current state of a pool's pods. */
interface ObservedPods {
  readonly pods: readonly Pod[];
  /** The workers' leases, which contain their reports. Absent while unknown. */
  readonly leases?: readonly WorkerLease[];
}

/**
 * The device time of one pool. A new leader continues from the totals in status. It counts the time since they were
 * written as unknown, except for the work of pods that started in that time.
 */
export class DeviceMeter {
  #meter: Meter | undefined;

  /** Takes a sample, and returns the totals for status. Undefined for a pool that never had an accelerator. */
  sample(pool: WorkerPool, { pods, leases }: ObservedPods, nowMs: number): DeviceTime | undefined {
    const accelerator = acceleratorOf(pool);
    if (accelerator === undefined) return pool.status?.deviceTime;
    const holders = pods.filter(holdsNode);
    const known = this.#meter ?? meterFromStatus(pool, { holders, count: accelerator.count }, nowMs);
    const seconds = Math.max(0, nowMs - known.atMs) / 1_000;
    const earlier = new Map([...known.accounts].map(([uid, account]) => [uid, withElapsedSeconds(account, seconds)]));
    const reported = leases && new Map(leases.map((lease) => [lease.podUid, lease]));
    const accounts = new Map(
      holders.map(uidOf).map((uid) => {
        const report = reported && reportOf(reported.get(uid));
        return [uid, withReport(earlier.get(uid) ?? openDeviceAccount(0, false), accelerator, report)];
      }),
    );
    const removed = [...earlier].filter(([uid]) => !accounts.has(uid)).map(([, account]) => account);
    // Without pods there is nothing to write. A write just as the first pod appears would mark that pod as counted.
    const shownAtMs = earlier.size === 0 ? nowMs : known.shownAtMs;
    const next = { ...known, closed: sumOf(known.closed, removed), accounts, atMs: nowMs, shownAtMs };
    const isDue = accounts.size === 0 ? removed.length > 0 : nowMs - shownAtMs >= writeIntervalMs;
    this.#meter = isDue ? { ...next, shown: deviceTimeOf(next), shownAtMs: nowMs } : next;
    return this.#meter.shown;
  }

  /** When the next sample is due. */
  recheckAtMs(): number | undefined {
    const meter = this.#meter;
    if (meter === undefined || meter.accounts.size === 0) return undefined;
    return Math.min(meter.atMs + checkIntervalMs, meter.shownAtMs + writeIntervalMs);
  }
}

/** A pod without a worker runs nothing. */
function reportOf(lease: WorkerLease | undefined): DeviceReport {
  if (lease === undefined) return { slots: 0, running: 0 };
  return { slots: lease.slots, running: lease.done?.running ?? lease.busy, workedMs: lease.done?.workedMs };
}

/** Initializes the meter from status. No operator has observed the pods since that was written. */
function meterFromStatus(
  { status }: WorkerPool,
  { holders, count }: { readonly holders: readonly Pod[]; readonly count: number },
  nowMs: number,
): Meter {
  const shown = status?.deviceTime ?? deviceTimeOf({ closed: noDeviceSeconds, sinceMs: nowMs, atMs: nowMs });
  const untilMs = status?.deviceTime === undefined ? nowMs : Date.parse(shown.until);
  const accountOf = (pod: Pod): DeviceAccount => {
    const missedMs = Math.max(0, nowMs - Math.max(untilMs, scheduledAtMs(pod)));
    return openDeviceAccount((missedMs * count) / 1_000, scheduledAtMs(pod) < Date.parse(shown.until));
  };
  return {
    sinceMs: Date.parse(shown.since),
    atMs: nowMs,
    shown,
    shownAtMs: untilMs,
    closed: { busy: shown.busySeconds, idle: shown.idleSeconds, unknown: shown.unknownSeconds },
    accounts: new Map(holders.map((pod) => [uidOf(pod), accountOf(pod)])),
  };
}

function uidOf({ metadata }: Pod): string {
  return metadata.uid ?? '';
}

function sumOf(closed: DeviceSeconds, accounts: Iterable<DeviceAccount>): DeviceSeconds {
  return [...accounts].map(deviceSecondsOf).reduce(addDeviceSeconds, closed);
}

function deviceTimeOf(
  meter: Pick<Meter, 'closed' | 'sinceMs' | 'atMs'> & Partial<Pick<Meter, 'accounts'>>,
): DeviceTime {
  const sum = sumOf(meter.closed, meter.accounts?.values() ?? []);
  return {
    busySeconds: Math.round(sum.busy),
    idleSeconds: Math.round(sum.idle),
    unknownSeconds: Math.round(sum.unknown),
    since: formatConditionTime(meter.sinceMs),
    until: formatConditionTime(meter.atMs),
  };
}
