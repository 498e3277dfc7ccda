// Generates the manual's page of Redis keys from the table in `core/connection/redis-keys/`.
import { keyFamilies } from '#core/connection/redis-keys/key-families.ts';
import type { KeyFamily } from '#core/connection/redis-keys/key-family.ts';
import { buildTable } from './markdown-table.ts';

const introduction = `This page lists every key that Arpeggio and Celery write to Redis. [Sizing Redis](../operate/redis-sizing.md) has their sizes, and the settings that shorten their lifetimes.

Keys of results, runs and records start with the connection's \`resultKeyPrefix\`, and those of queues and workers with its \`keyPrefix\`. With RabbitMQ, the keys of queues and workers are in the
Redis that stores results, under \`arp:amqp:<vhost>:\`. \`<uid>\` is the UID of a run, \`<run48>\` the 48 bits that its task ids share, and \`<shard>\` one of the 256 shards over which runs are spread. \`<namespace>\` is
the UID of a namespace, or its name in logs and trends.

The operator deletes keys only while it can reach the connection. If the connection's Secret or namespace is deleted first, the keys of ended runs expire after
seven days, while live runs, waiting messages and the rules of queues remain. Every hour the operator renews the keys that last for 90 days.
On a server with an eviction policy it removes their expiry instead, because Redis may evict a key that has one.`;

export function buildRedisKeysPage(): string {
  const titles = ['Keys', 'Content', 'Owner', 'Lifetime', 'Cap', 'Deleted by'];
  const sections = Object.entries(keyFamilies).flatMap(([title, families]) => [
    `## ${title}`,
    buildTable(titles, families.map(rowOf)),
  ]);
  const header = '<!-- Made by npm run generate from core/connection/redis-keys; do not edit. -->';
  return `${[header, '# Keys in Redis', introduction, ...sections].join('\n\n')}\n`;
}

function rowOf({ keys, holds, owner, lifetime, cap, deletedBy = 'Redis' }: KeyFamily): readonly string[] {
  return [keys.map((key) => `\`${key}\``).join(', '), holds, owner, lifetime, cap, deletedBy];
}
