// Renews the expiry of the keys that live as long as their connection, queue or pod, so that they end some time after it.
import type { Redis } from 'ioredis';
import { chunksOf } from '#core/base/chunks.ts';
import { BrokerKeys, ORPHANED_SECONDS } from '../brokers/broker-keys.ts';
import { expireQueuesLua } from '../brokers/lua-scripts.ts';
import { RunKeys } from '../runs/run-keys.ts';
import { claimKey, claimUseKey } from './database-claim.ts';
import { readMemory } from './read-memory.ts';
import { redisScript } from './redis-script.ts';

export { ORPHANED_SECONDS };

const KEY_BATCH_SIZE = 1_000;

const expireQueues = redisScript(expireQueuesLua);
/** ARGV: the keys. An account may lack the right to some of them, such as those of remote control. */
const renew = redisScript(`for _, key in ipairs(ARGV) do redis.pcall('EXPIRE', key, ${ORPHANED_SECONDS}) end`);
const persist = redisScript(`for _, key in ipairs(ARGV) do redis.pcall('PERSIST', key) end`);

/** Under a `volatile-*` policy, an expiry makes a key evictable. A server that does not answer `INFO` may have one. */
function mayEvict({ client }: PrefixedClient): Promise<boolean> {
  return readMemory(client).then(
    ({ evicts }) => evicts,
    () => true,
  );
}

interface PrefixedClient {
  readonly client: Redis;
  readonly prefix: string;
}

export interface KeyOwner {
  readonly broker: PrefixedClient;
  readonly results: PrefixedClient;
  /** Names the connection (`PoolApps.scope`). */
  readonly scope: string;
  /** The queues that have a TaskQueue, by their names on the wire. */
  readonly queues: readonly string[];
  /** The pods that may still run a worker. */
  readonly podUids: readonly string[];
}

/** Dead letters of a queue that is not among the owner's. They expire `ORPHANED_SECONDS` after it was last seen. */
export interface OrphanedLetters {
  readonly queue: string;
  readonly count: number;
  readonly absentSeconds: number;
}

export async function renewKeys(owner: KeyOwner): Promise<readonly OrphanedLetters[]> {
  const { broker, results, scope, queues, podUids } = owner;
  const keys = new BrokerKeys(broker.prefix);
  const runKeys = new RunKeys(results.prefix);
  const claimsOf = ({ prefix }: PrefixedClient): string[] => [claimKey(prefix), claimUseKey(prefix)];
  const fences = Array.from({ length: 256 }, (_, shard) => runKeys.fence(shard));
  const ofBroker = [keys.declared, keys.declaredByApps(scope), keys.nodes, keys.parkedQueues];
  const ofPods = podUids.flatMap((uid) => [keys.incarnationCounter(uid), keys.workerStarts(uid)]);
  const byQueue = [keys.seenQueues, `${keys.schedule}off`, keys.taken, keys.queueDeclarations];
  const [brokerEvicts, resultsEvict] = await Promise.all([mayEvict(broker), mayEvict(results)]);
  const [orphans] = await Promise.all([
    expireQueues.run(broker.client, byQueue, [
      keys.deadLetters(''),
      keys.wakeList(''),
      brokerEvicts ? '1' : '0',
      ...queues,
    ]),
    (brokerEvicts ? persist : renew).run(
      broker.client,
      [],
      [...ofBroker, ...claimsOf(broker), keys.bindingDeadlines, keys.wireFormats],
    ),
    (resultsEvict ? persist : renew).run(results.client, [], [...fences, runKeys.fenceHolders(), ...claimsOf(results)]),
  ]);
  for (const part of chunksOf(ofPods, KEY_BATCH_SIZE))
    await (brokerEvicts ? persist : renew).run(broker.client, [], part);
  return (orphans as [string, number, number][]).map(([queue, count, absentSeconds]) => ({
    queue,
    count,
    absentSeconds,
  }));
}
