// The event loop of one Workflow run. Whenever something happens (a result, a timer, a changed setting) it runs a pass
// (one decide-and-write cycle) of its `LiveRun`, then publishes the messages in its outbox, and stores the outcome when
// the run ends. Passes never overlap, and failures are retried with backoff.
import { shardOf } from '#core/base/task-id.ts';
import type { Observation } from '#core/runs/workflow/decide/observation.ts';
import type { RecoveredRun } from '#core/runs/workflow/recovery/recover.ts';
import { slotBytes } from '#core/runs/workflow/state/slots.ts';
import { outstandingOf } from '#operator/engine/run/outstanding.ts';
import { concludeRun, dropRun, storeExpiredSuccess } from '../run/conclude.ts';
import { recoveredWithout } from '../run/data-loss.ts';
import type { LiveRun } from '../run/live-run.ts';
import { RunAlarm, type AlarmPorts } from '../stopping/run-alarm.ts';
import { OutboxSender } from './outbox-sender.ts';
import { isPaused } from '../ports/paused-run.ts';
import type { RunPorts } from '../ports/run-ports.ts';
import { isSameSettings, type RunSettings } from '../ports/run-settings.ts';
import type { Shards } from '../ports/shards.ts';
import type { PassOutcome } from '../run/pass.ts';
import { runErrorOf, type RunError } from '../ports/run-error.ts';
import { PassPacer, type NarrowRunActivity } from './pass-pacer.ts';
import { addLosses, noLosses, postponesRecovery, writeBack, type Losses } from '../recovery/write-back.ts';

const minRetryDelayMs = 100;
const maxRetryDelayMs = 5_000;

/** Why this operator no longer drives a run, as the reason and message of a condition. */
export interface Stopped {
  readonly reason: 'DataLost' | 'SpecChanged' | 'UnknownPlanVersion' | 'Deleted';
  readonly message: string;
}

export interface RunDriverOptions {
  readonly run: LiveRun;
  readonly shards: Shards;
  readonly ports: RunPorts & AlarmPorts & { readonly narrowRunActivity: NarrowRunActivity };
  /** Called when the run's status may have changed. */
  readonly onChange: () => void;
  readonly stopped?: Stopped | undefined;
  /** What was lost when the run was recovered on this operator. Default: nothing. */
  readonly losses?: Losses | undefined;
  /**
   * Whether the messages of a later round wait for `release`, because the status must name that round first. Default:
   * false.
   */
  readonly recordsRoundsInStatus?: boolean | undefined;
}

/** Drives one run for as long as there is something to do. */
export class RunDriver {
  readonly run: LiveRun;
  stopped: Stopped | undefined;
  losses: Losses;
  /** Why the last attempt to drive the run failed; undefined if it succeeded. */
  #error: RunError | undefined;
  readonly #alarm: RunAlarm;
  readonly #sender: OutboxSender;
  readonly #pace: PassPacer;
  readonly #options: RunDriverOptions;
  #released = false;
  #concluded = false;
  #storedRound: number | undefined;
  #scheduled = false;
  #busy = false;
  #isClosed = false;
  #retryMs = minRetryDelayMs;
  #driving: Promise<void> = Promise.resolve();

  constructor(options: RunDriverOptions) {
    this.#options = options;
    this.run = options.run;
    this.stopped = options.stopped;
    this.losses = options.losses ?? noLosses;
    this.#alarm = new RunAlarm(this, options.ports);
    this.#sender = new OutboxSender(this, options.ports);
    this.#pace = new PassPacer(options.ports);
    if (options.recordsRoundsInStatus === true) this.run.statusRev = -1;
    this.run.supplies.work.onCapacity = () => {
      this.schedule();
      return this.#scheduled;
    };
  }

  /** Why the run makes no progress or cannot publish. Undefined once it recovers. */
  get error(): RunError | undefined {
    return this.#error ?? this.#sender.error;
  }

  /** True once everything is done and the outcome is in the result store. */
  get isConcluded(): boolean {
    return this.#concluded;
  }

