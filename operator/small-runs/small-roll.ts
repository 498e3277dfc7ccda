import type { ObjectlessRun } from '#core/resources/objectless-run.ts';
import type { WorkflowSpec } from '#core/resources/workflow.ts';
import { sentCanvasIn } from '#io/compression/packed-canvas.ts';
import { parseRun } from '#io/objectless/objectless-text.ts';
import type { SmallRecord } from '#io/objectless/small-run-store.ts';
import { parseSmallState } from '#io/objectless/small-state.ts';
import { sentCanvasOf } from '../controllers/canvas/canvas-workflow.ts';
import { sentPlanOf } from '../controllers/workflow/workflow-plan.ts';
import { OpenRun, type OpenParts, type OpenPorts } from './open-run.ts';
import type { Place, Places } from './places.ts';
import { SmallRun, type RunKeeper, type Stage } from './small-run.ts';
import { emptyTally, type QueueTally, type SmallMemory } from './small-tallies.ts';

/** A run that has taken no turn for so long is closed. One that stands in a line would be read again when its turn comes. */
const idleMs = 3_000;
const idleInLineMs = 20_000;
const closedAtOnce = 2_000;
/** A run that waits among so many is closed at once: it would be before its turn comes. */
const crowd = 8_000;

export interface RollOptions extends OpenPorts {
  readonly places: Places<SmallRun>;
  readonly smallMemory: SmallMemory;
  readonly nowMs: () => number;
  /** Called with the name of a TaskQueue when one of its runs has ended, has left, or has begun to wait for its time. */
  readonly onFewer: (queue: string, isCrowdingNews?: boolean) => void;
}

/** Throws if the record is damaged, or another version has planned its run. */
export function partsOf({ head, spec, state: text, apart }: SmallRecord): OpenParts {
  const [workflow, state] = [parseRun(head, spec), parseSmallState(text)];
  if (workflow === undefined || state === undefined)
    throw new Error('it is damaged, or another version has planned it');
  const canvas = sentCanvasIn(apart || ((workflow.spec as WorkflowSpec).celeryCanvas ?? ''));
  return { workflow, state, plan: sentPlanOf(workflow, canvas) };
}

/** The run as the store has it, without messages that are known to be sent. */
export function storedPartsOf(run: SmallRun): OpenParts {
  const parts = partsOf(run.record);
  return run.isOutboxSent ? { ...parts, state: { ...parts.state, outbox: [] } } : parts;
}

/** The small runs of one connection in memory: which there are, which are open, and how many each queue has. */
export class SmallRoll {
  readonly byName = new Map<string, SmallRun>();
  readonly tallies = new Map<string, QueueTally>();
  /** The runs with a task in a queue or at a worker, and those with one that waits for a retry. */
  readonly sending = new Set<SmallRun>();
  readonly resting = new Set<SmallRun>();
  readonly #byRun48 = new Map<string, SmallRun>();
  readonly #opened = new Map<SmallRun, number>();
  readonly #options: RollOptions;
  readonly #keeper: RunKeeper;

  constructor(options: RollOptions, keeper: Omit<RunKeeper, 'open'>) {
    this.#options = options;
    this.#keeper = { ...keeper, open: (run) => this.#open(run, storedPartsOf(run)) };
  }

  find(run48: string): SmallRun | undefined {
    return this.#byRun48.get(run48);
  }

  isRunning(name: string): boolean {
    const run = this.byName.get(name);
    return run !== undefined && runs(run.places);
  }

  add(record: SmallRecord, parts: OpenParts, stage: Stage): SmallRun {
    const total = parts.plan.steps.filter(({ kind, role }) => kind === 'Task' && role === 'Member').length;
    const run = this.#enter(record, parts.workflow, stage, total);
    this.#count(run, 1);
    this.#open(run, parts);
    return run;
  }

  /** Adds a stored run without opening it. `head` needs no spec. */
  addClosed(record: SmallRecord, head: ObjectlessRun, total: number): SmallRun {
    const run = this.#enter(record, head, 'Live', total);
    run.pack();
    this.#count(run, 1);
    return run;
  }

  /** Notes where the tasks of a run are now, and how many have ended. */
  place(run: SmallRun, places: readonly Place[], done = run.done): void {
    const { running } = run.tally;
    this.#count(run, -1);
    this.#options.places.move(run, places);
    run.done = done;
    this.#count(run, 1);
    keepIn(this.sending, run, places.some(isSent));
    keepIn(this.resting, run, places.some(isResting));
    if (run.tally.running < running) this.#options.onFewer(run.tally.queue);
  }

  /** Notes the state that the store has acknowledged. */
  settle(run: SmallRun, state: string): void {
    this.#count(run, -1);
    [run.state, run.isOutboxSent] = [state, false];
    this.#count(run, 1);
  }

