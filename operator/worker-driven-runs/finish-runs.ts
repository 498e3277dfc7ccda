// Concludes worker-driven runs (small canvases whose workers send each next step) whose steps have all succeeded:
// counts them in metrics, records a sample in the history, and deletes the results that Celery would not have kept. The
// run's record stays in Redis, and readers derive the status from it.
import { parseDurationMs } from '#core/base/duration.ts';
import { runOutcomeTtlSeconds } from '#core/celery/results/result-expiry.ts';
import { statusOf } from '#core/celery/results/result-meta.ts';
import { mayShowCost } from '#core/reports/cost/run-cost.ts';
import { encodeCanvasOutcome } from '#core/runs/from-celery/canvas-state.ts';
import { canvasDefaults } from '#core/resources/task-queue/queue-canvases.ts';
import { HistorySample } from '#core/runs/worker-driven/history-sample.ts';
import {
  encodedIdOf,
  finalSteps,
  lastClaimAtMs,
  RESULT_DEADLINE_MS,
  surplusResultIds,
} from '#core/runs/worker-driven/run-record.ts';
import type { RunRecord } from '#core/runs/worker-driven/run-record.ts';
import type { StepObservation } from '#core/runs/worker-driven/recorded-state.ts';
import { identityOf, viewOf } from '#core/runs/worker-driven/stored-status.ts';
import type { ResultWrite } from '#io/results/result-store.ts';
import { showsResult } from '../controllers/workflow/workflow-settings.ts';
import type { EndedWorkflow } from '../reporting/history/run-history.ts';
import { maxFinishedOf } from '../canvas-runs/workflow-limits.ts';
import { successOf } from '../engine/run/conclude.ts';
import { canvasQueuesOf, readingContextOf, type AuditScope } from './audit-scope.ts';
import { finishedStatus, observeRuns, SHOWN_BYTES, stateOfRecord, translateRecord } from './translate-record.ts';
import { reportSteps, traceSteps } from './report-steps.ts';
import { withStatus } from './take-over.ts';

export interface Unfinished {
  /** The last results of these runs are not stored yet. */
  readonly waiting: readonly RunRecord[];
  /** The engine must conclude these, because their result cannot be built here. */
  readonly forEngine: readonly RunRecord[];
}

interface Conclusion extends EndedWorkflow {
  /** The result under the id of the canvas, unless a worker has stored it. */
  readonly write: ResultWrite | undefined;
  readonly trace: () => void;
}

export class RunFinisher {
  readonly #scope: AuditScope;
  readonly #sample = new HistorySample();

  constructor(scope: AuditScope) {
    this.#scope = scope;
  }

  /**
   * Finishes the complete runs. Call it periodically even without records, to drop finished ones. Until `fullAtMs`, a
   * worker may have been unable to store its result because Redis was full. Throws what the stores throw.
   */
  async finish(complete: readonly RunRecord[], nowMs: number, fullAtMs: number): Promise<Unfinished> {
    const { store, engine, history } = this.#scope;
    const { stored = [], waiting = [] } = await this.#byResults(complete, nowMs, fullAtMs);
    const conclusions = await this.#conclude(stored.filter((record) => this.#needsConclusion(record)));
    const forEngine = stored.filter(({ name, resultBy }) => resultBy === 'Operator' && !conclusions.get(name)?.write);
    const ready = stored.filter((record) => !forEngine.includes(record));
    const concluded = ready.flatMap(({ name }) => conclusions.get(name) ?? []);
    const writes = concluded.flatMap(({ write }) => write ?? []);
    if (writes.length > 0) await engine.ports.results.store(writes);
    await history.addAll(concluded, store.namespaceUid);
    const finished = new Set(await this.#markFinished(ready));
    const context = readingContextOf(this.#scope);
    for (const record of ready.filter(({ name }) => finished.has(name))) {
      reportSteps(record, context, engine.ports);
      const seconds = (lastClaimAtMs(record) - record.sentAtMs) / 1_000;
      engine.ports.telemetry?.workflowEnded(context.ref.namespace, 'Succeeded', seconds);
      conclusions.get(record.name)?.trace();
    }
    const frozen = ready.filter(({ name, owner }) => owner === 'Operator' && !finished.has(name));
    return { waiting, forEngine: [...forEngine, ...frozen] };
  }

  async #byResults(records: readonly RunRecord[], nowMs: number, fullAtMs: number) {
    const idsOf = (record: RunRecord): string[] => finalSteps(record).map(({ step }) => encodedIdOf(record.uid, step));
    const ids = records.flatMap(idsOf);
    const glances = ids.length === 0 ? [] : await this.#scope.engine.ports.results.preview(ids);
    const stored = new Set(ids.filter((_, at) => statusOf(glances[at]?.head ?? '') === 'SUCCESS'));
    return Object.groupBy(records, (record) =>
      idsOf(record).every((id) => stored.has(id)) ||
      nowMs - Math.max(lastClaimAtMs(record), fullAtMs) > RESULT_DEADLINE_MS
        ? 'stored'
        : 'waiting',
    );
  }

  #needsConclusion({ resultBy, isOwed, steps }: RunRecord): boolean {
    const { config, timers } = this.#scope;
    if (resultBy === 'Operator' || isOwed || config.historyUrl !== undefined) return true;
    return this.#sample.includes(steps.map(({ queue }) => queue).join(' '), timers.nowMs());
  }

