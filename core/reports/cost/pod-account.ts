// The cost account of one worker pod, which is stored in Redis, and the logic that advances it through time. Every
// millisecond of the pod's worker slots and GPUs is charged exactly once: to a task, to a run that the pod waited for,
// or as unclaimed or unknown.
import { busyDevicesOf } from '#core/pools/scaling/device-time.ts';
import type { Charge, Charges, CostPart, PoolUsage } from './charges.ts';
import { costLimits } from './cost-limits.ts';

/** The capacity that a pod reserves. */
export interface PodSize {
  readonly pool: string;
  /** 0 if the pod is unknown or deleted. Then only the slots of running tasks count. */
  readonly slots: number;
  readonly gpus: number;
  readonly gpusPerTask: number;
}

/** A step of a run for which a pool holds a pod before the step is due. */
export interface PodHold {
  readonly run: string;
  readonly step: number;
  readonly task: string;
  readonly sinceMs: number;
}

/** How far the time of one pod has been charged. Times are by the operator's clock. */
export interface PodAccount extends PodSize {
  /** Everything before this time has been charged, and is never charged again. It lags behind while no task runs. */
  readonly bookedUntilMs: number;
  /** Before this time it is unknown whether the slots without a reported task were really free. */
  readonly unknownUntilMs: number;
  /** When an operator or an attempt event last showed that the pod existed. */
  readonly seenAtMs: number;
  /** The correction that is added to the worker's timestamps. It is 0 unless the worker's clock is off by seconds. */
  readonly shiftMs: number;
  /** How many attempts were running at `bookedUntilMs`. */
  readonly running: number;
  /** Set while attempts that seem to be running may have ended in a gap in the events. See `BatchSequence`. */
  readonly doubtedAtMs?: number | undefined;
  /** The run of the task that ended last. Empty for a plain task, absent before the first task. */
  readonly lastRun?: string;
  readonly heldFor?: PodHold | undefined;
}

export function openAccount({ pool, slots, gpus, gpusPerTask }: PodSize, sinceMs: number): PodAccount {
  const times = { bookedUntilMs: sinceMs, unknownUntilMs: 0, seenAtMs: sinceMs, shiftMs: 0 };
  return { pool, slots, gpus, gpusPerTask, ...times, running: 0 };
}

/** Whether a value from Redis is a valid account. */
export function isPodAccount(value: Partial<PodAccount>): value is PodAccount {
  const { slots, gpus, gpusPerTask, bookedUntilMs, unknownUntilMs, seenAtMs, shiftMs, running } = value;
  const numbers = [slots, gpus, gpusPerTask, bookedUntilMs, unknownUntilMs, seenAtMs, shiftMs, running];
  const isHoldValid = value.heldFor === undefined || Number.isFinite((value.heldFor as PodHold | null)?.sinceMs);
  return typeof value.pool === 'string' && numbers.every((each) => Number.isFinite(each)) && isHoldValid;
}

/** The part of one attempt's time that has not been charged yet. */
export interface AttemptSpan {
  readonly charge: Charge;
  readonly fromMs: number;
  readonly untilMs: number;
  /** The running totals of the `PodAccountant` when the span began. */
  slotMark: number;
  gpuMark: number;
}

/** Advances an account in time, and charges each millisecond that it passes to one cost category. */
export class PodAccountant {
  readonly account: { -readonly [Key in keyof PodAccount]: PodAccount[Key] };
  readonly #charges: Charges;
  readonly #pool: PoolUsage;
  readonly #devices: { readonly count: number; readonly perTask: number };
  #running = 0;
  /**
   * Running totals of what a task would have used had it run the whole time. A span costs the difference between their
   * values at its two ends.
   */
  #slotMs = 0;
  #gpuMs = 0;

  constructor(account: PodAccount, charges: Charges) {
    this.account = { ...account };
    this.#charges = charges;
    this.#pool = charges.ofPool(account.pool);
    this.#devices = { count: account.gpus, perTask: account.gpusPerTask };
  }

