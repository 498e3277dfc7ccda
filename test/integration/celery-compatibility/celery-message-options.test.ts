import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { isoOf } from '#core/base/iso-date.ts';
import { celeryPriority } from '#core/celery/celery-priority.ts';
import { startCeleryWorker, type CeleryRelease, type CeleryWorker } from '../../support/celery/celery.ts';
import { gateFixture } from '../../support/processes/task-gates.ts';
import { WorkerHarness } from '../../support/processes/worker-harness.ts';

const folder = new URL('../worker/', import.meta.url).pathname;
const releases: readonly CeleryRelease[] = ['5.7.0', '5.2.7'];

const newGate = gateFixture();
let harness: WorkerHarness;

beforeAll(async () => {
  // Celery 5.2 ignores the prefix of results.
  harness = await WorkerHarness.open(`${folder}control-tasks.ts`, { resultKeyPrefix: '' });
});
afterAll(() => harness.close());

describe.each(releases)('an unmodified Celery %s worker that gets messages from Arpeggio', (release) => {
  let worker: CeleryWorker;
  const queue = `python-${release}`;

  beforeAll(async () => {
    const settings = ['task.acks_late=true', 'task.track_started=true'];
    const connection = harness.connection;
    worker = await startCeleryWorker({
      release,
      app: `${folder}long.py`,
      connection,
      queues: [queue],
      concurrency: 1,
      settings,
    });
  });
  afterAll(() => worker.stop());

  const named = (word: string): { id: string; queue: string; deliveryTag: string } => {
    return { id: `${word}-${release}`, queue, deliveryTag: `${word}-${release}` };
  };

  test('ends a task at its hard time limit', async () => {
    const id = await harness.send('long', [60], { ...named('hard'), timelimit: [1, null] });
    expect(await harness.meta(id)).toMatchObject({
      status: 'FAILURE',
      result: { exc_type: 'TimeLimitExceeded', exc_message: [1] },
    });
  });

  test('raises an exception in a task at its soft time limit', async () => {
    const id = await harness.send('long', [60], { ...named('soft'), timelimit: [30, 1] });
    expect(await harness.meta(id)).toMatchObject({ status: 'FAILURE', result: { exc_type: 'SoftTimeLimitExceeded' } });
  });

  test('revokes an expired task, and runs one that expires later', async () => {
    const past = await harness.send('long', [0], { ...named('past'), expires: isoOf(Date.now() - 1_000) });
    const future = await harness.send('long', [0], { ...named('future'), expires: isoOf(Date.now() + 60_000) });
    expect(await harness.meta(past)).toMatchObject({ status: 'REVOKED', result: { exc_message: ['expired'] } });
    expect((await harness.meta(future)).result).toBe('rested');
  });

  test('waits for the eta of a task', async () => {
    const dueMs = Date.now() + 1_500;
    const id = await harness.send('long', [0], { ...named('eta'), eta: isoOf(dueMs) });
    expect((await harness.meta(id)).status).toBe('SUCCESS');
    expect(Date.now()).toBeGreaterThanOrEqual(dueMs);
  });

  test('runs the task with the highest priority first', async () => {
    const gate = newGate();
    await harness.send('held', [gate.path], named('busy'));
    await harness.meta(`busy-${release}`, /STARTED/);
    // The worker takes four a process, whatever they are; from then on the lists decide.
    for (const n of [1, 2, 3]) await harness.send('long', [0], named(`ahead${n}`));
    await harness.until(
      async () => ((await harness.brokerKeys.hlen('unacked')) === 4 ? true : undefined),
      'the prefetch',
    );
    for (const priority of [0, 5, 9, 3]) {
      await harness.send('long', [0.05], { ...named(`p${priority}`), priority: celeryPriority(priority) });
    }
    gate.open();
    const metas = await Promise.all([0, 5, 9, 3].map((priority) => harness.meta(`p${priority}-${release}`)));
    const order = metas.toSorted((a, b) => String(a['date_done']).localeCompare(String(b['date_done'])));
    expect(order.map((each) => each['task_id'])).toEqual([9, 5, 3, 0].map((priority) => `p${priority}-${release}`));
  });
});
