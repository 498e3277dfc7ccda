import { shardOf } from '#core/base/task-id.ts';
import type { Observation } from '#core/workflow/decide/observation.ts';
import type { RecoveredRun } from '#core/workflow/recovery/recover.ts';
import { slotBytes } from '#core/workflow/state/slots.ts';
import { concludeRun, dropRun } from '../run/conclude.ts';
import { recoveredWithout } from '../run/data-loss.ts';
import type { LiveRun } from '../run/live-run.ts';
import { RunAlarm, type AlarmPorts } from '../stopping/run-alarm.ts';
import { OutboxSender } from './outbox-sender.ts';
import type { RunPorts } from '../ports/run-ports.ts';
import { isSameSettings, type RunSettings } from '../ports/run-settings.ts';
import type { Shards } from '../ports/shards.ts';
import type { Turn } from '../run/turn.ts';
import { runErrorOf, type RunError } from '../ports/run-error.ts';
import { TurnPace, type NarrowTurns } from './turn-pace.ts';
import { lossesTogether, noLosses, writeBack, type Losses } from '../recovery/write-back.ts';

const shortestRetryMs = 100;
const longestRetryMs = 5_000;

/** Why this operator drives a run no further, in the words of a condition. */
export interface Stopped {
  readonly reason: 'DataLost' | 'SpecChanged' | 'UnknownPlanVersion' | 'Deleted';
  readonly message: string;
}

export interface RunDriverOptions {
  readonly run: LiveRun;
  readonly shards: Shards;
  readonly ports: RunPorts & AlarmPorts & { readonly narrowTurns: NarrowTurns };
  /** Called when there may be something new to show. */
  readonly onChange: () => void;
  readonly stopped?: Stopped | undefined;
  /** What it cost to recover the run when it was begun here. Default: nothing. */
  readonly losses?: Losses | undefined;
  /** Messages of a later round wait for `release`, because the status has to name that round first. Default false. */
  readonly notesRounds?: boolean | undefined;
}

/** Drives one run while there is something to do, one turn at a time. Tries again when the store is away. */
export class RunDriver {
  readonly run: LiveRun;
  stopped: Stopped | undefined;
  losses: Losses;
  /** Why the last attempt to drive the run failed; undefined if it succeeded. */
  #error: RunError | undefined;
  readonly #alarm: RunAlarm;
  readonly #sender: OutboxSender;
  readonly #pace: TurnPace;
  readonly #options: RunDriverOptions;
  #released = false;
  #concluded = false;
  #storedRound: number | undefined;
  #scheduled = false;
  #busy = false;
  #isClosed = false;
  #retryMs = shortestRetryMs;
  #driving: Promise<void> = Promise.resolve();

  constructor(options: RunDriverOptions) {
    this.#options = options;
    this.run = options.run;
    this.stopped = options.stopped;
    this.losses = options.losses ?? noLosses;
    this.#alarm = new RunAlarm(this, options.ports);
    this.#sender = new OutboxSender(this, options.ports);
    this.#pace = new TurnPace(options.ports);
    if (options.notesRounds === true) this.run.notedRev = -1;
    this.run.supplies.work.onRoom = () => {
      this.schedule();
      return this.#scheduled;
    };
  }

  /** Why the run makes no progress or sends nothing; undefined once it goes on again. */
  get error(): RunError | undefined {
    return this.#error ?? this.#sender.error;
  }

  /** True once everything is done and the outcome is in the result store. */
  get isConcluded(): boolean {
    return this.#concluded;
  }

  /** Whether the run may still change. */
  get isGoingOn(): boolean {
    return this.stopped === undefined && (this.run.view.evaluation.stage !== 'Ended' || this.run.mayTryAgain);
  }

  /** True while new observations cannot lead to a turn: stopped, not released, or the store is away. */
  get standsStill(): boolean {
    return this.stopped !== undefined || !this.#released || this.#error !== undefined;
  }

  /** Whether `release` was called. Until then the driver has changed nothing of its run. */
  get isReleased(): boolean {
    return this.#released;
  }

  /** Stops at once, for good: another operator may go on with the run. */
  stop(stopped: Stopped): void {
    this.stopped = stopped;
    this.close();
  }

  /** Ends everything that the driver does by itself, because its run has ended or another operator drives it. */
  close(): void {
    this.#isClosed = true;
    this.#alarm.close();
    this.#sender.close();
    this.run.drop();
  }

  /** Applies what the Workflow asks for now. Repeats change nothing. */
  configure(settings: RunSettings): void {
    if (isSameSettings(settings, this.run.settings)) return;
    this.run.settings = settings;
    this.schedule();
  }

