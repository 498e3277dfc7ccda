import { errorText } from '#core/base/error-text.ts';
import type { Canvas } from '#core/canvas/element.ts';
import type { ObjectlessRun } from '#core/resources/objectless-run.ts';
import type { WorkflowSpec } from '#core/resources/workflow.ts';
import { lateEta } from '#core/workflow/decide/late-eta.ts';
import { slotBytes, slotStateAt } from '#core/workflow/state/slots.ts';
import { keyOf } from '#io/kube/object.ts';
import { headText, parseRun, specText } from '#io/objectless/objectless-text.ts';
import type { SmallRecord, SmallRunStore } from '#io/objectless/small-run-store.ts';
import { parseSmallState, smallStateText, type SmallState } from '#io/objectless/small-state.ts';
import type { OpenConnection } from '../connections/connection-state.ts';
import { sentCanvasOf } from '../controllers/canvas/canvas-workflow.ts';
import { sentPlanOf } from '../controllers/workflow/workflow-plan.ts';
import type { LiveShelf } from '../objectless/live-shelf.ts';
import type { ObjectlessOptions } from '../objectless/objectless-options.ts';
import type { Host } from '../runs/guest-runs.ts';
import type { SmallOptions } from './small-options.ts';
import { partsOf } from './small-roll.ts';
import { SmallRoutes } from './small-routes.ts';
import type { SmallRun } from './small-run.ts';
import { SmallRuns } from './small-runs.ts';

const readAtOnce = 500;

export interface SmallConnectionOptions
  extends
    Pick<ObjectlessOptions, 'reflectors' | 'engines' | 'history' | 'config' | 'log' | 'nowMs' | 'isLeading'>,
    Pick<SmallOptions, 'smallMemory' | 'hasRoom' | 'onFewer' | 'newRevision'> {
  readonly shelf: LiveShelf;
  /** Called when the runs have to be read again. */
  readonly onClosed: () => void;
}

interface Opened {
  readonly runs: SmallRuns;
  readonly routes: SmallRoutes;
  readonly host: Host;
}

const nothingYet = { rev: 0, slots: new Uint8Array(), outbox: [], isLost: false } as const;
const none = new Map<number, never>();

/**
 * The small runs of one connection, for one term as leader. One way serves a new leader, a new connection, a second leader
 * and a loss of data: the loop stops, all records are read again, and what Redis lacks is written back.
 */
export class SmallConnection {
  readonly #options: SmallConnectionOptions;
  /** What loops that have stopped knew, by name. */
  readonly #remembered = new Map<string, SmallRun>();
  #opened: Opened | undefined;
  #isWhole = false;

  constructor(options: SmallConnectionOptions) {
    this.#options = options;
  }

  /** Undefined until all runs were read. */
  get runs(): SmallRuns | undefined {
    return this.#isWhole ? this.#opened?.runs : undefined;
  }

  get remembersAny(): boolean {
    return this.#remembered.size > 0;
  }

