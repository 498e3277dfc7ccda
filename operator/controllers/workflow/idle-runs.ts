// Keeps idle runs from costing memory and CPU: those that only wait for a signal, and those of trimmed Workflows that are
// suspended or wait for a timer. They do not count for admission. A few stay in the engine, which can then restore their
// results if Redis loses them. The others are unloaded until something wakes them.

import { runUidOf } from '#core/resources/sent-canvases/run-uid.ts';
import type { CachedWorkflow } from '#core/resources/trimmed.ts';
import type { Workflow } from '#core/resources/workflow/workflow.ts';
import { tickMs } from '#core/runs/workflow/state/slots.ts';
import { overdueAttempts } from '#core/runs/workflow/status/overdue.ts';
import type { Requeue } from '../../control/controller.ts';
import type { RunDriver } from '../../engine/driver/run-driver.ts';
import type { RunEngine } from '../../engine/run-engine.ts';
import { msUntilDeadline } from '../../engine/run/requested-change.ts';
import { expiringWithinMsOf, startAheadMsOf } from '../../forecast/forecasts.ts';
import type { Reflectors } from '../../observed/reflectors.ts';
import type { WorkflowAdmission } from './workflow-admission.ts';

/** The share of the operator's memory that idle runs may use, outside the budget of other runs. */
const idleShare = 1 / 256;

/** An unloaded run is loaded at least this often, because the local clock and that of Redis may drift apart. */
const maxUnloadedMs = 24 * 3_600_000;

/** How long before anything needs its next task a run is loaded, and how often that time is computed again. */
const loadAheadMs = 60_000;

export interface IdleRunsDeps {
  readonly reflectors: Pick<Reflectors, 'workerPools'>;
  readonly admission: Pick<WorkflowAdmission, 'setIdle'>;
  readonly config: { readonly memoryBytes: number };
  readonly nowMs: () => number;
  readonly enqueue: (key: string) => void;
}

interface UnloadedRun {
  readonly uid: string;
  readonly generation: number;
  readonly engine: RunEngine;
  readonly wakeAtMs: number;
  /** When its next task is due, if it waits for that. */
  readonly dueAtMs: number | undefined;
}

/** All maps are by the key of the Workflow. */
export class IdleRuns {
  readonly #deps: IdleRunsDeps;
  readonly #unloaded = new Map<string, UnloadedRun>();
  readonly #loadedBytes = new Map<string, number>();
  #allLoadedBytes = 0;

  constructor(deps: IdleRunsDeps) {
    this.#deps = deps;
  }

  isUnloaded(key: string): boolean {
    return this.#unloaded.has(key);
  }

  /** Call it first in each reconciliation. Returns when to come back if the run stays unloaded. */
  staysUnloaded(key: string, workflow: CachedWorkflow | undefined): Requeue | undefined {
    const run = this.#unloaded.get(key);
    if (run !== undefined && workflow !== undefined && isUnchanged(run, workflow)) {
      const requeueAfterMs = this.#msUntilCheck(run, workflow);
      if (requeueAfterMs > 0) return { requeueAfterMs };
    }
    const bytes = this.#loadedBytes.get(key);
    if (run === undefined && bytes === undefined) return undefined;
    this.#unloaded.delete(key);
    this.#loadedBytes.delete(key);
    this.#allLoadedBytes -= bytes ?? 0;
    this.#deps.admission.setIdle(key, false);
    return undefined;
  }

  /** Call it for an idle run whose status is up to date. Returns when to come back if the run was unloaded. */
  add(
    key: string,
    workflow: Workflow,
    { driver, engine }: { readonly driver: RunDriver; readonly engine: RunEngine },
    awaitsTimer: boolean,
  ): Requeue | undefined {
    const { admission, config, nowMs, enqueue } = this.#deps;
    const run = {
      uid: runUidOf(workflow),
      generation: workflow.metadata.generation,
      engine,
      wakeAtMs: nowMs() + msUntilTimer(driver, engine),
      dueAtMs: awaitsTimer ? nowMs() + msUntil(driver, driver.run.view.evaluation.nextDueTicks ?? 0) : undefined,
    };
    const requeueAfterMs = Math.max(1, this.#msUntilCheck(run, workflow));
    if (awaitsTimer && requeueAfterMs < loadAheadMs) return undefined;
    const bytes = admission.setIdle(key, true);
    if (this.#allLoadedBytes + bytes <= config.memoryBytes * idleShare) {
      this.#loadedBytes.set(key, bytes);
      this.#allLoadedBytes += bytes;
      return undefined;
    }
    engine.unload(driver, enqueue.bind(undefined, key));
    this.#unloaded.set(key, run);
    return { requeueAfterMs };
  }

  /** Zero or less if the run must be loaded. Pools start pods ahead only for the tasks of loaded runs. */
  #msUntilCheck({ wakeAtMs, dueAtMs }: UnloadedRun, { metadata }: CachedWorkflow): number {
    const nowMs = this.#deps.nowMs();
    if (dueAtMs === undefined) return wakeAtMs - nowMs;
    const pools = this.#deps.reflectors.workerPools.group(metadata.namespace);
    const forecastMs = Math.max(0, ...pools.flatMap((pool) => [startAheadMsOf(pool), expiringWithinMsOf(pool)]));
    return Math.min(wakeAtMs - nowMs, dueAtMs - forecastMs - loadAheadMs - nowMs, loadAheadMs);
  }
}

function isUnchanged({ uid, generation, engine }: UnloadedRun, workflow: CachedWorkflow): boolean {
  const { metadata } = workflow;
  return (
    uid === runUidOf(workflow) &&
    generation === metadata.generation &&
    metadata.deletionTimestamp === undefined &&
    engine.isUnloaded(uid)
  );
}

function msUntil({ run }: RunDriver, ticks = Infinity): number {
  return (ticks - run.nowTicks) * tickMs;
}

function msUntilTimer(driver: RunDriver, engine: RunEngine): number {
  const { run } = driver;
  const untilDueMs = msUntil(driver, run.view.evaluation.nextDueTicks);
  const { overdue, nextTicks } = overdueAttempts(run.view, run.nowTicks, run.cancelTicks);
  const untilLimitMs = overdue.length > 0 ? 0 : msUntil(driver, nextTicks);
  const untilDeadlineMs = msUntilDeadline(run.settings, run.view, engine.storeNowMs()) ?? Infinity;
  return Math.max(1, Math.min(untilDueMs, untilLimitMs, untilDeadlineMs, maxUnloadedMs));
}