  observe(observation: Observation): void {
    if (this.#isOver) return;
    this.run.observe(observation);
    this.schedule();
  }

  /**
   * Lets the run publish in all rounds up to this one, because status names its home and round for other operators.
   * Repeats change nothing. Default: the current round. Without `notesRounds` every round may publish.
   */
  release(round?: number): void {
    const latest = this.#options.notesRounds === true ? (round ?? this.run.identity.round) : Infinity;
    if (this.#released && this.run.releasedRound >= latest) return;
    this.#released = true;
    this.run.releasedRound = latest;
    this.schedule();
  }

  /** Whether messages wait until the status has the present revision (`cache/noted-groups.ts`). */
  get awaitsStatus(): boolean {
    const awaited = this.run.cache?.awaitedRev;
    return awaited !== undefined && awaited > this.run.notedRev && !this.#isOver;
  }

  /** Says which revision the status has. */
  noted(rev: number | undefined = -1): void {
    if (rev <= this.run.notedRev) return;
    const wasAwaited = this.awaitsStatus;
    this.run.notedRev = rev;
    if (wasAwaited) this.schedule();
  }

  /** Asks for a turn soon, because there are new observations or routes may have changed. */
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

  /** True after `stop` or `close`. A successor with the same UID may own the run's places and room by then. */
  get #isOver(): boolean {
    return this.#isClosed || this.stopped !== undefined;
  }

  get #mustStoreEnds(): boolean {
    return this.run.givenEnds.isDue && !this.#isOver;
  }

  #driveSoon(): void {
    this.#busy = true;
    this.#pace.begin(() => {
      if (this.#mayGoOn()) this.#driving = this.#drive();
    });
  }

  async #drive(): Promise<void> {
    try {
      while (this.#mayGoOn()) {
        this.#scheduled = false;
        await this.#turn();
        if (this.#pace.rests(this.run.view.state.slots.length / slotBytes)) break;
      }
      if (!this.#mustStoreEnds || (await this.run.givenEnds.store())) await this.#conclude();
      if (this.isGoingOn) await this.#alarm.attend();
      this.#error = undefined;
      this.#retryMs = shortestRetryMs;
    } catch (error) {
      this.#tryLater(error);
    } finally {
      this.#busy = false;
      // A turn that was under way when the driver was closed may have put observations back or taken more room.
      if (this.#isOver) this.run.freeMemory();
      else if (!this.#scheduled) this.run.supplies.work.rest();
      this.#options.onChange();
    }
    if (this.#mayGoOn()) this.#driveSoon();
  }

  #mayGoOn(): boolean {
    return this.#scheduled && !this.#isOver;
  }

  async #turn(): Promise<void> {
    const { shards } = this.#options;
    if (this.#alarm.suspension.isResumed) await this.#alarm.suspension.pursue();
    this.run.outbox.beginTurn();
    const turn = await this.run.turn(shards.fence(shardOf(this.run.key.run48)), this.#pace.size);
    if (turn.did === 'Something') this.#scheduled = true;
    if (turn.did === 'Refused') await this.#refused(turn);
    if (turn.did === 'Lost') await this.#mend(turn.recovered, turn.isOfCache);
    this.#sender.send({ wasWritten: 'wasWritten' in turn && turn.wasWritten });
  }

  async #refused({ refusal }: Extract<Turn, { did: 'Refused' }>): Promise<void> {
    const { ports, shards } = this.#options;
    if (refusal === 'StaleFence') {
      if (!ports.isLeading()) return;
      await shards.take(shardOf(this.run.key.run48));
    }
    this.#scheduled = true;
  }

  /** Recovers a run whose Redis lost data, and goes on from what is written back. */
  async #mend(recovered: RecoveredRun | undefined, isOfCache = false): Promise<void> {
    if (recovered === undefined) {
      this.stop({ reason: 'DataLost', message: 'the Redis of the run lost its data once more than there are rounds' });
      return;
    }
    const { ports, shards } = this.#options;
    const written = await writeBack(this.run.key, recovered, { ...ports, shards });
    if (written === 'AnotherLeads') return;
    if (!isOfCache) this.losses = lossesTogether(this.losses, written.losses);
    this.run.adopt(written.stored);
    this.#scheduled = true;
  }

  /** Stores the outcome once a round. It is heard like any result, and must not be stored again because of that. */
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
      if (concluded !== 'Stored') return this.#mend(recoveredWithout(this.run, new Set([concluded.runAgain])));
    }
    this.#storedRound = round;
    const isConcluded = stage === 'Ended' && !this.run.mayTryAgain;
    if (isConcluded) await dropRun(this.run);
    this.#concluded = isConcluded;
  }

  #tryLater(error: unknown): void {
    const { ports } = this.#options;
    this.#error = runErrorOf(error);
    const isDefect = this.#error.reason === 'OperatorError';
    const why = isDefect ? { err: error } : this.#error;
    const fields = { workflow: this.run.key.uid, retryMs: this.#retryMs, ...why };
    ports.log.warn(fields, isDefect ? 'a turn of the run failed; trying again' : 'the run waits for its store');
    ports.clock.after(this.#retryMs, () => this.schedule());
    this.#retryMs = Math.min(longestRetryMs, this.#retryMs * 2);
  }
}
