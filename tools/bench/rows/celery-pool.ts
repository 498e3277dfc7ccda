import type { BenchOptions } from '../bench-options.ts';
import type { Bench } from '../bench.ts';
import { poolQueue, poolQueueInRedis, withCeleryPool, withPeerAsInPool } from '../celery-pool.ts';
import type { CeleryPeer } from '../celery-peer.ts';
import { drained } from '../drained.ts';
import { median } from '../percentile.ts';
import { observedMs } from '../redis-observer.ts';
import type { Row, Values } from '../row.ts';

const length = 10;
const times = 40;
const warmUps = 10;
const chords = 3;

const noop = { task: 'noop', immutable: true, queue: poolQueue };
const chain = { chain: Array.from({ length }, () => noop) };

/** The same unmodified Celery worker twice: once in a pool, where the operator drives it, and once by itself. */
export const celeryPoolRow: Row = {
  id: 'celery-pool',
  figures: (options) => [
    { key: 'chain', what: 'Celery pool: chain of 10 no-ops, published → finished', unit: 'ms', better: 'Lower' },
    {
      key: 'chord',
      what: `Celery pool: chord of ${membersOf(options).toLocaleString('en-US')} no-ops, submitted → seen as finished`,
      unit: 's',
      better: 'Lower',
    },
    {
      key: 'plain',
      what: 'Celery pool: plain tasks through one worker, messages there beforehand',
      unit: '/s',
      better: 'Higher',
      note: 'in these rows both sides are the same Celery worker with the same settings, those of a pool',
    },
  ],
  ours: (bench) => withCeleryPool(bench, () => poolValues(bench)),
  peer: (peer) => withPeerAsInPool(peer, peerValues),
};

/** Members of the chord on both sides. */
function membersOf({ celeryMembers }: BenchOptions): number {
  return Math.min(1000, celeryMembers);
}

async function poolValues({ feed, options, redisUrl }: Bench): Promise<Values> {
  for (let index = 0; index < warmUps; index += 1) await feed.run(`pool-warm-${index}`, chain);
  const chainMs = await observedMs(redisUrl, poolQueueInRedis, async () => {
    const ids: string[] = [];
    for (let index = 0; index < times; index += 1) {
      ids.push((await feed.run(`pool-chain-${index}`, chain)).status.resultTaskId ?? '');
    }
    return ids;
  });
  const header = Array.from({ length: membersOf(options) }, () => noop);
  const chord = { chord: { header, body: { task: 'count', queue: poolQueue } } };
  const chordMs: number[] = [];
  for (let index = 0; index < chords; index += 1) {
    chordMs.push((await feed.run(`pool-chord-${index}`, chord)).sentToEndMs);
  }
  return { chain: chainMs, chord: median(chordMs) / 1000, plain: await plainRate(redisUrl, options) };
}

async function peerValues(peer: CeleryPeer): Promise<Values> {
  await peer.drive('chains', warmUps, length);
  const chainMs = await observedMs(peer.redisUrl, poolQueueInRedis, async () => {
    return (await peer.drive<{ ids: string[] }>('chains', times, length)).ids;
  });
  const chordMs: number[] = [];
  for (let index = 0; index < chords; index += 1) {
    chordMs.push((await peer.drive<{ ms: number }>('chords', membersOf(peer.options))).ms);
  }
  return { chain: chainMs, chord: median(chordMs) / 1000, plain: await plainRate(peer.redisUrl, peer.options) };
}

async function plainRate(redisUrl: string, options: BenchOptions): Promise<number> {
  const tasks = 3 * membersOf(options);
  await drained({ redisUrl, name: poolQueueInRedis }, 'noop', Math.ceil(tasks / 6));
  return drained({ redisUrl, name: poolQueueInRedis }, 'noop', tasks);
}
