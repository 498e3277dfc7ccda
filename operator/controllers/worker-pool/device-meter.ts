import type { DeviceTime } from '#core/resources/device-time.ts';
import type { WorkerPool } from '#core/resources/worker-pool.ts';
import {
  addSeconds,
  afterSeconds,
  noDeviceSeconds,
  openDeviceAccount,
  secondsOf,
  withReport,
  type DeviceAccount,
  type DeviceReport,
  type DeviceSeconds,
} from '#core/scaling/device-time.ts';
import type { WorkerLease } from '#io/brokers/broker-depths.ts';
import { secondsTime } from '../../conditions/condition-list.ts';
import type { Pod } from '../../observed/observed-objects.ts';
import { heldSinceMs, holdsNode } from '../../observed/pod-facts.ts';

/** How often the status gets new numbers while pods hold devices. */
const writeEveryMs = 5 * 60_000;
/** A worker that is killed takes its sum with it, so the work since the last look is lost. */
const lookEveryMs = 10_000;

interface Meter {
  readonly sinceMs: number;
  /** What earlier operators have counted, and the time of pods that have gone. */
  readonly closed: DeviceSeconds;
  /** The pods that held devices at `atMs`, by UID. */
  readonly accounts: ReadonlyMap<string, DeviceAccount>;
  readonly atMs: number;
  /** What the status shows. */
  readonly shown: DeviceTime;
  readonly shownAtMs: number;
}

/** What is known of a pool's pods now. */
interface SeenPods {
  readonly pods: readonly Pod[];
  /** What workers report. Absent while unknown. */
  readonly leases?: readonly WorkerLease[];
}

/**
 * Adds up for how long the devices of one pool were busy and idle. The next operator continues from the status. The time
 * since then is unknown to it, except for the work of pods that began in that time.
 */
export class DeviceMeter {
  #meter: Meter | undefined;

  /** Returns what the status should show. Undefined for pools that never had an accelerator. */
  look(pool: WorkerPool, { pods, leases }: SeenPods, nowMs: number): DeviceTime | undefined {
    const { accelerator } = pool.spec;
    if (accelerator === undefined) return pool.status?.deviceTime;
    const holders = pods.filter(holdsNode);
    const known = this.#meter ?? begin(pool, { holders, count: accelerator.count }, nowMs);
    const seconds = Math.max(0, nowMs - known.atMs) / 1_000;
    const earlier = new Map([...known.accounts].map(([uid, account]) => [uid, afterSeconds(account, seconds)]));
    const reported = leases && new Map(leases.map((lease) => [lease.podUid, lease]));
    const accounts = new Map(
      holders.map(uidOf).map((uid) => {
        const report = reported && reportOf(reported.get(uid));
        return [uid, withReport(earlier.get(uid) ?? openDeviceAccount(0, false), accelerator, report)];
      }),
    );
    const gone = [...earlier].filter(([uid]) => !accounts.has(uid)).map(([, account]) => account);
    // Without pods there is nothing to write. A write just as the first one comes would mark it as counted.
    const shownAtMs = earlier.size === 0 ? nowMs : known.shownAtMs;
    const next = { ...known, closed: sumOf(known.closed, gone), accounts, atMs: nowMs, shownAtMs };
    const isDue = accounts.size === 0 ? gone.length > 0 : nowMs - shownAtMs >= writeEveryMs;
    this.#meter = isDue ? { ...next, shown: showing(next), shownAtMs: nowMs } : next;
    return this.#meter.shown;
  }

  /** When to look although nothing else happens. */
  lookAgainAtMs(): number | undefined {
    const meter = this.#meter;
    if (meter === undefined || meter.accounts.size === 0) return undefined;
    return Math.min(meter.atMs + lookEveryMs, meter.shownAtMs + writeEveryMs);
  }
}

/** A worker of version 0.1.0 tells only how many messages it has. A pod without a worker runs nothing. */
function reportOf(lease: WorkerLease | undefined): DeviceReport {
  if (lease === undefined) return { slots: 0, running: 0 };
  return { slots: lease.slots, running: lease.done?.running ?? lease.busy, workedMs: lease.done?.workedMs };
}

/** Continues from the status. What pods held since it was written, no operator has seen. */
function begin(
  { status }: WorkerPool,
  { holders, count }: { readonly holders: readonly Pod[]; readonly count: number },
  nowMs: number,
): Meter {
  const shown = status?.deviceTime ?? showing({ closed: noDeviceSeconds, sinceMs: nowMs, atMs: nowMs });
  const untilMs = status?.deviceTime === undefined ? nowMs : Date.parse(shown.until);
  const accountOf = (pod: Pod): DeviceAccount => {
    const missedMs = Math.max(0, nowMs - Math.max(untilMs, heldSinceMs(pod)));
    return openDeviceAccount((missedMs * count) / 1_000, heldSinceMs(pod) < Date.parse(shown.until));
  };
  return {
    ...{ sinceMs: Date.parse(shown.since), atMs: nowMs, shown, shownAtMs: untilMs },
    closed: { busy: shown.busySeconds, idle: shown.idleSeconds, unknown: shown.unknownSeconds },
    accounts: new Map(holders.map((pod) => [uidOf(pod), accountOf(pod)])),
  };
}

function uidOf({ metadata }: Pod): string {
  return metadata.uid ?? '';
}

function sumOf(closed: DeviceSeconds, accounts: Iterable<DeviceAccount>): DeviceSeconds {
  return [...accounts].map(secondsOf).reduce(addSeconds, closed);
}

function showing(meter: Pick<Meter, 'closed' | 'sinceMs' | 'atMs'> & Partial<Pick<Meter, 'accounts'>>): DeviceTime {
  const sum = sumOf(meter.closed, meter.accounts?.values() ?? []);
  return {
    busySeconds: Math.round(sum.busy),
    idleSeconds: Math.round(sum.idle),
    unknownSeconds: Math.round(sum.unknown),
    since: secondsTime(meter.sinceMs),
    until: secondsTime(meter.atMs),
  };
}
