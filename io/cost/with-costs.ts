// Adds costs to ended runs when they are read. Workers' last reports about a run's tasks arrive after it has ended, so
// its stored summary or status lacks the final cost.
import { defined } from '#core/base/defined.ts';
import { isCostWorthShowing, mayShowCost, showRunCost, type RunCost } from '#core/reports/cost/run-cost.ts';
import { runIdOfSummary, type PastSummary } from '#core/runs/history/past-run.ts';
import type { Workflow } from '#core/resources/workflow/workflow.ts';
import type { CostStore } from './cost-store.ts';

/** A run's last attempt events are charged within this time after its end. */
export const costSettlesWithinMs = 3_000;

/** Adds the current costs and images to the summaries of runs from the history. */
export async function pastRunsWithCosts<Run extends { readonly summary: PastSummary }>(
  store: CostStore,
  runs: readonly Run[],
): Promise<readonly Run[]> {
  const costs = await store.runs(runs.map(({ summary }) => runIdOfSummary(summary)));
  return runs.map((run) => {
    const cost = costs.get(runIdOfSummary(run.summary));
    if (cost === undefined) return run;
    const images = run.summary.omitsValues === true ? undefined : cost.images;
    return { ...run, summary: { ...run.summary, cost: showRunCost(cost), ...defined({ images }) } };
  });
}

/** Adds the current costs and images to CanvasRuns, whose status is not written again after they end. */
export async function canvasRunsWithCosts<Run extends Workflow>(
  store: CostStore,
  runs: readonly Run[],
): Promise<readonly Run[]> {
  const costs = await store.runs(runs.flatMap(({ status }) => status?.run ?? []));
  return runs.map((stored) => {
    const cost = costs.get(stored.status?.run ?? '');
    const run = cost?.images === undefined ? stored : { ...stored, status: { ...stored.status, images: cost.images } };
    return withCost(run, cost);
  });
}

function withCost<Run extends Workflow>(run: Run, cost: RunCost | undefined): Run {
  const { status = {} } = run;
  const isShown = cost !== undefined && isCostWorthShowing(cost) && mayShowCost(status);
  const numbers = isShown ? showRunCost(cost) : undefined;
  if (numbers === undefined && status.cost?.settled !== false) return run;
  const settled = Date.now() - Date.parse(status.finishedAt ?? '') >= costSettlesWithinMs;
  return { ...run, status: { ...status, cost: { ...(numbers ?? status.cost), settled } } };
}
