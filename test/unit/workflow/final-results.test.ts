import { expect, test } from 'vitest';
import { selectResultsToKeep } from '#core/runs/workflow/retention/final-results.ts';

const mebibyte = 1024 * 1024;
const gibibyte = 1024 * mebibyte;
const redis = (used: number, limit: number) => ({ usedBytes: used * mebibyte, limitBytes: limit * mebibyte });

test.each([
  { why: 'up to 64 MiB', sizes: [15, 15, 15, 15, 15], memory: {}, kept: [4, 3, 2, 1] },
  { why: 'up to a tenth of maxmemory', sizes: [4, 4, 4], memory: redis(20, 100), kept: [2, 1] },
  { why: 'and no older one after the first that does not fit', sizes: [1, 6, 6], memory: redis(20, 100), kept: [2] },
  { why: 'apart from one that exceeds the bound alone', sizes: [1, 1, 11], memory: redis(20, 100), kept: [1, 0] },
  { why: 'until Redis is 90 % full', sizes: [3, 3, 3], memory: redis(92, 100), kept: [2, 1] },
  { why: 'but none in a full Redis', sizes: [3, 3, 3], memory: redis(100, 100), kept: [] },
  { why: 'with up to 10 GiB of large values', sizes: [1, 1, 1, 1], values: [0, 4, 4, 4], memory: {}, kept: [3, 2, 0] },
])('a namespace keeps its newest final results $why', ({ sizes, values, memory, kept }) => {
  const results = sizes.map((size, day) => ({
    day,
    finishedAt: `2026-01-0${day + 1}T00:00:00Z`,
    bytes: size * mebibyte,
    valueBytes: (values?.[day] ?? 0) * gibibyte,
    isKept: true,
  }));
  expect(selectResultsToKeep(results, memory).map(({ day }) => day)).toEqual(kept);
});
