import { expect, test } from 'vitest';
import { nullText } from '#core/base/json-text.ts';
import { decodeTaskId, encodeTaskId } from '#core/base/task-id.ts';
import { encodeResultMeta } from '#core/celery/results/result-meta.ts';
import { slotStateAt } from '#core/runs/workflow/state/slots.ts';
import { RunWorld } from './run-world.ts';

test.each([
  { holder: 'nobody runs it', note: undefined, ends: 'Retrying' },
  { holder: 'its worker says that it rests', note: 'Retrying', ends: 'Retrying' },
  { holder: 'a worker runs it again', note: 'Begun', ends: 'Running' },
])(
  "after missing a task's RETRY event, the operator still shows the task as $ends if $holder",
  async ({ note, ends }) => {
    const world = new RunWorld();
    const before = await world.engine();
    await world.begin(before, { task: 'add' });
    const { id } = world.take();
    const stored = (status: string) => ({
      id,
      text: encodeResultMeta({ id, status, resultText: nullText, dateDone: null }),
    });
    await world.results.store([stored('STARTED')]);
    await world.clock.advance(100);
    before.close();
    await world.results.store([stored('RETRY')]);
    const text = JSON.stringify({ attempt: note, id, task: 'add', worker: 'w@pod', retries: 0, beganAtMs: 1 });
    if (note !== undefined)
      await world.results.store([{ id: encodeTaskId({ ...decodeTaskId(id)!, kind: 'Record' }), text }]);
    const driver = await world.begin(await world.engine(), { task: 'add' });
    await world.clock.advance(12_000);
    expect(slotStateAt(driver.run.view.state.slots, 0)).toBe(ends);
  },
);
