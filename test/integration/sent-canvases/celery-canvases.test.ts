import { fileURLToPath } from 'node:url';
import { beforeAll, describe, expect, test } from 'vitest';
import { runWorkflow } from '#cli/testing/run-workflow.ts';
import { parseLosslessJson } from '#core/base/json-part.ts';
import { translateCanvas } from '#core/runs/from-celery/translate-canvas.ts';
import { runPython, type CeleryRelease } from '../../support/celery/celery.ts';
import type { Canvas } from '../../support/celery-canvas/canvas.ts';
import { differences } from '../../support/celery-canvas/difference.ts';
import { defectsIn } from '../../support/celery-canvas/native-defects.ts';
import { formatCanvas } from '../../support/celery-canvas/notation.ts';
import { randomCanvases } from '../../support/celery-canvas/random-canvas.ts';
import { referenceOutcome } from '../../support/celery-canvas/reference.ts';
import { redisFixture } from '../../support/redis/fixture.ts';

const app = fileURLToPath(new URL('../celery/canvases.py', import.meta.url));
const redis = redisFixture();

interface Described {
  readonly name: string;
  readonly canvas: unknown;
  readonly result: unknown;
}

/** The tasks of `canvases.py`. Named arguments arrive as the last one, in one object. */
const tasks = {
  add: (...numbers: readonly number[]) => numbers.reduce((sum, each) => sum + each, 0),
  square: (x: number) => x * x,
  total: (numbers: readonly number[]) => numbers.reduce((sum, each) => sum + each, 0),
  same: (...given: readonly unknown[]) => {
    const last = given.at(-1);
    const hasNames = typeof last === 'object' && last !== null && !Array.isArray(last);
    return hasNames ? [given.slice(0, -1), last] : [given, {}];
  },
};

function specOf(canvas: unknown): object {
  const translated = translateCanvas(JSON.stringify(canvas), { isForYaml: true });
  if (!translated.ok) throw new Error(translated.error);
  return translated.value.spec;
}

describe.each<CeleryRelease>(['5.7.0', '5.4.0', '5.2.7'])('a canvas of a Celery %s client', (release) => {
  let described: readonly Described[];
  beforeAll(async () => {
    const printed = await runPython(
      { release, app, connection: redis.connection() },
      'import canvases\ncanvases.print_all()',
    );
    described = printed.split('\n').map((line) => parseLosslessJson(line) as Described);
  });

  test('gives the same result when it runs as a Workflow as in plain Celery', async () => {
    expect(described.length).toBeGreaterThan(20);
    const results = await Promise.all(
      described.map(async ({ name, canvas }) => {
        const run = await runWorkflow(specOf(canvas), { tasks });
        return { name, state: run.state, result: run.result };
      }),
    );
    expect(results).toEqual(described.map(({ name, result }) => ({ name, state: 'Succeeded', result })));
  });

  test("with 10,000 tasks in a chord's header is converted to a single `map` step", async () => {
    const printed = await runPython(
      { release, app, connection: redis.connection() },
      'import canvases\ncanvases.wide(10_000)',
    );
    expect(printed.length).toBeGreaterThan(1_000_000);
    expect(specOf(parseLosslessJson(printed))).toEqual({
      chain: [{ map: { task: 'square', range: 10_000 } }, { task: 'total' }],
    });
  });
});

test('serializing a random canvas in a Celery client does not change what the canvas computes, apart from known Celery defects', async () => {
  const canvases = (await randomCanvases(11, 300)).filter((canvas) => defectsIn(canvas).length === 0);
  expect(canvases.length).toBeGreaterThan(100);
  const source = [
    'import json, sys, recording',
    'from kombu.utils.json import dumps',
    'for tree in json.load(sys.stdin): print(dumps(recording.built(tree)))',
  ].join('\n');
  const recording = fileURLToPath(new URL('../celery/recording.py', import.meta.url));
  const printed = await runPython(
    { app: recording, connection: redis.connection(), input: JSON.stringify(canvases) },
    source,
  );
  const sent = printed.split('\n').map((line) => specOf(parseLosslessJson(line)) as Canvas);
  const differing = canvases.flatMap((canvas, at) => {
    const found = differences(referenceOutcome(sent[at]!), referenceOutcome(canvas));
    return found.size === 0
      ? []
      : [`${formatCanvas(canvas)} was sent as ${formatCanvas(sent[at]!)}: ${[...found].join(', ')}`];
  });
  expect(differing).toEqual([]);
});
