import { describe, expect, test, vi } from 'vitest';
import { DueTasks } from '#core/runs/workflow/evaluate/due-tasks.ts';
import { settle } from '../support/fixtures/manual-clock.ts';
import { Pipeline, resultBytes, stages } from './pipeline-world.ts';

const mebibyte = 1024 * 1024;

describe('a map whose first stage is ten times as fast as its second', () => {
  test('stores a bounded amount of results, and never leaves the slow stage without work', async () => {
    const items = 400;
    const pipeline = await new Pipeline().begin(items, stages('load', 'infer'));
    let peak = 0;
    for (let inferred = 0; inferred < items; inferred += 1) {
      await pipeline.work('load', 10);
      await pipeline.work('infer', 1);
      expect(pipeline.countOf('infer')).toBe(inferred + 1);
      if (inferred % 20 === 0) peak = Math.max(peak, await pipeline.storedBytes());
    }
    // Without a bound it would be 160 MB.
    expect(peak).toBeLessThan(64 * mebibyte);
    expect(await pipeline.storedBytes()).toBeLessThan(mebibyte);
    const { state, evaluation } = pipeline.driver.run.view;
    expect([evaluation.states[0], state.maps.size, pipeline.countOf('load')]).toEqual(['Succeeded', 1, items]);
  });

  test.each([
    ['a chain', 'load', stages('load', 'infer')],
    ['an inner map', 'split', { chain: [{ task: 'split' }, { map: { task: 'infer' } }] }],
  ])('makes the slow pool scale for all items, and the fast one for few (%s)', async (_form, source, each) => {
    const pipeline = await new Pipeline().begin(5_000, each);
    await pipeline.work(source, 300);
    expect(pipeline.countOf(source)).toBeLessThan(150);
    expect(pipeline.demandOf('infer')).toBeGreaterThanOrEqual(5_000);
    expect(pipeline.demandOf(source)).toBe(0);
  });

  test('is not slowed down while its results are small', async () => {
    const pipeline = await new Pipeline().begin(300, stages('count', 'infer'));
    await pipeline.work('count', 300);
    expect([pipeline.countOf('count'), pipeline.demandOf('infer')]).toEqual([300, 300]);
  });

  test('is not slowed down by results that wait for a countdown', async () => {
    const each = { chain: [{ task: 'load' }, { task: 'infer', countdown: '1h' }] };
    const pipeline = await new Pipeline().begin(200, each);
    await pipeline.work('load', 200);
    expect(pipeline.countOf('load')).toBe(200);
  });
});

describe('a result that the next stage of a map has used', () => {
  const named = {
    chain: [{ task: 'load', name: 'text' }, { task: 'infer' }, { task: 'save', args: [{ $result: 'text' }] }],
  };
  const withLoad = (fields: object): object => ({ chain: [{ task: 'load', ...fields }, { task: 'infer' }] });

  test.each([
    ['is deleted in a large map', 1_000, withLoad({}), 0],
    ['stays in a small map', 100, withLoad({}), 2],
    ['stays if a later step refers to it', 1_000, named, 2],
    ['stays if a callback gets it', 1_000, withLoad({ link: [{ task: 'told', countdown: '1h' }] }), 2],
    ['stays if its task may run only once', 1_000, withLoad({ retry: { onLost: 'Fail' } }), 2],
  ])('%s', async (_outcome, items, each, copies) => {
    const pipeline = await new Pipeline().begin(items, each);
    await pipeline.work('load', 1);
    await pipeline.work('infer', 1);
    expect(Math.round((await pipeline.storedBytes()) / resultBytes)).toBe(copies);
  });

  test('stays for a retry if that stage has failed', async () => {
    const pipeline = await new Pipeline().begin(1_000, withLoad({}));
    await pipeline.work('load', 1);
    await pipeline.work('infer', 1, () => true);
    expect(Math.round((await pipeline.storedBytes()) / resultBytes)).toBe(2);
  });

  test('is not computed again when the next operator retries a later stage', async () => {
    const items = 350;
    const each = stages('load', 'infer', 'save');
    const pipeline = await new Pipeline().begin(items, each);
    const { world } = pipeline;
    for (let item = 0; item < items; item += 1)
      for (const task of ['load', 'infer', 'save'])
        await pipeline.work(task, 1, () => task === 'save' && item === items - 1);
    expect(pipeline.driver.run.view.evaluation.states[0]).toBe('Failed');
    expect(await pipeline.storedBytes()).toBeLessThan(resultBytes);
    pipeline.engine.close();
    const driver = await world.begin(await world.engine(), { map: { range: items, each } });
    driver.configure({ ...world.settings, retryFailed: 1 });
    await settle();
    driver.release();
    await settle();
    for (const task of ['load', 'infer', 'save']) await pipeline.work(task, items);
    expect([driver.run.view.evaluation.states[0], pipeline.ended.length]).toEqual(['Succeeded', 3 * items + 1]);
  });

  test('is not taken for lost data when the reply to its deletion is lost', async () => {
    const pipeline = await new Pipeline().begin(1_000, withLoad({}));
    const { store, clock } = pipeline.world;
    await pipeline.work('load', 1);
    const advance = store.advance.bind(store);
    vi.spyOn(store, 'advance').mockImplementationOnce(async (...request) => {
      await advance(...request);
      throw new Error('no reply');
    });
    const restore = vi.spyOn(store, 'restore');
    await pipeline.work('infer', 1);
    await clock.advance(1_000);
    expect([restore.mock.calls.length, pipeline.driver.error]).toEqual([0, undefined]);
  });
});

test('a pass over a map of chains looks at only a few of the tasks that are held', async () => {
  const pipeline = await new Pipeline().begin(20_000, stages('count', 'infer'));
  using forEach = vi.spyOn(DueTasks.prototype, 'forEach');
  using add = vi.spyOn(DueTasks.prototype, 'add');
  await pipeline.work('count', 10);
  // There are 235 blocks, and each has 86 items.
  expect(forEach.mock.calls.length / 10).toBeLessThan(100);
  expect(add.mock.calls.length / 10).toBeLessThan(200);
});
