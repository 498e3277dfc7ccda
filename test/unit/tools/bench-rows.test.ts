import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setImmediate as tick } from 'node:timers/promises';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { checkOutBaseline } from '../../../tools/bench/baseline.ts';
import type { Bench } from '../../../tools/bench/bench.ts';
import { measureRow } from '../../../tools/bench/measure-row.ts';
import { parseOptions } from '../../../tools/bench/options.ts';
import { installPeers } from '../../../tools/bench/peers.ts';
import type { Figure, PeerName, Row } from '../../../tools/bench/row.ts';
import { fanOutRow } from '../../../tools/bench/rows/fan-out.ts';
import { figureJson, formatTable } from '../../../tools/bench/table.ts';
import { runInterleaved, type Side } from '../../../tools/bench/rounds.ts';

const ratioTarget = { times: 1.5, of: ['asynq', 'BullMQ'] } as const;
const rate: Figure = { key: 'rate', what: 'tasks', unit: '/s', better: 'Higher', ratioTarget };
const gives = (value: number) => () => Promise.resolve({ rate: value });

describe('the systems that a benchmark compares', () => {
  const rules = { rounds: 3, settle: () => tick(), onRound: () => undefined };
  const side = (name: string, samples: number[], log: string[], most?: number): Side => {
    const work = async (what: string): Promise<void> => {
      log.push(`${name}${what}(`);
      await tick();
      log.push(') ');
    };
    const measure: Side['measure'] = async (measureRounds) => {
      await work('+');
      const medians = await measureRounds(() => work('').then(() => ({ ms: samples.shift() ?? Number.NaN })), most);
      return work('-').then(() => medians);
    };
    return { name, measure };
  };

  it('run alternately, never at the same time, and report the median of their rounds', async () => {
    const log: string[] = [];
    const sides = [side('a', [9, 1, 4], log), side('b', [1, 2], log, 2), side('c', [1, Number.NaN, 3], log)];
    expect(await runInterleaved(sides, rules)).toMatchObject([4, 1.5, Number.NaN].map((ms) => ({ value: { ms } })));
    expect(log.join('').trim()).toBe('a+() b+() c+() a() b() c() a() b() b-() c() a() a-() c() c-()');
  });

  it('continue when one of them fails in a round', async () => {
    const failing: Side = {
      name: 'a',
      measure: (measureRounds) => measureRounds(() => Promise.reject(new Error('gone'))),
    };
    const results = await runInterleaved([failing, side('b', [1, 2, 3], [])], rules);
    expect(results).toMatchObject([{ status: 'rejected' }, { value: { ms: 2 } }]);
  });
});

describe('a benchmark scenario', () => {
  const nothing = (): Promise<never> => Promise.resolve(undefined as never);
  const stage = { bench: nothing, baseline: nothing, peer: nothing, settle: nothing };
  const peers: readonly PeerName[] = ['asynq', 'BullMQ'];
  const fine: Row = { id: 'r', figures: () => [rate], ours: gives(1), peers: { asynq: gives(9), BullMQ: gives(6) } };

  it.each<readonly [string, Partial<Row>, readonly string[]]>([
    ['does not fail when it misses its target', {}, []],
    ['fails when it throws', { ours: () => Promise.reject(new Error('gone')) }, ['Arpeggio: gone']],
    ['fails when a figure is NaN', { ours: gives(Number.NaN) }, ['Arpeggio: the figure rate is NaN']],
    ['fails when a figure is left out', { ours: () => Promise.resolve({}) }, ['Arpeggio: the figure rate is NaN']],
    [
      'fails when a peer has no finite figure',
      { peers: { asynq: gives(Infinity), BullMQ: () => Promise.resolve({}) } },
      ['asynq: the figure rate is Infinity', 'BullMQ: the figure rate is NaN'],
    ],
    [
      'fails when it hangs',
      { ours: () => new Promise(() => undefined) },
      ['it did not finish within 0.01 s (--deadline)'],
    ],
  ])('fails only if it cannot produce valid measurements: it %s', async (_name, change, expected) => {
    const quiet = vi.spyOn(console, 'error').mockReturnValue();
    onTestFinished(() => quiet.mockRestore());
    // These sides wait for no timer, so only the one that hangs can reach the deadline.
    const { options } = parseOptions(['--deadline', '0.01']);
    const { failures } = await measureRow({ row: { ...fine, ...change }, isWhole: true, peers }, stage, options);
    expect(failures).toEqual(expected);
  });

  it('also runs on the commit given with `--against`, and shows the ratio between the two', async () => {
    const other = {} as Bench;
    const row: Row = { ...fine, ours: (bench) => Promise.resolve({ rate: bench === other ? 8 : 10 }) };
    const withBaseline = { ...stage, baseline: () => Promise.resolve(other) };
    const { measured } = await measureRow({ row, isWhole: true, peers: [] }, withBaseline, parseOptions([]).options);
    const table = formatTable(measured, 'v1').replaceAll(/ +/g, ' ');
    expect(table).toContain('| what | Arpeggio | v1 | ratio to v1 | ratio |');
    expect(table).toContain('| tasks | 10 /s | 8 /s | 1.25× | – |');
    expect(measured.map(figureJson)).toMatchObject([{ ours: 10, baseline: 8, ratioToBaseline: 1.25 }]);
  });

  it('is not started if `--against` names no commit', () => {
    const { options } = parseOptions(['--against', 'no-such-commit']);
    expect(() => checkOutBaseline(options)).toThrow('--against is "no-such-commit"; it is a commit, tag or branch');
  });

  it('reports the same metric names with `--size 10`, and notes where a limit caps the size', () => {
    const figuresAt = (size: string) => fanOutRow.figures(parseOptions(['--size', size, '--full']).options);
    expect(figuresAt('10').map(({ key }) => key)).toEqual(figuresAt('1').map(({ key }) => key));
    expect(
      figuresAt('10').map(({ what, note }) => `${what.split(' no-ops')[0] ?? ''} ${note?.split(':')[0] ?? ''}`),
    ).toEqual([
      ...['group of 10,000 ', 'group of 30,000 the size is capped'],
      ...['chord of 10,000 ', 'chord of 30,000 the size is capped', 'chord of 30,000 the size is capped'],
      ...['map of 10,000 ', 'map of 100,000 '],
    ]);
  });
});

