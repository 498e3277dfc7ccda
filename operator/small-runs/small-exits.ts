import { errorText } from '#core/base/error-text.ts';
import { limits } from '#core/base/limits.ts';
import { shardOf } from '#core/base/task-id.ts';
import type { ObjectlessRun } from '#core/resources/objectless-run.ts';
import type { WorkflowStatus } from '#core/resources/workflow-status.ts';
import type { Observation } from '#core/workflow/decide/observation.ts';
import { encodeCheckpoint } from '#core/workflow/recovery/checkpoint.ts';
import { recoveredRun } from '#core/workflow/recovery/recover.ts';
import type { StoredRun } from '#core/workflow/state/advance.ts';
import { liveSmallStatus } from '#io/objectless/shown-small-run.ts';
import { storedRunOf } from '#io/objectless/small-state.ts';
import { digestOf } from '../controllers/workflow/workflow-plan.ts';
import { withSpec, withWanted } from '../objectless/changed-run.ts';
import type { LiveShelf } from '../objectless/live-shelf.ts';
import type { Host } from '../runs/guest-runs.ts';
import { isSending } from './small-outboxes.ts';
import { storedPartsOf } from './small-roll.ts';
import type { Exit, SmallRun } from './small-run.ts';
import type { QueueTally } from './small-tallies.ts';

const atOnce = 32;
/** The engine takes so many however full it is, because the runs that fill it may wait for them or for other queues. */
const leastRoom = 200;

export const cancelExit: Exit = { isUrgent: true, change: (run) => withSpec(run, { cancel: true }) };
export const wantedExit: Exit = { isUrgent: true, change: (run) => withWanted(run, true) };

/** So many more runs of a connection may go to a full engine if they will soon end there. */
const roomForBrief = 1_000;

/** A later request is answered when the run has arrived, so the first change stays. */
export function joinedExit(first: Exit | undefined, later: Exit): Exit {
  const isUrgent = first?.isUrgent === true || later.isUrgent === true;
  return { ...later, ...first, isUrgent, isBrief: first?.isBrief === true || later.isBrief === true };
}

/** Whether the run will probably end because of this news. */
export function endsSoon(run: SmallRun, { seen, step }: Observation): boolean {
  return seen === 'Revoked' || seen === 'TooLarge' || (seen === 'Failed' && run.routeOf(step)?.retry === undefined);
}

export interface ExitsOptions {
  readonly host: Host;
  readonly home: NonNullable<WorkflowStatus['home']>;
  readonly shelf: Pick<LiveShelf, 'change' | 'runs'>;
  /** Whether the engine has memory for so many more runs. */
  readonly hasRoom: (more: number) => boolean;
  /** Called with the name of a TaskQueue when `isCrowded` of its tally has changed. */
  readonly onFewer: (queue: string, isCrowdingNews: true) => void;
  /** Called when the record has become a run of the engine. */
  readonly passed: (run: SmallRun) => void;
  /** Called when the store has another record than is known here. */
  readonly outdated: () => void;
}

/**
 * Hands small runs to the engine, for good. First the run store gets the run, then one write makes a usual run without an
 * object of its record. Both steps may be repeated. Whoever finds a record whose run is in the run store hands it over again.
 */
export class SmallExits {
  readonly #options: ExitsOptions;
  readonly #urgent = new Set<SmallRun>();
  readonly #brief = new Set<SmallRun>();
  readonly #waiting = new Set<SmallRun>();
  readonly #going = new Set<SmallRun>();
  /** The names of those that the engine has now. */
  readonly #arrived = new Set<string>();
  #crowded = new Set<QueueTally>();
  /** They are tried again at the next look. */
  #failed = new Set<SmallRun>();

  constructor(options: ExitsOptions) {
    this.#options = options;
  }

  /** Whether a run keeps such news in memory for the engine. That finds the rest in the result store, a moment later. */
  takesAlong(news: Observation): boolean {
    if (news.seen === 'Succeeded' && news.result.length > limits.resultBytes) return false;
    return (
      news.seen === 'Lost' || this.#urgent.size + this.#brief.size + this.#waiting.size + this.#failed.size < atOnce
    );
  }

