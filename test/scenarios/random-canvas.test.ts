import { describe, expect, test } from 'vitest';
import { rootIdOf } from '#core/runs/workflow/publish/message.ts';
import type { RunPorts } from '#operator/engine/ports/run-ports.ts';
import { RunsMemory } from '#operator/engine/memory/runs-memory.ts';
import { lengthsOnlyStore } from '../../tools/simulation/world-config/lengths-only-store.ts';
import { ReferenceCanvas, type Written } from './reference-canvas.ts';
import { RandomCanvas } from './random-spec.ts';
import { RunWorld, type Taken } from './run-world.ts';

const canvases = 400;

/** As the reference has them: an errback with what failed in place of request, exception and traceback. */
function shownCall([task, args]: readonly [string, readonly unknown[]]): string {
  if (task !== 'told') return JSON.stringify([task, args]);
  const [first, ...more] = args;
  if (Array.isArray(first)) return JSON.stringify([task, args]);
  const { task: failed, args: called } = first as { task: string; args: unknown[] };
  return JSON.stringify([task, [[failed, called], ...more.slice(2)]]);
}

async function answer(world: RunWorld, taken: Taken): Promise<void> {
  if (taken.task === 'boom') await world.fail(taken);
  else await world.succeed(taken, taken.task === 'seven' ? 7 : taken.args);
}

interface Ran {
  readonly root: string;
  readonly value: unknown;
  readonly calls: readonly string[];
}

const nothing = { run: 0, namespace: 0, all: 0 };

/** Work is done in any order, now and then under another operator; one that holds nothing fetches each text that it needs. */
async function ran(spec: Written, random: RandomCanvas, holds: 'All' | 'Nothing'): Promise<Ran> {
  const world = new RunWorld();
  const ports = (): Partial<RunPorts> =>
    holds === 'All' ? {} : { store: lengthsOnlyStore(world.store), memory: new RunsMemory({ held: nothing }) };
  let engine = await world.engine(ports());
  let driver = await world.begin(engine, spec);
  for (let most = 0; world.waiting.length > 0 && most < 3_000; most += 1) {
    const [chosen] = world.waiting.splice(random.below(world.waiting.length), 1);
    world.waiting.unshift(chosen ?? '');
    await answer(world, world.take());
    if (random.chance(0.05)) {
      engine.close();
      engine = await world.engine(ports());
      driver = await world.begin(engine, spec);
    }
  }
  const { evaluation } = driver.run.view;
  expect(evaluation.stage).toBe('Ended');
  const [text] = await world.results.read([rootIdOf(driver.run.identity)]);
  const stored = JSON.parse(text ?? '{}') as { result: unknown };
  return { root: evaluation.states[0] ?? '', value: stored.result, calls: world.called.map(shownCall).sort() };
}

describe('a randomly generated canvas', () => {
  test.each(Array.from({ length: canvases / 20 }, (_, seed) => ({ seed })))(
    'makes exactly the calls that the manual describes, and returns the expected result (seed $seed)',
    async ({ seed }) => {
      for (let i = 0; i < 20; i += 1) {
        const random = new RandomCanvas(seed * 1_000 + i);
        const spec = random.root();
        const reference = new ReferenceCanvas();
        const want = reference.run(spec);
        const got = await ran(spec, random, i % 2 === 0 ? 'All' : 'Nothing');
        const text = JSON.stringify(spec);
        expect([text, got.root]).toEqual([text, want.state]);
        if (want.state === 'Succeeded') expect([text, got.value]).toEqual([text, want.value]);
        expect([text, got.calls]).toEqual([text, reference.calls.map(shownCall).sort()]);
      }
    },
  );
});
