import { describe, expect, test } from 'vitest';
import { RunsMemory } from '#operator/engine/memory/runs-memory.ts';
import { settle } from '../support/fixtures/manual-clock.ts';
import { RunWorld } from './run-world.ts';

const uid = 'aaaaaaaa-bbbb-4000-8000-00000000000';

/** The next write to the store waits until the test says what becomes of it. */
function holdNextWrite({ store }: RunWorld) {
  const advance = store.advance.bind(store);
  const { promise, resolve, reject } = Promise.withResolvers<undefined>();
  store.advance = async (...asked) => {
    store.advance = advance;
    await promise;
    return advance(...asked);
  };
  return { arrive: () => resolve(undefined), break: () => reject(new Error('Connection is closed.')) };
}

describe('when a Redis connection is closed while the operator is processing a run', () => {
  test('the operator releases the memory that it had reserved for the task results already received', async () => {
    const world = new RunWorld();
    const memory = new RunsMemory({ seen: 1_000 });
    for (let time = 0; time < 3; time += 1) {
      const engine = await world.engine({ memory });
      await world.begin(engine, { task: 'a' }, `${uid}${time}`);
      const write = holdNextWrite(world);
      await world.succeed(world.take(), 'done');
      engine.close();
      write.break();
      await settle();
    }
    // The next engine that hears anything has all of it.
    memory.seen.change(1);
    expect(memory.seen.limitPerEngine).toBe(1_000);
  });

  test('the operator releases the memory that it had reserved for the task results still to be fetched', async () => {
    const world = new RunWorld();
    const memory = new RunsMemory({ held: { run: 0, namespace: 0, all: 0 } });
    const engine = await world.engine({ memory });
    await world.begin(engine, { chain: [{ group: [{ task: 'a' }, { task: 'b' }, { task: 'c' }] }, { task: 'd' }] });
    const large = 'x'.repeat(900 * 1024);
    for (let i = 0; i < 2; i += 1) await world.succeed(world.take(), large);
    const write = holdNextWrite(world);
    await world.succeed(world.take(), large);
    engine.close();
    write.arrive();
    await settle();
    expect(memory.work.taken).toBe(0);
    expect(memory.held.length).toBe(0);
  });
});
