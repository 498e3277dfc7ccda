import { expect, onTestFinished, test } from 'vitest';
import { runPython, withGreenPools } from '../../support/celery/celery.ts';
import { startLaunched } from '../../support/launched-celery.ts';
import { redisFixture } from '../../support/redis/fixture.ts';
import { inFullRun } from '../../support/vitest/full-run.ts';

const app = new URL('../celery/pods.py', import.meta.url).pathname;
const redis = redisFixture();
const within = { timeout: 90_000 };
/** Longer than a lease. */
const seconds = 14;
let databases = 0;

test.for([
  { pool: 'gevent', attached: false, computes: true },
  ...inFullRun(
    { pool: 'gevent', attached: true, computes: true } as const,
    { pool: 'eventlet', attached: false, computes: true } as const,
    { pool: 'gevent', attached: false, computes: false } as const,
  ),
] as const)(
  'a $pool worker whose heartbeats get no turn keeps its lease only if it is computing (attached: $attached, computes: $computes)',
  async ({ pool, attached, computes }) => {
    const db = (databases += 1);
    const options = { app, connection: redis.connection(db), requirements: withGreenPools };
    const pod = await startLaunched({ ...options, pool, attached, podUid: 'busy' });
    onTestFinished(() => pod.stop(0));
    const call = `app.send_task('hold up', [${seconds}, ${Number(computes)}], task_id='long')`;
    await runPython(options, `app.conf.update(broker_read_url=None, broker_write_url=None)\n${call}`);
    let hasLapsed = false;
    const result = async (): Promise<string | null> => {
      hasLapsed ||= (await redis.brokerKeys(db).exists('arp:w:busy.1')) === 0;
      return redis.resultKeys(db).get('celery-task-meta-long');
    };
    await expect.poll(result, within).toContain('SUCCESS');
    expect(hasLapsed).toBe(!computes);
  },
);
