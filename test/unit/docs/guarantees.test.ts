import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { apiRecoveryMs, recoveryMs } from '../../../tools/simulation/oracle/aftermath.ts';
import { allowanceNames } from '../../../tools/simulation/oracle/allowances.ts';
import { invariantNames } from '../../../tools/simulation/oracle/invariants.ts';
import { silenceNoticedMs } from '../../../tools/simulation/servers/watch-stream.ts';

const root = new URL('../../../', import.meta.url);
const read = (path: string): string => readFileSync(new URL(path, root), 'utf8');

test("the docs of the fault simulator list exactly those exceptions to Arpeggio's guarantees that the simulator tolerates", () => {
  const page = read('tools/simulation/allowances.md');
  const entries = page.split('\n').filter((line) => line.startsWith('- '));
  expect(entries.map((line) => /^- `(\w+)`: \S/.exec(line)?.[1] ?? line)).toEqual(allowanceNames);
});

test('each exception to a guarantee that the fault simulator declares is used by at least one of its checks', () => {
  const files = readdirSync(new URL('tools/simulation/oracle', root), { recursive: true, encoding: 'utf8' }).filter(
    (name) => name.endsWith('.ts') && name !== 'allowances.ts',
  );
  const checkers = files.map((name) => read(`tools/simulation/oracle/${name}`)).join('\n');
  expect(allowanceNames.filter((name) => !new RegExp(`${name}:\\s`).test(checkers))).toEqual([]);
});

test('the docs of the fault simulator list exactly the invariants that the simulator checks', () => {
  const documented = [...read('docs/contribute/simulation.md').matchAll(/^\| (P\d+) \|/gm)].map(([, name]) => name);
  expect(documented).toEqual(invariantNames);
});

test('the docs page on guarantees states the same recovery times that the fault simulator enforces', () => {
  const documented = [...read('docs/look-up/guarantees.md').matchAll(/^\| [^|]+ \| (\d+) s\b/gm)].map(
    ([, seconds]) => Number(seconds) * 1_000,
  );
  expect(documented).toEqual([apiRecoveryMs, silenceNoticedMs + recoveryMs, recoveryMs]);
});
