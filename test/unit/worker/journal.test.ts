import { mkdtempSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { journalEnd, journalLine, openJournal, readJournal } from '#worker/logs/journal.ts';

const attempt = (id: string) => ({ id, task: 'talk', retries: 0, beganAtMs: 1 });

test("a worker's fixed-size log file still has the last lines of unfinished tasks, whole and in order, after it has wrapped around", () => {
  const folder = mkdtempSync(join(tmpdir(), 'arpeggio-journal-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const path = join(folder, 'journal');
  openJournal(path);
  const lines = Array.from({ length: 1_500 }, (_, at) => `${'é'.repeat(500)} ["a",1] ${at}\n`);
  for (const [at, line] of lines.entries()) journalLine(attempt('long'), line, at === 0);
  journalLine(attempt('done'), 'over\n', true);
  journalEnd(attempt('done'));
  journalLine(attempt('short'), 'last\n', true);
  const [long, short, ...others] = readJournal(path).toSorted((one, other) => one.id.localeCompare(other.id));
  expect([short, others]).toEqual([{ ...attempt('short'), hasStart: true, text: 'last\n' }, []]);
  expect(long?.hasStart).toBe(false);
  expect(long?.text.endsWith(lines.slice(-900).join(''))).toBe(true);
  expect(statSync(path).size).toBe(2 ** 20);
});
