import { errorText } from '#core/base/error-text.ts';
import { startLocalRedis } from './redis-process.ts';
import { dockerAnswers } from './docker-engine.ts';
import type { RedisOptions, RunningRedis } from './running-redis.ts';

export type { RedisOptions, RunningRedis } from './running-redis.ts';

/**
 * Starts Redis on a free port and resolves when it answers. A process starts faster than a container, and is reached
 * without a proxy, so it is the default. `ARPEGGIO_TEST_REDIS=process` or `=container` forces one of the two.
 */
export async function startRedis(options: RedisOptions = {}): Promise<RunningRedis> {
  if (!(await isInContainer(options))) return startLocalRedis(options);
  // Loading Testcontainers takes half a second, which most test files need not pay.
  const { startContainerRedis } = await import('./redis-container.ts');
  return startContainerRedis(options);
}

async function isInContainer({ server, inContainer = false }: RedisOptions): Promise<boolean> {
  const wanted = process.env['ARPEGGIO_TEST_REDIS'];
  if (wanted === 'process' || server !== undefined) return false;
  return wanted === 'container' || (inContainer && (await dockerAnswers()) && (await mayUseImage()));
}

/** `npm test` asks for no Docker. So an engine that cannot get the image fails a test only where one is required. */
async function mayUseImage(): Promise<boolean> {
  if (process.env['ARPEGGIO_TEST_DOCKER'] === 'required') return true;
  const { provideRedisImage } = await import('./redis-container.ts');
  try {
    await provideRedisImage();
    return true;
  } catch (error) {
    console.warn(`Redis runs as a process, since Docker has no image of it: ${errorText(error)}`);
    return false;
  }
}
