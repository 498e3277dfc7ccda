import { execFileSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { heapOptionsFor } from '#io/process/heap-limit.ts';

const mib = 2 ** 20;

test.for([
  [0, 4_144],
  [512, 304],
  [1_024, 560],
] as const)("with a memory limit of %i MiB, Node's heap limit of %i MiB is unchanged", ([memory, heap]) => {
  expect(heapOptionsFor(memory * mib, heap * mib)).toEqual([]);
});

test.for([
  { why: 'follows a limit of 256 MiB', options: '', heap: 165 },
  { why: "keeps an administrator's size", options: '--max-old-space-size=200', heap: 248 },
])('the heap of a program $why', ({ options, heap }) => {
  const code = `require('#io/process/heap-limit.ts').fitHeapToContainer(); v8.getHeapStatistics().heap_size_limit`;
  const env = { ARPEGGIO_MEMORY_BYTES: String(256 * mib), NODE_OPTIONS: options };
  const output = execFileSync(process.execPath, ['--max-semi-space-size=16', '-p', code], { env, encoding: 'utf8' });
  expect(Number(output) / mib).toBe(heap);
});
