// Writes the status of Workflows to the API server, and that of CanvasRuns (runs without a Workflow object) to Redis.
// It throttles the writes, and never overwrites a newer status than the one that a write was computed from.
import { isStoredCanvasRun } from '#core/resources/sent-canvases/stored-canvas-run.ts';
import { runUidOf } from '#core/resources/sent-canvases/run-uid.ts';
import type { Workflow } from '#core/resources/workflow/workflow.ts';
import type { WorkflowStatus } from '#core/resources/workflow/workflow-status.ts';
import { defined } from '#core/base/defined.ts';
import { limits } from '#core/base/limits.ts';
import { noTelemetry } from '#core/reports/telemetry/telemetry.ts';
import { withGitOpsCondition } from '#core/runs/workflow/status/gitops-conditions.ts';
import {
  isStateTransition,
  minStatusIntervalMs,
  reportDueMs,
  statusDue,
  type StatusDue,
} from '#core/runs/workflow/status/status-due.ts';
import { heapBytesOf } from '#core/base/heap-bytes.ts';
import {
  hasDueWaits,
  knownStatusOf,
  isTrimmed,
  largeObjectBytes,
  withDueWaitsOf,
  type CachedWorkflow,
} from '#core/resources/trimmed.ts';
import { isKubeError } from '#io/kube/kube-error.ts';
import { objectPath, resources } from '#io/kube/resource.ts';
import { patchStatus } from '#io/kube/patch-status.ts';
import { CallLimiter } from '#io/kube/call-limiter.ts';
import { sealResult } from '#io/sealing/sealed-workflow.ts';
import type { Requeue } from '../../control/controller.ts';
import type { ControllerDeps } from '../controller-deps.ts';

/**
 * The status fields that describe a run in progress. They are wrong once the Workflow has ended, even if its run is
 * lost.
 */
const liveRunFields = [
  'nextDueAt',
  'expectedEnd',
  'pausedQueue',
  'unservedQueue',
  'stuckPool',
  'blockedBy',
  'silentWorker',
  'detailedProgress',
  'waitingFor',
] as const;

/** The status fields that a run has only at times. If the new status lacks one, it is removed. */
const transientFields = [
  ...liveRunFields,
  'finishedAt',
  'cached',
  'cachedByOtherImage',
  'duration',
  'result',
  'resultJson',
  'sealedResult',
  'failedHandler',
  'notStopped',
  'stages',
  'held',
  'checkpoint',
] as const;

/**
 * State slots for each millisecond of delay: the status of a run with 10,000 slots is computed at most every 100 ms.
 */
const slotsPerDelayMs = 100;

/**
 * All CanvasRuns together get 50 status updates a second, apart from their first and last. None waits more than 10 s.
 */
const canvasRunThrottle = { msPerRun: 20, mostMs: 10_000 };

/** The API server processes the whole object for each write, so those of a large one are further apart. */
const largeThrottle = { msPerByte: 1_000 / largeObjectBytes, mostMs: 10_000 };

type WriterDeps = Pick<ControllerDeps, 'client' | 'reflectors' | 'canvasRuns' | 'nowMs' | 'telemetry' | 'sealKeys'>;

/** Decides when the status of each run is due, and writes it. */
export class WorkflowStatusWriter {
  readonly #deps: WriterDeps;
  readonly #writtenAtMs = new Map<string, number>();
  /** The Workflows whose last write was a transition: the first one of its state and round. */
  readonly #transitioned = new Set<string>();
  readonly #computedAtMs = new Map<string, number>();
  readonly #knownSinceMs = new Map<string, number>();
  readonly #pausedUntilMs = new Map<string, number>();
  /** Allows one write of a large Workflow at a time in each namespace. */
  readonly #largeWrites = new CallLimiter(1);
  readonly #progressRateLimiter = new WriteRateLimiter(limits.reportsPerSecond);

  constructor(deps: WriterDeps) {
    this.#deps = deps;
  }

  /**
   * Writes the complete status if it is due, or returns when to try again. `isAwaited` means that the run cannot
   * continue before the write. Throws `KubeError`, with `Conflict` if the Workflow has changed since it was read.
   */
  async writeIfDue(
    workflow: CachedWorkflow,
    next: WorkflowStatus,
    complete: () => WorkflowStatus,
    { ranMs, isAwaited = false }: { readonly ranMs?: number; readonly isAwaited?: boolean } = {},
  ): Promise<{ readonly written: boolean; readonly isPostponed?: true; readonly again?: Requeue }> {
    const uid = runUidOf(workflow);
    const nowMs = this.#deps.nowMs();
    this.#computedAtMs.set(uid, nowMs);
    const begunAtMs =
      next.startedAt === undefined ? undefined : this.#begunAtMs(uid, Date.parse(next.startedAt), nowMs);
    const times = {
      writtenAtMs: this.#writtenAtMs.get(uid),
      begunAtMs,
      nowMs,
      wasTransition: this.#transitioned.has(uid),
    };
    const shown = knownStatusOf(workflow);
    const due = this.#expediteProgress(workflow, next, statusDue(shown, next, { ...times, isAwaited }));
    if (due.write === 'Later') return { written: false, isPostponed: true, ...nextRequeue(shown, due, nowMs) };
    if (due.write === 'No') return { written: false, ...nextRequeue(shown, due, nowMs) };
    await this.write(workflow, complete(), ranMs);
    return { written: true, ...nextRequeue(next, due, nowMs) };
  }

