import { expect, test } from 'vitest';
import { emptyCharge } from '#core/reports/cost/charges.ts';
import {
  packRunCost,
  runCostFromStatus,
  showRunCost,
  unpackRunCost,
  withCharges,
} from '#core/reports/cost/run-cost.ts';
import { flattenWhy } from '#core/reports/why/combine-explanations.ts';
import { stopDeadlineOf } from '#core/reports/why/runs/interruptions.ts';
import { whyWorkflow } from '#core/reports/why/runs/why-workflow.ts';
import type { Workflow } from '#core/resources/workflow/workflow.ts';

test.for([
  { graceSeconds: 75, deadline: '2027-01-01T09:59:45Z' },
  { graceSeconds: 30, deadline: '2027-01-01T10:00:00Z' },
])(
  "tasks in a terminating pod get the shorter of `drainTimeout` (60 s) and the pod's grace period ($graceSeconds s)",
  (row) => {
    const metadata = { deletionTimestamp: '2027-01-01T10:00:00Z', deletionGracePeriodSeconds: row.graceSeconds };
    const spec = { containers: [{}, { env: [{ name: 'ARPEGGIO_DRAIN_SECONDS', value: '60' }] }] };
    expect(stopDeadlineOf({ metadata, spec })).toBe(row.deadline);
  },
);

test("a run's count of interrupted tasks adds up correctly, even if its usage record was stored by version 0.5.0 without that count", () => {
  const charges = new Map([[2, { ...emptyCharge('', 2, 'train'), interrupted: 1 }]]);
  const first = withCharges(unpackRunCost('[9,0,0,0,1,"load",9,0,0,0]'), charges);
  const second = withCharges(unpackRunCost(packRunCost(first)), charges);
  const { interrupted, steps } = showRunCost(withCharges(runCostFromStatus(showRunCost(second)), charges));
  expect([interrupted, steps?.map((step) => step.interrupted)]).toEqual([3, [undefined, 3]]);
});

test("`why` names the servers of the pools in which a run's interrupted steps ran", () => {
  const pools = ['vllm', 'tei', 'triton'].map((name) => ({
    metadata: { name, namespace: 'n' },
    spec: { queues: [name], neededSidecars: [name] },
  }));
  const images = [
    { pool: 'vllm', steps: [1, 2] },
    { pool: 'tei', steps: [1] },
  ];
  const steps = [
    { step: 1, task: 'embed' },
    { step: 2, task: 'ask', interrupted: 1 },
  ];
  const run = {
    metadata: { name: 'r', namespace: 'n' },
    spec: {},
    status: { images, cost: { interrupted: 1, steps } },
  };
  const sentences = flattenWhy(whyWorkflow(run as unknown as Workflow, { pools })).map(({ sentence }) => sentence);
  expect(sentences).toContain('1 attempt of ask was interrupted because a worker or its server vllm stopped or died');
});
