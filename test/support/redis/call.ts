import { Redis } from 'ioredis';

/**
 * Runs one Redis command over a new connection, for test setup and assertions. Rejects, without retrying, if it cannot
 * connect.
 */
export async function callRedis(url: string, command: string, ...args: string[]): Promise<unknown> {
  const client = new Redis(url, { lazyConnect: true, retryStrategy: () => null });
  client.on('error', () => undefined);
  try {
    await client.connect();
    return await client.call(command, ...args);
  } finally {
    client.disconnect();
  }
}
