// Writes `status.cost` and `status.images` of Workflows whose cost has changed since their last regular status write, for example because
// workers' last reports about its tasks arrived after the run ended. Writes are throttled to spare the API server.
import { defined } from '#core/base/defined.ts';
import type { Log } from '#core/base/log.ts';
import { isSameJson } from '#core/base/same-json.ts';
import { isCostWorthShowing, mayShowCost, showRunCost, type RunCost } from '#core/reports/cost/run-cost.ts';
import { mergeImages, mixedPoolsOf, storedImages } from '#core/pools/releases/run-images.ts';
import type { StatusCost } from '#core/resources/workflow/cost.ts';
import type { WorkflowStatus } from '#core/resources/workflow/workflow-status.ts';
import { isTrimmed, type CachedWorkflow } from '#core/resources/trimmed.ts';
import type { CostStore } from '#io/cost/cost-store.ts';
import type { KubeClient } from '#io/kube/client.ts';
import { isKubeError } from '#io/kube/kube-error.ts';
import { resources } from '#io/kube/resource.ts';
import { patchStatus } from '#io/kube/patch-status.ts';
import type { Reflectors } from '../../observed/reflectors.ts';
import type { CostedRun, RunCosts } from './run-costs.ts';

export interface CostWriterDeps {
  readonly client: KubeClient;
  readonly reflectors: Pick<Reflectors, 'workflows'>;
  readonly runCosts: RunCosts;
  readonly log: Log;
  readonly term: AbortSignal;
}

/** A namespace, with those of its connections that share one attempt record. */
export interface CostScope {
  readonly namespace: string;
  readonly connections: readonly string[];
}

/** The events of a run are in the attempt record within this time after its end. */
const eventsWithinMs = 1_000;
/** The cost of a live run is written again after half of the run's age, within these limits. */
const minIntervalMs = 30_000;
const maxIntervalMs = 600_000;
/** Maximum number of statuses of one namespace that are written, sequentially, after one poll of the record. */
const maxLiveWrites = 5;
const maxEndedWrites = 200;

/** One instance serves one attempt record. */
export class CostWriter {
  readonly #deps: CostWriterDeps;
  /** The namespaces in which a write is in progress. */
  readonly #writing = new Set<string>();

  constructor(deps: CostWriterDeps) {
    this.#deps = deps;
  }

  /** All events before `readAtMs` must have been charged. Never rejects. */
  async write({ namespace, connections }: CostScope, readAtMs: number, open: () => Promise<CostStore>): Promise<void> {
    const { runCosts, log } = this.#deps;
    const outdated = this.#writing.has(namespace) ? undefined : runCosts.outdatedIn(namespace);
    const remaining = outdated === undefined ? [] : takeDue(outdated, connections, readAtMs);
    if (remaining.length === 0) return;
    this.#writing.add(namespace);
    try {
      const costs = await (await open()).runs(remaining.map(({ run }) => run));
      for (let run = remaining.at(-1); run !== undefined; remaining.pop(), run = remaining.at(-1))
        if (!(await this.#writeStatus(run, costs.get(run.run) ?? run.cost, readAtMs)))
          runCosts.markOutdated(namespace, run);
    } catch (error) {
      log.debug({ namespace, err: error }, 'could not write status.cost of runs; trying again');
      for (const run of remaining) runCosts.markOutdated(namespace, run);
    }
    this.#writing.delete(namespace);
  }

  /** Resolves to false if the write must be retried. */
  async #writeStatus(run: CostedRun, cost: RunCost | undefined, readAtMs: number): Promise<boolean> {
    const { reflectors, term } = this.#deps;
    const workflow = reflectors.workflows.get(run.key ?? '');
    if (workflow?.status?.run !== run.run || term.aborted) return true;
    if (!isDue(run, readAtMs)) return false;
    try {
      await this.#patchCost(workflow, run, cost, readAtMs);
      return true;
    } catch (error) {
      return isKubeError(error) && !error.retryable;
    }
  }

  async #patchCost(
    workflow: CachedWorkflow,
    run: CostedRun,
    cost: RunCost | undefined,
    readAtMs: number,
  ): Promise<void> {
    const { client, reflectors } = this.#deps;
    const remembered = run.cost;
    await reflectors.workflows.whole.use(workflow, client, async (whole) => {
      const next = patchOf(whole.status ?? {}, cost);
      if (next === undefined) return;
      run.shownAtMs = readAtMs;
      reflectors.workflows.adopt(await patchStatus(client, resources.workflows, whole, next));
    });
    // The costs of its steps may take more memory than a trimmed Workflow, and its status now has them.
    if (isTrimmed(workflow) && run.cost === remembered) run.cost = undefined;
  }
}

/** Removes the due runs from the set immediately, so that a charge that arrives during the write adds its run again. */
function takeDue(outdated: Set<CostedRun>, connections: readonly string[], nowMs: number): CostedRun[] {
  const due = [...outdated].filter((run) => connections.includes(run.connection) && isDue(run, nowMs));
  const { live = [], ended = [] } = Object.groupBy(due, (run) => (run.endedAtMs === undefined ? 'live' : 'ended'));
  const taken = [...live.slice(0, maxLiveWrites), ...ended.slice(0, maxEndedWrites)];
  for (const run of taken) outdated.delete(run);
  return taken;
}

/** Undefined if the status needs no write. Images alone are worth one only if a pool has two. */
function patchOf(status: WorkflowStatus, cost: RunCost | undefined): WorkflowStatus | undefined {
  const next = nextCostOf(status, cost);
  const images = storedImages(mergeImages(status.images, cost?.images));
  const areNew = images.length > 0 && !isSameJson(images, status.images ?? []);
  if (next === undefined && !(areNew && mixedPoolsOf(images).length > 0)) return undefined;
  return defined({ cost: next, images: areNew ? images : undefined });
}

function nextCostOf(status: WorkflowStatus, cost: RunCost | undefined): StatusCost | undefined {
  const shown = cost !== undefined && isCostWorthShowing(cost) ? showRunCost(cost, status) : status.cost;
  const next = shown && { ...shown, settled: status.finishedAt !== undefined };
  return mayShowCost(status) && !isSameJson(next, status.cost) ? next : undefined;
}

/**
 * Tasks that did not stop continue to cost after the run's end. The longer ago the end was, the more rarely that is
 * written.
 */
function isDue({ endedAtMs, shownAtMs, startedAt }: CostedRun, nowMs: number): boolean {
  if (endedAtMs !== undefined) return nowMs - endedAtMs >= Math.max(eventsWithinMs, 1.5 * (shownAtMs - endedAtMs));
  const ageMs = nowMs - Date.parse(startedAt) || 0;
  return nowMs - shownAtMs >= Math.min(maxIntervalMs, Math.max(minIntervalMs, ageMs / 2));
}
