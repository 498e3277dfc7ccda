// Turns the ejections that a pool's workers have recorded in Redis into `status.ejections` and Events. The operator
// only reports them: the workers decide (`io/brokers/ejection/report-health.lua`).
import { isEjected, type StoredEjection } from '#core/tasks/attempts/ejection.ts';
import { msOf, secondsTimeOf } from '#core/base/iso-date.ts';
import type { WorkerPoolEventReason } from '#core/resources/reasons.ts';
import { maxEjectionsInStatus, maxEjectionTextLength, type PodEjection } from '#core/resources/worker-pool/ejection.ts';
import type { WorkerPool } from '#core/resources/worker-pool/worker-pool.ts';
import { describeEjection, failingNodesOf } from '#core/reports/why/pools/ejected-pods.ts';
import { resources } from '#io/kube/resource.ts';
import type { Pod } from '../../observed/observed-objects.ts';
import type { ControllerDeps } from '../controller-deps.ts';
import type { PoolObservation } from './pool-observation.ts';

/** Deleted pods stay in status this long, to show a node on which their replacements fail too. */
const retentionMs = 86_400_000;

type Deps = Pick<ControllerDeps, 'events' | 'config'>;

/** A new leader continues from status. */
export class EjectionReporter {
  readonly #deps: Deps;
  #shown: PodEjection[] | undefined;

  constructor(deps: Deps) {
    this.#deps = deps;
  }

  /** When the oldest entry expires. */
  recheckAtMs(): number | undefined {
    const times = (this.#shown ?? []).filter((each) => !isEjected(each)).map(({ at }) => msOf(at) + retentionMs);
    return times.length === 0 ? undefined : Math.min(...times);
  }

  /** Returns `status.ejections`. */
  observe(pool: WorkerPool, { pods, ejections }: PoolObservation, nowMs: number): PodEjection[] | undefined {
    const before = this.#shown ?? pool.status?.ejections ?? [];
    const current = [...(ejections ?? [])].map(([pod, stored]) => entryOf(pod, stored));
    const past = before
      .filter(({ pod }) => !current.some((each) => each.pod === pod))
      .map((entry): PodEjection => {
        const exists = pods.some(({ name }) => name === entry.pod);
        if (entry.state === 'Readmitted' || (exists && ejections === undefined)) return entry;
        const { until: _, ...rest } = entry;
        return { ...rest, state: exists ? 'Readmitted' : 'Deleted' };
      });
    const shown = [...current, ...past]
      .filter((entry) => isEjected(entry) || nowMs < msOf(entry.at) + retentionMs)
      .toSorted((a, b) => Number(isEjected(b)) - Number(isEjected(a)) || msOf(b.at) - msOf(a.at))
      .slice(0, maxEjectionsInStatus)
      .map((entry) => (this.#deps.config.showResults ? entry : withoutMessage(entry)));
    this.#shown = shown;
    this.#recordEvents(pool, before, shown);
    return shown.length === 0 ? undefined : shown;
  }

  #recordEvents(regarding: WorkerPool, before: readonly PodEjection[], after: readonly PodEjection[]): void {
    const warn = (reason: WorkerPoolEventReason, message: string): void => {
      const resource = resources.workerPools;
      this.#deps.events.recordEvent({ resource, regarding, type: 'Warning', reason, action: 'EjectPod', message });
    };
    for (const entry of after) {
      const isKnown = before.some(({ pod, count }) => pod === entry.pod && count === entry.count);
      if (!isKnown) warn('PodEjected', describeEjection(withoutMessage(entry)));
    }
    const knownNodes = failingNodesOf(before);
    for (const [node, message] of failingNodesOf(after)) if (!knownNodes.has(node)) warn('PodsFailOnNode', message);
  }
}

function entryOf({ metadata, spec }: Pod, { atMs, untilMs, ...stored }: StoredEjection): PodEjection {
  return {
    ...stored,
    pod: metadata.name,
    node: spec?.nodeName ?? '',
    task: truncate(stored.task),
    errorType: truncate(stored.errorType),
    // The error of a client may quote a URL with its credentials.
    error: truncate(stored.error.replace(/:\/\/\S*@/g, '://')),
    at: secondsTimeOf(atMs),
    ...(stored.state === 'Ejected' ? { until: secondsTimeOf(untilMs) } : {}),
  };
}

function truncate(text: string): string {
  return text.slice(0, maxEjectionTextLength).toWellFormed();
}

/** The message of an error may quote the task's arguments. */
function withoutMessage({ error: _, ...entry }: PodEjection): PodEjection {
  return entry;
}
