import { tickMs } from '#core/workflow/state/slots.ts';
import type { AddVerdict, SmallAnswer, SmallChange, SmallEnd } from '#io/objectless/small-run-store.ts';
import { isSameSmallState, smallStateText, type Waits } from '#io/objectless/small-state.ts';
import type { Host } from '../runs/guest-runs.ts';
import { Alarms } from './alarms.ts';
import { Pace } from './pace.ts';
import type { Place, Places } from './places.ts';
import type { SmallRoll } from './small-roll.ts';
import type { SmallRun } from './small-run.ts';
import { SmallTurn } from './small-turn.ts';
import type { SmallWriter } from './small-writer.ts';

/** So many runs decide for one write, and so many may send. Redis serves nobody else during a write. */
const runsAtOnce = 250;
const drowsyAtOnce = 25;

/** The leader before may not have told the progress of a run that is so young. */
export const youngMs = 5_000;

/** What the loop leaves to others. */
export interface LoopListener {
  /** The store has judged a run that it did not have. */
  added(run: SmallRun, verdict: AddVerdict): void;
  /** The store has all that the run has decided. `hasNews`: more of its tasks have ended, or were sent. */
  settled(run: SmallRun, hasNews: boolean): void;
  ended(run: SmallRun, end: SmallEnd): void;
  /** The run is for the engine. */
  leave(run: SmallRun): void;
  /** Somebody else has written, or Redis has lost data. The loop has stopped. */
  outdated(): void;
}

export interface LoopParts {
  readonly host: Host;
  readonly roll: SmallRoll;
  readonly places: Places<SmallRun>;
  readonly writer: SmallWriter;
  readonly listener: LoopListener;
}

interface Batch {
  readonly adds: SmallRun[];
  readonly turns: Map<SmallRun, SmallTurn>;
  readonly ends: Map<SmallRun, SmallEnd>;
}

/** Drives all small runs of a connection: each pass takes the turns of those that have news, and writes them in one call. */
export class SmallLoop {
  readonly #parts: LoopParts;
  readonly #awake = new Set<SmallRun>();
  /** The last one is next. */
  #drowsy: SmallRun[] = [];
  readonly #ends = new Map<SmallRun, SmallEnd>();
  readonly #alarms: Alarms<SmallRun>;
  readonly #pace = new Pace();
  #isAsked = false;
  #isDriving = false;
  #isClosed = false;

  constructor(parts: LoopParts) {
    const { clock, storeClock } = parts.host;
    this.#parts = parts;
    const onStoreClock = { nowMs: () => storeClock.nowMs(), after: clock.after.bind(clock) };
    this.#alarms = new Alarms(onStoreClock, (run) => this.wake(run));
  }

  /** Asks for a turn of the run. */
  wake(run: SmallRun): void {
    this.#awake.add(run);
    this.pass();
  }

  /** Asks for a pass, because there may be places in the window. */
  pass(): void {
    this.#isAsked = true;
    if (this.#isDriving) return;
    this.#isDriving = true;
    const { clock } = this.#parts.host;
    const isFull = this.#awake.size >= runsAtOnce || this.#drowsy.length > 0;
    const waitMs = isFull ? 0 : this.#pace.waitMs(this.#parts.roll.sending.size, clock.nowMs());
    if (waitMs > 0) clock.after(waitMs, () => void this.#drive());
    else clock.soon(() => void this.#drive());
  }

  /** Moves the record of a run whose client knows its end. */
  end(run: SmallRun, end: SmallEnd): void {
    this.#ends.set(run, end);
    this.pass();
  }

  /** Takes a turn that only finds out where the tasks of a stored run are. If it decides anything, that is written later. */
  takeUp(run: SmallRun): void {
    const turn = this.#turnOf(run, true);
    if (turn === undefined || turn.isUnusual) return;
    if (this.#changeOf(turn) === undefined) this.#parts.listener.settled(run, run.nowTicks * tickMs < youngMs);
    else this.wake(run);
  }

  /** Goes on with a stored run that only waits, without opening it. */
  takeUpWaiting(run: SmallRun, places: readonly Place[], { done, alarmAtMs }: Waits): void {
    this.#parts.roll.place(run, places, done);
    this.#alarms.set(run, alarmAtMs);
    this.pass();
  }

  /** Asks for a turn of these runs, behind all that have news. */
  wakeLater(runs: Iterable<SmallRun>): void {
    this.#drowsy = [...runs].reverse();
    this.pass();
  }

  /** Call it before a look at the store. The function that it returns takes the revision that was found. */
  doubt(): (revision: string) => void {
    const isSound = this.#parts.writer.watch();
    return (revision) => {
      if (!isSound(revision)) this.#stop();
    };
  }

  /** Frees the places of a run that takes no more turns. The engine counts its tasks anew. */
  retire(run: SmallRun): void {
    this.#alarms.set(run, undefined);
    this.#parts.roll.place(run, []);
    this.pass();
  }

  close(): void {
    this.#isClosed = true;
    this.#alarms.close();
    this.#parts.writer.close();
  }

  async #drive(): Promise<void> {
    this.#isAsked = false;
    try {
      if (!this.#isClosed) await this.#write(this.#gather());
    } catch (error) {
      this.#parts.host.log.warn({ err: error }, 'a pass over the small runs failed; reading them again');
      this.#stop();
    }
    this.#isDriving = false;
    if (!this.#isClosed && this.#hasWork()) this.pass();
  }

  #hasWork(): boolean {
    return this.#isAsked || this.#awake.size + this.#ends.size + this.#drowsy.length > 0;
  }

  #gather(): Batch {
    const batch: Batch = { adds: [], turns: new Map(), ends: new Map() };
    for (const [run, end] of this.#ends) {
      this.#ends.delete(run);
      if (batch.ends.set(run, end).size === runsAtOnce) break;
    }
    if (this.#awake.size < runsAtOnce)
      for (const run of this.#drowsy.splice(-drowsyAtOnce).reverse()) this.#awake.add(run);
    for (const run of this.#awake) {
      this.#awake.delete(run);
      if (run.stage === 'New') batch.adds.push(run);
      else this.#join(run, batch);
      if (batch.adds.length + batch.turns.size >= runsAtOnce) break;
    }
    this.#publish(batch);
    this.#pace.notePass(batch.turns.size, this.#parts.host.clock.nowMs());
    return batch;
  }

  #publish(batch: Batch): void {
    const { places, host } = this.#parts;
    let left = runsAtOnce;
    for (const grant of places.grants(left)) {
      const turn = batch.turns.get(grant.run) ?? this.#join(grant.run, batch);
      left -= grant.count;
      if (turn?.isUnusual !== false) continue;
      this.#guarded(grant.run, () => {
        turn.publish(grant, host);
        return this.#place(turn);
      });
    }
    places.giveBackUnused();
    this.#isAsked ||= left === 0;
  }

  #join(run: SmallRun, { turns }: Batch): SmallTurn | undefined {
    if (run.stage !== 'Live' || run.exit !== undefined) return undefined;
    run.isAhead = true;
    const turn = this.#turnOf(run);
    if (turn === undefined) run.isAhead = false;
    else turns.set(run, turn);
    return turn;
  }

  #turnOf(run: SmallRun, isTakenUp = false): SmallTurn | undefined {
    return this.#guarded(run, () => this.#place(new SmallTurn(run, isTakenUp)));
  }

