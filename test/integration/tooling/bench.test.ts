import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { ROOT } from '../../../scripts/command.ts';
import { findProgram } from '../../../tools/cluster/command.ts';
import { startBoundProcess } from '../../support/processes/bound-process.ts';

interface Report {
  readonly missingPeers: Readonly<Record<string, string>>;
  readonly failures: readonly string[];
  readonly figures: readonly {
    readonly row: string;
    readonly key: string;
    /** JSON has null for a number that is not finite. */
    readonly ours: number | null;
    readonly peers: Readonly<Record<string, number | null>>;
    readonly ratioTarget?: { readonly times: number; readonly of: readonly string[] };
  }[];
}

const folder = mkdtempSync(join(tmpdir(), 'arpeggio-bench-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

async function bench(words: readonly string[], env: Readonly<Record<string, string>> = {}) {
  const command = startBoundProcess([process.execPath, 'tools/bench/main.ts', ...words], { cwd: ROOT, env });
  const said = { stdout: '', stderr: '' };
  for (const stream of ['stdout', 'stderr'] as const)
    command.child[stream]?.on('data', (chunk: Buffer) => (said[stream] += chunk.toString()));
  const [code] = (await once(command.child, 'close')) as [number | null];
  return { code, ...said };
}

const reportIn = (file: string): Report => JSON.parse(readFileSync(join(folder, file), 'utf8')) as Report;

it(
  'every benchmark scenario finishes at a tiny size, for Arpeggio and for the task queues that it is compared with',
  { timeout: 3_600_000 },
  async () => {
    const words = ['--scale', '--size', '0.002', '--rounds', '1', '--deadline', '600'];
    const { code, stdout, stderr } = await bench([...words, '--json', join(folder, 'all.json')]);
    // The failed rows come first, because a long message is cut.
    expect(code, [...(stdout.match(/^FAILED: .*/gm) ?? []), stderr, stdout].join('\n')).toBe(0);
    expect(stdout).toMatch(/, Kubernetes 1\.\d+\.\d+, /);

    const { figures, missingPeers } = reportIn('all.json');
    const ids = (await bench(['--list'])).stdout.trim().split('\n');
    // The replay runs only when it is named, and `test/unit/tools/scaling-replay.test.ts` covers it.
    expect([...new Set(figures.map(({ row }) => row)), 'scaling']).toEqual(ids);
    expect(figures.filter(({ ours, peers }) => ![ours, ...Object.values(peers)].every(Number.isFinite))).toEqual([]);

    const mayBeMissing = findProgram('go') === undefined ? ['asynq'] : [];
    expect(Object.entries(missingPeers).filter(([name]) => !mayBeMissing.includes(name))).toEqual([]);
    for (const [name, why] of Object.entries(missingPeers))
      expect(stdout).toContain(`${name} could not be installed: ${why}`);
    for (const { row, key, peers, ratioTarget } of figures)
      for (const name of ratioTarget?.of.filter((each) => !(each in missingPeers)) ?? [])
        expect(peers[name], `${name} in ${row}.${key}`).toBeGreaterThan(0);
  },
);

it('the benchmark command fails if its scenarios cannot finish, and its table still lists the requested measurements', async () => {
  // No Redis can start without a folder for temporary files.
  const words = ['--headline', '--no-peer', '--json', join(folder, 'failed.json')];
  const { code, stdout } = await bench(words, { TMPDIR: join(folder, 'missing') });
  expect(code).toBe(1);
  expect(stdout).toMatch(/^\| plain tasks through one worker.*\| +\? \/s \|/m);
  expect(stdout).toMatch(/^FAILED: row throughput: .*ENOENT/m);

  const { figures, failures } = reportIn('failed.json');
  expect(failures).toHaveLength(13);
  expect(figures.map(({ row, key, ratioTarget }) => `${row}.${key} ${ratioTarget?.times ?? 0}`)).toEqual([
    ...['fan-out.sent10000 1.5', 'fan-out.map10000 4'],
    ...['throughput.worker 1.5', 'throughput.threads 2', 'throughput.operator 1.2'],
    ...['rabbitmq.sentStepTypeScript 0.95', 'rabbitmq.sentStepPython 0.95'],
    ...['rabbitmq.plainPool 0.95', 'rabbitmq.plainCpu 0.95'],
    ...['celery-pool.plainCpu 1.5', 'async-tasks.rate 1', 'async-tasks.memory 1'],
    ...['batched-calls.label 3', 'batched-calls.vector 1.5'],
    ...['batched-calls.labelOfNode 3', 'batched-calls.vectorOfNode 1.5'],
    ...['batched-calls.labelWithSentry 1', 'batching.rate 1'],
    ...['small-canvases.all 1.3', 'small-chains.all 1.2', 'small-chains.failing 1'],
    ...['redis-memory.chain 0.8', 'redis-memory.map 0.8'],
    ...['many.all5000 0.4', 'pipeline.itemsTypeScript 1', 'pipeline.itemsCelery 1'],
    ...['behind.objectless 0.8', 'behind.defaults 0.8', 'behind.withoutPool 0.8'],
  ]);
});
