import { errorText } from '#core/base/error-text.ts';
import { secondsTimeOf } from '#core/base/iso-date.ts';
import { secondsToKeepOwn } from '#core/celery/result-expiry.ts';
import { mayShowCost } from '#core/cost/run-cost.ts';
import { endText, progressText } from '#core/from-celery/canvas-state.ts';
import type { ObjectlessRun } from '#core/resources/objectless-run.ts';
import type { WorkflowStatus } from '#core/resources/workflow-status.ts';
import { statusOf } from '#core/workflow/status/status.ts';
import type { SmallEnd } from '#io/objectless/small-run-store.ts';
import type { SmallState } from '#io/objectless/small-state.ts';
import type { ResultWrite } from '#io/results/result-store.ts';
import { ignoresResult } from '../controllers/canvas/canvas-workflow.ts';
import { showsResult, ttlMsOf } from '../controllers/workflow/workflow-settings.ts';
import type { EndedWorkflow, RunHistory } from '../history/run-history.ts';
import type { Host } from '../runs/guest-runs.ts';
import { isOwnResult, successOf } from '../runs/run/conclude.ts';
import type { SmallRun } from './small-run.ts';

const concludedAtOnce = 250;
/** Most runs end before anybody could read their progress. It is told at the third look, after a second. */
const progressAfterLooks = 3;
/** So many runs tell their progress at one look. */
const progressAtOnce = 100;
/** In a flood the progress of the runs that changed earliest is not told. That of others is at most ten seconds old. */
const mostUntold = 2_000;

export interface EndsOptions {
  readonly host: Host;
  readonly home: NonNullable<WorkflowStatus['home']>;
  readonly history: Pick<RunHistory, 'addAll'>;
  readonly namespaceUid: string | undefined;
  readonly showResults: boolean;
  readonly nowMs: () => number;
  /** Called when the client of a run knows its end. Without `end`, the engine has to conclude the run. */
  readonly concluded: (run: SmallRun, end: SmallEnd | undefined) => void;
}

interface Conclusion extends EndedWorkflow {
  readonly end: SmallEnd;
  readonly writes: readonly ResultWrite[];
}

/** Tells clients how their small runs stand and end, and records the ends in the history. */
export class SmallEnds {
  readonly #options: EndsOptions;
  readonly #ended: SmallRun[] = [];
  /** The runs whose progress has changed, with the number of looks before the first change that was not told. */
  readonly #untold = new Map<SmallRun, number>();
  #looks = 0;
  #isConcluding = false;
  #isTelling = false;

  constructor(options: EndsOptions) {
    this.#options = options;
  }

  /** Call it when the store has the last outcome of a run. */
  conclude(run: SmallRun): void {
    this.#ended.push(run);
    if (!this.#isConcluding) void this.#concludeAll();
  }

  noteProgress(run: SmallRun): void {
    if (!this.#untold.has(run) && !ignoresResult(run.open.workflow)) this.#untold.set(run, this.#looks);
  }

  forget(run: SmallRun): void {
    this.#untold.delete(run);
  }

  /** Call it at each look. Never rejects: the next change of a run tells its progress again. */
  async tellProgress(): Promise<void> {
    this.#looks += 1;
    for (const run of this.#untold.keys()) if (this.#untold.size <= mostUntold || !this.#untold.delete(run)) break;
    const writes = this.#isTelling ? [] : this.#dueProgress();
    if (writes.length === 0) return;
    this.#isTelling = true;
    await this.#options.host.results.store(writes).catch(() => undefined);
    this.#isTelling = false;
  }

  #dueProgress(): readonly ResultWrite[] {
    const writes: ResultWrite[] = [];
    for (const [run, since] of this.#untold) {
      if (this.#looks - since < progressAfterLooks || writes.length === progressAtOnce) break;
      this.#untold.delete(run);
      if (run.stage !== 'Live' || run.view.evaluation.stage === 'Ended') continue;
      const id = run.plan.sent?.id ?? '';
      const text = progressText(id, { status: this.#statusOf(run, run.open.state), total: run.total });
      writes.push({ id, text, isForWorkers: true, keepsEndsFrom: 0 });
    }
    return writes;
  }

  async #concludeAll(): Promise<void> {
    this.#isConcluding = true;
    // Runs that one write has ended go together.
    await Promise.resolve();
    while (this.#ended.length > 0) {
      const runs = this.#ended.splice(0, concludedAtOnce).filter(({ stage }) => stage === 'Concluding');
      const ends = await this.#conclude(runs);
      for (const [at, run] of runs.entries()) this.#options.concluded(run, ends[at]);
    }
    this.#isConcluding = false;
  }

  async #conclude(runs: readonly SmallRun[]): Promise<readonly (SmallEnd | undefined)[]> {
    const { host, history, namespaceUid } = this.#options;
    try {
      const all = runs.map((run) => this.#conclusionOf(run));
      const plain = all.filter((each) => each !== undefined);
      await Promise.all([
        host.results.store(plain.flatMap(({ writes }) => writes)),
        history.addAll(plain, namespaceUid),
      ]);
      return all.map((each) => each?.end);
    } catch (error) {
      host.log.warn(
        { error: errorText(error) },
        'could not store the ends of small runs; the engine goes on with them',
      );
      return [];
    }
  }

  #conclusionOf(run: SmallRun): Conclusion | undefined {
    const { home, nowMs } = this.#options;
    const { open, identity, plan, view } = run;
    const outcome = successOf(run, nowMs());
    if (outcome === undefined) return undefined;
    const { state } = open;
    const found = this.#statusOf(run, state);
    const status = { ...found, home, cost: { settled: !mayShowCost(found) } };
    const metadata = { ...open.workflow.metadata, resourceVersion: String(open.rev + 2) };
    const workflow: ObjectlessRun = { ...open.workflow, metadata, status };
    const writes = isOwnResult(run) ? [] : [outcome];
    if (!ignoresResult(workflow)) {
      const id = plan.sent?.id ?? '';
      const text = endText(id, { status, stored: outcome.text });
      writes.push({ id, text, isForWorkers: true, expiresSeconds: secondsToKeepOwn(text, plan.resultExpiry) });
    }
    const end = { run: workflow, state, expiresAtMs: nowMs() + (ttlMsOf(workflow) ?? 0) };
    return { workflow, status, identity, view, writes, end, queueOf: (slot) => open.routeOf(slot)?.taskQueue };
  }

  #statusOf({ open, identity, view }: SmallRun, { rev, begunAtMs, workers }: SmallState): WorkflowStatus {
    const { nowMs, showResults } = this.#options;
    return statusOf(
      { identity, view, rev, begunAtMs, workers, suspended: false, reports: noReports },
      { generation: 1, nowMs: nowMs(), timeText: secondsTimeOf, showResult: showResults && showsResult(open.workflow) },
    );
  }
}

const noReports = new Map<number, never>();