  /** Charges the time up to the end of the last span. No span may begin before `bookedUntilMs`. */
  chargeSpans(spans: readonly AttemptSpan[], startOfRun: (run: string) => number | undefined): void {
    const begins = spans.toSorted((one, other) => one.fromMs - other.fromMs);
    let next = 0;
    for (const ending of spans.toSorted((one, other) => one.untilMs - other.untilMs)) {
      for (let span = begins[next]; span !== undefined && span.fromMs <= ending.untilMs; span = begins[(next += 1)]) {
        if (this.#running === 0) this.#chargeIdleBefore(span, startOfRun);
        else this.#chargeBusyUntil(span.fromMs);
        span.slotMark = this.#slotMs;
        span.gpuMark = this.#gpuMs;
        this.#running += 1;
      }
      this.#endSpan(ending);
    }
  }

  /** Charges a period without tasks: to the run for which the pod is held, or else as unclaimed. */
  chargeIdleUntil(untilMs: number): void {
    const { heldFor } = this.account;
    this.#chargeIdle(Math.min(untilMs, heldFor?.sinceMs ?? Infinity));
    if (heldFor !== undefined && untilMs > this.account.bookedUntilMs)
      this.#chargeIdle(untilMs, this.#charges.ofStep(heldFor.run, heldFor.step, heldFor.task));
  }

  /** Charges the idle time before a task that starts on an idle pod. */
  #chargeIdleBefore({ charge, fromMs }: AttemptSpan, startOfRun: (run: string) => number | undefined): void {
    const { account } = this;
    const unheldUntilMs = Math.min(fromMs, account.heldFor?.sinceMs ?? Infinity);
    const { run } = charge;
    if (run !== '' && (account.lastRun ?? run) === run) {
      const sinceMs = account.lastRun === undefined ? (startOfRun(run) ?? fromMs) : 0;
      this.#chargeIdle(Math.min(unheldUntilMs, Math.max(sinceMs, fromMs - costLimits.claimMs)));
      this.#chargeIdle(unheldUntilMs, charge);
    }
    this.chargeIdleUntil(fromMs);
    account.heldFor = undefined;
  }

  #endSpan({ charge, untilMs, slotMark, gpuMark }: AttemptSpan): void {
    this.#chargeBusyUntil(untilMs);
    this.#running -= 1;
    const slotMs = this.#slotMs - slotMark;
    const gpuMs = this.#gpuMs - gpuMark;
    charge.slotMs += slotMs;
    charge.gpuMs += gpuMs;
    this.#addToPool(charge.run === '' ? 'plainTasks' : 'runs', slotMs, gpuMs);
    this.account.lastRun = charge.run;
  }

  #chargeBusyUntil(untilMs: number): void {
    const { slots, gpus, bookedUntilMs } = this.account;
    const ms = untilMs - bookedUntilMs;
    if (ms <= 0) return;
    const busySlots = slots === 0 ? this.#running : Math.min(slots, this.#running);
    const busyGpus = busyDevicesOf(this.#devices, this.#running);
    this.#slotMs += (ms * busySlots) / this.#running;
    this.#gpuMs += (ms * busyGpus) / this.#running;
    const freeSlots = Math.max(0, slots - busySlots);
    const knownMs = this.#advance(untilMs, freeSlots, gpus - busyGpus);
    this.#addToPool('unclaimed', knownMs * freeSlots, knownMs * (gpus - busyGpus));
  }

  #chargeIdle(untilMs: number, charge?: Charge): void {
    const { slots, gpus, bookedUntilMs } = this.account;
    if (untilMs <= bookedUntilMs) return;
    const knownMs = this.#advance(untilMs, slots, gpus);
    this.#addToPool(charge === undefined ? 'unclaimed' : 'runsIdle', knownMs * slots, knownMs * gpus);
    if (charge === undefined) return;
    charge.slotIdleMs += knownMs * slots;
    charge.gpuIdleMs += knownMs * gpus;
  }

  /**
   * Advances the account, and charges the unknown time of the free slots and GPUs. Returns how long they were certainly
   * free.
   */
  #advance(untilMs: number, slots: number, gpus: number): number {
    const { bookedUntilMs, unknownUntilMs } = this.account;
    const unknownMs = Math.max(0, Math.min(untilMs, unknownUntilMs) - bookedUntilMs);
    if (unknownMs > 0) this.#addToPool('unknown', unknownMs * slots, unknownMs * gpus);
    this.account.bookedUntilMs = untilMs;
    return untilMs - bookedUntilMs - unknownMs;
  }

  #addToPool(part: CostPart, slotMs: number, gpuMs: number): void {
    if (slotMs > 0) this.#pool.slots[part] += slotMs;
    if (gpuMs > 0) this.#pool.gpus[part] += gpuMs;
  }
}