  async #conclude(records: readonly RunRecord[]): Promise<ReadonlyMap<string, Conclusion | undefined>> {
    const names = records.map(({ name }) => name);
    const withMessages = (await this.#scope.store.records.read(names, 'WithMessage')).filter(
      (each) => each !== undefined,
    );
    const seen = await observeRuns(withMessages, { results: this.#scope.engine.ports.results, maxBytes: SHOWN_BYTES });
    return new Map(withMessages.map((record, at) => [record.name, this.#conclusionOf(record, seen[at] ?? [])]));
  }

  #conclusionOf(record: RunRecord, seen: readonly StepObservation[]): Conclusion | undefined {
    const { engine, config } = this.#scope;
    const context = readingContextOf(this.#scope);
    const translated = translateRecord(record, context);
    if (translated === undefined) return undefined;
    const { plan } = translated;
    const nowMs = lastClaimAtMs(record);
    const { clockOffsetMs } = engine;
    const state = stateOfRecord({ ...record, owner: 'Finished' }, plan, context, { seen, nowMs, clockOffsetMs });
    const identity = identityOf(state.stored);
    const view = viewOf(state, nowMs);
    const found = finishedStatus(record, state, config.showResults && showsResult(translated.workflow));
    const workflow = withStatus(translated.workflow, { ...found, cost: { settled: !mayShowCost(found) } }, this.#scope);
    const { status = found } = workflow;
    const outcome = record.resultBy === 'Operator' ? successOf({ identity, view }, nowMs - clockOffsetMs) : undefined;
    const text = outcome && encodeCanvasOutcome(record.id, { status, stored: outcome.text });
    const expiresSeconds = runOutcomeTtlSeconds(text ?? '', plan.resultExpiry);
    const write = text === undefined ? undefined : { id: record.id, text, isForWorkers: true, expiresSeconds };
    const trace = (): void =>
      traceSteps({ record, workflow, state }, engine.ports)?.addRound(identity, 'Succeeded', {
        startMs: record.sentAtMs,
        endMs: nowMs,
      });
    return { workflow, status, identity, view, write, trace, queueOf: (slot) => state.queues.get(slot) };
  }

  #markFinished(records: readonly RunRecord[]): Promise<readonly string[]> {
    const queues = canvasQueuesOf(this.#scope);
    const ttlOf = ({ taskQueue }: RunRecord): string =>
      queues.find(({ metadata }) => metadata.name === taskQueue)?.spec.canvases?.ttlAfterFinished ??
      canvasDefaults.ttlAfterFinished;
    const runs = records.map((record) => ({
      name: record.name,
      ttlMs: Math.max(1, Math.ceil(record.ttlMs ?? parseDurationMs(ttlOf(record)) ?? 0)),
      surplusIds: surplusResultIds(record),
    }));
    return this.#scope.store.records.finish(runs, maxFinishedOf(queues));
  }
}
