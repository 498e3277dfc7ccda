import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { apiRecoveryMs, recoveryMs } from '../../../tools/simulation/oracle/aftermath.ts';
import { allowanceNames } from '../../../tools/simulation/oracle/allowances.ts';
import { invariantNames } from '../../../tools/simulation/oracle/invariants.ts';
import { silenceNoticedMs } from '../../../tools/simulation/servers/watch-stream.ts';

const root = new URL('../../../', import.meta.url);
const read = (path: string): string => readFileSync(new URL(path, root), 'utf8');

test('the page of allowances has a sentence for each allowance of the judges, and for no other', () => {
  const page = read('docs/contribute/allowances.md');
  const entries = page.split('\n').filter((line) => line.startsWith('- '));
  expect(entries.map((line) => /^- `(\w+)`: \S/.exec(line)?.[1] ?? line)).toEqual(allowanceNames);
});

test('each allowance is granted by some judge', () => {
  const files = readdirSync(new URL('tools/simulation/oracle', root)).filter((name) => name !== 'allowances.ts');
  const judges = files.map((name) => read(`tools/simulation/oracle/${name}`)).join('\n');
  expect(allowanceNames.filter((name) => !judges.includes(`${name}: `))).toEqual([]);
});

test('the page of the simulation lists the promises that have a recorded share, and no others', () => {
  const told = [...read('docs/contribute/simulation.md').matchAll(/^\| (P\d+) \|/gm)].map(([, name]) => name);
  expect(told).toEqual(invariantNames);
});

test('the page of guarantees says for how long the judges let a failure count', () => {
  const told = [...read('docs/look-up/guarantees.md').matchAll(/^\| [^|]+ \| (\d+) s\b/gm)].map(
    ([, seconds]) => Number(seconds) * 1_000,
  );
  expect(told).toEqual([apiRecoveryMs, silenceNoticedMs + recoveryMs, recoveryMs]);
});
