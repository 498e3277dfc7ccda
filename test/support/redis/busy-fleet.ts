// Fills a Redis with what the workers of one busy pool leave there: leases, in-flight messages and health reports.
import { randomUUID } from 'node:crypto';
import type { ChainableCommander, Redis } from 'ioredis';
import { chunksOf } from '#core/base/chunks.ts';

export const fleetQueue = 'fleet';
export const fleetPool = 'ml:fleet';

export interface BusyFleet {
  readonly runtime: 'Celery' | 'TypeScript';
  readonly pods: number;
  /** The number of messages that each pod holds. */
  readonly slots: number;
  readonly bodyBytes?: number;
}

export const unackedSetOf = (podUid: string): string => `:${fleetPool}:${podUid}.1`;

/** Resolves to the UIDs of the pods. The keys have no prefix and no expiry. */
export async function seedBusyFleet(client: Redis, fleet: BusyFleet): Promise<readonly string[]> {
  const podUids = Array.from({ length: fleet.pods }, () => randomUUID());
  for (const part of chunksOf(podUids, 100)) {
    const pipeline = client.pipeline();
    for (const podUid of part) addBusyPod(pipeline, podUid, fleet);
    await pipeline.exec();
  }
  return podUids;
}

export function addBusyPod(pipeline: ChainableCommander, podUid: string, fleet: Omit<BusyFleet, 'pods'>): void {
  const { runtime, slots, bodyBytes = 900 } = fleet;
  const suffix = runtime === 'Celery' ? `:${unackedSetOf(podUid)}` : '';
  const tags = Array.from({ length: slots }, (_, at) => `arp:${podUid}.1:${fleetQueue}:${at}`);
  const entryOf = (id: string): string =>
    JSON.stringify([{ body: 'A'.repeat(bodyBytes), headers: { id }, properties: {} }, '', fleetQueue]);
  pipeline.hset(`unacked${suffix}`, ...tags.flatMap((tag) => [tag, entryOf(tag)]));
  pipeline.zadd(`unacked_index${suffix}`, ...tags.flatMap((tag) => [Math.floor(Date.now() / 1_000), tag]));
  const work = { slots, busy: slots, running: slots, ended: 1_000, workedMs: 30_000_000 };
  const lease = JSON.stringify({ pool: 'fleet', queues: [fleetQueue], ...work, concerns: {} });
  pipeline.mset(`arp:i:${podUid}`, 1, `arp:w:${podUid}.1`, lease);
  pipeline.zadd(`arp:health:pool:${fleetPool}`, Date.now(), podUid);
  const about = JSON.stringify({ queues: [fleetQueue], broker: 'Redis' });
  if (runtime === 'Celery') pipeline.hset('arp:books', unackedSetOf(podUid), about);
}
