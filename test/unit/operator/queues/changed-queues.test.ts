import { expect, test } from 'vitest';
import { changedQueues, type DepthReading } from '#operator/maintenance/depths/depth-reading.ts';

test.each([
  ['its time comes near: pods are needed', 10_200, 9_900, ['slow']],
  ['it is far away', 50_000, 49_000, []],
  ['it may begin at once', 3_000, 0, []],
])(
  'a rate-limited queue triggers a reconcile only when its next task is almost allowed to start: %s',
  (_what, before, after, changed) => {
    const reading = (nextInMs: number): DepthReading => ({
      waiting: new Map([['slow', 5]]),
      held: new Map(),
      taken: [],
      leases: [],
      rules: new Map([['slow', { text: '0 0 60000000', nextInMs }]]),
    });
    expect([...changedQueues(reading(before), reading(after))]).toEqual(changed);
  },
);

test('a queue that begins to reject messages triggers a reconcile, even if its length is unchanged', () => {
  const reading = (full: ReadonlySet<string>): DepthReading => {
    return { waiting: new Map([['mail', 5]]), held: new Map(), taken: [], leases: [], full };
  };
  expect([...changedQueues(reading(new Set()), reading(new Set(['mail'])))]).toEqual(['mail']);
});
