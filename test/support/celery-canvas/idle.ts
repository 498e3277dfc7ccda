import { setTimeout as after } from 'node:timers/promises';
import type { Redis } from 'ioredis';

/**
 * Some canvases never end natively. They are over when no message is anywhere, for a while, and the worker waits for the
 * next: a Celery worker does not while it has one in its hands that it has not noted yet. Our workers note it at once.
 */
export async function nothingGoesOn(client: Redis, worker: 'Celery' | 'TypeScript' = 'Celery'): Promise<void> {
  const lists = [3, 6, 9].map((step) => `celery\x06\x16${step}`);
  for (let still = 0; still < 10;) {
    const counts = client.multi().client('LIST').llen('celery').hlen('unacked').zcard('arp:eta:queues');
    for (const list of lists) counts.llen(list);
    const [[, clients] = [], ...found] = (await counts.exec()) ?? [];
    const isWaiting = String(clients)
      .split('\n')
      .some((line) => / flags=b .* cmd=brpop /.test(line));
    if (found.some(([, each]) => each !== 0)) still = 0;
    else if (isWaiting || worker === 'TypeScript') still += 1;
    await after(100);
  }
}
