import { join } from 'node:path';
import { afterAll, beforeAll, test } from 'vitest';
import { REPOSITORY } from '../../tools/cluster/folders.ts';
import { CELERY_APP_IMAGE } from '../../tools/cluster/images.ts';
import { rabbitFixture } from '../support/rabbitmq/rabbitmq.ts';
import { patiently, poolOf, queueOf, type EffectsLab } from './effects-lab.ts';
import { openWayFromPods } from './way-from-pods.ts';

const slots = 20;

/** A pool `asyncio` with the tasks of `async_rollout.py`. With RabbitMQ, the broker runs on this machine. */
export function testAsyncTasks(lab: EffectsLab, broker: 'Redis' | 'RabbitMQ'): void {
  const rabbit = broker === 'RabbitMQ' ? rabbitFixture() : undefined;
  beforeAll(async () => {
    await lab.kubectl(
      'create',
      'configmap',
      'tasks',
      `--from-file=${join(REPOSITORY, 'test/cluster/async_rollout.py')}`,
    );
    if (rabbit === undefined) return undefined;
    const way = await openWayFromPods(lab.stage.folder, new URL(rabbit.url));
    const stringData = {
      broker: rabbit.url.replace(new URL(rabbit.url).host, new URL(way.origin).host),
      keyPrefix: '',
    };
    await lab.kubectl('patch', 'secret', 'arpeggio', '--type=merge', '-p', JSON.stringify({ stringData }));
    return way.close;
  });
  // Nothing may use the broker when it goes.
  afterAll(() => lab.kubectl('delete', 'workflow,workerpool,taskqueue', '--all'));

  test(`async def tasks on ${broker} end once, with a rollout in the middle`, async ({ expect }) => {
    const poolAt = (release: string) =>
      poolOf('async', 'async', {
        runtime: 'Celery',
        image: CELERY_APP_IMAGE,
        celery: { app: 'async_rollout', pool: 'asyncio' },
        concurrency: slots,
        replicas: 1,
        volumes: [{ name: 'tasks', mountPath: '/own', configMap: { name: 'tasks' } }],
        env: [
          { name: 'PYTHONPATH', value: '/own' },
          { name: 'RELEASE', value: release },
        ],
      });
    await lab.apply(queueOf('async'), poolAt('old'));
    await lab.applyCanvas('rollout', { map: { task: 'hold', range: 2 * slots, queue: 'async' } });
    await lab.untilMarks('rollout', slots);
    const [old] = await lab.podsOf('async');

    // The old pod's coroutines wait until it is shutting down.
    await lab.apply(poolAt('new'));
    const oldLog = () => lab.kubectl('logs', old?.metadata.name ?? '', '--tail=50');
    await expect.poll(oldLog, { ...patiently, interval: 1_000 }).toContain('Warm shutdown');
    await lab.open('rollout');

    const { state, result } = await lab.untilOver('rollout');
    expect(state).toBe('Succeeded');
    expect((result as string[]).toSorted()).toEqual(['new', 'old'].flatMap((each) => Array<string>(slots).fill(each)));
    expect(await lab.marksOf('rollout')).toHaveLength(2 * slots);
  });
}
