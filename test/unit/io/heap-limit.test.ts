import { execFileSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { heapOptionsFor } from '#io/process/heap-limit.ts';

const mib = 2 ** 20;

test.for([
  [0, 4_144],
  [512, 304],
  [1_024, 560],
] as const)(
  "Node's heap limit is left unchanged if it already suits the container: memory limit %i MiB, heap limit %i MiB",
  ([memory, heap]) => {
    expect(heapOptionsFor(memory * mib, heap * mib)).toEqual([]);
  },
);

test.for([
  { why: 'follows a limit of 256 MiB', options: '', heap: 165 },
  { why: "keeps an administrator's size", options: '--max-old-space-size=200', heap: 248 },
])("Node's heap limit is fitted to the container unless NODE_OPTIONS sets it: it $why", ({ options, heap }) => {
  const code = `require('#io/process/heap-limit.ts').fitHeapToContainer(); v8.getHeapStatistics().heap_size_limit`;
  const env = { ARPEGGIO_MEMORY_BYTES: String(256 * mib), NODE_OPTIONS: options };
  const output = execFileSync(process.execPath, ['--max-semi-space-size=16', '-p', code], { env, encoding: 'utf8' });
  expect(Number(output) / mib).toBe(heap);
});
