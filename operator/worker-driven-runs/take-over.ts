// Moves a worker-driven run (a small canvas whose workers send each next step) to the engine, permanently. First the
// run's record is frozen so that workers can send no further steps, then the run store gets the run, and then one write
// replaces the record with an ordinary CanvasRun (a run without a Workflow object). Each step may be repeated after a
// crash.
import { stringifyJson, parseJson } from '#core/base/json-text.ts';
import type { Plan } from '#core/runs/canvas/plan.ts';
import { statusOf } from '#core/celery/results/result-meta.ts';
import type { StoredCanvasRun } from '#core/resources/sent-canvases/stored-canvas-run.ts';
import type { WorkflowStatus } from '#core/resources/workflow/workflow-status.ts';
import { failedChordsOf, type FailedChord } from '#core/runs/worker-driven/recorded-state.ts';
import {
  encodedIdOf,
  isRecordComplete,
  isSent,
  lastClaimAtMs,
  RESULT_DEADLINE_MS,
} from '#core/runs/worker-driven/run-record.ts';
import type { RecordedStep, RunRecord } from '#core/runs/worker-driven/run-record.ts';
import { statusOfStored, type StoredWithPlan } from '#core/runs/worker-driven/stored-status.ts';
import type { Observation } from '#core/runs/workflow/decide/observation.ts';
import { encodeCheckpoint } from '#core/runs/workflow/recovery/checkpoint.ts';
import { digestOf } from '../controllers/workflow/workflow-plan.ts';
import { isLive, showsResult } from '../controllers/workflow/workflow-settings.ts';
import { withSpec, withPromotionRequested } from '../canvas-runs/run-updates.ts';
import type { Adoption } from '../engine/run-engine.ts';
import { readingContextOf, type AuditScope } from './audit-scope.ts';
import {
  finishedStatus,
  observeSteps,
  stateOfRecord,
  translateRecord,
  type TranslatedRun,
} from './translate-record.ts';
import { reportSteps, traceSteps } from './report-steps.ts';

/**
 * A change that is applied during the takeover, such as a cancel. The engine then publishes nothing that the change
 * would prevent.
 */
export type RunChange = (run: StoredCanvasRun) => StoredCanvasRun;

export const cancel: RunChange = (run) => (isLive(run) ? withSpec(run, { cancel: true }) : run);
export const promote: RunChange = (run) => withPromotionRequested(run, true);

/** A worker stores its result within this time after its claim, unless it has died or waits for a server. */
const RESULT_WAIT_MS = 2_000;
const RESULT_POLL_MS = 20;

/**
 * The spec that the first attempt at a takeover fixes. A spec depends on the TaskQueues and on randomness, and all
 * attempts must store the digest of the same one.
 */
interface Pin {
  readonly spec: StoredCanvasRun['spec'];
  readonly apart?: string | undefined;
}

/** Resolves to false if the connection has no record of this name. Throws what the stores throw. */
export async function takeOver(name: string, scope: AuditScope, change: RunChange = (run) => run): Promise<boolean> {
  const { records } = scope.store;
  const [read] = await records.read([name], 'WithMessage');
  if (read === undefined) return false;
  const translated = translateRecord(read, readingContextOf(scope));
  if (translated === undefined) {
    const fields = { ...scope.connection.ref, workflow: name };
    scope.log.warn(
      fields,
      'deleted the unreadable record of a canvas; its tasks continue as in plain Celery, without the operator',
    );
    await records.remove(name);
    return true;
  }
  const { workflow, plan, offloadedCanvas } = translated;
  const frozen = await records.freeze(name, stringifyJson({ spec: workflow.spec, apart: offloadedCanvas }));
  if (frozen?.record.uid !== read.uid) return true;
  const pin = parseJson(frozen.pin) as Pin;
  await adopt(
    frozen.record,
    { workflow: { ...workflow, spec: pin.spec }, plan, offloadedCanvas: pin.apart },
    scope,
    change,
  );
  return true;
}

async function adopt(
  record: RunRecord,
  { workflow, plan, offloadedCanvas }: TranslatedRun,
  scope: AuditScope,
  change: RunChange,
) {
  const { engine, liveRuns } = scope;
  const seen = await observeClaimed(record, scope);
  const openChords = await openChordsOf(record, plan, scope);
  const context = readingContextOf(scope);
  const nowMs = engine.storeNowMs();
  const state = stateOfRecord(record, plan, context, {
    seen,
    openChords,
    nowMs,
    clockOffsetMs: engine.clockOffsetMs,
    payloadLimits: engine.ports.payloadLimits,
  });
  const isFinished = record.owner === 'Finished' || hasOutlivedResults(record, seen, nowMs);
  if (!isFinished) await forgetUnsent(record, seen, scope);
  const stored = await (isFinished ? storeFinished(workflow, record, state, scope) : storeLive(workflow, state, scope));
  const run = change(record.isCancelled ? cancel(stored) : stored);
  const isAdopted = await liveRuns.change(record.name, (live) =>
    live ? undefined : { is: 'Adopt', run, offloadedCanvas },
  );
  if (!isAdopted || isFinished) return;
  reportSteps(record, context, engine.ports);
  traceSteps({ record, workflow, state }, engine.ports);
}

