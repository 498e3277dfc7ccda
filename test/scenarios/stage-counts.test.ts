import { describe, expect, test } from 'vitest';
import { renderRunView } from '#cli/kubectl/runs/run-view.ts';
import { elementRows } from '#cli/local/local-run.ts';
import { shownStates } from '#cli/show/shown-state.ts';
import { readResultOf } from '#core/base/read-result.ts';
import type { WorkflowStatus } from '#core/resources/workflow/workflow-status.ts';
import type { RunDriver } from '#operator/engine/driver/run-driver.ts';
import { settle } from '../support/fixtures/manual-clock.ts';
import { workflow } from '../support/fixtures/why-objects.ts';
import { ran, seen } from './ended-run.ts';
import { RunWorld } from './run-world.ts';

const index = { map: { range: 3, maxFailures: 1, each: { chain: [{ task: 'split' }, { map: { task: 'embed' } }] } } };

/** The first document has two passages, the second is corrupt, and the third is not split yet. */
async function begun() {
  const world = new RunWorld();
  const engine = await world.engine();
  const driver = await world.begin(engine, index);
  const first = world.take();
  const second = world.take();
  const third = world.take();
  await world.succeed(first, [1, 2]);
  await world.fail(second, 'ValueError', 'corrupt');
  return { world, engine, driver, third };
}

async function ended() {
  const { world, driver, third } = await begun();
  await world.succeed(third, [3]);
  await world.workAll();
  return { world, driver, status: (await seen(world, driver)).status };
}

function countsIn({ stages = [] }: WorkflowStatus) {
  return stages.map(({ id: _id, path: _path, task: _task, queue: _queue, ...counts }) => counts);
}

async function countsOf(world: RunWorld, driver: RunDriver) {
  return countsIn((await seen(world, driver)).status);
}

function treeOf(status: WorkflowStatus): readonly string[] {
  const details = { workflow: workflow('Succeeded', '', status, index), tasks: readResultOf([]), around: {} };
  const lines = renderRunView(details, { style: (_format, text) => text, maxLines: 100, nowMs: 0 });
  return lines.slice(1).map((line) => line.replace(/^[ ─└├]+/, '').replaceAll(/ {2,}/g, '  '));
}

describe('the stages of a map', () => {
  const underWay = [
    { state: 'Running', succeeded: 1, failed: 1, queued: 1 },
    { state: 'Running', skipped: 1, running: 1, waiting: 1 },
    { state: 'Queued', queued: 2 },
  ];

  test('count their items while the run lasts, and the next operator finds the same counts', async () => {
    const { world, engine, driver } = await begun();
    expect(await countsOf(world, driver)).toEqual(underWay);
    expect((await seen(world, driver)).status.stages?.map(({ queue }) => queue)).toEqual(['q', undefined, 'q']);
    engine.close();
    expect(await countsOf(world, await world.begin(await world.engine(), index))).toEqual(underWay);
  });

  test('have not ended while an outer item may still bring them more items', async () => {
    const { world, driver } = await begun();
    await world.workAll();
    expect((await countsOf(world, driver))[2]).toEqual({ state: 'Running', succeeded: 2 });
  });

  test('show in the tree that an inner map has run, and for how many outer items it was skipped', async () => {
    const { status, driver } = await ended();
    expect(status.steps?.[1]).toMatchObject({ state: 'Succeeded', progress: '3/3' });
    expect(treeOf(status).slice(1, 4)).toEqual([
      '✔ each: chain  Succeeded',
      '✔ split  Succeeded  2 succeeded, 1 failed  item 1: ValueError: corrupt',
      '✔ map embed  Succeeded  3/3  3 succeeded, skipped for 1 outer item',
    ]);
    const local = shownStates(elementRows(driver.run.plan, driver.run.view), status);
    expect(local.get('spec.map.each.chain[0]')).toMatchObject({ progress: '2 succeeded, 1 failed' });
  });

  test('are shown as unknown for a status of 0.11.0, whose finished inner map is not called skipped', async () => {
    const { stages: _stages, steps = [], ...rest } = (await ended()).status;
    const tree = treeOf({ ...rest, steps: steps.map((row) => (row.id === 0 ? row : { ...row, state: 'Skipped' })) });
    expect(tree).toContain('✔ map embed  Succeeded  3/3');
    expect(tree.join()).toContain('the counts of some steps within `each` are unknown');
  });

  test('count a failed item as queued again once it is retried', async () => {
    const { world, driver } = await ended();
    driver.configure({ ...world.settings, retryFailed: 1, retryItems: true });
    await settle();
    driver.release();
    await settle();
    expect(await countsOf(world, driver)).toEqual([
      { state: 'Running', succeeded: 2, queued: 1 },
      { state: 'Running', succeeded: 2, waiting: 1 },
      { state: 'Running', succeeded: 3 },
    ]);
  });

  const add = { task: 'add' };
  const boom = { task: 'boom' };
  test.each([
    {
      why: 'a failure that fails the map',
      map: { each: { chain: [boom, add] } },
      want: [
        { state: 'Failed', failed: 2 },
        { state: 'Skipped', skipped: 2 },
      ],
    },
    {
      why: 'only tolerated failures',
      map: { maxFailures: 2, each: { chain: [add, boom] } },
      want: [
        { state: 'Succeeded', succeeded: 2 },
        { state: 'Continued', failed: 2 },
      ],
    },
    {
      why: 'a condition',
      map: {
        each: {
          chain: [
            { ...add, when: 'result == 1' },
            { ...add, when: 'false' },
          ],
        },
      },
      want: [
        { state: 'Succeeded', succeeded: 1, skipped: 1 },
        { state: 'PassedOver', skipped: 2 },
      ],
    },
    {
      why: 'a loop that one item never begins',
      map: { each: { when: 'result == 1', repeat: { body: add, maxTimes: 3 } } },
      want: [{ state: 'Succeeded', succeeded: 1, skipped: 1 }],
    },
    {
      why: 'a countdown, a signal and maxParallel',
      map: { maxParallel: 1, each: { group: [{ ...add, countdown: '1h' }, { wait: 'go' }] } },
      want: [
        { state: 'Scheduled', waiting: 2 },
        { state: 'WaitingForSignal', signal: 'go', waiting: 2 },
      ],
    },
  ])('count each item once with $why', async ({ map, want }) => {
    expect(countsIn((await ran({ map: { range: 2, ...map } })).status)).toEqual(want);
  });

  test('are limited to the first hundred', async () => {
    const world = new RunWorld();
    const chain = Array.from({ length: 150 }, () => add);
    const driver = await world.begin(await world.engine(), { map: { range: 1, each: { chain } } });
    expect(await countsOf(world, driver)).toHaveLength(100);
  });
});
