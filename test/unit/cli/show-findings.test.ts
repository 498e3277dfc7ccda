import { expect, test } from 'vitest';
import { showFindings } from '#cli/check/show-findings.ts';
import type { Finding } from '#cli/manifest/finding.ts';
import type { Terminal } from '#cli/show/terminal.ts';

function shown(findings: readonly Finding[]): string {
  let text = '';
  const terminal = { err: (each: string) => (text += each), style: (_colour: string, each: string) => each };
  showFindings(findings, terminal as unknown as Terminal);
  return text;
}

const warning = (line: number, message: string): Finding => ({
  severity: 'warning',
  file: 'f.yaml',
  line,
  column: 1,
  message,
});

test('`arpeggio check` shows a few of many warnings that differ only in their values, and counts the rest', () => {
  const prices = Array.from({ length: 30_000 }, (_, n) => warning(n + 1, `would change ${n}.50 to ${n}.5; quote it`));
  const lines = shown([...prices, warning(40_000, 'is something else')])
    .trimEnd()
    .split('\n');
  expect(lines).toHaveLength(7);
  expect(lines[4]).toBe('f.yaml:5:1: warning: would change 4.50 to 4.5; quote it');
  expect(lines[5]).toBe('f.yaml:40000:1: warning: is something else');
  expect(lines[6]).toBe('warning: 29995 more similar to the one at f.yaml:5:1; arpeggio check -o json lists all');
});

test('`arpeggio check` prints no "more similar" line if all similar warnings are shown', () => {
  expect(
    shown([1, 2, 3, 4, 5].map((line) => warning(line, 'is odd')))
      .trimEnd()
      .split('\n'),
  ).toHaveLength(5);
});
