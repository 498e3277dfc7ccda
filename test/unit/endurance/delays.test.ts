import { describe, expect, test } from 'vitest';
import { parseWorkflowSpec } from '#core/runs/canvas/parse-workflow-spec.ts';
import { canvasesOf, resultOf, specOf, type Canvas, type Step } from '../../../tools/endurance/celery/canvases.ts';
import { wavesOf, withDelays } from '../../../tools/endurance/celery/delays.ts';
import { readCalls } from '../../../tools/endurance/celery/journal.ts';
import { checkCalls, type ObservedCalls } from '../../../tools/endurance/celery/check-calls.ts';
import { expectedCallsOf } from '../../../tools/endurance/celery/expected-calls.ts';
import { returnsFromZero } from '../../../tools/endurance/celery/returns-from-zero.ts';
import { SeededRandom } from '../../../tools/simulation/kernel/seeded-random.ts';

const stepOf = (key: string, more: Partial<Step> = {}): Step => ({
  task: 'work',
  key,
  queue: 'python',
  hold: 0,
  ...more,
});
const ran = (key: string, atMs: number, start = 'p.1') =>
  `began ${key} ${start} ${atMs}\nended ${key} ${start} ${atMs + 10}`;

describe.each(['Client', 'Workflow'] as const)("the endurance test's checker, for a chain sent by a %s", (sender) => {
  function faultsOf(first: Partial<Step>, lines: readonly string[], seen: Partial<ObservedCalls> = {}) {
    const canvas: Canvas = { name: 'c', sender, kind: 'chain', steps: [stepOf('a', first), stepOf('b')], afterMs: 0 };
    const { faults } = checkCalls({
      canvases: [canvas],
      calls: readCalls(lines.join('\n')),
      sent: new Map([['c', { fromMs: 100, toMs: 110 }]]),
      deaths: new Map(),
      outages: [],
      operatorDeaths: [],
      ...seen,
    });
    return faults.map((fault) => fault.split(':')[0]);
  }
  const retry = { retryAfterMs: [500] };
  const group = { replacement: { kind: 'group', steps: [stepOf('x'), stepOf('y')] } } as const;
  const chain = { replacement: { ...group.replacement, kind: 'chain' } } as const;

  test('reports a task that starts even a millisecond before its countdown ends', () => {
    expect(faultsOf({ countdownMs: 500 }, [ran('a', 600), ran('b', 700)])).toEqual([]);
    expect(faultsOf({ countdownMs: 500 }, [ran('a', 599), ran('b', 700)])).toEqual(['a began before 600']);
  });

  test('reports a retry that starts before its countdown ends, and a next step that starts before the retry ends', () => {
    expect(faultsOf(retry, [ran('a', 200), ran('a~1', 710), ran('b', 720)])).toEqual([]);
    expect(faultsOf(retry, [ran('a', 200), ran('a~1', 709), ran('b', 720)])).toEqual(['a~1 began before 710']);
    expect(faultsOf(retry, [ran('a', 200), ran('b', 300), ran('a~1', 710)])).toEqual(['b began before 720']);
  });

  test('reports a task with a countdown as lost if it never ran', () => {
    expect(faultsOf({ countdownMs: 500 }, [])).toContain('a is lost');
    expect(faultsOf(retry, [ran('a', 200)])).toContain('a~1 is lost');
  });

  test('accepts a retry that runs twice only if a worker died', () => {
    const rest = [ran('a~1', 800, 'q.1'), ran('a~1', 900, 'q.1'), ran('b', 950)];
    expect(faultsOf(retry, [ran('a', 200), ...rest])).toEqual(['a~1 was called again without a reason']);
    const deaths = new Map([['p.1', 220]]);
    expect(faultsOf(retry, [ran('a', 200), ran('a', 250, 'q.1'), ...rest], { deaths })).toEqual([]);
  });

  test('reports a step that starts too early, while tasks that the previous step started with `self.replace()` are still running', () => {
    const lines = [ran('a', 200), ran('y', 300), ran('x', 400)];
    expect(faultsOf(group, [...lines, ran('b', 500)])).toEqual([]);
    expect(faultsOf(group, [...lines, ran('b', 350)])).toEqual(['b began before 410']);
    expect(faultsOf(chain, [...lines, ran('b', 500)])).toEqual(['y began before 410']);
  });

  test('reports a task that runs again after it called `self.replace()`, while its replacement is still running', () => {
    const lines = [ran('a', 200), ran('x', 300), ran('a', 15_000), ran('y', 16_000), ran('b', 17_000)];
    expect(faultsOf(group, lines)).toEqual(['a was called again without a reason']);
  });
});

test.each([
  { why: 'only started', sizes: '00 10 11', returns: 0 },
  { why: 'stayed at zero', sizes: '00 11 01 00', returns: 0 },
  { why: 'never had a pod', sizes: '00 10 00', returns: 0 },
  { why: 'lost its pod by a fault', sizes: '11 10 11', returns: 0 },
  { why: 'kept a pod that was ending', sizes: '11 01 11', returns: 0 },
  { why: 'came back twice', sizes: '00 11 01 00 00 10 11 11 00 11', returns: 2 },
])(
  'the endurance test counts how often a pool scaled to zero and back up: the count is $returns for a pool that $why',
  ({ sizes, returns }) => {
    const seen = sizes.split(' ').map(([wanted, running]) => ({ wanted: Number(wanted), running: Number(running) }));
    expect(returnsFromZero(seen)).toBe(returns);
  },
);

test("the endurance test's load has every kind of delay, both in valid Workflows and in canvases from a Celery client", () => {
  const plain = canvasesOf({ tasks: 2_000, lengthMs: 1_000, queues: ['python', 'node'] }, new SeededRandom(1, 'load'));
  const loads = [withDelays(plain, new SeededRandom(1, 'delays')), wavesOf(100_000)];
  for (const canvases of loads) {
    const parts = canvases.flatMap(expectedCallsOf);
    const waiting = parts.filter(({ countdownMs }) => countdownMs > 0);
    expect(new Set(waiting.map(({ canvas, origin }) => `${canvas.sender} ${origin}`)).size).toBe(6);
    expect(new Set(parts.map(({ key }) => key)).size).toBe(parts.length);
    expect(canvases.filter((each) => !parseWorkflowSpec(specOf(each)).ok)).toEqual([]);
  }
});

test('the endurance test expects a task that replaces itself to have the result of its replacement', () => {
  const steps = (['group', 'chain'] as const).map((kind) =>
    stepOf('a', { replacement: { kind, steps: [stepOf('x'), stepOf('y')] } }),
  );
  expect(resultOf({ kind: 'group', steps })).toEqual([['x', 'y'], 'y']);
});