  /**
   * Writes the progress that tasks report sooner than other changes, within a rate limit for all Workflows together.
   */
  #expediteProgress(workflow: CachedWorkflow, next: WorkflowStatus, due: StatusDue): StatusDue {
    const uid = runUidOf(workflow);
    const pauseMs = reportDueMs(knownStatusOf(workflow), next);
    if (pauseMs === undefined || due.write === 'Now') return due;
    const nowMs = this.#deps.nowMs();
    const remainingMs = pauseMs - (nowMs - (this.#writtenAtMs.get(uid) ?? 0));
    const waitMs = remainingMs > 0 ? remainingMs : this.#progressRateLimiter.waitMs(uid, nowMs);
    if (waitMs === 0) return { write: 'Now' };
    return { write: 'Later', afterMs: due.write === 'Later' ? Math.min(due.afterMs, waitMs) : waitMs };
  }

  /**
   * When the run started, by this operator's clock. `startedAtMs` comes from the clock of the run's Redis. If that is
   * ahead, the time when this operator first saw the run is used.
   */
  #begunAtMs(uid: string, startedAtMs: number, nowMs: number): number {
    const knownSinceMs = this.#knownSinceMs.getOrInsert(uid, nowMs);
    return Math.min(startedAtMs, knownSinceMs);
  }

