import { expect, test } from 'vitest';
import { ChurnMap } from '#core/base/churn-map.ts';

test('`ChurnMap` keeps its entries and their order while thousands of other entries are added and deleted', () => {
  const map = new ChurnMap<number, string>();
  for (let n = 0; n < 3_000; n += 1) {
    map.set(n, `of ${n}`);
    if (n % 1_000 !== 0) map.delete(n);
  }
  expect([...map.values()]).toEqual(['of 0', 'of 1000', 'of 2000']);
  expect([map.delete(1), map.delete(0), map.size]).toEqual([false, true, 2]);
});
