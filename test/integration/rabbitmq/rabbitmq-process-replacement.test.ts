// What the suite `gpu` shows on Redis, for the parts that differ on RabbitMQ: acknowledgements and redeliveries.
import { describe, expect, test } from 'vitest';
import { startGpuPod } from '../../gpu/gpu-pod.ts';
import { withBroker } from '../../support/connection.ts';
import { rabbitFixture } from '../../support/rabbitmq/rabbitmq.ts';
import { redisFixture } from '../../support/redis/fixture.ts';

const redis = redisFixture();
const rabbit = rabbitFixture();
const connection = () => withBroker(redis.connection(), rabbit.url);

describe.concurrent('a worker on RabbitMQ that replaces a process', () => {
  test.for(['prefork', 'solo', 'threads'] as const)(
    'runs each attempt of a task with a dead CUDA context once, and then the waiting tasks (%s)',
    async (pool, context) => {
      const { workflows, uid, notes } = await startGpuPod(connection(), context, { pool });
      const others = [1, 2].map((token) => ({ task: 'look_up', args: [token] }));
      const { states } = await workflows.run({
        group: [{ task: 'look_up_with_retries', args: [5000, uid] }, ...others],
      });
      expect(states.slice(1)).toEqual(['Failed', 'Succeeded', 'Succeeded']);
      expect(await notes()).toHaveLength(3);
    },
  );

  test('does not run a killed step again when RabbitMQ redelivers it', async (context) => {
    const pod = await startGpuPod(connection(), context, { pool: 'solo' });
    const run = await pod.workflows.start({ task: 'wait_in_c', args: [120, pod.uid] });
    await pod.untilNoted();
    run.configure({ cancel: true });
    expect([await pod.resultOf('name_process')]).not.toEqual(await pod.notes());
    expect(await pod.notes()).toHaveLength(1);
  });
});
