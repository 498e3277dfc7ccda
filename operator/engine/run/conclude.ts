// Finishes a run: stores its final result or failure in Celery's result store under the id of its root, where
// `AsyncResult` finds it, and frees the run's memory.
import { limits } from '#core/base/limits.ts';
import { raiseLimitHint } from '#core/base/payload-limits.ts';
import { isLongerThan } from '#core/base/utf8-length.ts';
import type { JsonText } from '#core/base/json-text.ts';
import { runOutcomeTtlSeconds } from '#core/celery/results/result-expiry.ts';
import { withArraysAsLists } from '#core/celery/values/inline-value.ts';
import { encodeResultMeta } from '#core/celery/results/result-meta.ts';
import { failedWithin, failureAt } from '#core/runs/workflow/evaluate/failed-member.ts';
import type { Failure } from '#core/runs/workflow/state/failure.ts';
import { awaitedIdOf, isStoredByWorker, rootIdOf } from '#core/runs/workflow/publish/message.ts';
import { missingInputOf, type MissingInput } from '#core/runs/workflow/evaluate/missing-input.ts';
import type { RunView } from '#core/runs/workflow/evaluate/run-view.ts';
import { orByReference } from '#core/runs/workflow/publish/call.ts';
import { ResultTooLarge } from '#core/runs/workflow/state/value-errors.ts';
import { readSlot, tickMs } from '#core/runs/workflow/state/slots.ts';
import { failureOfValue } from '#core/runs/workflow/values/value-failure.ts';
import { valueOf } from '#core/runs/workflow/values/value.ts';
import type { ResultWrite } from '#io/results/result-store.ts';
import type { LiveRun } from './live-run.ts';
import type { RunPorts } from '../ports/run-ports.ts';

type Ports = Pick<RunPorts, 'results' | 'clock'>;

/** A run that ends within this time is spared a second write of its result. */
const shortRunMs = 60_000;

/**
 * Stores the outcome of a run. Idempotent. Returns `runAgain`, a state slot, if a task must run again because its
 * result is needed and lost. Returns `Waits` while the memory budget does not allow loading the outcome; the run is
 * woken when it does.
 */
export async function concludeRun(
  run: LiveRun,
  ports: Ports,
): Promise<'Stored' | 'Waits' | { readonly runAgain: number }> {
  // A stale status may show a final run as live. Its results are deleted, and its tasks must not run again because of
  // that.
  if (unstoredIdsOf(run).length === 0 || run.isFinal) return 'Stored';
  try {
    for (;;) {
      const value = run.view.evaluation.states[0] === 'Succeeded' ? rootValue(run) : failureOfRoot(run);
      if (typeof value === 'object' && 'runAgain' in value) return value;
      if (typeof value === 'string' || 'exc' in value) return await storeOutcome(run, value, ports);
      if (!(await run.supplies.fetch([value.fetch]))) return 'Waits';
    }
  } finally {
    run.supplies.releaseUnneeded();
  }
}

async function storeOutcome(
  run: LiveRun,
  value: JsonText | Failure,
  { results, clock }: Ports,
): Promise<'Stored' | 'Waits'> {
  if (typeof value === 'string' && !run.supplies.work.covers(value.length)) return 'Waits';
  await results.store(unstoredIdsOf(run).map((id) => outcomeWrite(run, value, clock.nowMs(), id)));
  return 'Stored';
}

function unstoredIdsOf(run: LiveRun): readonly string[] {
  const rootId = rootIdOf(run.identity);
  const awaitedId = awaitedIdOf(run.identity, run.view.plan);
  return [...(isOutcomeStoredByWorker(run) ? [] : [rootId]), ...(awaitedId === rootId ? [] : [awaitedId])];
}

type EndedRun = Pick<LiveRun, 'identity' | 'view'>;

function outcomeWrite(run: EndedRun, value: JsonText | Failure, nowMs: number, id: string): ResultWrite {
  const text = outcomeText(run, { id, value }, new Date(nowMs).toISOString());
  return { id, text, expiresSeconds: runOutcomeTtlSeconds(text, run.view.plan.resultExpiry) };
}

