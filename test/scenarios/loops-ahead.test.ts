import { expect, test } from 'vitest';
import { forecastRun } from '#core/pools/scaling/ahead/forecast-run.ts';
import type { RunStepTimes } from '#core/runs/history/step-times.ts';
import { ComposedRun } from './composed-run.ts';

/** What pools with `startAhead` expect of loops. */

const train = { task: 'train' };
const check = { task: 'check' };
const paused = (body: object) => ({ repeat: { body, maxTimes: 3, pause: '10m' } });

/** The expected work, as `<tasks> <task> at <second>`. */
function expected({ driver: { run } }: ComposedRun, past: readonly RunStepTimes[] = []): readonly string[] {
  const { plan, state, evaluation } = run.view;
  const facts = { roundsAt: [], beginsAtMs: 0, past, workflow: 'w', run48: 'a', queueOf: String };
  return forecastRun({ plan, state, states: evaluation.states, ...facts }, run.nowTicks * 10).expected.map(
    ({ tasks, step, atMs }) => `${tasks} ${step?.task} at ${Math.round(atMs / 1_000)}`,
  );
}

test.each([
  { why: 'the first task of a chain', body: { chain: [train, check] }, work: ['1 train at 600'] },
  { why: 'each member of a group', body: { group: [train, check] }, work: ['1 train at 600', '1 check at 600'] },
  { why: 'as many items as may run', body: { map: { ...train, range: 5, maxParallel: 2 } }, work: ['2 train at 600'] },
  {
    why: 'no handler',
    body: { ...train, link: [check], linkError: [check], finally: [check] },
    work: ['1 train at 600'],
  },
  { why: 'no task with a condition', body: { chain: [{ ...train, when: 'true' }] }, work: [] },
])(
  "between iterations of a `repeat` loop, the autoscaler's forecast contains the tasks that will start the next iteration (expected: $why)",
  async ({ body, work }) => {
    const run = await ComposedRun.begin(paused(body));
    expect(expected(run)).toEqual([]);
    await run.world.workAll();
    expect(expected(run)).toEqual(work);
  },
);

test("the autoscaler's forecast contains the next iteration of a `repeat` loop during each delay, and nothing after the last iteration", async () => {
  const run = await ComposedRun.begin(paused(train));
  const found = [];
  for (let pass = 0; pass < 3; pass += 1) {
    await run.world.workAll();
    found.push(expected(run));
    await run.world.clock.advance(600_010);
  }
  expect(found).toEqual([['1 train at 600'], ['1 train at 1200'], []]);
});

test("the autoscaler's forecast contains the next attempt of a failed step, unless the run is cancelled", async () => {
  const run = await ComposedRun.begin({
    chain: [train, check],
    retry: { backoff: '5m', maxBackoff: '1h', jitter: false },
  });
  await run.succeed(1);
  await run.fail();
  expect(expected(run)).toEqual(['1 train at 300']);
  await run.configure({ cancel: true });
  expect(expected(run)).toEqual([]);
});

test("the autoscaler's forecast uses a loop's duration in earlier runs to predict when the step after the loop will start", async () => {
  const run = await ComposedRun.begin({ chain: [{ repeat: { body: train, maxTimes: 3 } }, check] });
  await run.succeed(1);
  expect(expected(run, [{ 1: { took: 90 } }])).toEqual(['1 check at 90']);
});
