import { describe, expect, test } from 'vitest';
import { formatWhyOnOneLine } from '#core/reports/why/combine-explanations.ts';
import { whyWorkflow } from '#core/reports/why/runs/why-workflow.ts';
import { shown } from './cache-world.ts';
import { ComposedRun } from './composed-run.ts';

const retry = { maxRetries: 4, backoff: '10s', maxBackoff: '10s', jitter: false };
const order = (wait: object = {}) => ({ chain: [{ task: 'reserve' }, { wait: 'paid', ...wait }, { task: 'ship' }] });
const keeping = order({ keepSignal: true, waitLimit: '1m' });
const backoff = (run: ComposedRun) => run.world.clock.advance(10_100);

function whyOf(run: ComposedRun, status = shown(run.driver)): string {
  return formatWhyOnOneLine(whyWorkflow({ metadata: { name: 'order', namespace: 'shop' }, spec: {}, status } as never));
}

/** Lets `reserve` succeed, and returns the arguments of `ship` if that follows. */
async function shipped(run: ComposedRun): Promise<unknown> {
  await run.succeed('reserved');
  return run.world.waiting.length === 0 ? undefined : (await run.succeed('shipped')).args;
}

describe('a signal (external input) for a `wait` step without `keepSignal`', () => {
  test('is rejected as too late after an attempt of a retried step has failed, unless the sender names the next attempt', async () => {
    const run = await ComposedRun.begin({ ...order(), retry });
    await run.signal('paid', 40);
    expect(await run.signal('paid', 40, { pass: 2 })).toMatchObject({ refusal: 'Invalid' });
    await run.fail();
    const message = expect.stringMatching(/dropped unused.*name pass 2/) as string;
    expect(await run.signal('paid', 40)).toMatchObject({ refusal: 'TooLate', message });
    expect(await run.signal('paid', 41, { pass: 2 })).toEqual({ ok: true, outcome: 'Accepted', isEarly: true });
    expect(await run.signal('paid', 41, { pass: 2 })).toMatchObject({ outcome: 'Duplicate' });
    await backoff(run);
    expect(await shipped(run)).toEqual([41]);
    expect(whyOf(run)).not.toContain('dropped');
  });

  test('is dropped when an attempt fails before using it, and `kubectl arpeggio why` reports the drop', async () => {
    const run = await ComposedRun.begin({ ...order(), retry });
    await run.signal('paid', 40);
    expect(whyOf(run)).not.toContain('dropped');
    for (let pass = 1; pass <= 3; pass += 1) await run.fail().then(() => backoff(run));
    expect(await shipped(run)).toBeUndefined();
    expect(whyOf(run)).toMatch(/the signal paid \(pass 1\) that ada sent at \S+ was dropped unused/);
  });

  test('that a failed map item never used is reported by `kubectl arpeggio why`, even among forty other signals', async () => {
    const run = await ComposedRun.begin({ map: { range: 41, each: { ...order(), retry } } });
    for (let nth = 0; nth <= 40; nth += 1) await run.signal('paid', 40, { item: [nth] });
    await run.fail();
    expect(shown(run.driver).signals).toHaveLength(32);
    expect(whyOf(run)).toMatch(/paid \(item 0, pass 1\) .* was dropped unused/);
  });

  test.each(['fails', 'is cancelled'])(
    'is reported as dropped if the run %s before using it and is then retried',
    async (end) => {
      const run = await ComposedRun.begin(order());
      await run.signal('paid', 40);
      const before = shown(run.driver);
      const reserve = run.world.take();
      await run.configure({ cancel: end === 'is cancelled' });
      await run.world.fail(reserve);
      expect(await run.signal('paid', 40)).toMatchObject({ refusal: 'TooLate' });
      await run.configure({ cancel: false, retryFailed: 1 });
      expect(whyOf(run, shown(run.driver, before))).toContain('was dropped unused');
    },
  );
});

