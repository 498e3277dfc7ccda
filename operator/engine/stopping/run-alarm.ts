// The timer of one run. It wakes the run when time alone makes something due: a countdown, a retry, a time limit, the
// deadline, or the end of a cancel's grace period. It also enforces cancels, time limits and suspension.
import type { Observation } from '#core/runs/workflow/decide/observation.ts';
import { engineFailure } from '#core/runs/workflow/state/failure.ts';
import { tickMs } from '#core/runs/workflow/state/slots.ts';
import { overdueAttempts, type Overdue } from '#core/runs/workflow/status/overdue.ts';
import { cancelHandlers } from './cancel-handlers.ts';
import { Cancellation } from './cancellation.ts';
import { Suspension } from './suspension.ts';
import type { RunHandle } from '../run/run-handle.ts';
import type { RunPorts } from '../ports/run-ports.ts';
import type { StoreClock } from '../ports/store-clock.ts';
import type { LiveRun } from '../run/live-run.ts';
import { outstandingOf, type Outstanding } from '../run/outstanding.ts';
import { msUntilDeadline } from '../run/requested-change.ts';
import { OverdueReasons } from './overdue-reasons.ts';
import { killLater, tryWithdraw, stopAll } from './withdraw.ts';

/**
 * Maximum duration of one timer. The local clock and that of Redis may drift apart, so the time must be rechecked
 * periodically.
 */
const maxTimerMs = 24 * 3_600_000;

/** Delay before a broker that did not respond is tried again. */
const retryDelayMs = 1_000;

export interface AlarmPorts extends Pick<RunPorts, 'broker' | 'log' | 'clock' | 'results' | 'onExpired' | 'revoked'> {
  /** The clock of the run's Redis. */
  readonly storeClock: Pick<StoreClock, 'nowMs'>;
}

/** `RunDriver` calls this after each series of passes. */
export class RunAlarm {
  readonly #driver: RunHandle;
  readonly #ports: AlarmPorts;
  readonly #cancellation: Cancellation;
  readonly suspension: Suspension;
  readonly #ofCancel: PendingObservations;
  readonly #ofLimits: PendingObservations;
  #cancelTimer: () => void = () => undefined;
  #isClosed = false;

  constructor(driver: RunHandle, ports: AlarmPorts) {
    this.#driver = driver;
    this.#ports = ports;
    this.#ofCancel = new PendingObservations(driver);
    this.#ofLimits = new PendingObservations(driver);
    this.#cancellation = new Cancellation(this.#ofCancel, ports);
    this.suspension = new Suspension(driver, ports);
  }

