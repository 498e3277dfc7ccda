import { describe, expect, test } from 'vitest';
import { Pipeline, stages } from './pipeline-world.ts';

test('a stage in the middle of a map does not outrun a slow one, and all items finish', async () => {
  const items = 250;
  const pipeline = await new Pipeline().begin(items, stages('count', 'load', 'infer'));
  await pipeline.work('count', items);
  await pipeline.work('load', items);
  expect(pipeline.countOf('load')).toBeLessThan(150);
  expect([pipeline.demandOf('load'), pipeline.demandOf('infer')]).toEqual([0, items]);
  for (let inferred = 0; inferred < items; inferred += 1) {
    await pipeline.work('infer', 1);
    await pipeline.work('load', 10);
  }
  expect(pipeline.driver.run.view.evaluation.states[0]).toBe('Succeeded');
});

test('a stage whose predecessor is passed over does not outrun a slow one', async () => {
  const each = { chain: [{ task: 'count', when: 'false' }, { task: 'load' }, { task: 'infer' }] };
  const pipeline = await new Pipeline().begin(200, each);
  await pipeline.work('load', 200);
  expect(pipeline.countOf('load')).toBeLessThan(150);
});

test('a stage is not withheld for a slow one that runs beside it', async () => {
  const each = { chain: [{ task: 'load' }, { group: [{ task: 'count' }, { task: 'infer' }] }] };
  const pipeline = await new Pipeline().begin(200, each);
  for (let round = 0; round < 20; round += 1) {
    await pipeline.work('load', 10);
    await pipeline.work('count', 10);
  }
  expect(pipeline.countOf('count')).toBe(pipeline.countOf('load'));
});

describe('the pool of a slow stage', () => {
  test("scales for no more than the run's maxParallel", async () => {
    const pipeline = new Pipeline();
    pipeline.world.settings = { ...pipeline.world.settings, maxParallel: 200 };
    await pipeline.begin(1_000, stages('load', 'infer'));
    await pipeline.work('load', 200);
    expect(pipeline.demandOf('infer')).toBe(200);
  });

  test('no longer scales for the withheld items once the run is stopped', async () => {
    const pipeline = await new Pipeline().begin(1_000, stages('load', 'infer'));
    await pipeline.work('load', 200);
    expect(pipeline.demandOf('infer')).toBe(1_000);
    pipeline.driver.stop({ reason: 'Deleted', message: '' });
    expect(pipeline.engine.heldBack()).toEqual(new Map());
  });

  test('scales once for an item that starts with a group', async () => {
    const pipeline = await new Pipeline().begin(1_000, { group: [{ task: 'count' }, stages('load', 'infer')] });
    await pipeline.work('load', 200);
    expect(pipeline.demandOf('infer')).toBeLessThan(1_200);
    expect(pipeline.demandOf('infer')).toBeGreaterThanOrEqual(1_000);
  });
});