  #place(turn: SmallTurn): SmallTurn {
    const { roll, places, listener, host } = this.#parts;
    const { run } = turn;
    const standing = turn.standing(places);
    run.open.usedAtMs = host.clock.nowMs();
    roll.place(run, standing.places, standing.done);
    this.#alarms.set(run, standing.alarmAtMs);
    if (turn.isUnusual) listener.leave(run);
    return turn;
  }

  /** A defect that shows in one run must not stop the others. The engine names it in the status of that run. */
  #guarded(run: SmallRun, work: () => SmallTurn): SmallTurn | undefined {
    try {
      return work();
    } catch (error) {
      this.#parts.host.log.warn({ workflow: run.uid, err: error }, 'a turn of a small run failed; the engine goes on');
      this.#parts.listener.leave(run);
      return undefined;
    }
  }

  /** Undefined if the store has this state already. */
  #changeOf({ run, messages, waits }: SmallTurn): SmallChange | undefined {
    const { open, name } = run;
    const state = smallStateText({ ...open.state, rev: open.rev + 1, waits });
    return isSameSmallState(state, run.state) ? undefined : { name, state, messages };
  }

  async #write(batch: Batch): Promise<void> {
    const changes = new Map([...batch.turns].map(([run, turn]) => [run, this.#changeOf(turn)]));
    const ledger = this.#parts.places.ledgerChanges();
    const others = { adds: batch.adds.map(({ record }) => record), ends: [...batch.ends.values()], ledger };
    const send = (givenIds: readonly string[]): Promise<SmallAnswer> =>
      this.#parts.writer.write(
        { ...others, changes: [...changes.values()].filter((each) => each !== undefined) },
        givenIds,
      );
    let answer = await send([...batch.turns.values()].flatMap(({ givenIds }) => givenIds));
    while (answer.is === 'Unsendable' && !this.#isClosed) {
      for (const run of changes.keys()) if (answer.names.has(run.name) && changes.delete(run)) this.#takeBack(run);
      answer = await send([]);
    }
    if (answer.is === 'Written' && !this.#isClosed) this.#follow(batch, changes, answer.adds);
    else this.#stop();
  }

  /** The engine finds again what the run had heard, and shows why its message cannot be sent. */
  #takeBack(run: SmallRun): void {
    const { roll, listener } = this.#parts;
    run.isAhead = false;
    roll.close(run);
    listener.leave(run);
  }

  #follow(
    batch: Batch,
    changes: ReadonlyMap<SmallRun, SmallChange | undefined>,
    verdicts: readonly AddVerdict[],
  ): void {
    const { roll, listener } = this.#parts;
    for (const [run, change] of changes) {
      run.isAhead = false;
      if (change !== undefined) {
        run.open.rev += 1;
        roll.settle(run, change.state);
        batch.turns.get(run)?.report();
      }
      listener.settled(run, change !== undefined);
    }
    for (const [at, run] of batch.adds.entries()) listener.added(run, verdicts[at] ?? 'Crowded');
    for (const [run, end] of batch.ends) listener.ended(run, end);
  }

  #stop(): void {
    if (this.#isClosed) return;
    this.close();
    this.#parts.listener.outdated();
  }
}
