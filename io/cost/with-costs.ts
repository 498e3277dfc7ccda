// Adds costs to ended runs when they are read. Workers' last reports about a run's tasks arrive after it has ended, so
// its stored summary or status lacks the final cost.
import { isCostWorthShowing, mayShowCost, showRunCost } from '#core/cost/run-cost.ts';
import { runIdOfSummary, type PastSummary } from '#core/history/past-run.ts';
import type { Workflow } from '#core/resources/workflow/workflow.ts';
import type { CostStore } from './cost-store.ts';

/** A run's last attempt events are charged within this time after its end. */
export const costSettlesWithinMs = 3_000;

/** Adds the current costs to the summaries of runs from the history. */
export async function pastRunsWithCosts<Run extends { readonly summary: PastSummary }>(
  store: CostStore,
  runs: readonly Run[],
): Promise<readonly Run[]> {
  const costs = await store.runs(runs.map(({ summary }) => runIdOfSummary(summary)));
  return runs.map((run) => {
    const cost = costs.get(runIdOfSummary(run.summary));
    return cost === undefined ? run : { ...run, summary: { ...run.summary, cost: showRunCost(cost) } };
  });
}

/** Adds the current costs to CanvasRuns, whose status is not written again after they end. */
export async function canvasRunsWithCosts<Run extends Workflow>(
  store: CostStore,
  runs: readonly Run[],
): Promise<readonly Run[]> {
  const costs = await store.runs(runs.flatMap(({ status }) => (status && mayShowCost(status) && status.run) || []));
  return runs.map((run) => {
    const { status = {} } = run;
    const cost = costs.get(status.run ?? '');
    const numbers = cost !== undefined && isCostWorthShowing(cost) ? showRunCost(cost) : undefined;
    if (numbers === undefined && status.cost?.settled !== false) return run;
    const settled = Date.now() - Date.parse(status.finishedAt ?? '') >= costSettlesWithinMs;
    return { ...run, status: { ...status, cost: { ...(numbers ?? status.cost), settled } } };
  });
}
