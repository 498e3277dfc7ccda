import { describe, expect, test } from 'vitest';
import { planOf } from '#core/runs/canvas/compile.ts';
import { normalise } from '#core/runs/canvas/normalise.ts';
import { planShapeOf } from '#core/runs/canvas/plan-shape.ts';
import { positionsInSpec } from '#core/runs/canvas/spec-positions.ts';
import { positionsInPlan } from '#core/runs/canvas/step-position.ts';
import { describeStepFailure } from '#core/runs/workflow/status/failure-text.ts';

const task = (name: string) => ({ task: `shop.tasks.${name}` });
const fetch = task('fetch');
const resize = task('resize');
const notify = task('notify');
const planFor = (spec: object) => planOf(normalise(spec));

describe("the one-line outline of a workflow's tasks", () => {
  test.each([
    [{ chain: [fetch, resize, notify] }, 'fetch → resize → notify'],
    [{ chain: [fetch, { group: [resize, resize, resize] }, notify] }, 'fetch → [resize] → notify'],
    [{ chain: [fetch, { chord: { header: [resize], body: notify } }] }, 'fetch → [resize] → notify'],
    [{ chain: [fetch, { map: resize }, notify] }, 'fetch → [resize] → notify'],
    [{ group: [{ chain: [fetch, resize] }, notify] }, '[fetch → resize, notify]'],
    [{ ...fetch, link: [resize], linkError: [notify], finally: [notify] }, 'fetch → resize'],
    [{ chain: [{ ...fetch, name: 'photos' }, notify] }, 'photos → notify'],
    [
      { chain: [{ repeat: { body: fetch, maxTimes: 3 } }, { wait: 'ok' }, notify] },
      'repeat(fetch) → wait(ok) → notify',
    ],
    [{ chain: [fetch, notify], retry: { maxRetries: 2 } }, 'fetch → notify'],
    [{ chain: [{ task: 'a.sync' }, { task: 'b.sync' }] }, 'a.sync → b.sync'],
    [{ chain: [{ task: 'red\u001b[31m\nline' }] }, 'red line'],
  ])('shows their order and grouping: %j gives %s', (spec, shape) => {
    expect(planShapeOf(planFor(spec)).shape).toBe(shape);
  });

  test('has a limited length, and keeps the names of the first and the last task whole', () => {
    const { shape, tasks } = planShapeOf(planFor({ chain: Array.from({ length: 500 }, (_, n) => task(`step_${n}`)) }));
    expect(shape).toMatch(/^step_0( → step_\d+)+ … (step_\d+ → )+step_499$/);
    expect(shape.length).toBeLessThanOrEqual(200);
    expect(tasks).toHaveLength(30);
  });

  test('comes with a list of the full names of all tasks, including errbacks', () => {
    const { tasks } = planShapeOf(planFor({ chain: [fetch, fetch], linkError: [notify] }));
    expect(tasks).toEqual([fetch.task, notify.task]);
  });
});

describe('the readable position (such as "step 2, 1st member") of a step in a Celery client\'s canvas', () => {
  const header = [resize, { chain: [resize, { ...notify, linkError: [notify, notify] }] }];
  const body = { chord: { header: [resize], body: notify } };
  const spec = {
    chain: [fetch, { chord: { header, body } }, { map: resize }, { map: { each: { chain: [fetch, notify] } } }],
  };
  const sent = { ...planFor(spec), sent: { id: 'sent' } };

  test.each([
    ['spec.chain[0]', 'step 1'],
    ['spec.chain[1].chord.header[0]', 'step 2, 1st member'],
    ['spec.chain[1].chord.header[1].chain[1]', 'step 2, 2nd member, step 2'],
    ['spec.chain[1].chord.header[1].chain[1].linkError[1]', 'step 2, 2nd member, step 2, 2nd errback'],
    ['spec.chain[1].chord.body.chord.header[0]', 'step 3, 1st member'],
    ['spec.chain[1].chord.body.chord.body', 'step 4'],
    ['spec.chain[2].map', 'step 5'],
    ['spec.chain[3].map.each.chain[1]', 'step 6, each item, step 2'],
    ['spec.chain[9]', undefined],
  ])('is the same whether computed from the compiled workflow or from its spec: %s is %s', (path, position) => {
    expect(positionsInPlan(sent)(path)).toBe(position);
    expect(positionsInSpec({ ...spec, celeryCanvas: 'packed' })(path)).toBe(position);
  });

  test('has no step number if the canvas is a single group', () => {
    const positionOf = positionsInSpec({ chain: [{ group: Array(12).fill(resize) }], celeryCanvas: 'packed' });
    expect(positionOf('spec.chain[0].group[11]')).toBe('12th member');
  });

  test('replaces the spec path in a failure message, except for a Workflow that was written as YAML', () => {
    const failure = { step: 3, path: 'spec.chain[1].chord.header[0]', ...resize, type: 'OSError', message: 'full' };
    expect([sent, planFor(spec)].map((plan) => describeStepFailure(failure, positionsInPlan(plan)))).toEqual([
      'task shop.tasks.resize (step 2, 1st member) failed with OSError: full',
      'spec.chain[1].chord.header[0]: task shop.tasks.resize failed with OSError: full',
    ]);
  });
});
