import { expect, test } from 'vitest';
import { deleteStaleValues } from '#operator/maintenance/delete-stale-values.ts';
import { benchOf } from '../../support/job-bench.ts';

test('large values are looked for although Workflows are deleted all the time', async () => {
  let [looks, onDeleted]: [number, () => void] = [0, () => undefined];
  const connection = {
    ref: { namespace: 'ml', name: 'arpeggio' },
    settings: { resultKeyPrefix: '', values: { url: 's3://results', tls: false, host: 'store', port: 9000 } },
    results: { smembers: () => Promise.resolve(((looks += 1), [])) },
  };
  const workflows = {
    list: () => [],
    subscribe: (listener: (change: object) => void) => {
      onDeleted = () => listener({ key: 'ml/gone', object: undefined });
      return () => undefined;
    },
  };
  const objectless = { without: (uids: string[]) => uids };
  const bench = benchOf({ deleteStaleValues }, { reflectors: { workflows }, objectless, config: {} });
  bench.open(connection);
  for (let seconds = 0; seconds < 60; seconds += 0.5) {
    onDeleted();
    await bench.clock.turn(500);
  }
  bench.end();
  // Each look may list all Workflows of the cluster.
  expect(looks).toBeGreaterThanOrEqual(10);
  expect(looks).toBeLessThanOrEqual(12);
});
