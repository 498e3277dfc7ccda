import { describe, expect, test } from 'vitest';
import type { JsonText } from '#core/base/json-text.ts';
import { defaultPayloadLimits } from '#core/base/payload-limits.ts';
import { decodeResultMeta } from '#core/celery/results/result-meta.ts';
import { decodeFailure, encodeFailure, engineFailure } from '#core/runs/workflow/state/failure.ts';
import { observeResult } from '#core/runs/workflow/decide/observe-result.ts';
import { summarise } from '#core/runs/workflow/status/summary.ts';
import { workerFieldsOf, withTaskLocations, type WorkersBySlot } from '#core/runs/workflow/status/task-locations.ts';
import { aRunView, type MemberState } from '../../support/runs/run-view.ts';

const identity = { uid: 'aaaaaaaa-bbbb-4000-8000-000000000000', run48: 'aaaaaaaabbbb', round: 0, roundsAt: [] };
const failure = { ...engineFailure('NoResult', 'none'), worker: 'gpu@gpu-5d8f-x2x8k' };

function shown(
  spec: object,
  became: Record<string, readonly MemberState[]>,
  workers: WorkersBySlot = new Map(),
  before = {},
) {
  const view = aRunView(spec, became);
  const source = { view, workers, queueOf: (slot: number) => `queue-of-${slot}` };
  return withTaskLocations(summarise(identity, view, new Map()), source, before);
}

describe("where a task runs (queue, pool and worker), as shown in the Workflow's status,", () => {
  test.each([
    {
      why: 'is the pod and pool of a TypeScript worker',
      name: 'gpu@gpu-5d8f-x2x8k',
      is: { pool: 'gpu', worker: 'gpu-5d8f-x2x8k' },
    },
    { why: 'is the pod of a Celery pool', name: 'celery@cpu-64d7fdf465-nw8gd', is: { worker: 'cpu-64d7fdf465-nw8gd' } },
    { why: 'has no pool for a Celery worker outside pools', name: 'celery@host-1', is: { worker: 'celery@host-1' } },
    {
      why: 'has no pool for a worker name that is not a Celery node name',
      name: 'gpu-5d8f',
      is: { worker: 'gpu-5d8f' },
    },
    { why: 'omits control characters', name: 'celery@\x1b[31mhost\n1', is: { worker: 'celery@host 1' } },
    { why: 'truncates a worker name that is too long', name: 'x'.repeat(999), is: { worker: 'x'.repeat(320) } },
  ])('is derived from the name that the worker reports: it $why', ({ name, is }) => {
    expect(workerFieldsOf(name)).toEqual(is);
  });

  test('includes the queue only until the task succeeds, and the worker as soon as a worker has reported the task', () => {
    const chain = [{ task: 'a' }, { group: [{ task: 'b' }, { task: 'c' }] }];
    const workers = new Map([1, 3].map((slot) => [slot, { attempt: 0, worker: 'cpu@cpu-1-2' }]));
    const { steps } = shown({ chain }, { a: [{ state: 'Succeeded', kept: '1' }], b: [{ state: 'Running' }] }, workers);
    const rows = steps.map(({ task, queue, worker }) => [task, queue, worker]);
    expect(rows).toEqual([
      ['a', undefined, 'cpu-1-2'],
      ['b', 'queue-of-3', 'cpu-1-2'],
      ['c', 'queue-of-4', undefined],
    ]);
  });

  test('includes the queue of a `map`, and a worker only when a single task of the map is left', () => {
    const spec = { map: { each: { chain: [{ task: 'a' }, { task: 'b' }] }, range: 3 } };
    const done = { state: 'Succeeded', kept: '1' } as const;
    const of = (member: number, [a, b]: readonly MemberState[]) => ({ a: { ...a, member }, b: { ...b, member } });
    const rowAfter = (...members: readonly ReturnType<typeof of>[]) => {
      const became = { a: members.map(({ a }) => a), b: members.map(({ b }) => b) };
      const { base = 0, width = 0 } = aRunView(spec).state.maps.get(0) ?? {};
      const workers = new Map([[base + width + 2, { attempt: 0, worker: 'cpu@cpu-1-2' }]]);
      return shown(spec, became, workers).steps[0];
    };
    const running = of(1, [done, { state: 'Running' }]);
    const where = { member: 1, pool: 'cpu', worker: 'cpu-1-2' };
    expect(rowAfter(of(0, [done, done]), running, of(2, [done, done]))).toMatchObject({ progress: '2/3', ...where });
    expect(rowAfter(of(0, [{ state: 'Running' }, {}]), running, of(2, [done, done]))).not.toHaveProperty('worker');
    expect(rowAfter(of(0, [done, done]), of(1, [done, done]), of(2, [done, done]))).not.toHaveProperty('queue');
  });

  test('is never taken from an earlier attempt of the task', () => {
    const workers = new Map([[0, { attempt: 0, worker: 'cpu@cpu-1-2' }]]);
    const { steps } = shown({ task: 'a' }, { a: [{ state: 'Running', attempt: 1 }] }, workers);
    expect(steps[0]).not.toHaveProperty('worker');
  });

  test("is kept from the status that a previous operator wrote, because a worker reports a task's start only once", () => {
    const became = { a: [{ state: 'Running' } as const] };
    const [row] = shown({ task: 'a' }, became).steps;
    const before = { steps: [{ ...row, pool: 'cpu', worker: 'cpu-1-2' }] };
    expect(shown({ task: 'a' }, became, new Map(), before).steps).toMatchObject([{ pool: 'cpu', worker: 'cpu-1-2' }]);
    const other = { steps: [{ ...row, taskId: 'another', worker: 'cpu-1-2' }] };
    expect(shown({ task: 'a' }, became, new Map(), other).steps[0]).not.toHaveProperty('worker');
  });

  test('is given with each failure, including failures inside a `map` and of callbacks', () => {
    const failed = { state: 'Failed', kept: encodeFailure(failure) } as const;
    const spec = { map: { task: 'm', range: 3 }, finally: [{ task: 'clean' }] };
    const { failures, handlers } = shown(spec, { m: [{ ...failed, member: 2 }], clean: [failed] });
    const where = { pool: 'gpu', worker: 'gpu-5d8f-x2x8k' };
    expect(failures).toMatchObject([{ member: 2, ...where }]);
    expect(handlers).toMatchObject([{ task: 'clean', ...where }]);
    // The condition's message names the pool from this one.
    expect(shown({ task: 'a' }, { a: [failed] }).why).toMatchObject(where);
    expect(decodeFailure(`{"exc":{},"traceback":null}` as JsonText)).not.toHaveProperty('worker');
  });

  test.each([
    { why: 'in the state STARTED', status: 'STARTED', result: '{"pid": 1, "hostname": "celery@a"}', more: '' },
    { why: 'in a custom state', status: 'PROGRESS', result: '{}', more: ', "worker": "celery@a"' },
    { why: 'of a failure', status: 'FAILURE', result: '{"exc_type": "E"}', more: ', "worker": "celery@a"' },
  ])("is read from the worker's report $why", ({ status, result, more }) => {
    const meta = decodeResultMeta(`{"status": "${status}", "result": ${result}, "traceback": null${more}}`);
    const id = 'aaaaaaaa-bbbb-8000-8000-040000000000';
    const seen = meta.ok ? observeResult(id, meta.value, defaultPayloadLimits) : undefined;
    expect(seen?.observation.worker).toBe('celery@a');
  });
});
