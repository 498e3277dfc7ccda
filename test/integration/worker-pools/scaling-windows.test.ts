// `autoscaling.windows`, with a real API server and the real clock.
import { afterAll, beforeAll, test } from 'vitest';
import { formatWhyOnOneLine } from '#core/reports/why/combine-explanations.ts';
import { whyPool } from '#core/reports/why/pools/why-pool.ts';
import type { RunningOperator } from '#operator/operator.ts';
import { startTestOperator } from '../../support/operator.ts';
import { type RunningRedis, startRedis } from '../../support/redis.ts';
import { borrowCluster, type BorrowedCluster } from '../../support/shared-clusters/borrow-cluster.ts';
import { openPoolLab, patiently } from './pool-lab.ts';

let cluster: BorrowedCluster;
let server: RunningRedis;
let operator: RunningOperator;

beforeAll(async () => {
  [cluster, server] = await Promise.all([borrowCluster(), startRedis()]);
  operator = await startTestOperator(cluster.chart);
});
afterAll(async () => {
  await operator.stop();
  await Promise.all([cluster.stop(), server.stop()]);
});

test('a pool starts pods from zero when a window opens, and reports an invalid window', async ({
  expect,
  onTestFinished,
}) => {
  const lab = await openPoolLab({ cluster, server }, { expect, onTestFinished }, { autoscaling: { maxReplicas: 3 } });
  const why = async () => formatWhyOnOneLine(whyPool(await lab.pool()));
  await lab.until('ScaledToZero');
  const opensAt = new Date(Math.ceil((Date.now() + 5_000) / 60_000) * 60_000);
  // The tests run in this time zone.
  const window = { timeZone: 'Asia/Kathmandu', minReplicas: 2 };
  const start = `${opensAt.getMinutes()} ${opensAt.getHours()} * * *`;
  const end = `0 ${(opensAt.getHours() + 2) % 24} * * *`;
  await lab.change({ autoscaling: { windows: [{ ...window, start, end }] } });
  await expect.poll(why, patiently).toContain(`its size is 2: the window from "${start}" to "${end}"`);
  await expect.poll(lab.running, patiently).toEqual(['shop:1', 'shop:1']);
  expect(Date.parse((await lab.pool()).status!.lastDecision!.at)).toBeGreaterThanOrEqual(opensAt.getTime());
  await lab.change({ autoscaling: { scaleDownDelay: '1s', windows: [{ ...window, start, end: '0 24 * * *' }] } });
  await expect.poll(why, patiently).toContain('a window stays closed: spec.autoscaling.windows[0].end has "24"');
  await lab.until('ScaledToZero');
}, 400_000);
