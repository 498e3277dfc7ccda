// The controller that writes the progress and outcome of a sent canvas to the result store, under the task id that its
// Celery client holds, so that `AsyncResult` works. It also cancels the run when that id is revoked.
import { hash } from 'node:crypto';
import { limits } from '#core/base/limits.ts';
import { withEndNumber } from '#core/celery/results/end-number.ts';
import { runOutcomeTtlSeconds } from '#core/celery/results/result-expiry.ts';
import { statusOf } from '#core/celery/results/result-meta.ts';
import { encodeCanvasOutcome, encodeCanvasProgress } from '#core/runs/from-celery/canvas-state.ts';
import { runUidOf } from '#core/resources/sent-canvases/run-uid.ts';
import { isStoredCanvasRun } from '#core/resources/sent-canvases/stored-canvas-run.ts';
import { restoredState } from '#core/resources/workflow/restored-workflow.ts';
import { knownStatusOf, isTrimmed, type CachedWorkflow } from '#core/resources/trimmed.ts';
import { keyOf } from '#io/kube/object.ts';
import { resources } from '#io/kube/resource.ts';
import { patchSpec } from '#io/kube/verbs.ts';
import { openIfPossible } from '#io/sealing/sealed-workflow.ts';
import type { Controller, Requeue } from '../control/controller.ts';
import type { ControllerDeps } from '../controllers/controller-deps.ts';
import { withOutlinedSpec, planWorkflow } from '../controllers/workflow/workflow-plan.ts';
import { emptyStatus } from '../controllers/workflow/workflow-status.ts';
import { isLive, keptSettingsOf } from '../controllers/workflow/workflow-settings.ts';
import type { CanvasPorts, CanvasPortsRegistry } from './canvas-ports.ts';
import { ignoresResult, resultExpiryOf, sentCanvasOf, type SentCanvas } from './canvas-workflow.ts';
import { failClientIdsOfWorkflow } from './fail-client-ids.ts';
import { isSuperseded } from './reused-ids.ts';
import type { RevokedCanvases } from './revoked-canvases.ts';

/** An outcome older than this is never stored. Celery keeps results for a day. */
const maxOutcomeAgeMs = 24 * 3_600_000;
/** An outcome this recent is always stored, however soon the app lets results expire. */
const minOutcomeAgeMs = 60_000;
/** How long after a revoke Celery's workers may still write REVOKED under the id, whatever the canvas does. */
const revokeRaceMs = 5_000;
const pollIntervalMs = 500;
/** How long the outcome of a deleted Workflow waits for its connection, which may be gone with the namespace. */
const connectionWaitMs = 10 * 60_000;

export interface CanvasResultDeps extends Omit<ControllerDeps, 'ports'> {
  readonly ports: CanvasPortsRegistry;
  readonly revoked: Pick<RevokedCanvases, 'has'>;
}

/** Reconciles one sent canvas, by the key of its Workflow or CanvasRun. */
export class CanvasResultController implements Controller {
  readonly name = 'canvas-result';
  /** The client of a CanvasRun gets its outcome without the API server. */
  readonly runsWhileCutOff = true;
  readonly #deps: CanvasResultDeps;
  /** The digest of the result that was stored last, by the key of the Workflow. */
  readonly #lastStored = new Map<string, string>();
  /** The revisions of outcomes that were stored before their runs were promoted to Workflows. */
  readonly #storedRevs = new Map<string, number>();
  /** The trimmed Workflows whose result is up to date, so that they need not be read again. */
  readonly #synced = new WeakSet<CachedWorkflow>();
  readonly #revokeRaceUntilMs = new Map<string, number>();
  /** Deleted Workflows whose client may not have got an outcome yet. */
  readonly #deleted = new Map<string, { readonly workflow: CachedWorkflow; readonly untilMs: number }>();

  constructor(deps: CanvasResultDeps) {
    this.#deps = deps;
  }

  /**
   * Call it when the id of this Workflow was revoked. The stored result is then checked for a while, because workers
   * may overwrite it.
   */
  markRevoked(key: string): void {
    this.#revokeRaceUntilMs.set(key, this.#deps.nowMs() + revokeRaceMs);
  }