  /** Call it when a run has got an exit, and again whenever a write or a message of such a run has ended. */
  consider(run: SmallRun): void {
    const isReady = run.stage === 'Live' && !run.isAhead && !isSending(run);
    if (!isReady || this.#going.has(run) || this.#failed.has(run)) return;
    const line = this.#lineOf(run.exit ?? {});
    for (const other of [this.#brief, this.#waiting]) if (other !== line) other.delete(run);
    line.add(run);
    this.#goOn();
  }

  look(): void {
    const failed = this.#failed;
    this.#failed = new Set();
    for (const run of failed) this.consider(run);
    for (const name of this.#arrived) if (!this.#options.shelf.runs.has(name)) this.#arrived.delete(name);
    this.#goOn();
    this.#tellCrowded();
  }

  #hasRoom(reserve: number): boolean {
    return this.#arrived.size + this.#going.size < leastRoom || this.#options.hasRoom(this.#going.size + 1 - reserve);
  }

  #tellCrowded(): void {
    const [before, crowded] = [this.#crowded, new Set<QueueTally>()];
    for (const [line, reserve] of this.#lines())
      for (const { tally, stage } of this.#hasRoom(reserve) ? [] : line) if (stage === 'Live') crowded.add(tally);
    this.#crowded = crowded;
    for (const tally of [...before, ...crowded]) {
      if (tally.isCrowded === crowded.has(tally)) continue;
      tally.isCrowded = !tally.isCrowded;
      this.#options.onFewer(tally.queue, true);
    }
  }

  #lineOf({ isUrgent = false, isBrief = false }: Exit): Set<SmallRun> {
    if (isUrgent) return this.#urgent;
    return isBrief ? this.#brief : this.#waiting;
  }

  /** Each line, with how many more runs it may give to a full engine. */
  #lines(): readonly (readonly [Set<SmallRun>, number])[] {
    return [
      [this.#urgent, Infinity],
      [this.#brief, roomForBrief],
      [this.#waiting, 0],
    ];
  }

  #goOn(): void {
    for (const [line, reserve] of this.#lines())
      for (const run of line) {
        if (this.#going.size >= atOnce || !this.#hasRoom(reserve)) return;
        line.delete(run);
        if (run.stage === 'Live') void this.#try(run);
      }
  }

  async #try(run: SmallRun): Promise<void> {
    this.#going.add(run);
    try {
      await this.#handOver(run);
    } catch (error) {
      if (this.#failed.size === 0 && run.stage === 'Live')
        this.#options.host.log.warn(
          { error: errorText(error) },
          'could not hand a small run to the engine; trying again',
        );
      this.#failed.add(run);
    }
    this.#going.delete(run);
    if (this.#failed.size < atOnce) this.#goOn();
  }

  async #handOver(run: SmallRun): Promise<void> {
    const { shelf, passed, outdated } = this.#options;
    const { name, uid, state } = run;
    const { stored, workflow } = this.#engineForm(run);
    await this.#restore(run, stored);
    await shelf.change(name, (live) => {
      if (live !== undefined || run.stage !== 'Live') return undefined;
      return { is: 'TakeOver', run: run.exit?.change?.(workflow) ?? workflow, state };
    });
    if (run.stage !== 'Live') return;
    this.#arrived.add(name);
    if (shelf.runs.get(name)?.metadata.uid === uid) passed(run);
    else outdated();
  }

  /** If the run store has the run already, an earlier try has put it there. */
  async #restore(run: SmallRun, stored: StoredRun): Promise<void> {
    const { store, shards, isLeading } = this.#options.host;
    const shard = shardOf(run.run48);
    const answer = await store.restore({ uid: run.uid, run48: run.run48 }, { ...stored, fence: shards.fence(shard) });
    if (answer.ok || answer.refusal === 'StaleRev') return;
    if (isLeading()) await shards.take(shard);
    throw new Error('another operator has taken its shard');
  }

  /** Made from the record, which has only what the store has acknowledged. */
  #engineForm(run: SmallRun): { readonly stored: StoredRun; readonly workflow: ObjectlessRun } {
    const { host, home } = this.#options;
    const { workflow, plan, state } = storedPartsOf(run);
    // The record may still name messages that their broker has confirmed since.
    const outbox = state.outbox.filter((text) => run.opened?.outbox.texts.includes(text) ?? true);
    const known = storedRunOf({ ...state, outbox }, { uid: run.uid, digest: digestOf(workflow) });
    const recovered = state.isLost ? recoveredRun(plan, known, run.nowTicks) : undefined;
    const lost = recovered && { times: 1, sentAgain: recovered.sentAgain, runAgain: recovered.runAgain };
    const stored = recovered?.run ?? known;
    const shown = liveSmallStatus({ ...state, plan, stored, lost }, host.storeClock.nowMs());
    const checkpoint = encodeCheckpoint({ ...stored.head, slots: stored.slots, maps: stored.maps });
    const status = { ...shown, home, ...(checkpoint === undefined ? {} : { checkpoint }) };
    if (lost !== undefined) host.telemetry?.statusWritten(workflow.metadata.namespace, status, undefined);
    const metadata = { ...workflow.metadata, resourceVersion: String(state.rev + 2) };
    return { stored, workflow: { ...workflow, metadata, status } };
  }
}