/** Whether a run succeeded so long ago that its results may have expired, so that the engine has none to join. */
function hasOutlivedResults(record: RunRecord, seen: readonly Observation[], nowMs: number): boolean {
  const isStored = ({ step }: RecordedStep): boolean =>
    seen.some((each) => each.step === step && each.seen === 'Succeeded');
  const canJoin = record.resultBy === 'Operator' && record.steps.every(isStored);
  return isRecordComplete(record) && nowMs - lastClaimAtMs(record) > RESULT_DEADLINE_MS && !canJoin;
}

/** Waits briefly for the results of claimed steps, because a retry needs their values and the errbacks their failures. */
async function observeClaimed(record: RunRecord, { engine, timers }: AuditScope): Promise<readonly Observation[]> {
  const { results, payloadLimits } = engine.ports;
  for (;;) {
    const seen = await observeSteps(record, { results, maxBytes: payloadLimits.listBytes });
    const ended = new Set(
      seen.flatMap((each) => (each.seen === 'Succeeded' || each.seen === 'Failed' ? each.step : [])),
    );
    const isAwaited = [...record.claims].some(
      ([step, { outcome, atMs }]) =>
        outcome !== 'Stopped' && !ended.has(step) && engine.storeNowMs() - atMs < RESULT_WAIT_MS,
    );
    if (!isAwaited || record.owner === 'Finished') return seen;
    await new Promise<void>((resolve) => void timers.after(RESULT_POLL_MS, resolve));
  }
}

/** Waits briefly until workers have failed the bodies of failed chords. Returns the chords whose errbacks the engine has to call. */
async function openChordsOf(record: RunRecord, plan: Plan, { engine, timers }: AuditScope) {
  let open: readonly FailedChord[] = failedChordsOf(record, plan);
  while (open.length > 0) {
    const glances = await engine.ports.results.preview(open.map(({ bodyId }) => bodyId));
    open = open.filter((_, at) => statusOf(glances[at]?.head ?? '') !== 'FAILURE');
    if (open.length === 0 || engine.storeNowMs() - lastClaimAtMs(record) >= RESULT_WAIT_MS) break;
    await new Promise<void>((resolve) => void timers.after(RESULT_POLL_MS, resolve));
  }
  return open;
}

/**
 * Deletes the failures of steps that were never sent. Celery copies a failure to the later ids of its chain, and the
 * engine would take that for the outcome of a step that it publishes.
 */
async function forgetUnsent(record: RunRecord, seen: readonly Observation[], { engine }: AuditScope): Promise<void> {
  const failed = new Set(seen.flatMap((each) => (each.seen === 'Failed' ? each.step : [])));
  const stale = record.steps.filter((each) => failed.has(each.step) && !isSent(record, each));
  if (stale.length > 0) await engine.ports.results.forget(stale.map(({ step }) => encodedIdOf(record.uid, step)));
}

/** Writes a live run to the run store, and returns its Workflow with the status from which the engine continues. */
export async function storeLive(
  workflow: StoredCanvasRun,
  state: StoredWithPlan & Pick<Adoption, 'sentTimes'>,
  scope: AuditScope,
): Promise<StoredCanvasRun> {
  const { engine, config } = scope;
  const stored = { ...state.stored, head: { ...state.stored.head, digest: digestOf(workflow) } };
  await engine.adopt(stored, { sentTimes: state.sentTimes ?? [] });
  const showResult = config.showResults && showsResult(workflow);
  const status = statusOfStored({ ...state, stored }, { nowMs: engine.storeNowMs(), showResult });
  const checkpoint = encodeCheckpoint({ ...stored.head, slots: stored.slots, maps: stored.maps });
  return withStatus(workflow, { ...status, ...(checkpoint === undefined ? {} : { checkpoint }) }, scope);
}

/** Stores a run as ended. The engine never drives it again: its values may be lost, and it would repeat their tasks. */
async function storeFinished(workflow: StoredCanvasRun, record: RunRecord, state: StoredWithPlan, scope: AuditScope) {
  const stored = { ...state.stored, head: { ...state.stored.head, digest: digestOf(workflow) } };
  await scope.engine.adopt(stored, { hasEnded: true });
  const status = finishedStatus(record, state, scope.config.showResults && showsResult(workflow));
  const run = withStatus(workflow, { ...status, cost: { settled: true } }, scope);
  const lacksResult = record.owner !== 'Finished' && record.resultBy === 'Operator';
  return lacksResult ? run : { ...run, objectless: { ...run.objectless, toldRev: status.rev } };
}

export function withStatus(
  workflow: StoredCanvasRun,
  status: WorkflowStatus,
  { connection }: AuditScope,
): StoredCanvasRun {
  const home = { connection: connection.ref.name, runId: connection.resultsRunId };
  const metadata = { ...workflow.metadata, resourceVersion: String((status.rev ?? 0) + 2) };
  return { ...workflow, metadata, status: { ...status, home } };
}