  /** Call it when this Workflow was deleted. Its client still waits for an outcome. */
  markDeleted(cached: CachedWorkflow, workflow = cached): void {
    if (!isLive(cached) && this.#synced.has(cached)) return;
    this.#deleted.set(keyOf(workflow), { workflow, untilMs: this.#deps.nowMs() + connectionWaitMs });
  }

  /** The deleted Workflows whose outcome is not stored yet. Reconcile them when their connection changes. */
  listDeleted(): readonly CachedWorkflow[] {
    return [...this.#deleted.values()].map(({ workflow }) => workflow);
  }

  async reconcile(key: string): Promise<Requeue | undefined> {
    const workflow = this.#deps.canvasRuns.workflowAt(key);
    const deleted = this.#deleted.get(key);
    if (workflow === undefined && deleted !== undefined) {
      const canvas = sentCanvasOf(deleted.workflow);
      const waitMs = deleted.untilMs - this.#deps.nowMs();
      if (canvas && waitMs > 0 && this.#portsOf(deleted.workflow, canvas) === undefined)
        return { requeueAfterMs: waitMs };
      await this.#syncResult(key, this.#asCancelled(deleted.workflow));
    }
    this.#deleted.delete(key);
    if (workflow !== undefined) return this.#syncCached(key, workflow);
    this.#lastStored.delete(key);
    this.#storedRevs.delete(key);
    this.#revokeRaceUntilMs.delete(key);
    return undefined;
  }

  async #syncCached(key: string, cached: CachedWorkflow): Promise<Requeue | undefined> {
    if (!isTrimmed(cached)) return this.#syncResult(key, cached);
    const { reflectors, client, nowMs } = this.#deps;
    const canvas = sentCanvasOf(cached);
    const isConnected = (): boolean => canvas !== undefined && this.#portsOf(cached, canvas) !== undefined;
    if (!isConnected() || (this.#synced.has(cached) && !this.#revokeRaceUntilMs.has(key))) return undefined;
    const sync = async (workflow: CachedWorkflow): Promise<Requeue | undefined> => {
      if (!isConnected()) return undefined;
      const requeue = await this.#syncResult(key, workflow);
      this.#synced.add(cached);
      return requeue;
    };
    return isOutcomeTooOld(cached, nowMs()) ? sync(cached) : reflectors.workflows.whole.use(cached, client, sync);
  }

  /** Returns a deleted Workflow as if it had been cancelled, unless it had already ended. */
  #asCancelled(workflow: CachedWorkflow): CachedWorkflow {
    if (!isLive(workflow)) return workflow;
    const finishedAt = new Date(this.#deps.nowMs()).toISOString();
    return { ...workflow, status: { ...knownStatusOf(workflow), state: 'Cancelled', finishedAt } };
  }

  async #syncResult(key: string, workflow: CachedWorkflow): Promise<Requeue | undefined> {
    const canvas = sentCanvasOf(workflow);
    // The client of a Workflow restored from a backup keeps the result that it got before the backup.
    if (canvas === undefined || restoredState(workflow) !== undefined) return undefined;
    const ports = this.#portsOf(workflow, canvas);
    if (ports === undefined) return undefined;
    await this.#cancelIfRevoked(workflow, canvas);
    if (isNewCanvasRun(workflow)) return undefined;
    const text = this.#skipsStoring(key, workflow) ? undefined : await this.#resultTextOf(workflow, canvas, ports);
    const requeue =
      text === undefined ? undefined : await this.#storeResult(workflow, { id: canvas.taskId, text }, ports);
    if (requeue === undefined && !isLive(workflow)) await this.#deps.canvasRuns.settle(workflow);
    return requeue;
  }

  /**
   * Whether nothing should be stored. A run that is promoted after it ended does not store its outcome again, because
   * the client may have called `forget()`.
   */
  #skipsStoring(key: string, workflow: CachedWorkflow): boolean {
    const toldRev = isStoredCanvasRun(workflow) ? workflow.objectless.toldRev : undefined;
    if (toldRev !== undefined) this.#storedRevs.set(key, toldRev);
    const wasStored = !isLive(workflow) && (this.#storedRevs.get(key) ?? -1) === workflow.status?.rev;
    return isResultIgnored(workflow) || (wasStored && !this.#revokeRaceUntilMs.has(key));
  }

  async #storeResult(
    workflow: CachedWorkflow,
    { id, text }: { readonly id: string; readonly text: string },
    { results }: CanvasPorts,
  ): Promise<Requeue | undefined> {
    const key = keyOf(workflow);
    const mayBeOverwritten = (this.#revokeRaceUntilMs.get(key) ?? 0) > this.#deps.nowMs();
    const digest = digestOf(workflow, text);
    const isStored = mayBeOverwritten ? (await results.read([id]))[0] === text : this.#lastStored.get(key) === digest;
    const keepsEndsFrom = firstEndToKeep(workflow, mayBeOverwritten);
    const expiresSeconds = isLive(workflow) ? undefined : runOutcomeTtlSeconds(text, resultExpiryOf(workflow));
    if (!isStored && !(await isSuperseded(workflow, results)))
      await results.store([{ id, text, isForWorkers: true, keepsEndsFrom, expiresSeconds }]);
    this.#lastStored.set(key, digest);
    return mayBeOverwritten ? { requeueAfterMs: pollIntervalMs } : undefined;
  }

  /**
   * Uses the connection of the TaskQueue through which the canvas was sent, or the run's home if that TaskQueue was
   * deleted.
   */
  #portsOf(workflow: CachedWorkflow, { queue }: SentCanvas): CanvasPorts | undefined {
    const { reflectors, ports } = this.#deps;
    const { namespace } = workflow.metadata;
    const name = isStoredCanvasRun(workflow)
      ? workflow.objectless.connection
      : (reflectors.taskQueues.get(`${namespace}/${queue}`)?.spec.connection ?? workflow.status?.home?.connection);
    return name === undefined ? undefined : ports.get({ namespace, name });
  }

  async #cancelIfRevoked(workflow: CachedWorkflow, { taskId }: SentCanvas): Promise<void> {
    const { client, revoked, canvasRuns } = this.#deps;
    const createdAtMs = Date.parse(workflow.metadata.creationTimestamp);
    if (!revoked.has(taskId, createdAtMs) || !isLive(workflow) || keptSettingsOf(workflow).cancel) return;
    if (isStoredCanvasRun(workflow)) await canvasRuns.patchSpec(workflow, { cancel: true });
    else await patchSpec(client, resources.workflows, workflow, { cancel: true });
  }

  async #resultTextOf(
    workflow: CachedWorkflow,
    { taskId }: SentCanvas,
    ports: CanvasPorts,
  ): Promise<string | undefined> {
    const status = knownStatusOf(workflow) ?? {};
    if (isLive(workflow))
      return encodeCanvasProgress(taskId, { status, total: status.total ?? (await this.#totalOf(workflow)) });
    const ageMs = this.#deps.nowMs() - Date.parse(status.finishedAt ?? '');
    if (isOutcomeTooOld(workflow, this.#deps.nowMs())) return undefined;
    const stored = await this.#resultOf(workflow);
    const end = await this.#outcomeOf(workflow, taskId, stored);
    const text = statusOf(end) === 'SUCCESS' ? end : withEndNumber(end, endNumberFor(workflow));
    // A run that has stored its outcome has also stored results under the client ids of its tasks.
    if (
      stored === undefined &&
      mayLackTaskResults(workflow, ageMs) &&
      this.#lastStored.get(keyOf(workflow)) !== digestOf(workflow, text)
    )
      await failClientIdsOfWorkflow(workflow, text, { ports, deps: this.#deps });
    return text;
  }

  /** A sealed result stands in for one that the result store has lost. */
  async #outcomeOf(workflow: CachedWorkflow, taskId: string, stored: string | undefined): Promise<string> {
    const opened = stored === undefined ? await openIfPossible(workflow, this.#deps.sealKeys) : workflow;
    return encodeCanvasOutcome(taskId, { status: knownStatusOf(opened) ?? {}, stored });
  }

  /** The number of tasks of a Workflow whose run has not started. */
  async #totalOf(workflow: CachedWorkflow): Promise<number> {
    if (isTrimmed(workflow)) return 0;
    const planned = planWorkflow(withOutlinedSpec(await openIfPossible(workflow, this.#deps.sealKeys)));
    return planned.ok ? (emptyStatus(workflow, planned.value.plan, this.#deps).total ?? 0) : 0;
  }

  async #resultOf({ metadata: { namespace }, status = {} }: CachedWorkflow): Promise<string | undefined> {
    const { home, resultTaskId, state } = status;
    if (home === undefined || resultTaskId === undefined) return undefined;
    const ports = this.#deps.ports.get({ namespace, name: home.connection });
    if (ports === undefined)
      throw new Error(`connection ${home.connection} is not ready; the run's result will be read later`);
    // A result that failed its task for being too large may exceed the maximum size of a Redis reply.
    const [glance] = state === 'Failed' ? await ports.results.preview([resultTaskId]) : [];
    return (glance?.bytes ?? 0) > limits.messageBytes ? undefined : (await ports.results.read([resultTaskId]))[0];
  }
}

/**
 * A success is stored only once, even if a later status changes its text. The client may have deleted it since, to wait
 * for a new run with the same id.
 */
function digestOf(workflow: CachedWorkflow, text: string): string {
  return statusOf(text) === 'SUCCESS' ? `SUCCESS of ${runUidOf(workflow)}` : hash('sha256', text);
}

function isOutcomeTooOld(workflow: CachedWorkflow, nowMs: number): boolean {
  return !isLive(workflow) && nowMs - Date.parse(workflow.status?.finishedAt ?? '') > outcomeAgeLimitMs(workflow);
}

/**
 * Maximum age of an outcome that is still stored. If no run ever started, nothing else stores results for the ids of
 * its tasks, so the longest time applies.
 */
function outcomeAgeLimitMs(workflow: CachedWorkflow): number {
  if (workflow.status?.resultTaskId === undefined) return maxOutcomeAgeMs;
  return Math.min(Math.max(resultRetentionMs(workflow), minOutcomeAgeMs), maxOutcomeAgeMs);
}

/** How long all results of a run stay in the result store. */
function resultRetentionMs(workflow: CachedWorkflow): number {
  const { seconds = 0, failureSeconds = 0 } = resultExpiryOf(workflow) ?? {};
  return Math.min(seconds || Infinity, failureSeconds || Infinity) * 1_000;
}

/**
 * Whether client ids may still lack a result, given that the run has no outcome in the store. If that outcome has
 * merely expired, so have the results of the tasks that succeeded, and they must not get the run's failure.
 */
function mayLackTaskResults(workflow: CachedWorkflow, ageMs: number): boolean {
  const { state, resultTaskId } = workflow.status ?? {};
  return state !== 'Succeeded' && (resultTaskId === undefined || ageMs < resultRetentionMs(workflow) / 2);
}

function endNumberFor(workflow: CachedWorkflow): number {
  return keptSettingsOf(workflow).retryFailed + 1;
}

/**
 * The lowest outcome number that a progress update must not overwrite. A leader that was paused may not know yet that
 * the run has ended, and its update would hide the outcome forever. Only an outcome from before a retry may be
 * overwritten, and what workers store for a revoked id.
 */
function firstEndToKeep(workflow: CachedWorkflow, mayBeOverwritten: boolean): number | undefined {
  if (!isLive(workflow)) return undefined;
  return mayBeOverwritten || keptSettingsOf(workflow).retryFailed > 0 ? endNumberFor(workflow) : 0;
}

/** A new CanvasRun gets its first status shortly. Counting its tasks before that would plan it twice. */
function isNewCanvasRun(workflow: CachedWorkflow): boolean {
  return isStoredCanvasRun(workflow) && workflow.status === undefined;
}

/**
 * With `ignore_result`, only a failure or cancellation is stored, because the ids of its tasks may need that outcome.
 */
function isResultIgnored(workflow: CachedWorkflow): boolean {
  return ignoresResult(workflow) && (isLive(workflow) || workflow.status?.state === 'Succeeded');
}
