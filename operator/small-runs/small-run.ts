import type { Plan } from '#core/canvas/plan.ts';
import { run48Of } from '#core/base/task-id.ts';
import type { ObjectlessRun } from '#core/resources/objectless-run.ts';
import type { Observation } from '#core/workflow/decide/observation.ts';
import type { RunView } from '#core/workflow/evaluate/run-view.ts';
import type { RunIdentity } from '#core/workflow/publish/message.ts';
import type { SmallRecord } from '#io/objectless/small-run-store.ts';
import { parseSmallState } from '#io/objectless/small-state.ts';
import type { GivenOfRun } from '../runs/given-ids/given-of-run.ts';
import type { Route } from '../runs/ports/route.ts';
import type { WatchedDriver, WatchedRun } from '../runs/run/driven-run.ts';
import type { SentTimes } from '../runs/run/reported-tasks.ts';
import type { OpenRun } from './open-run.ts';
import type { Place } from './places.ts';
import { packTexts, unpackTexts, type RecordTexts } from './packed-texts.ts';
import type { QueueTally } from './small-tallies.ts';

/** Why a run goes to the engine, and what is changed about it on the way. */
export interface Exit {
  /** It goes even if the engine has many runs, because somebody waits for that. */
  readonly isUrgent?: boolean;
  /** It will soon end there, so it may use room that is kept from runs that may stay for long. */
  readonly isBrief?: boolean;
  readonly change?: (run: ObjectlessRun) => ObjectlessRun;
}

/** What a run asks of the loop that drives it. */
export interface RunKeeper {
  open(run: SmallRun): OpenRun;
  observe(run: SmallRun, observation: Observation): void;
  wake(run: SmallRun): void;
  leave(run: SmallRun): void;
}

/**
 * `New`: the store does not have it yet. `Concluding`: its result is being stored. `Concluded`: only its record is still
 * to be moved. `Passed`: the engine has it, and may not have begun it. `Gone`: nothing of it is left here.
 */
export type Stage = 'New' | 'Live' | 'Concluding' | 'Concluded' | 'Passed' | 'Gone';

const nowhere: readonly Place[] = [];
const noRounds: readonly number[] = [];

/**
 * One small run in the operator's memory. There may be a hundred thousand, so one that only waits is little more than its
 * packed record. It is opened whenever somebody needs its plan.
 */
export class SmallRun implements WatchedDriver, WatchedRun {
  readonly name: string;
  readonly uid: string;
  readonly run48: string;
  /** Of the TaskQueue in which its canvas came. */
  readonly tally: QueueTally;
  stage: Stage;
  opened: OpenRun | undefined = undefined;
  /** What was heard and not decided on. */
  inbox: Observation[] | undefined = undefined;
  /** What metrics and traces need of it while it is closed. */
  sentTimes: SentTimes | undefined = undefined;
  /** Set once it is to go to the engine. It takes no turn after that. */
  exit: Exit | undefined = undefined;
  /** Where its tasks wait or run, with one entry for each task. */
  places = nowhere;
  /** When time alone makes something due, by the clock of its Redis, and its index among the alarms. */
  alarmAtMs = 0;
  alarmIndex = -1;
  /** Bytes of its texts in Redis, and numbers of its tasks. */
  bytes: number;
  total = 0;
  done = 0;
  isOwed = false;
  /** The broker has all messages that the outbox in `state` names. Only set while it is closed, or was since. */
  isOutboxSent = false;
  /** A write with a change of it is under way. */
  isAhead = false;
  #texts: RecordTexts | string;
  readonly #keeper: RunKeeper;

  constructor(record: SmallRecord, stage: Stage, tally: QueueTally, keeper: RunKeeper) {
    const { name, uid, state, head, spec, apart } = record;
    [this.name, this.uid, this.run48] = [name, uid, run48Of(uid)];
    [this.stage, this.tally, this.#keeper] = [stage, tally, keeper];
    this.#texts = record;
    this.bytes = head.length + spec.length + apart.length + state.length;
  }

  /** As the store last acknowledged it. */
  get record(): SmallRecord {
    const { head, spec, apart, state } = this.#unpacked;
    return { name: this.name, uid: this.uid, head, spec, apart, state };
  }

  get state(): string {
    return this.#unpacked.state;
  }

  set state(state: string) {
    const { head, spec, apart, state: before } = this.#unpacked;
    this.#texts = { head, spec, apart, state };
    this.bytes += state.length - before.length;
  }

  /** About how many bytes it takes in memory while it is not open. */
  get weight(): number {
    return 600 + (typeof this.#texts === 'string' ? this.#texts.length : this.bytes);
  }

  pack(): void {
    if (typeof this.#texts !== 'string') this.#texts = packTexts(this.record);
  }

  get #unpacked(): RecordTexts {
    return typeof this.#texts === 'string' ? unpackTexts(this, this.#texts) : this.#texts;
  }

  get open(): OpenRun {
    return this.opened ?? this.#keeper.open(this);
  }

  get run(): this {
    return this;
  }

  get begunAtMs(): number {
    return this.opened?.view.state.begunAtMs ?? parseSmallState(this.state)?.begunAtMs ?? 0;
  }

  get identity(): RunIdentity {
    return { uid: this.uid, run48: this.run48, round: 0, roundsAt: noRounds };
  }

  get plan(): Plan {
    return this.open.plan;
  }

  get view(): RunView {
    return this.open.view;
  }

  get nowTicks(): number {
    return this.open.moment.nowTicks;
  }

  get given(): GivenOfRun {
    return this.open.given;
  }

  get outbox(): WatchedRun['outbox'] {
    return this.open.outbox;
  }

  routeOf(slot: number): Route | undefined {
    return this.open.routeOf(slot);
  }

  queueOf(slot: number): string | undefined {
    return this.routeOf(slot)?.queue;
  }

  observe(observation: Observation): void {
    this.#keeper.observe(this, observation);
  }

  schedule(): void {
    this.#keeper.wake(this);
  }

  /** Hands it to the engine. */
  leave(): void {
    this.#keeper.leave(this);
  }
}
