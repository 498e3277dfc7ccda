import { expect, onTestFinished, test } from 'vitest';
import { forRelease, runPython, withRedisPy3 } from '../../support/celery/celery.ts';
import { startLaunched } from '../../support/launched-celery.ts';
import { redisFixture } from '../../support/redis/fixture.ts';

const app = new URL('../celery/pods.py', import.meta.url).pathname;
const redis = redisFixture();

test('a Celery pod with redis-py 3 and a URL-escaped Redis password runs tasks, a countdown and a chord', async () => {
  const options = { app, release: '5.2.7', connection: forRelease('5.2.7', redis.connection()) } as const;
  expect(options.connection.broker).toContain('%');
  const pod = await startLaunched({ ...options, requirements: withRedisPy3, podUid: 'pod' });
  onTestFinished(() => pod.stop(0));
  const source = `
from celery import chord
app.conf.update(broker_read_url=None, broker_write_url=None)
add = app.tasks['add']
sent = [add.delay(0, 1), add.apply_async([1, 1], countdown=0.2), chord([add.s(1, 1), add.s(2, 2)])(add.s([0]))]
print([each.get(timeout=60) for each in sent])`;
  expect(await runPython(options, source)).toBe('[1, 2, [2, 4, 0]]');
  expect(pod.output()).not.toContain('Traceback');
});