  /** Does what is due by now, and sets the timer for what comes next. */
  async runDue(): Promise<void> {
    const { state, evaluation } = this.#driver.run.view;
    const isStopping = state.cancelled !== '' || evaluation.isStopping === true;
    if (!isStopping) this.#cancellation.reset();
    await this.#cancelHandlersIfRequested();
    // A check that is skipped needs no timer: more passes follow, and each pause between them leads here again.
    const waits = [
      isStopping && this.#ofCancel.areDecided ? await this.#cancellation.enforce() : undefined,
      this.#ofLimits.areDecided ? await endOverdue(this.#ofLimits, this.#ports) : undefined,
      this.suspension.isNeeded ? await this.suspension.enforce() : undefined,
      this.#untilTicks(evaluation.nextDueTicks),
      this.#untilDeadline(),
    ].filter((wait) => wait !== undefined);
    this.#cancelTimer();
    if (waits.length === 0 || this.#isClosed) return;
    const waitMs = Math.min(maxTimerMs, ...waits);
    this.#cancelTimer = this.#ports.clock.after(waitMs, () => this.#driver.schedule());
  }

  close(): void {
    this.#isClosed = true;
    this.#cancelTimer();
  }

  async #cancelHandlersIfRequested(): Promise<void> {
    if (this.#driver.run.settings.cancelHandlers === true && this.#ofLimits.areDecided)
      await cancelHandlers(this.#ofLimits, this.#ports);
  }

  #untilTicks(ticks: number | undefined): number | undefined {
    return ticks === undefined ? undefined : Math.max(0, (ticks - this.#driver.run.nowTicks) * tickMs);
  }

  #untilDeadline(): number | undefined {
    const { settings, view } = this.#driver.run;
    return msUntilDeadline(settings, view, this.#ports.storeClock.nowMs());
  }
}

/**
 * Forwards observations to a run, and knows whether the run has processed them. A wide run needs a while for that.
 * Until then its stored state is unchanged, so the next check for cancels and time limits would report the same tasks
 * again.
 */
class PendingObservations implements RunHandle {
  readonly run: LiveRun;
  readonly #driver: RunHandle;
  #last: Observation | undefined;

  constructor(driver: RunHandle) {
    this.run = driver.run;
    this.#driver = driver;
  }

  /** A run processes observations in order of arrival, so checking the last one is enough. */
  get areDecided(): boolean {
    if (this.#last !== undefined && !this.run.inbox.has(this.#last)) this.#last = undefined;
    return this.#last === undefined;
  }

  observe(observation: Observation): void {
    this.#last = observation;
    this.#driver.observe(observation);
  }

  schedule(): void {
    this.#driver.schedule();
  }
}

/**
 * Ends attempts that waited in a queue, or ran, for longer than they may. An attempt that waited too long ends only if
 * its message could be withdrawn. Otherwise a worker has it, and it counts as running. Returns the milliseconds until
 * the next check is due, if there is one.
 */
async function endOverdue(
  driver: RunHandle,
  ports: Pick<RunPorts, 'broker' | 'results' | 'log' | 'onExpired'>,
): Promise<number | undefined> {
  const { overdue, nextTicks } = overdueAttempts(driver.run.view, driver.run.nowTicks, driver.run.cancelTicks);
  if (overdue.length > 0) {
    const outstanding = new Map(outstandingOf(driver).map((each) => [keyOf(each), each]));
    const sentOf = (each: Overdue): readonly Outstanding[] =>
      [outstanding.get(keyOf(each))].filter((sent) => sent !== undefined);
    const waited = overdue.filter(({ by }) => by === 'Withdraw').flatMap(sentOf);
    const messages = new OverdueReasons(driver.run);
    const described = overdue.map((each) => ({ ...each, message: messages.of(each, outstanding.get(keyOf(each))) }));
    const { withdrawn, unanswered } = await tryWithdraw(waited, ports);
    const unknown = new Set(unanswered.map(keyOf));
    const taken = new Set(withdrawn.map(keyOf));
    const expired = overdue.filter((each) => each.type === 'Expired' && taken.has(keyOf(each))).flatMap(sentOf);
    for (const route of expired.flatMap(({ slot }) => driver.run.routeOf(slot) ?? [])) ports.onExpired?.(route);
    for (const each of described) if (!unknown.has(keyOf(each))) end(driver, each, taken.has(keyOf(each)));
    // The time limits of a sent canvas may come from its app's settings, and stay as in Celery.
    const ranTooLong = overdue.filter(({ type }) => type === 'TimeLimitExceeded').flatMap(sentOf);
    if (driver.run.plan.sent === undefined) await killLater(ranTooLong, 0, ports);
    await stopAll(overdue.filter(({ by }) => by === 'Fail').flatMap(sentOf), ports);
    if (unanswered.length > 0) return Math.min(retryDelayMs, msUntil(driver, nextTicks ?? Infinity));
  }
  return nextTicks === undefined ? undefined : msUntil(driver, nextTicks);
}

function msUntil({ run }: RunHandle, ticks: number): number {
  return Math.max(0, (ticks - run.nowTicks) * tickMs);
}

function keyOf({ step, member, attempt }: Pick<Outstanding, 'step' | 'member' | 'attempt'>): string {
  return `${step}/${member}/${attempt}`;
}

function end(driver: RunHandle, overdue: Overdue, isWithdrawn: boolean): void {
  const { step, member, attempt, by, type, message } = overdue;
  const at = { step, member, attempt };
  if (by === 'Withdraw' && !isWithdrawn) driver.observe({ ...at, seen: 'Started' });
  else driver.observe({ ...at, seen: 'Failed', failure: engineFailure(type, message) });
}
