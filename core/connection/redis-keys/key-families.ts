// The table of all keys that Arpeggio and Celery write to Redis. `docs/look-up/redis-keys.md` is generated from it.
// Tests fail for a key that is missing here, or that outlives its owner for longer than stated.
import { queueFamilies, workerFamilies } from './broker-families.ts';
import type { KeyFamily } from './key-family.ts';
import { rabbitFamilies } from './rabbitmq-families.ts';
import { recordFamilies, resultFamilies, runFamilies } from './result-families.ts';

/** Queue lists can have any name, so `familyOf` must be given the names of the queues. */
const queueLists: KeyFamily = {
  keys: ['<queue>'],
  holds: 'Waiting messages, in one list for each priority',
  owner: 'a message',
  lifetime: 'until a worker claims it',
  cap: 'none',
  deletedBy: 'the worker, or a purge',
  lingerSeconds: 0,
};

export const keyFamilies: Readonly<Record<string, readonly KeyFamily[]>> = {
  Results: resultFamilies,
  Runs: runFamilies,
  Records: recordFamilies,
  Queues: [queueLists, ...queueFamilies],
  Workers: workerFamilies,
  'Only with RabbitMQ': rabbitFamilies,
};

const patterns = Object.values(keyFamilies)
  .flat()
  .filter((family) => family !== queueLists)
  .map((family) => ({ family, pattern: new RegExp(`^(?:${family.keys.map(patternOf).join('|')})$`, 's') }));

/** The first family that matches a key without the connection's prefix. `queues` are the broker's queue names. */
export function familyOf(key: string, queues: readonly string[] = []): KeyFamily | undefined {
  const name = key.replace(/^arp:amqp:[^:]*:/, '');
  if (queues.some((queue) => name === queue || name.startsWith(`${queue}\u0006\u0016`))) return queueLists;
  return patterns.find(({ pattern }) => pattern.test(name))?.family;
}

function patternOf(key: string): string {
  return key.replaceAll(/[.$]/g, '\\$&').replaceAll(/\*|<\w+>/g, '.*');
}
