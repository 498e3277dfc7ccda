import { expect, test } from 'vitest';
import { interruptedError } from '#core/tasks/attempts/attempt-event.ts';
import { decodeTaskId, encodeTaskId } from '#core/base/task-id.ts';
import { slotStateAt } from '#core/runs/workflow/state/slots.ts';
import { RunWorld } from './run-world.ts';

test.each([
  { why: 'a stopping worker', how: 'receives', fields: { error: interruptedError } },
  { why: 'a stopping worker', how: 'misses', fields: { error: interruptedError } },
  { why: 'a throttled queue', how: 'receives', fields: { error: 'throttled by RateLimitError' } },
  { why: 'a failed batch', how: 'receives', fields: { batch: { size: 2, limit: 2, heldMs: 0, isSplit: true } } },
])(
  "a task that $why requeued does not hit its `timeLimit` while queued (the operator $how the worker's report)",
  async ({ how, fields }) => {
    const world = new RunWorld();
    const spec = { task: 'add', timeLimit: '30s' };
    const engine = await world.engine();
    let driver = await world.begin(engine, spec);
    const { id } = world.take();
    const report = async (event: object) => {
      const text = JSON.stringify({ ...event, id, task: 'add', worker: 'w@pod', retries: 0, beganAtMs: 1 });
      await world.results.store([{ id: encodeTaskId({ ...decodeTaskId(id)!, kind: 'Record' }), text }]);
      await world.clock.advance(100);
    };
    const state = () => slotStateAt(driver.run.view.state.slots, 0);
    await report({ attempt: 'Begun' });
    expect(state()).toBe('Running');

    if (how === 'misses') engine.close();
    await report({ attempt: 'Requeued', ...fields });
    if (how === 'misses') driver = await world.begin(await world.engine(), spec);
    await world.clock.advance(120_000);
    expect(state()).toBe('Retrying');

    await report({ attempt: 'Begun' });
    await world.clock.advance(120_000);
    expect(state()).toBe('Failed');
  },
);
