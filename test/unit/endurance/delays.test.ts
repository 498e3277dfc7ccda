import { describe, expect, test } from 'vitest';
import { parseWorkflowSpec } from '#core/resources/validation/parse-workflow-spec.ts';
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

describe.each(['Client', 'Workflow'] as const)('in a chain of a %s', (sender) => {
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

  test('a countdown may not begin a millisecond early', () => {
    expect(faultsOf({ countdownMs: 500 }, [ran('a', 600), ran('b', 700)])).toEqual([]);
    expect(faultsOf({ countdownMs: 500 }, [ran('a', 599), ran('b', 700)])).toEqual(['a began before 600']);
  });

  test('a retry waits for its countdown, and the next step for the retry', () => {
    expect(faultsOf(retry, [ran('a', 200), ran('a~1', 710), ran('b', 720)])).toEqual([]);
    expect(faultsOf(retry, [ran('a', 200), ran('a~1', 709), ran('b', 720)])).toEqual(['a~1 began before 710']);
    expect(faultsOf(retry, [ran('a', 200), ran('b', 300), ran('a~1', 710)])).toEqual(['b began before 720']);
  });

  test('no message with a countdown may be lost', () => {
    expect(faultsOf({ countdownMs: 500 }, [])).toContain('a is lost');
    expect(faultsOf(retry, [ran('a', 200)])).toContain('a~1 is lost');
  });

  test('a retry runs twice only after a death', () => {
    const rest = [ran('a~1', 800, 'q.1'), ran('a~1', 900, 'q.1'), ran('b', 950)];
    expect(faultsOf(retry, [ran('a', 200), ...rest])).toEqual(['a~1 was called again without a reason']);
    const deaths = new Map([['p.1', 220]]);
    expect(faultsOf(retry, [ran('a', 200), ran('a', 250, 'q.1'), ...rest], { deaths })).toEqual([]);
  });

  test('the next step waits for the whole replacement', () => {
    const lines = [ran('a', 200), ran('y', 300), ran('x', 400)];
    expect(faultsOf(group, [...lines, ran('b', 500)])).toEqual([]);
    expect(faultsOf(group, [...lines, ran('b', 350)])).toEqual(['b began before 410']);
    expect(faultsOf(chain, [...lines, ran('b', 500)])).toEqual(['y began before 410']);
  });

  test('a step may not run again while its replacement lasts', () => {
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
])('a pool that $why has $returns returns from zero', ({ sizes, returns }) => {
  const seen = sizes.split(' ').map(([wanted, running]) => ({ wanted: Number(wanted), running: Number(running) }));
  expect(returnsFromZero(seen)).toBe(returns);
});

test('both senders have every kind of delay, in valid Workflows and with keys of their own', () => {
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

test('a replaced step has the result of its replacement', () => {
  const steps = (['group', 'chain'] as const).map((kind) =>
    stepOf('a', { replacement: { kind, steps: [stepOf('x'), stepOf('y')] } }),
  );
  expect(resultOf({ kind: 'group', steps })).toEqual([['x', 'y'], 'y']);
});
