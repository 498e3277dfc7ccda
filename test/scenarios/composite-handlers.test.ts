import { describe, expect, test } from 'vitest';
import type { RunDriver } from '#operator/engine/driver/run-driver.ts';
import { settle } from '../support/fixtures/manual-clock.ts';
import { ran, seen } from './ended-run.ts';
import { RunWorld } from './run-world.ts';

const alone = (task: string) => ({ task, immutable: true });

async function configure(world: RunWorld, driver: RunDriver, settings: Partial<RunWorld['settings']>): Promise<void> {
  world.settings = { ...world.settings, ...settings };
  driver.configure(world.settings);
  await settle();
}

describe('a chain used as a callback or errback', () => {
  test("passes each step's result to the next step, and ends before the `finally` tasks start", async () => {
    const link = [{ chain: [1, 2].map((n) => ({ task: 'add', args: [n] })) }];
    const { calls, stored, status } = await ran({ task: 'add', args: [5], link, finally: [alone('last')] });
    expect(calls).toEqual([
      ['add', [5]],
      ['add', [5, 1]],
      ['add', [6, 2]],
      ['last', []],
    ]);
    expect([stored?.result, status.total]).toEqual([5, 1]);
    expect(status.handlers?.map(({ kind, path }) => `${kind} ${path}`)).toEqual([
      'Link spec.link[0].chain[0]',
      'Link spec.link[0].chain[1]',
      'Finally spec.finally[0]',
    ]);
  });

  test("stops when one of its tasks fails, which the Workflow's status reports without changing the run's outcome", async () => {
    const link = [{ chain: [alone('boom'), alone('never')], linkError: [{ task: 'told' }] }];
    const { root, names, calls, status } = await ran({ task: 'a', link });
    expect([root, names, status.failed, status.failedHandler]).toEqual(['Succeeded', ['a', 'boom', 'told'], 0, 'boom']);
    expect(calls.at(-1)?.[1]).toMatchObject([{ task: 'boom' }, { exc_type: 'ValueError' }, null]);
  });

  test('runs to its end after the run is cancelled, including any maps in the chain', async () => {
    const world = new RunWorld();
    const linkError = [{ chain: [{ task: 'told' }, { map: { task: 'undo', range: 2 } }, alone('tell')] }];
    const driver = await world.begin(await world.engine(), { task: 'a', linkError });
    await configure(world, driver, { cancel: true });
    await world.workAll();
    expect(await seen(world, driver)).toMatchObject({
      root: 'Cancelled',
      stage: 'Ended',
      names: ['told', 'undo', 'undo', 'tell'],
    });
  });

  test('runs again from its start when the Workflow is retried', async () => {
    const world = new RunWorld();
    const inner = { ...alone('tell'), link: [alone('linked')] };
    const linkError = [{ chain: [{ task: 'told' }, { map: { task: 'undo', range: 1 } }, inner] }];
    const driver = await world.begin(await world.engine(), { task: 'boom', linkError });
    await world.workAll();
    await configure(world, driver, { retryFailed: 1 });
    await world.workAll();
    const round = ['boom', 'told', 'undo', 'tell', 'linked'];
    expect((await seen(world, driver)).names).toEqual([...round, ...round]);
  });
});
