import { expect, test } from 'vitest';
import { engineFailure } from '#core/runs/workflow/state/failure.ts';
import { TaskReports } from '#operator/engine/run/task-reports.ts';
import { aRunView } from '../../../support/runs/run-view.ts';

const worker = 'cpu@cpu-1-2';

test("the operator keeps a workflow task's progress report, and ignores reports for unknown tasks or for a map that has not started", () => {
  const { plan, state } = aRunView({ chain: [{ task: 'a' }, { map: { task: 'm', range: 3 } }] });
  const map = plan.steps.findIndex(({ kind }) => kind === 'Map');
  const base = state.maps.get(map)?.base;
  const told = new TaskReports(plan);
  const report = { state: 'PROGRESS', done: 1, total: 2 };
  const reported = { attempt: 0, seen: 'Reported', report, worker } as const;
  told.recordAll(
    [
      { step: 1, member: 0, ...reported },
      { step: 1, member: 1, ...reported },
      { step: 99, member: 0, ...reported },
      { step: map + 1, member: 3, ...reported },
      { step: 1, member: 0, ...reported, attempt: 1, report: { state: 'LATER' } },
    ],
    state,
  );
  expect(base).toBeUndefined(); // the map has not begun: nothing is known of members
  expect([...told.bySlot]).toEqual([[1, { ...report, attempt: 0 }]]);
  expect([...told.workers]).toEqual([[1, { attempt: 0, worker }]]);
});

test('the operator remembers which worker ran each task of a Workflow, but keeps this for only 100 items of a large map', () => {
  const { plan, state } = aRunView({ group: [{ task: 'a' }, { map: { task: 'm', range: 5_000 } }] });
  const map = plan.steps.findIndex(({ kind }) => kind === 'Map');
  const base = state.maps.get(map)?.base ?? 0;
  const told = new TaskReports(plan);
  const failure = engineFailure('WorkerLost', 'gone');
  told.recordAll([{ step: 1, member: 0, attempt: 0, seen: 'Lost', failure, worker }], state);
  const started = (member: number) => ({ step: map + 1, member, attempt: 0, seen: 'Started', worker }) as const;
  for (let member = 0; member < 5_000; member += 1) told.recordAll([started(0), started(member)], state);
  expect(told.workers.size).toBe(101);
  expect([1, base, base + 1, base + 4_999].map((slot) => told.workers.has(slot))).toEqual([true, true, false, true]);
  expect([...told.lastErrors.keys()]).toEqual([1]);
});