  /** Takes the small runs over from whoever has them. Does nothing while the engine opens. Throws what the store throws. */
  async open(connection: OpenConnection, store: SmallOptions['store'], isWanted: () => boolean): Promise<void> {
    const { engines, isLeading, newRevision, nowMs } = this.#options;
    const found = engines.get(connection);
    if ('waiting' in found || !isLeading()) return;
    const revision = newRevision();
    await store.writeSmall({
      from: undefined,
      to: revision,
      nowMs: nowMs(),
      adds: [],
      changes: [],
      ends: [],
      ledger: [],
    });
    const { names, ledger } = await store.listSmall();
    if (found.engine.isClosed || !isWanted()) return;
    const { runs } = (this.#opened = this.#make(connection, found.engine.host, { store, revision, ledger }));
    try {
      await this.#read(names, store, runs);
    } catch (error) {
      runs.close();
      throw error;
    }
    this.#isWhole = !runs.isClosed;
    if (runs.roll.sending.size > 0) found.engine.host.sweepSoon();
    runs.noteSweep(true);
  }

  /** Stores a new run as a small one. Undefined if it is for the engine. Rejects as `SmallRuns.admit` does. */
  admit(workflow: ObjectlessRun, canvas: Canvas, apart = ''): Promise<void> | undefined {
    if (this.#opened === undefined || !this.#isWhole) return Promise.reject(new Error('the small runs are being read'));
    const { runs, routes, host } = this.#opened;
    const plan = sentPlanOf(workflow, canvas);
    const begunAtMs = Math.floor(host.storeClock.nowMs());
    const mayBeSmall = routes.reachAll(plan, (workflow.spec as WorkflowSpec).defaultQueue);
    if (!mayBeSmall || !runs.hasRoomIn(sentCanvasOf(workflow)?.queue ?? '') || lateEta(plan, begunAtMs) !== undefined)
      return undefined;
    const state: SmallState = { ...nothingYet, begunAtMs, kept: none, queues: none, workers: none, reports: none };
    const { name, uid } = workflow.metadata;
    const texts = { head: headText(workflow), spec: specText(workflow), state: smallStateText(state), apart };
    return runs.admit({ name: copyOf(name), uid: copyOf(uid), ...texts }, { workflow, plan, state });
  }

  /** Call it when the spec of a TaskQueue or a WorkerPool of the namespace has changed. */
  reroute(): void {
    this.#opened?.routes.noteChange();
  }

  close(): void {
    this.#opened?.runs.close();
  }

  /** Gives up the runs in memory. */
  abandon(): void {
    this.close();
    this.#remembered.clear();
  }

  /** Deletes all runs, because their namespace is going. */
  discard(): void {
    this.close();
    for (const name of this.#remembered.keys())
      this.#options.shelf.change(name, (live) => (live ? undefined : { is: 'Remove', name })).catch(() => undefined);
    this.#remembered.clear();
  }

  #make(connection: OpenConnection, host: Host, found: Pick<SmallOptions, 'store' | 'revision' | 'ledger'>): Opened {
    const { reflectors, config, onClosed } = this.#options;
    const routes = new SmallRoutes(connection, reflectors, host.listeningFor);
    const runs = new SmallRuns({
      ...{ ...this.#options, ...found, host, routes, showResults: config.showResults },
      home: { connection: connection.ref.name, runId: connection.resultsRunId },
      onClosed: (stored) => {
        for (const run of stored) this.#remembered.set(run.name, run);
        [this.#opened, this.#isWhole] = [undefined, false];
        onClosed();
      },
    });
    return { runs, routes, host };
  }

  async #read(names: readonly string[], store: SmallRunStore, runs: SmallRuns): Promise<void> {
    const remembered = this.#remembered;
    for (let at = 0; at < names.length;) {
      const records = await store.readSmall(names.slice(at, at + readAtOnce));
      if (runs.isClosed) return;
      at += records.length;
      for (const record of records) {
        if (record === undefined || isNewer(remembered.get(record.name), record)) continue;
        remembered.delete(record.name);
        this.#takeUp(record, runs, false);
      }
    }
    for (const [name, run] of remembered) {
      remembered.delete(name);
      this.#takeUp(markedIfLost(run.record), runs, true);
      if (remembered.size % readAtOnce === 0) await store.readSmall([name]);
      if (runs.isClosed) return;
    }
  }

  #takeUp(record: SmallRecord, runs: SmallRuns, isLost: boolean): void {
    const { reflectors, shelf, log } = this.#options;
    const { name, uid } = record;
    const head = parseRun(record.head);
    if (shelf.runs.has(name)) return;
    // An old backup has the records of runs that have got their Workflows since.
    if (head !== undefined && reflectors.workflows.get(keyOf(head))?.status?.runUid === uid) {
      shelf.change(name, (live) => (live ? undefined : { is: 'Remove', name })).catch(() => undefined);
      return;
    }
    try {
      if (isLost || head === undefined || !runs.takeUpWaiting(record, head))
        runs.takeUp(record, partsOf(record), isLost);
    } catch (error) {
      log.warn({ workflow: name, error: errorText(error) }, 'a small run cannot be read, and is left as it is');
    }
  }
}

/** A text that was cut from a message, or put together, keeps all its sources in memory. */
function copyOf(text: string): string {
  return Buffer.from(text, 'latin1').toString('latin1');
}

function isNewer(known: SmallRun | undefined, stored: SmallRecord): boolean {
  const revOf = ({ state }: Pick<SmallRecord, 'state'>): number => parseSmallState(state)?.rev ?? 0;
  return known?.uid === stored.uid && revOf(known) > revOf(stored);
}

/** A run that had sent nothing has lost nothing but its record. */
function markedIfLost(record: SmallRecord): SmallRecord {
  const state = parseSmallState(record.state);
  if (state === undefined) return record;
  const states = Array.from({ length: state.slots.length / slotBytes }, (_, at) => slotStateAt(state.slots, at));
  if (states.every((each) => each === 'Waiting' || each === 'Scheduled')) return record;
  return { ...record, state: smallStateText({ ...state, isLost: true }) };
}