/**
 * The write that stores the result of a succeeded run under its root's id. Undefined unless the whole result is in
 * memory.
 */
export function successOf(run: EndedRun, nowMs: number): ResultWrite | undefined {
  const value = run.view.evaluation.states[0] === 'Succeeded' ? rootValue(run) : undefined;
  return typeof value === 'string' ? outcomeWrite(run, value, nowMs, rootIdOf(run.identity)) : undefined;
}

/**
 * The result is stored before the handlers run, and may have expired while they waited. This stores it again at the
 * run's end. A success that is still there stays as it is.
 */
export async function storeExpiredSuccess(run: LiveRun, { results, clock }: Ports): Promise<void> {
  if (run.nowTicks * tickMs < shortRunMs || run.isFinal || run.plan.steps.every(({ role }) => role === 'Member'))
    return;
  const write = successOf(run, clock.nowMs());
  if (write !== undefined) await results.store([write]);
}

/** Frees the memory of a run that is over. A short result is fetched first, because the status will show it. */
export async function dropRun(run: LiveRun): Promise<void> {
  run.reported.reportEnd(run);
  const isShown = run.supplies.mayLack && run.view.evaluation.states[0] === 'Succeeded';
  const lack = isShown ? rootValue(run) : undefined;
  const evicted = typeof lack === 'object' && 'fetch' in lack ? lack.fetch : undefined;
  if (evicted !== undefined && evicted.length <= limits.shownResultBytes) await run.supplies.fetch([evicted]);
  run.drop();
}

/**
 * True when the root is a task that ended with its first attempt. Then the worker has already stored the outcome under
 * the root's id.
 */
function isOutcomeStoredByWorker(run: LiveRun): boolean {
  const { plan, state } = run.view;
  const slot = readSlot(state.slots, 0);
  if (plan.steps[0]?.kind !== 'Task' || run.identity.round > 0 || slot.attempt > 0 || slot.given) return false;
  if (slot.state === 'Succeeded') return true;
  return state.kept.get(0) !== undefined && isStoredByWorker(slot.state, failureAt(run.view, { step: 0, member: 0 }));
}

interface Outcome {
  readonly id: string;
  readonly value: JsonText | Failure;
}

function outcomeText({ view: { evaluation } }: EndedRun, { id, value }: Outcome, now: string): string {
  const dateDone = now.replace('Z', '+00:00');
  if (typeof value === 'string') return encodeResultMeta({ id, status: 'SUCCESS', resultText: value, dateDone });
  const failure = value;
  const traceback: unknown = JSON.parse(failure.traceback);
  return encodeResultMeta({
    id,
    status: evaluation.states[0] === 'Cancelled' ? 'REVOKED' : 'FAILURE',
    resultText: failure.exc,
    traceback: typeof traceback === 'string' ? traceback : null,
    dateDone,
  });
}

/**
 * The final result of a run whose tasks all succeeded. If the result was lost or is too large, the run has still ended,
 * and waiting clients get a failure that says why.
 */
function rootValue(run: EndedRun): JsonText | Failure | MissingInput {
  const { plan, state, payloadLimits } = run.view;
  try {
    return payloadLimits.byReference === 'AlsoFinal' ? orByReference(run.view, finalText) : finalText(run.view);
  } catch (error) {
    const lack = missingInputOf(plan, state, error);
    if (lack !== undefined) return lack;
    const failure = failureOfValue(error);
    if (failure === undefined) throw error;
    return failure;
  }
}

function finalText({ plan, state, payloadLimits: { listBytes } }: RunView): JsonText {
  // The error must not advise a value store, which helps only tasks.
  const text = withArraysAsLists(
    valueOf(plan, { ...state, hasValueStore: true }, { step: 0, member: 0 }),
    listBytes / 8,
  );
  if (!isLongerThan(text, listBytes)) return text;
  const remedy =
    'the results of the individual tasks are still available; return references instead of values; ' +
    raiseLimitHint('listBytes');
  throw new ResultTooLarge(`spec: the result of the run is larger than ${listBytes} bytes; ${remedy}`);
}

function failureOfRoot(run: LiveRun): Failure {
  return failureAt(run.view, failedWithin(run.view, { step: 0, member: 0 }));
}