describe('a signal (external input) for a `wait` step with `keepSignal`', () => {
  test.each([
    { within: 'a retry', spec: { ...keeping, retry } },
    { within: 'nested retries', spec: { chain: [{ ...keeping, retry: { ...retry, maxRetries: 1 } }], retry } },
    { within: 'a retried repeat', spec: { repeat: { body: keeping, maxTimes: 1 }, retry } },
    { within: 'a retried map', spec: { map: { range: 1, each: keeping }, retry }, more: { item: [0] } },
    { within: 'a retried item', spec: { map: { range: 1, each: { ...keeping, retry } } }, more: { item: [0] } },
  ])(
    'stays available through three failed attempts and an operator restart, inside $within',
    async ({ spec, more }) => {
      const run = await ComposedRun.begin(spec);
      await run.signal('paid', 40, more);
      for (let pass = 1; pass <= 3; pass += 1) {
        await run.fail();
        expect(await run.signal('paid', 40, more)).toEqual({ ok: true, outcome: 'Duplicate', isEarly: true });
        await backoff(run);
        expect(await run.signal('paid', 41, more)).toMatchObject({ refusal: 'Conflict' });
      }
      await run.restart();
      expect(shown(run.driver).signals).toMatchObject([{ unused: 'Kept' }]);
      expect(await shipped(run)).toEqual([40]);
      expect(shown(run.driver).signals?.map(({ unused }) => unused)).toEqual([undefined]);
    },
  );

  test.each(['the clean-up', 'the backoff', 'the next attempt'])(
    'reaches the next attempt of a retried step without naming that attempt, when it is sent during %s',
    async (time) => {
      const run = await ComposedRun.begin({ chain: [{ ...keeping, retry, finally: [{ task: 'release' }] }] });
      await run.succeed('reserved');
      await run.world.clock.advance(60_100);
      if (time === 'the clean-up') await run.signal('paid', 40);
      await run.succeed('released');
      if (time === 'the backoff') await run.signal('paid', 40);
      await backoff(run);
      if (time === 'the next attempt') await run.signal('paid', 40);
      expect(await shipped(run)).toEqual([40]);
    },
  );

  test("is kept for the step's next attempt if it arrives after `waitLimit` has passed while the operator is down", async () => {
    const run = await ComposedRun.begin({ ...keeping, retry });
    await run.succeed('reserved');
    run.engine.close();
    await run.world.clock.advance(61_000);
    expect(await run.send('paid', 40)).toMatchObject({ outcome: 'Accepted' });
    await run.restart();
    await backoff(run);
    expect(await shipped(run)).toEqual([40]);
  });

  test('is not reused by the next attempt of a retried step once an attempt has consumed it', async () => {
    const run = await ComposedRun.begin({ ...keeping, retry });
    await run.signal('paid', undefined, { failure: 'declined' });
    await run.succeed('reserved');
    await backoff(run);
    expect(await shipped(run)).toBeUndefined();
    await run.signal('paid', 40);
    expect((await run.fail()).args).toEqual([40]);
    expect(await run.signal('paid', 40)).toMatchObject({ outcome: 'Duplicate', isEarly: false });
    await backoff(run);
    expect(await run.signal('paid', 40)).toMatchObject({ refusal: 'Conflict' });
    expect(await shipped(run)).toBeUndefined();
  });

  test.each([false, true])(
    'survives a manual retry of the workflow if it is still unused (retrySetup: %s)',
    async (retrySetup) => {
      const chain = [{ ...keeping, retry: { ...retry, maxRetries: 1 } }];
      const run = await ComposedRun.begin({ chain: [{ chain, finally: [{ task: 'release' }] }] });
      await run.fail().then(() => backoff(run));
      await run.signal('paid', 40);
      await run.fail();
      await run.succeed('released');
      await run.configure({ retryFailed: 1, retrySetup });
      expect(await shipped(run)).toEqual([40]);
    },
  );

  test('is used again if a data loss makes the step before the `wait` run again', async () => {
    const ship = { task: 'ship', args: [{ $result: 'stock' }] };
    const run = await ComposedRun.begin({ chain: [{ task: 'reserve', name: 'stock' }, keeping.chain[1], ship] });
    await run.succeed('lost');
    await run.signal('paid', 40);
    await run.fail();
    run.world.store.loseResults(run.driver.run.key.uid);
    run.world.settings = { ...run.world.settings, retryFailed: 1 };
    await run.restart();
    expect(await shipped(run)).toEqual([40, 'reserved']);
  });

  test('is not reused after a manual retry if the sender declined, so the step waits again', async () => {
    const run = await ComposedRun.begin({ wait: 'paid', keepSignal: true });
    await run.signal('paid', undefined, { failure: 'declined' });
    await run.configure({ retryFailed: 1 });
    expect(shown(run.driver).state).toBe('WaitingForSignal');
  });
});
