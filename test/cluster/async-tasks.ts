import { join } from 'node:path';
import { afterAll, beforeAll, test } from 'vitest';
import { REPOSITORY } from '../../tools/cluster/folders.ts';
import { CELERY_APP_IMAGE } from '../../tools/cluster/images.ts';
import { withGreenPools, withOldestGreenlet } from '../support/celery/celery.ts';
import { NEWEST_PYTHON, OLDEST_PYTHON } from '../support/python/interpreters.ts';
import { rabbitFixture } from '../support/rabbitmq/rabbitmq.ts';
import { patiently, poolOf, queueOf, type EffectsLab } from './effects-lab.ts';
import { mountPython, type MountedPython } from './other-pythons.ts';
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

  // Each Python starts in a rollout, and each finishes its tasks in one.
  test(`each \`async def\` task on ${broker} completes exactly once while its pool rolls between the oldest and newest supported Python`, async ({
    expect,
  }) => {
    const oldest = await mountPython(lab, OLDEST_PYTHON, withOldestGreenlet);
    const newest = await mountPython(lab, NEWEST_PYTHON, withGreenPools);
    const releases = { first: oldest, second: newest, third: oldest };
    await lab.apply(queueOf('async'));
    await lab.applyCanvas('rollout', { map: { task: 'hold', range: 3 * slots, queue: 'async' } });

    let previous: { release: string; pod: string } | undefined;
    for (const [at, [release, python]] of Object.entries(releases).entries()) {
      await lab.apply(poolAt(release, python));
      if (previous !== undefined) {
        // The coroutines of the previous pod wait until it is shutting down.
        const { pod } = previous;
        const log = () => lab.kubectl('logs', pod, '--tail=50');
        await expect.poll(log, { ...patiently, interval: 1_000 }).toContain('Warm shutdown');
        await lab.open(`rollout:${previous.release}`);
      }
      await lab.untilMarks('rollout', (at + 1) * slots);
      const current = (await lab.podsOf('async')).find(({ metadata }) => metadata.deletionTimestamp === undefined);
      previous = { release, pod: current?.metadata.name ?? '' };
    }
    await lab.open('rollout:third');

    const { state, result } = await lab.untilOver('rollout');
    expect(state).toBe('Succeeded');
    const ranIn = [`first ${OLDEST_PYTHON}`, `second ${NEWEST_PYTHON}`, `third ${OLDEST_PYTHON}`];
    expect((result as string[]).toSorted()).toEqual(ranIn.flatMap((each) => Array<string>(slots).fill(each)));
    expect(await lab.marksOf('rollout')).toHaveLength(3 * slots);
  });
}

function poolAt(release: string, { command, packages, volumes }: MountedPython): ReturnType<typeof poolOf> {
  return poolOf('async', 'async', {
    runtime: 'Celery',
    image: CELERY_APP_IMAGE,
    celery: { app: 'async_rollout', pool: 'asyncio', command },
    concurrency: slots,
    replicas: 1,
    volumes: [{ name: 'tasks', mountPath: '/own', configMap: { name: 'tasks' } }, ...volumes],
    env: [
      { name: 'PYTHONPATH', value: `/own:${packages}` },
      // The interpreter would look below the folder in which it was installed.
      { name: 'PYTHONTZPATH', value: '/usr/share/zoneinfo' },
      { name: 'RELEASE', value: release },
    ],
  });
}