  /**
   * How long to delay computing the status. Either it could not be written yet, or it was just computed and the run has
   * so many state slots that computing it every time would cost as much as driving the run.
   */
  computeDelayMs(uid: string, slots: number): number {
    const nowMs = this.#deps.nowMs();
    const unwrittenMs = minStatusIntervalMs - (nowMs - (this.#writtenAtMs.get(uid) ?? 0));
    const uncomputedMs =
      Math.min(minStatusIntervalMs, slots / slotsPerDelayMs) - (nowMs - (this.#computedAtMs.get(uid) ?? 0));
    return Math.max(0, unwrittenMs, Math.ceil(uncomputedMs));
  }

  /** The additional delay for a large Workflow. A write for which the run or a change of the spec waits has none. */
  sizeDelayMs(workflow: CachedWorkflow, { awaitsStatus }: { readonly awaitsStatus: boolean }): number {
    if (awaitsStatus || workflow.status?.observedGeneration !== workflow.metadata.generation) return 0;
    return (this.#pausedUntilMs.get(runUidOf(workflow)) ?? 0) - this.#deps.nowMs();
  }

  /** The additional delay for a CanvasRun, which grows with the number of live CanvasRuns. */
  canvasRunDelayMs(workflow: CachedWorkflow): number {
    if (!isStoredCanvasRun(workflow)) return 0;
    const { canvasRuns, nowMs } = this.#deps;
    const { uid } = workflow.metadata;
    const intervalMs = Math.min(canvasRunThrottle.mostMs, canvasRuns.size * canvasRunThrottle.msPerRun);
    return intervalMs - (nowMs() - Math.max(this.#writtenAtMs.get(uid) ?? 0, this.#computedAtMs.get(uid) ?? 0));
  }

  /**
   * Writes immediately. `ranMs` is the time since the run started, which status has only roughly. Throws `KubeError`.
   */
  async write(workflow: CachedWorkflow, next: WorkflowStatus, ranMs?: number): Promise<void> {
    const { nowMs, telemetry = noTelemetry } = this.#deps;
    const uid = runUidOf(workflow);
    const { namespace } = workflow.metadata;
    const shown = 'result' in next ? await sealResult(workflow, next, this.#deps.sealKeys) : next;
    await this.#store(workflow, { ...removedFields(workflow, shown), ...shown });
    this.#writtenAtMs.set(uid, nowMs());
    telemetry.statusWritten(namespace, next, workflow.status);
    if (next.finishedAt !== undefined && workflow.status?.finishedAt === undefined)
      telemetry.workflowEnded(namespace, next.state ?? '', Math.max(0, ranMs ?? durationInStatusMs(next)) / 1_000);
    if (isStateTransition(workflow.status, next)) this.#transitioned.add(uid);
    else this.#transitioned.delete(uid);
  }

  /**
   * Marks the current generation of an ended Workflow as observed and leaves the rest of its status. Throws
   * `KubeError`.
   */
  async markGenerationObserved(workflow: Workflow): Promise<void> {
    const { status, metadata } = workflow;
    const observedGeneration = metadata.generation;
    if (status === undefined || status.observedGeneration === observedGeneration) return;
    const conditions = status.conditions?.map((condition) => ({ ...condition, observedGeneration }));
    await this.write(workflow, { observedGeneration, ...(conditions === undefined ? {} : { conditions }) });
  }

  forget(uid: string): void {
    this.#writtenAtMs.delete(uid);
    this.#transitioned.delete(uid);
    this.#computedAtMs.delete(uid);
    this.#knownSinceMs.delete(uid);
    this.#pausedUntilMs.delete(uid);
    this.#progressRateLimiter.forget(uid);
  }

  async #store(workflow: CachedWorkflow, patch: object): Promise<void> {
    const { client, reflectors, canvasRuns, nowMs } = this.#deps;
    if (isStoredCanvasRun(workflow)) return canvasRuns.patchStatus(workflow, patch);
    const write = async (): Promise<void> =>
      reflectors.workflows.adopt(withDueWaitsOf(await this.#patch(client, workflow, patch), patch));
    const bytes = isTrimmed(workflow) ? workflow.trimmed.bytes : heapBytesOf(workflow.spec);
    if (bytes < largeObjectBytes) return write();
    await this.#largeWrites.run(objectPath(resources.workflows, workflow.metadata), write);
    const pauseMs = Math.min(largeThrottle.mostMs, Math.round(bytes * largeThrottle.msPerByte));
    this.#pausedUntilMs.set(runUidOf(workflow), nowMs() + pauseMs);
  }

  /** If the API server rejects the `result` field, the rest of the status is written without it. */
  async #patch(
    client: ControllerDeps['client'],
    workflow: CachedWorkflow,
    patch: WorkflowStatus,
  ): Promise<CachedWorkflow> {
    const next = { ...patch, ...defined({ conditions: patch.conditions && withGitOpsCondition(patch.conditions) }) };
    try {
      return await patchStatus(client, resources.workflows, workflow, next);
    } catch (error) {
      if (!isKubeError(error, 'Invalid') || !('result' in next)) throw error;
      const { result: _refused, resultJson: _exact, ...rest } = next;
      return patchStatus(client, resources.workflows, workflow, rest);
    }
  }
}

/** The duration according to status, for a Workflow that ends without a run. */
function durationInStatusMs({ finishedAt = '', startedAt = finishedAt }: WorkflowStatus): number {
  return Date.parse(finishedAt) - Date.parse(startedAt);
}

/** When to reconcile again: when a write is due, or when the `expectedEnd` in status passes. */
function nextRequeue(current: WorkflowStatus | undefined, due: StatusDue, nowMs: number): { readonly again?: Requeue } {
  const untilEndMs = Date.parse(current?.expectedEnd ?? '') - nowMs;
  // A timer cannot be set for weeks.
  const times = [
    ...(untilEndMs > 0 ? [Math.min(untilEndMs, 86_400_000)] : []),
    ...(due.write === 'Later' ? [due.afterMs] : []),
  ];
  return times.length === 0 ? {} : { again: { requeueAfterMs: Math.min(...times) } };
}

/**
 * The fields to remove, as `null`. A status without a revision does not come from a run, so it keeps what the run
 * wrote. If it ends the Workflow, it removes `liveRunFields`.
 */
function removedFields(workflow: CachedWorkflow, next: WorkflowStatus): object {
  const current = knownStatusOf(workflow);
  if (current === undefined) return {};
  const has = (key: keyof WorkflowStatus): boolean =>
    key === 'waitingFor' ? hasDueWaits(workflow) : current[key] !== undefined;
  // `blockedBy` would hide the new state in `kubectl get`.
  const withoutRun = next.finishedAt === undefined ? (['blockedBy'] as const) : liveRunFields;
  const removable = next.rev === undefined ? withoutRun : transientFields;
  return Object.fromEntries(removable.filter((key) => has(key) && next[key] === undefined).map((key) => [key, null]));
}

/**
 * Rate-limits the status writes that show task progress, across all Workflows. It is a token bucket that allows
 * `perSecond` writes a second, with a burst of the same size. When it is empty, each caller reserves a future token, in
 * order of arrival.
 */
export class WriteRateLimiter {
  readonly #perSecond: number;
  readonly #reservedAtMs = new Map<string, number>();
  /** When the next token is available. */
  #nextMs = -Infinity;

  constructor(perSecond: number) {
    this.#perSecond = perSecond;
  }

  /** How long the caller must wait for its token. 0 means that it may write now, and consumes the token. */
  waitMs(caller: string, nowMs: number): number {
    const tokenAtMs = this.#reservedAtMs.get(caller) ?? this.#reserve(nowMs);
    if (tokenAtMs > nowMs) this.#reservedAtMs.set(caller, tokenAtMs);
    else this.#reservedAtMs.delete(caller);
    return Math.max(0, tokenAtMs - nowMs);
  }

  forget(caller: string): void {
    this.#reservedAtMs.delete(caller);
  }

  #reserve(nowMs: number): number {
    const tokenAtMs = Math.max(nowMs - 1_000, this.#nextMs);
    this.#nextMs = tokenAtMs + 1_000 / this.#perSecond;
    return tokenAtMs;
  }
}