  /** Whether the run may still change. */
  get isActive(): boolean {
    return this.stopped === undefined && (this.run.view.evaluation.stage !== 'Ended' || this.run.mayTryAgain);
  }

  /**
   * True while new observations cannot lead to a pass: the run is stopped or not released, or the store is unreachable.
   */
  get isHalted(): boolean {
    return this.stopped !== undefined || !this.#released || this.#error !== undefined;
  }

  /** Whether only a signal, a timer or a change of its settings can make the run do anything. */
  get isIdle(): boolean {
    if (this.isHalted || this.#busy || this.#scheduled || !this.run.isCertain || this.run.outbox.texts.length > 0)
      return false;
    const { due, toExpand, fetch } = this.run.view.evaluation;
    return (due.size + toExpand.length + fetch.length === 0 || isPaused(this.run)) && outstandingOf(this).length === 0;
  }

  /** Whether `release` was called. Until then the driver has not changed its run. */
  get isReleased(): boolean {
    return this.#released;
  }

  /** Stops immediately and permanently. Another operator may continue the run. */
  stop(stopped: Stopped): void {
    this.stopped = stopped;
    this.close();
  }

  /** Stops all background activity, because the run has ended or another operator drives it. */
  close(): void {
    this.#isClosed = true;
    this.#alarm.close();
    this.#sender.close();
    this.run.drop();
  }

  /** Applies the Workflow's current settings. Idempotent. */
  configure(settings: RunSettings): void {
    if (isSameSettings(settings, this.run.settings)) return;
    this.run.configure(settings);
    this.schedule();
  }

  observe(observation: Observation): void {
    if (this.#isOver) return;
    this.run.observe(observation);
    this.schedule();
  }

  /**
   * Lets the run publish in all rounds up to `round` (default: the current one). Call it once the status names the
   * run's home and round, so that other operators can find it. Idempotent. Without `recordsRoundsInStatus`, every round may
   * publish.
   */
  release(round?: number): void {
    const latest = this.#options.recordsRoundsInStatus === true ? (round ?? this.run.identity.round) : Infinity;
    if (this.#released && this.run.releasedRound >= latest) return;
    this.#released = true;
    this.run.releasedRound = latest;
    this.schedule();
  }

  /** Whether messages wait until the status has the current revision (see `GroupedMapGate`). */
  get awaitsStatus(): boolean {
    const awaited = this.run.cache?.awaitedRev;
    return awaited !== undefined && awaited > this.run.statusRev && !this.#isOver;
  }

  /** Records which revision the Workflow's status has. */
  recordStatusRev(rev: number | undefined = -1): void {
    if (rev <= this.run.statusRev) return;
    const wasAwaited = this.awaitsStatus;
    this.run.statusRev = rev;
    if (wasAwaited) this.schedule();
  }

  /** Schedules a pass, because there are new observations or routes may have changed. */
  schedule(): void {
    if (this.#scheduled || !this.#released || this.#isOver) return;
    this.#scheduled = true;
    if (!this.#busy) this.#driveSoon();
  }

  /** Resolves when everything that was under way at the time of `stop` is done. */
  async ended(): Promise<void> {
    await this.#driving;
    await this.#sender.ended();
  }

  /**
   * True after `stop` or `close`. By then a successor with the same UID may own the run's permits and memory budget.
   */
  get #isOver(): boolean {
    return this.#isClosed || this.stopped !== undefined;
  }

  get #mustStoreEnds(): boolean {
    return this.run.clientIdResults.isDue && !this.#isOver;
  }

  #driveSoon(): void {
    this.#busy = true;
    this.#pace.begin(() => {
      if (this.#mayContinue()) this.#driving = this.#drive();
    });
  }

  async #drive(): Promise<void> {
    try {
      while (this.#mayContinue()) {
        this.#scheduled = false;
        await this.#runPass();
        if (this.#pace.endPass(this.run.view.state.slots.length / slotBytes, this.run.isBackpressured)) break;
      }
      if (!this.#mustStoreEnds || (await this.run.clientIdResults.store())) await this.#conclude();
      if (this.isActive) await this.#alarm.runDue();
      this.#error = undefined;
      this.#retryMs = minRetryDelayMs;
    } catch (error) {
      this.#retryLater(error);
    } finally {
      this.#busy = false;
      // A pass that was in progress when the driver was closed may have returned observations to the inbox, or reserved
      // more memory.
      if (this.#isOver) this.run.freeMemory();
      else if (!this.#scheduled) this.run.supplies.work.releaseWhenIdle();
      this.#options.onChange();
    }
    if (this.#mayContinue()) this.#driveSoon();
  }

  #mayContinue(): boolean {
    return this.#scheduled && !this.#isOver;
  }

  async #runPass(): Promise<void> {
    const { shards } = this.#options;
    if (this.#alarm.suspension.isResumed) await this.#alarm.suspension.enforce();
    this.run.outbox.beginPass();
    const outcome = await this.run.runPass(shards.fence(shardOf(this.run.key.run48)), this.#pace.size);
    if (outcome.did === 'Something') this.#scheduled = true;
    if (outcome.did === 'Refused') await this.#onRefused(outcome);
    if (outcome.did === 'Lost') await this.#restoreAfterLoss(outcome.recovered, outcome.isOfCache);
    this.#sender.send({ wasWritten: 'wasWritten' in outcome && outcome.wasWritten });
  }

  async #onRefused({ refusal }: Extract<PassOutcome, { did: 'Refused' }>): Promise<void> {
    const { ports, shards } = this.#options;
    if (refusal === 'StaleFence') {
      if (!ports.isLeading()) return;
      await shards.take(shardOf(this.run.key.run48));
    }
    this.#scheduled = true;
  }

  /** Writes back a recovered run after Redis lost data, and continues from the stored state. */
  async #restoreAfterLoss(recovered: RecoveredRun | undefined, isOfCache = false): Promise<void> {
    const { ports, shards } = this.#options;
    if (postponesRecovery(ports, !isOfCache && recovered?.isAsked !== true)) return;
    if (recovered === undefined) {
      this.stop({
        reason: 'DataLost',
        message:
          'Redis lost the state of the run again, and the run has reached the maximum number of rounds (recoveries ' +
          'and retries)',
      });
      return;
    }
    const written = await writeBack(this.run.key, recovered, { ...ports, shards });
    if (written === 'AnotherLeads') return;
    if (!isOfCache) this.losses = addLosses(this.losses, written.losses);
    this.run.adopt(written.stored);
    this.#scheduled = true;
  }

  /**
   * Stores the outcome once per round. The engine receives it like any other result, which must not cause it to be
   * stored again.
   */
  async #conclude(): Promise<void> {
    const { stage } = this.run.view.evaluation;
    const { round } = this.run.identity;
    if (this.#isOver) return;
    if (stage === 'Running') {
      this.#storedRound = undefined;
      this.#concluded = false;
      return;
    }
    if (this.#storedRound !== round) {
      const concluded = await concludeRun(this.run, this.#options.ports);
      if (concluded === 'Waits') return;
      if (concluded !== 'Stored')
        return this.#restoreAfterLoss(recoveredWithout(this.run, new Set([concluded.runAgain])));
    }
    this.#storedRound = round;
    const isConcluded = stage === 'Ended' && !this.run.mayTryAgain;
    if (isConcluded) await this.#finish();
    this.#concluded = isConcluded;
  }

  async #finish(): Promise<void> {
    if (!this.#concluded) await storeExpiredSuccess(this.run, this.#options.ports);
    await dropRun(this.run);
  }

  #retryLater(error: unknown): void {
    const { ports } = this.#options;
    this.#error = runErrorOf(error);
    const isDefect = this.#error.reason === 'OperatorError';
    const why = isDefect ? { err: error } : this.#error;
    const fields = { workflow: this.run.key.uid, retryMs: this.#retryMs, ...why };
    ports.log.warn(
      fields,
      isDefect
        ? 'the operator failed to process the run; trying again'
        : "cannot use the run's Redis or broker; trying again",
    );
    ports.clock.after(this.#retryMs, () => this.schedule());
    this.#retryMs = Math.min(maxRetryDelayMs, this.#retryMs * 2);
  }
}
