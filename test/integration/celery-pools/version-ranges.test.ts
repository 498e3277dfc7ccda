// Runs a Celery pod at both ends of the ranges of Celery, redis-py and RabbitMQ.
import { beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { celeryPython, forRelease, runPython } from '../../support/celery/celery.ts';
import { withBroker } from '../../support/connection.ts';
import { startLaunched } from '../../support/launched-celery.ts';
import { rabbitFixture, rabbitReleases } from '../../support/rabbitmq/rabbitmq.ts';
import { redisFixture } from '../../support/redis/fixture.ts';
import { rangeEnds, versionRanges } from '../../support/version-ranges.ts';

const app = new URL('../celery/pods.py', import.meta.url).pathname;

/** `release` is the pinned release whose Python and connection this end needs too. */
const companions = {
  oldest: { release: '5.2.7', packages: ['kombu==5.2.1', 'billiard==3.6.4.0', 'amqp==5.0.6', 'setuptools==80.9.0'] },
  newest: { release: '5.7.0', packages: ['kombu==5.7.0', 'billiard==4.3.2'] },
} as const;

const source = `
from celery import chord
app.conf.update(broker_read_url=None, broker_write_url=None)
add = app.tasks['add']
sent = [add.delay(0, 1), add.apply_async([1, 1], countdown=0.2), chord([add.s(1, 1), add.s(2, 2)])(add.s([0]))]
print([each.get(timeout=120) for each in sent])`;

describe.each(rangeEnds)('the %s supported versions of Celery and redis-py', (end) => {
  const { release, packages } = companions[end];
  const requirements = [
    `celery[redis]==${versionRanges.Celery[end]}`,
    `redis==${versionRanges['redis-py'][end]}`,
    ...packages,
  ];
  beforeAll(async () => {
    await celeryPython({ release, requirements });
  });

  describe.each(['Redis', ...rabbitReleases] as const)('with the broker %s', (broker) => {
    const redis = redisFixture();
    const rabbit = broker === 'Redis' ? undefined : rabbitFixture(broker);

    test('run a task, a countdown and a chord in a pod', async () => {
      const onRedis = forRelease(release, redis.connection());
      const options = { app, release, requirements, connection: rabbit ? withBroker(onRedis, rabbit.url) : onRedis };
      const pod = await startLaunched({ ...options, podUid: 'pod' });
      onTestFinished(() => pod.stop(0));
      expect(await runPython(options, source)).toBe('[1, 2, [2, 4, 0]]');
      expect(pod.output()).not.toContain('Traceback');
    });
  });
});
