import { test } from 'vitest';
import { celeryPoolOf, createDeviceTasks } from './celery-pool-fields.ts';
import { patiently, poolOf, queueOf, type EffectsLab } from './effects-lab.ts';

const account = 'changing';
const pools = ['typescript', 'celery'];

/** Only a real kubelet shows whether a pod that is about to be replaced still learns the changed Secret. */
export function testNewPassword(lab: EffectsLab): void {
  /** Changes the server first, and ends the connections of the old password. */
  async function setPassword(password: string): Promise<void> {
    const { api, redis } = lab.stage;
    await redis.call('ACL', 'SETUSER', account, 'reset', 'on', `>${password}`, '~*', '&*', '+@all');
    await redis.call('CLIENT', 'KILL', 'USER', account);
    const path = `/api/v1/namespaces/${lab.namespace}/secrets/arpeggio`;
    const { data } = (await api.expect('GET', path)) as { data: { broker: string } };
    const url = Object.assign(new URL(Buffer.from(data.broker, 'base64').toString()), { username: account, password });
    const stringData = { broker: url.href, results: url.href };
    const { status, body } = await api.call('PATCH', path, { stringData }, 'application/merge-patch+json');
    if (status >= 400) throw new Error(`the Secret was not changed: ${JSON.stringify(body)}`);
  }

  test('Celery and TypeScript tasks that are running when the Redis password changes finish in the pods in which they started', async ({
    expect,
  }) => {
    await Promise.all([setPassword('first'), createDeviceTasks(lab)]);
    await lab.apply(
      ...pools.map((name) => queueOf(name)),
      poolOf('typescript', 'typescript', { replicas: 1 }),
      celeryPoolOf('celery', {}, { concurrency: 1 }),
    );
    const group = pools.map((queue) => ({ task: 'await_password', queue, args: ['second'] }));
    await lab.applyCanvas('across', { group });
    const states = async () => (await lab.statusOf('across')).steps?.flatMap(({ task, state }) => (task ? state : []));
    await expect.poll(states, patiently).toEqual(['Running', 'Running']);
    const podNames = async () =>
      (await Promise.all(pools.map((name) => lab.podsOf(name)))).flat().map(({ metadata }) => metadata.name);
    const holders = await podNames();

    await setPassword('second');
    expect(await lab.untilOver('across')).toMatchObject({ state: 'Succeeded', result: holders });
    await expect.poll(async () => (await podNames()).filter((name) => holders.includes(name)), patiently).toEqual([]);
    expect(await lab.run('afterwards', { group })).toMatchObject({ state: 'Succeeded' });
  });
}
