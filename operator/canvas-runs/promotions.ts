// Promotes CanvasRuns, which exist only in Redis, to Workflow objects, with limited concurrency and retries. Every step
// is idempotent, so the next leader can continue wherever this one stops.
import { errorText } from '#core/base/error-text.ts';
import type { StoredCanvasRun } from '#core/resources/sent-canvases/stored-canvas-run.ts';
import { keyOf } from '#io/kube/object.ts';
import { withRefusal } from './run-updates.ts';
import { createWorkflowForRun, transferRunTo } from './promotion-steps.ts';
import type { LiveCanvasRuns } from './live-canvas-runs.ts';
import type { CanvasRunOptions } from './canvas-run-options.ts';

const promotionConcurrency = 8;
/** How long to wait for the watch to show the promoted Workflow, and how long to wait after a failure. */
const retryDelayMs = 2_000;
/** How long unrequested promotions are paused after the API server has refused a Workflow. */
const pauseAfterRefusalMs = 60_000;
/** How long to wait for worker-driven runs to be taken over when their namespace is being deleted. */
const takeoverTimeoutMs = 10_000;

/**
 * The pending promotions of one connection. The CanvasRun stays authoritative until the watch shows a Workflow whose
 * status names it.
 */
export class Promotions {
  readonly #liveRuns: LiveCanvasRuns;
  readonly #options: CanvasRunOptions;
  readonly #hasWorkerDrivenRuns: () => boolean;
  /** The UIDs of the live runs whose promotion is requested, by name. */
  readonly #requested = new Map<string, string>();
  /** The UIDs of runs whose status is being copied, and must not change in the meantime. */
  readonly #frozen = new Set<string>();
  /** The UIDs of runs that a Workflow owns and that are still in the live set. */
  readonly #promoted = new Set<string>();
  readonly #notBeforeMs = new Map<string, number>();
  #working = 0;
  #refusedAtMs = -Infinity;
  #namespaceDeletedSinceMs: number | undefined;
  #isClosed = false;

  constructor(liveRuns: LiveCanvasRuns, options: CanvasRunOptions, hasWorkerDrivenRuns: () => boolean) {
    this.#liveRuns = liveRuns;
    this.#options = options;
    this.#hasWorkerDrivenRuns = hasWorkerDrivenRuns;
  }

  /** Whether no Workflow can be created for now: the API server has refused one, or there is no key to seal it. */
  get areRefused(): boolean {
    const { timers, sealKeys } = this.#options;
    return timers.nowMs() - this.#refusedAtMs < pauseAfterRefusalMs || sealKeys.whyMissing !== undefined;
  }

  /** The number of runs that are being promoted. */
  get size(): number {
    return this.#requested.size;
  }

  isFrozen({ metadata }: StoredCanvasRun): boolean {
    return this.#frozen.has(metadata.uid);
  }

  /** Whether a Workflow owns the run. It stays true if that Workflow is deleted. */
  isPromoted(run: StoredCanvasRun): boolean {
    const { uid } = run.metadata;
    if (this.#options.reflectors.workflows.get(keyOf(run))?.status?.runUid === uid) this.#promoted.add(uid);
    return this.#promoted.has(uid);
  }

  /** Call it after each change of a live run, or of a Workflow with the run's name. */
  onRunChanged(name: string): void {
    const run = this.#liveRuns.runs.get(name);
    const isWanted = run !== undefined && (this.isPromoted(run) || run.objectless.isWanted === true);
    const known = this.#requested.get(name);
    if (known !== undefined && (!isWanted || known !== run.metadata.uid))
      for (const each of [this.#frozen, this.#promoted, this.#notBeforeMs]) each.delete(known);
    if (!isWanted) this.#requested.delete(name);
    else {
      this.#requested.set(name, run.metadata.uid);
      if (this.#promoted.has(run.metadata.uid)) this.#remove(run);
      else this.startDue();
    }
  }

  /** Starts the promotions that are due. */
  startDue(): void {
    for (const [name, uid] of this.#requested) {
      if (this.#working >= promotionConcurrency || this.#isClosed) return;
      const run = this.#liveRuns.runs.get(name);
      if (run === undefined || (this.#notBeforeMs.get(uid) ?? 0) > this.#options.timers.nowMs()) continue;
      if (this.isPromoted(run)) this.#remove(run);
      else if (this.#options.isLeading()) void this.#tryPromote(run);
    }
  }

  close(): void {
    this.#isClosed = true;
  }

  /** Removes a promoted run from the live set. After a failure, `startDue` retries. */
  #remove({ metadata: { name, uid } }: StoredCanvasRun): void {
    this.#notBeforeMs.set(uid, this.#options.timers.nowMs() + retryDelayMs);
    this.#liveRuns
      .change(name, (run) => (run?.metadata.uid === uid ? { is: 'Remove', name } : undefined))
      .catch(() => undefined);
  }

  async #tryPromote(run: StoredCanvasRun): Promise<void> {
    const { name, uid } = run.metadata;
    this.#notBeforeMs.set(uid, Infinity);
    this.#working += 1;
    try {
      await this.#promote(run);
    } catch (error) {
      this.#frozen.delete(uid);
      this.#options.log.warn(
        { workflow: keyOf(run), error: errorText(error) },
        'could not create a Workflow object for a CanvasRun; trying again',
      );
    }
    this.#working -= 1;
    if (this.#requested.get(name) === uid) this.#notBeforeMs.set(uid, this.#options.timers.nowMs() + retryDelayMs);
    this.startDue();
  }

  /**
   * Abandons all runs of a deleted namespace. Only the clients of runs in the live set are notified of the end.
   * Worker-driven runs join that set when their TaskQueues are deleted, so this waits for them: the promotion is
   * retried and calls this again.
   */
  async #abandonAll(): Promise<void> {
    const nowMs = this.#options.timers.nowMs();
    this.#namespaceDeletedSinceMs ??= nowMs;
    if (this.#hasWorkerDrivenRuns() && nowMs - this.#namespaceDeletedSinceMs < takeoverTimeoutMs) return;
    this.#namespaceDeletedSinceMs = undefined;
    await this.#liveRuns.abandon();
  }

  async #promote(run: StoredCanvasRun): Promise<void> {
    const { log, timers } = this.#options;
    const { name, uid } = run.metadata;
    const creation = await createWorkflowForRun(run, this.#options);
    if (creation.is === 'NamespaceGone') return this.#abandonAll();
    if (creation.is === 'Refused') {
      // If a policy refuses a promised Workflow, it is not retried, and other promotions are not paused.
      const isFinal = run.objectless.isOwed === true && withRefusal(run, creation.why).objectless.isOwed !== true;
      if (!isFinal) this.#refusedAtMs = timers.nowMs();
      log.warn(
        { workflow: keyOf(run), why: creation.why },
        'the API server rejected the Workflow object for a CanvasRun; the run remains a CanvasRun',
      );
      await this.#liveRuns.change(name, (now) => now && { is: 'Change', run: withRefusal(now, creation.why) });
      return;
    }
    if (this.#requested.get(name) !== uid || this.#isClosed) return;
    this.#frozen.add(uid);
    await this.#liveRuns.sync();
    const latest = this.#liveRuns.runs.get(name);
    if (latest?.metadata.uid === uid) await transferRunTo(creation.workflow, latest, this.#options);
  }
}
