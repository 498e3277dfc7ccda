import { expect, test, vi } from 'vitest';
import type { LocalRun } from '../../../cli/local/local-run.ts';
import { reportRunOutcome, type RunReportOptions } from '../../../cli/local/run-report.ts';

test('`arpeggio run` prints a result that Python stored with ASCII escapes as readable JSON', async () => {
  const run = { status: () => ({}), resultText: () => Promise.resolve('["\\u6587\\u202e", 1.0]') };
  const out = vi.fn<(text: string) => void>();
  const options = { command: { isQuiet: true, output: 'json' }, terminal: { out }, cost: { statusCostOf: () => ({}) } };
  await reportRunOutcome(run as unknown as LocalRun, options as unknown as RunReportOptions);
  expect(out).toHaveBeenCalledExactlyOnceWith('["文\\u202e", 1.0]\n');
});
