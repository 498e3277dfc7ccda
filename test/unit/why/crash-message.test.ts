import { expect, test } from 'vitest';
import { crashMessageOf } from '#core/reports/why/pools/crash-message.ts';

const frames = '  File "/app/click/core.py", line 9, in main\n    rv = self.invoke(ctx)\n         ^^^^^^^^^^^^^^^^\n';

test.each([
  { why: 'a traceback whose start is cut off', output: `voke(ctx)\n${frames}KeyError: 'DB'\n`, want: "KeyError: 'DB'" },
  {
    why: 'the last of several tracebacks',
    output: `${frames}OSError: first\n\nDuring handling:\n\nTraceback (most recent call last):\n${frames}ValueError: second`,
    want: 'ValueError: second',
  },
  {
    why: 'an exception of two lines',
    output: `${frames}OperationalError: refused\n\tIs it up?`,
    want: 'OperationalError: refused Is it up?',
  },
  {
    why: 'a log without a traceback',
    output: 'starting\nDATABASE_URL: unbound variable\n\n',
    want: 'DATABASE_URL: unbound variable',
  },
  { why: 'the sentence of the launcher', output: 'WorkerStalled: it hangs', want: 'WorkerStalled: it hangs' },
])("the cause of a crash is extracted from a container's last output: $why", ({ output, want }) => {
  expect(crashMessageOf(output)).toBe(want);
});
