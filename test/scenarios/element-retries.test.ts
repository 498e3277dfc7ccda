import { describe, expect, test } from 'vitest';
import { runWorkflow } from '#cli/testing/testing-api.ts';
import { cleanedUpElementsOf } from '#core/reports/why/runs/cleaned-up-elements.ts';
import { ComposedRun } from './composed-run.ts';

describe('`retry` on a group, chord or map that exceeded its `maxFailures`', () => {
  const upload = { task: 'upload' };
  const group = { group: [{ task: 'index' }, upload], maxFailures: 0 };
  const tasks = { index: () => 1, upload: () => Promise.reject(new RangeError('503')) };
  const real = { for: ['RangeError'] };

  test.each([
    ['a group', real, 3, group],
    ['a map', real, 3, { map: { ...upload, range: 1, maxFailures: 0 } }],
    ['a chord', real, 3, { chord: { header: [upload], body: { task: 'index' }, maxFailures: 0 } }],
    ['nested groups', real, 3, { chain: [{ group: [{ chain: [group] }], maxFailures: 0 }] }],
    ['a group', { for: ['TypeError'] }, 1, group],
    ['a group', { when: 'error.message == "503"' }, 3, group],
    ['a group', { when: 'error.type != "RangeError"' }, 1, group],
    ['a group', { for: ['TooManyFailures'] }, 3, group],
    ['a group', { when: 'error.type != "TooManyFailures"' }, 1, group],
  ])(
    'runs the step again only if the retry policy matches the error: %s with the policy %j gets %i attempts',
    async (_, policy, attempts, element) => {
      const run = await runWorkflow({ ...element, retry: { maxRetries: 2, ...policy } }, { tasks });
      expect(run.calls.filter(({ task }) => task === 'upload')).toHaveLength(attempts);
      expect(run.failures[0]?.type).toBe('TooManyFailures');
    },
  );

  test('ignores the error of a member that failed only while it was being stopped', async () => {
    const run = await ComposedRun.begin({ ...group, retry: { ...real, backoff: '1s' } });
    const index = run.world.take();
    await run.fail('RangeError');
    await run.world.clock.advance(100);
    await run.world.fail(index, 'AbortError');
    await run.world.clock.advance(2_000);
    expect(run.world.waiting).toHaveLength(2);
  });
});

describe("when a Workflow is retried after a step's `finally` cleanup has run", () => {
  const cleaned = (...names: string[]) => ({ chain: names.map((task) => ({ task })), finally: [{ task: 'stop' }] });
  const job = cleaned('start', 'boom');

  test.each([
    { what: 'a chain', step: job, path: '' },
    { what: 'the last attempt', step: { ...job, retry: { maxRetries: 0 } }, path: '' },
    { what: 'the item of a map', step: { map: { range: 1, each: job } }, path: '.map.each' },
    { what: 'the pass of a repeat', step: { repeat: { body: job, maxTimes: 2 } }, path: '.repeat.body' },
    {
      what: 'a chain with a map',
      step: { ...job, chain: [{ map: { task: 'start', range: 1 } }, { task: 'boom' }] },
      path: '',
    },
  ])(
    'the step restarts from its first task with `retrySetup`, and from its failed task otherwise: $what',
    async ({ step, path }) => {
      const spec = { chain: [cleaned('earlier'), step, cleaned('later')], finally: [{ task: 'notify' }] };
      const run = await ComposedRun.begin(spec);
      await run.world.workAll();
      const { names, status } = await run.seen();
      expect(cleanedUpElementsOf({ spec, status }, false)).toEqual([`spec.chain[1]${path}`]);
      for (const settings of [{ retryFailed: 1 }, { retryFailed: 2, retrySetup: true }]) {
        await run.configure(settings);
        await run.world.workAll();
      }
      expect((await run.seen()).names.slice(names.length).join(' ')).toBe('boom stop notify start boom stop notify');
    },
  );

  test('a failed map item that `maxFailures` had tolerated restarts from its first task if `retryItems` and `retrySetup` are set', async () => {
    const run = await ComposedRun.begin({ map: { range: 1, each: job, maxFailures: 1 } });
    await run.world.workAll();
    await run.configure({ retryFailed: 1, retryItems: true, retrySetup: true });
    expect(run.world.take().task).toBe('start');
  });
});
