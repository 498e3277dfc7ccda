// Keeps runs that only wait for a signal from costing memory and CPU. They do not count for admission. A few stay in the
// engine, which can then restore their results if Redis loses them. The others are unloaded until something wakes them.

import { runUidOf } from '#core/resources/sent-canvases/run-uid.ts';
import type { Workflow } from '#core/resources/workflow/workflow.ts';
import { tickMs } from '#core/workflow/state/slots.ts';
import type { Requeue } from '../../control/controller.ts';
import type { RunDriver } from '../../engine/driver/run-driver.ts';
import type { RunEngine } from '../../engine/run-engine.ts';
import { msUntilDeadline } from '../../engine/run/requested-change.ts';
import type { WorkflowAdmission } from './workflow-admission.ts';

/** The share of the operator's memory that idle runs may use, outside the budget of other runs. */
const idleShare = 1 / 256;

/** An unloaded run is loaded at least this often, because the local clock and that of Redis may drift apart. */
const maxUnloadedMs = 24 * 3_600_000;

export interface IdleRunsDeps {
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

  /** Call it first in each reconciliation. Returns when to come back if the run stays unloaded. */
  staysUnloaded(key: string, workflow: Workflow | undefined): Requeue | undefined {
    const run = this.#unloaded.get(key);
    if (run !== undefined && workflow !== undefined && isUnchanged(run, workflow)) {
      const requeueAfterMs = run.wakeAtMs - this.#deps.nowMs();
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
  ): Requeue | undefined {
    const { admission, config, nowMs, enqueue } = this.#deps;
    const bytes = admission.setIdle(key, true);
    if (this.#allLoadedBytes + bytes <= config.memoryBytes * idleShare) {
      this.#loadedBytes.set(key, bytes);
      this.#allLoadedBytes += bytes;
      return undefined;
    }
    const requeueAfterMs = msUntilTimer(driver, engine);
    engine.unload(driver, enqueue.bind(undefined, key));
    this.#unloaded.set(key, {
      uid: runUidOf(workflow),
      generation: workflow.metadata.generation,
      engine,
      wakeAtMs: nowMs() + requeueAfterMs,
    });
    return { requeueAfterMs };
  }
}

function isUnchanged({ uid, generation, engine }: UnloadedRun, workflow: Workflow): boolean {
  const { metadata } = workflow;
  return (
    uid === runUidOf(workflow) &&
    generation === metadata.generation &&
    metadata.deletionTimestamp === undefined &&
    engine.isUnloaded(uid)
  );
}

function msUntilTimer({ run }: RunDriver, engine: RunEngine): number {
  const untilDueMs = ((run.view.evaluation.nextDueTicks ?? Infinity) - run.nowTicks) * tickMs;
  const untilDeadlineMs = msUntilDeadline(run.settings, run.view, engine.storeNowMs()) ?? Infinity;
  return Math.max(1, Math.min(untilDueMs, untilDeadlineMs, maxUnloadedMs));
}
