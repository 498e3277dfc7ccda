import { expect, test } from 'vitest';
import { runCostFromStatus } from '#core/reports/cost/run-cost.ts';
import type { WorkflowStatus } from '#core/resources/workflow/workflow-status.ts';
import type { Workflow } from '#core/resources/workflow/workflow.ts';
import type { Change } from '#io/kube/object-store.ts';
import { RunCosts, type RunCostsDeps } from '#operator/reporting/cost/run-costs.ts';
import { aRunView } from '../../support/runs/run-view.ts';

const noop = aRunView({ task: 'noop' }).plan;
const other = aRunView({ task: 'noop', queue: 'gpu' }).plan;
const numbers = { slotSeconds: { running: 2, idle: 0 } };

function openCosts(hasPods = true) {
  let nowMs = 0;
  let runs = 0;
  let tell: (change: Change<Workflow>) => void = () => undefined;
  const workflows = { subscribe: (listener: typeof tell) => ((tell = listener), () => undefined) };
  const deps = { reflectors: { workflows }, canvasRuns: { subscribe: () => () => undefined } };
  const costs = new RunCosts({ ...deps, nowMs: () => nowMs, hasPods: () => hasPods } as unknown as RunCostsDeps);
  const begin = (): Workflow => {
    const object = { metadata: { namespace: 'ml' }, status: { run: String((runs += 1)) } } as Workflow;
    tell({ key: `ml/${runs}`, object });
    return object;
  };
  const lastCost = (more: WorkflowStatus = {}, facts = {}, workflow = begin()) =>
    costs.statusCostOf(
      workflow,
      { finishedAt: 'now', duration: '9s', ...more },
      { plan: noop, reportedTasks: 0, ...facts },
    );
  return {
    costs,
    begin,
    lastCost,
    pass: (ms: number) => (nowMs += ms),
    chargeLast: () => costs.recordCosts('ml', new Map([[String(runs), runCostFromStatus(numbers)]])),
    /** Ends so many runs, 200 a second. Returns how many need a further write. */
    flood: (count: number, everyMs = 5) =>
      Array.from({ length: count }, () => ((nowMs += everyMs), lastCost())).filter((cost) => !cost?.settled).length,
  };
}

test("the cost in a finished Workflow's status is marked as final (`settled`) if no more usage reports can arrive", () => {
  const { costs, lastCost } = openCosts();
  expect(lastCost()).toEqual({ settled: false });
  expect(lastCost({ duration: '900ms' })).toEqual({ settled: true });
  expect(openCosts(false).lastCost()).toEqual({ settled: true });
  const refused = { metadata: { namespace: 'ml' } } as Workflow;
  expect(costs.statusCostOf(refused, { finishedAt: 'now' })).toEqual({ settled: true });
  expect(costs.statusCostOf(refused, {})).toBeUndefined();
});

test("a Workflow's cost is not marked as final (`settled`) while the Workflow is running or its workers' last usage reports are outstanding", () => {
  const { costs, begin, lastCost, chargeLast } = openCosts(false);
  const run = begin();
  expect(costs.statusCostOf({ ...run, status: { ...run.status, cost: { settled: true } } }, {})).toEqual({
    settled: false,
  });
  chargeLast();
  expect(lastCost({}, {}, run)).toMatchObject({ ...numbers, settled: false });
  expect(lastCost()).toEqual({ settled: false });
});

test('when Workflows finish at a high rate, only the first 100 get an extra status write for their cost; at a low rate all do', () => {
  expect(openCosts().flood(5_000)).toBe(100);
  expect(openCosts().flood(300, 1_000)).toBe(300);
});

test('the operator stops waiting for cost reports during a burst of Workflows that report none, but still waits for different or later Workflows', () => {
  const { flood, lastCost, pass } = openCosts();
  flood(200);
  expect(lastCost({}, { plan: other })).toEqual({ settled: false });
  expect(lastCost({}, { reportedTasks: 1 })).toEqual({ settled: false });
  expect(lastCost({ failed: 1 }, { reportedTasks: 1 })).toEqual({ settled: true });
  pass(20_000);
  expect(lastCost()).toEqual({ settled: false });
});

test('the operator resumes waiting for the cost reports of finished Workflows as soon as one Workflow in a burst reports a cost', () => {
  const { costs, flood, chargeLast } = openCosts();
  flood(200);
  chargeLast();
  expect(costs.outdatedIn('ml')?.size).toBe(1);
  expect(flood(200)).toBe(200);
});