  /** The run counts no more. It is still found by the ids of its tasks until `forget`. */
  strike(run: SmallRun, stage: 'Passed' | 'Gone'): void {
    if (this.byName.get(run.name) === run) {
      this.#count(run, -1);
      this.byName.delete(run.name);
      this.#options.onFewer(run.tally.queue);
    }
    run.stage = stage;
    for (const set of [this.sending, this.resting]) set.delete(run);
  }

  forget(run: SmallRun): void {
    this.strike(run, 'Gone');
    this.#options.places.move(run, []);
    this.#options.givenIds.release(run);
    this.#byRun48.delete(run.run48);
    this.#unweigh(run);
  }

  /** Call it when a run has taken its turn, and the store has what followed. */
  rest(run: SmallRun): void {
    if (!this.#options.smallMemory.mayStayOpen || waitsLong(run)) this.#closeIfQuiet(run);
  }

  closeIdle(): void {
    const nowMs = this.#options.nowMs();
    let left = closedAtOnce;
    for (const run of this.#opened.keys())
      if (isIdle(run, nowMs) && this.#closeIfQuiet(run) && (left -= 1) === 0) return;
  }

  /** Forgets all that the store has not acknowledged of a run. */
  close(run: SmallRun): void {
    this.#unweigh(run);
    if (run.opened !== undefined) run.sentTimes = run.opened.reported.sentTimes;
    run.opened = undefined;
    this.#count(run, -1);
    run.pack();
    this.#count(run, 1);
    if (!this.sending.has(run) && !this.resting.has(run)) this.#options.givenIds.release(run);
  }

  /** Frees what all runs have of the engine and of the operator's memory. */
  clear(): void {
    for (const run of this.#byRun48.values()) this.#options.givenIds.release(run);
    for (const run of this.#opened.keys()) this.#unweigh(run);
    for (const run of this.byName.values()) this.#count(run, -1);
    for (const run of this.#byRun48.values()) [run.stage, run.opened] = ['Gone', undefined];
    for (const each of [this.byName, this.#byRun48, this.sending, this.resting]) each.clear();
  }

  #enter(record: SmallRecord, head: ObjectlessRun, stage: Stage, total: number): SmallRun {
    const queue = sentCanvasOf(head)?.queue ?? '';
    const tally = this.tallies.get(queue) ?? emptyTally(queue);
    this.tallies.set(queue, tally);
    const run = new SmallRun(record, stage, tally, this.#keeper);
    [run.isOwed, run.total] = [head.objectless.isOwed === true, total];
    this.byName.set(run.name, run);
    this.#byRun48.set(run.run48, run);
    return run;
  }

  /** Each sweep needs the plan of a run that has sent a task. The window bounds their number. */
  #closeIfQuiet(run: SmallRun): boolean {
    const isBusy = run.stage !== 'Live' || run.isAhead || run.opened?.outbox.isEmpty !== true;
    if (isBusy || this.sending.has(run)) return false;
    run.isOutboxSent = true;
    this.close(run);
    return true;
  }

  #open(run: SmallRun, parts: OpenParts): OpenRun {
    const open = new OpenRun(run, parts, this.#options);
    [run.opened, open.usedAtMs] = [open, this.#options.nowMs()];
    open.reported.remember(run.sentTimes);
    if (run.stage === 'Gone') return open;
    const weight = 3_000 + 3 * run.bytes;
    this.#opened.set(run, weight);
    this.#options.smallMemory.opened += weight;
    return open;
  }

  #unweigh(run: SmallRun): void {
    this.#options.smallMemory.opened -= this.#opened.get(run) ?? 0;
    this.#opened.delete(run);
  }

  #count(run: SmallRun, sign: 1 | -1): void {
    if (run.stage === 'Passed' || run.stage === 'Gone') return;
    const { tally, places } = run;
    tally.live += sign;
    if (runs(places)) tally.running += sign;
    if (run.isOwed) tally.owed += sign;
    tally.bytes += sign * run.bytes;
    tally.total += sign * run.total;
    tally.done += sign * run.done;
    for (const place of places) if (isSent(place) || isResting(place)) tally.inFlight += sign;
    this.#options.smallMemory.countRecord(sign * run.weight);
  }
}

const isHeld = ({ kind }: Place): boolean => kind === 'Held';
const isSent = ({ kind }: Place): boolean => kind === 'Sent';
const isResting = ({ kind }: Place): boolean => kind === 'Resting';
const isScheduled = ({ kind }: Place): boolean => kind === 'Scheduled';
const runs = (places: readonly Place[]): boolean => places.length === 0 || !places.every(isScheduled);

function isIdle({ opened, places }: SmallRun, nowMs: number): boolean {
  return nowMs - (opened?.usedAtMs ?? 0) > (places.some(isHeld) ? idleInLineMs : idleMs);
}

function waitsLong({ places }: SmallRun): boolean {
  return places.length > 0 && places.every(({ tasks }) => tasks > crowd);
}

function keepIn(set: Set<SmallRun>, run: SmallRun, belongs: boolean): void {
  if (belongs) set.add(run);
  else set.delete(run);
}