describe('a benchmark target that is a ratio to competing task queues', () => {
  const seconds: Figure = { ...rate, unit: 's', better: 'Lower' };
  it.each([
    [rate, 15, { Celery: 1, asynq: 10, BullMQ: 6 }, '| 15 /s | 1 /s | 10 /s | 6 /s | 1.5× | ≥ 1.5× | met |'],
    [rate, 14.98, { asynq: 10, BullMQ: 6 }, '| 15 /s | 10 /s | 6 /s | 1.49× | ≥ 1.5× | NOT MET |'],
    [rate, 14, { asynq: 10, BullMQ: 6 }, '| 14 /s | 10 /s | 6 /s | 1.4× | ≥ 1.5× | NOT MET |'],
    [seconds, 5, { asynq: 10, BullMQ: 6 }, '| 5 s | 10 s | 6 s | 1.2× | ≥ 1.5× | NOT MET |'],
    [seconds, 3, { asynq: 10, BullMQ: 6 }, '| 3 s | 10 s | 6 s | 2× | ≥ 1.5× | met |'],
    [rate, 12, { BullMQ: 6 }, '| 12 /s | 6 /s | 2× | ≥ 1.5× | not judged |'],
  ])(
    'is judged against the fastest competitor, and only if all competitors have run (case %#)',
    (figure, ours, peers, line) => {
      expect(formatTable([{ row: 'r', figure, ours, peers }]).replaceAll(/ +/g, ' ')).toContain(`| tasks ${line}`);
    },
  );

  it('shows the ratio to the competitor that the target names, even if another is faster', () => {
    const figure: Figure = { ...rate, ratioTarget: { times: 1, of: ['Celery'] } };
    const table = formatTable([{ row: 'r', figure, ours: 40, peers: { Celery: 20, taskiq: 80 } }]);
    expect(table.replaceAll(/ +/g, ' ')).toContain('| 40 /s | 20 /s | 80 /s | 2× | ≥ 1× Celery | met |');
  });

  it("is written to JSON with Celery's value in the field `peer` and the ratio to Celery in `ratio`", () => {
    const json = figureJson({ row: 'r', figure: rate, ours: 20, peers: { Celery: 2, asynq: 10, BullMQ: 6 } });
    expect(json).toMatchObject({ ours: 20, peer: 2, ratio: 10, ratioToFastest: 2, target: 15, met: true });
  });
});

it('the benchmark reports a competing task queue that cannot be installed, with the reason', async () => {
  const empty = mkdtempSync(join(tmpdir(), 'arpeggio-peers-'));
  onTestFinished(() => {
    vi.unstubAllEnvs();
    rmSync(empty, { recursive: true });
  });
  vi.stubEnv('XDG_CACHE_HOME', empty);
  vi.stubEnv('PATH', empty);
  expect(await installPeers(['asynq'])).toEqual({ asynq: 'go is not on the PATH; install it from https://go.dev/dl' });
});
