import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { arpeggio } from './bundled-cli.ts';

const folder = mkdtempSync(join(tmpdir(), 'arpeggio-pulled-'));
afterAll(() => rmSync(folder, { recursive: true }));

const tasks = `
export const load = () => { throw new Error('the cluster has done that'); };
export const square = (x) => { if (x !== 3) throw new Error('the cluster has done that'); return x * x; };
export const sum = (values) => values.reduce((a, b) => a + b, 0);
`;

function fileOf(name: string, text: string): string {
  const path = join(folder, name);
  writeFileSync(path, text);
  return path;
}

test('a run downloaded from a cluster continues locally, and keeps the results of the steps that succeeded', async () => {
  const spec = { chain: [{ task: 'load', countdown: '24h' }, { map: { task: 'square' } }, { task: 'sum' }] };
  const workflow = { apiVersion: 'arpeggio.dev/v1alpha1', kind: 'Workflow', metadata: { name: 'nightly' }, spec };
  const results = [
    { step: 1, member: 0, path: 'spec.chain[0]', task: 'load', result: [1, 2, 3] },
    { step: 3, member: 0, path: 'spec.chain[1].map', task: 'square', result: 100 },
    { step: 3, member: 1, path: 'spec.chain[1].map', task: 'square', result: 200 },
  ];
  const module = fileOf('tasks.mjs', tasks);
  const pulled = fileOf('nightly.run.json', JSON.stringify({ workflow, results }));
  expect(await arpeggio('run', '--from', pulled, '--tasks', module)).toMatchObject({ code: 0, out: '309\n' });
});

test('a file that is not a run downloaded from a cluster cannot be continued locally, and the error says how to download one', async () => {
  const { code, err } = await arpeggio('run', '--from', fileOf('other.json', '{}'), '--tasks', 'none');
  expect([code, err]).toEqual([
    2,
    expect.stringContaining('--from expects a file written by kubectl arpeggio pull NAME') as string,
  ]);
});
