import { expect, test } from 'vitest';
import { settle } from '../support/fixtures/manual-clock.ts';
import { ApartWorld } from './separate-broker-world.ts';

test('a leader that has lost contact with the API server does not duplicate the task messages that its successor sends', async () => {
  const world = new ApartWorld();
  world.broker = 'Takes';
  const { broker } = world.ports();
  // What one of them is about to send the other finds in the outbox.
  const distant: typeof broker = {
    ...broker,
    publish: async (entries) => {
      await settle(5);
      await broker.publish(entries);
      await settle(5);
    },
  };
  const spec = { chain: Array.from({ length: 20 }, () => ({ task: 'a' })) };
  for (const isCertain of [false, true]) {
    await world.begin(await world.engine({ broker: distant, isLeading: () => isCertain }), spec);
  }
  await world.workAll();
  expect(world.calls).toHaveLength(20);
});
