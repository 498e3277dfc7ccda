import { expect, test } from 'vitest';
import { statusOf } from '#core/celery/results/result-meta.ts';
import { rootIdOf } from '#core/runs/workflow/publish/message.ts';
import { statusOf as runStatusOf } from '#core/runs/workflow/status/status.ts';
import { reportOf } from '#operator/engine/driver/run-report.ts';
import { seen } from './ended-run.ts';
import { RunWorld } from './run-world.ts';

test.each([
  [[], 'SUCCESS'],
  [['ValueError'], 'SUCCESS'],
  [['ValueError', 'ValueError'], 'FAILURE'],
  [['KeyError'], 'FAILURE'],
])(
  'the caller of a one-task workflow with `retry` gets no result until the last attempt has ended: after the errors %j, the result is %s',
  async (errors, end) => {
    const world = new RunWorld();
    const retry = { maxRetries: 1, backoff: '1s', for: ['ValueError'] };
    const driver = await world.begin(await world.engine(), { task: 'add', retry });
    const shownId = async () => (await seen(world, driver)).status.resultTaskId ?? '';
    const awaited = await shownId();
    for (const error of errors) {
      await world.fail(world.take(), error);
      await world.clock.advance(3_000);
      expect((await world.results.read([awaited]))[0] !== undefined).toBe(driver.isConcluded);
    }
    await world.workAll();
    const texts = await world.results.read([awaited, await shownId()]);
    expect(texts.map((text) => statusOf(text ?? ''))).toEqual([end, end]);
  },
);

test("a Workflow's status keeps the `resultTaskId` that an earlier operator version reported", async () => {
  const world = new RunWorld();
  const driver = await world.begin(await world.engine(), { task: 'add', retry: { maxRetries: 1 } });
  const previous = { resultTaskId: rootIdOf(driver.run.identity) };
  const context = { generation: 1, nowMs: 0, timeText: String, showResult: true, previous };
  expect(runStatusOf(reportOf(driver), context)).toMatchObject(previous);
});
