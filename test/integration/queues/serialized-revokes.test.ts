/** Revokes that the operator cannot decode, sent while a pool has no pod. */
import { expect, test } from 'vitest';
import { MAX_BROADCAST_BYTES } from '#core/celery/control/stored-broadcast.ts';
import { whyPool } from '#core/reports/why/pools/why-pool.ts';
import { ControlStore } from '#io/brokers/control-store.ts';
import { openControlLab } from '../../support/celery/control-lab.ts';
import { withBroker } from '../../support/connection.ts';
import { rabbitFixture } from '../../support/rabbitmq/rabbitmq.ts';
import { redisFixture } from '../../support/redis/fixture.ts';
import { inFullRun } from '../../support/vitest/full-run.ts';

const redis = redisFixture();
const rabbit = rabbitFixture();
const within = { timeout: 60_000 };

test.each<readonly [string, string]>([
  ['pickle', 'RabbitMQ'],
  ...inFullRun(['pickle', 'Redis'], ['msgpack', 'Redis'], ['auth', 'Redis'], ['auth', 'RabbitMQ'], ['secret', 'Redis']),
])(
  'the first worker to start obeys revokes sent while no worker ran, but not an earlier shutdown command (serializer %s, %s)',
  async (serializer, broker) => {
    const lab = await openControlLab(
      withBroker(redis.connection(), broker === 'Redis' ? undefined : rabbit.url),
      serializer,
    );
    await lab.python(`
work = app.tasks['work']
work.apply_async(task_id='plain')
work.apply_async(task_id='tomorrow', countdown=86400)
work.s().set(task_id='stamped').stamp(method='ping').delay()
for id in ('named', 'live'): work.apply_async(task_id=id)
app.control.shutdown()
app.control.ping(timeout=0.01)
app.control.revoke('named', destination=['celery@other'])
app.control.revoke(['plain', 'tomorrow'])
app.control.revoke_by_stamped_headers({'method': 'ping'})`);
    await expect.poll(lab.countBroadcasts, within).toBe(serializer === 'secret' ? 5 : 3);

    const pod = await lab.startPod('first');
    await expect
      .poll(() => lab.statesOf('plain', 'tomorrow', 'stamped', 'named', 'live'), within)
      .toEqual(['REVOKED', 'REVOKED', 'REVOKED', 'SUCCESS', 'SUCCESS']);
    await expect.poll(lab.countBroadcasts, within).toBe(0);
    expect(pod.child.exitCode).toBeNull();
  },
);

test('when too many encrypted control commands pile up for a pool without pods, some are dropped, and `kubectl arpeggio why` reports this', async () => {
  const lab = await openControlLab(redis.connection(), 'secret');
  const store = new ControlStore(lab.client, lab.prefix);
  await store.addBroadcast({ text: 'a revoke', method: undefined });
  expect(await store.droppedAtMs()).toBeUndefined();
  for (let at = 0; at < 150; at += 1)
    await store.addBroadcast({ text: String(at).padEnd(MAX_BROADCAST_BYTES / 100), method: undefined });

  expect(await lab.countBroadcasts()).toBe(100);
  expect(await lab.client.hvals(`${lab.prefix}arp:control:texts`)).toContain('a revoke');
  await lab.python('app.control.ping(timeout=0.01)');
  await expect.poll(() => JSON.stringify(whyPool(lab.observedPool())), within).toContain('unread ones were dropped');
});
