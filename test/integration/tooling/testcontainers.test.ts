import { afterEach, describe, expect, test } from 'vitest';
import { isDockerAvailable } from '../../support/servers/docker-engine.ts';
import { startContainerRedis } from '../../support/redis/container.ts';
import { callRedis } from '../../support/redis/call.ts';
import { startRedis } from '../../support/redis.ts';
import type { RunningRedis } from '../../support/redis/running-redis.ts';

const isAnswering = await isDockerAvailable();

/** Where an engine is promised (continuous integration), its silence is a failure and not a reason to pass over. */
const isRequired = process.env['ARPEGGIO_TEST_DOCKER'] === 'required';

describe.skipIf(!isAnswering && !isRequired)('a Redis that the tests start in a container', () => {
  let redis: RunningRedis | undefined;
  afterEach(async () => {
    await redis?.stop();
    redis = undefined;
  });

  test('starts and answers when a test asks for a container and a Docker engine is available', async () => {
    expect(isAnswering, 'a Docker engine answers at DOCKER_HOST or the default socket').toBe(true);
    redis = await startRedis({ plain: true, inContainer: true });
    expect(redis.kind).toBe(process.env['ARPEGGIO_TEST_REDIS'] ?? 'container');
    expect(await callRedis(redis.url, 'PING')).toBe('PONG');
  });

  test('keeps its data and its port after being killed if it has an append-only file', async () => {
    redis = await startContainerRedis({ appendOnly: true, password: 'fa sol' });
    await callRedis(redis.url, 'SET', 'note', 'mi');
    await redis.kill();
    await expect(callRedis(redis.url, 'GET', 'note')).rejects.toThrow();
    await redis.restart();
    expect(await callRedis(redis.url, 'GET', 'note')).toBe('mi');
  });
});
