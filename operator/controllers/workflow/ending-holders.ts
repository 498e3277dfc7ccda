// A caller gets the result of a run from its last worker, before the Workflow's status shows the end. So before a run
// is skipped for its `limit`, this file checks that the holders of the permits still have work to do.
import { mayHaveEnded } from '#core/celery/results/result-meta.ts';
import type { ResultPreview } from '#io/results/result-store.ts';
import { runUidOf } from '#core/resources/sent-canvases/run-uid.ts';
import type { CachedWorkflow } from '#core/resources/trimmed.ts';
import { hasStarted, limitIdOf } from '#core/runs/workflow/admission/limit-queue.ts';
import { outstandingOf } from '../../engine/run/outstanding.ts';
import type { ControllerDeps } from '../controller-deps.ts';

/** The longest delay of a skip. It is reached if a holder cannot be resumed, or its terminated tasks do not stop. */
const maxDelayMs = 30_000;
/** One task without a result proves that a run has work, so a wide run is only sampled. */
const sampleSize = 100;

type Deps = Pick<ControllerDeps, 'engines' | 'reflectors' | 'nowMs'>;

export class EndingHolders {
  readonly #deps: Deps;
  readonly #delayedAtMs = new WeakMap<CachedWorkflow, number>();

  constructor(deps: Deps) {
    this.#deps = deps;
  }

  /** For a run with the verdict `Skip`: whether a holder may have ended, so that the verdict may not last. */
  async delaysSkipOf(workflow: CachedWorkflow): Promise<boolean> {
    const { reflectors, nowMs } = this.#deps;
    const sinceMs = this.#delayedAtMs.getOrInsertComputed(workflow, () => nowMs());
    if (nowMs() - sinceMs > maxDelayMs) return false;
    const holders = reflectors.workflows
      .group(limitIdOf(workflow) ?? '')
      .filter((each) => hasStarted(each) && each.metadata.deletionTimestamp === undefined);
    return (await Promise.all(holders.map((each) => this.#isKnownToWork(runUidOf(each))))).includes(false);
  }

  async #isKnownToWork(uid: string): Promise<boolean> {
    for (const engine of this.#deps.engines.engines()) {
      if (engine.isUnloaded(uid)) return true;
      const driver = engine.find(uid);
      if (driver === undefined) continue;
      const ids = outstandingOf(driver)
        .slice(-sampleSize)
        .map(({ id }) => id);
      const hasWork = ids.length === 0 || (await engine.ports.results.preview(ids).catch(() => [])).some(isUnfinished);
      return hasWork && driver.isActive;
    }
    return false;
  }
}

function isUnfinished(result: ResultPreview | undefined): boolean {
  return result === undefined || !mayHaveEnded(result.head);
}
