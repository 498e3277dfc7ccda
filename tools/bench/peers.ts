// The registry of peers, the other task queues with which the benchmark compares Arpeggio: how to install and start
// each of them.
import { errorText } from '#core/base/error-text.ts';
import { celeryPython } from '../../test/support/celery/celery.ts';
import { installAsynq, startAsynqPeer } from './asynq-peer.ts';
import type { BenchOptions } from './bench-options.ts';
import { installBullMq, startBullMqPeer } from './bullmq-peer.ts';
import { startCeleryPeer } from './celery-peer.ts';
import { installRay, startRayPeer } from './ray-peer.ts';
import type { PeerName, Peers } from './row.ts';
import { installTaskiq, startTaskiqPeer } from './taskiq-peer.ts';

interface PeerKind<Peer> {
  /** The peer's version and configuration, for the line above the results table. */
  readonly label: string;
  readonly install: () => Promise<unknown>;
  readonly start: (options: BenchOptions, redisUrl: string) => Promise<Peer>;
}

export const peerKinds: { readonly [Name in PeerName]: PeerKind<Peers[Name]> } = {
  Celery: { label: 'Celery 5.7.0 (prefork, 2 processes)', install: () => celeryPython({}), start: startCeleryPeer },
  asynq: { label: 'asynq 0.26.0', install: installAsynq, start: startAsynqPeer },
  BullMQ: { label: 'BullMQ 6.9.14', install: installBullMq, start: startBullMqPeer },
  taskiq: { label: 'taskiq 0.13.0', install: installTaskiq, start: startTaskiqPeer },
  'Ray Data': { label: 'Ray Data 2.61.0', install: installRay, start: startRayPeer },
};

/** For each peer that cannot be installed, the reason. */
export type MissingPeers = Partial<Record<PeerName, string>>;

export async function installPeers(names: readonly PeerName[]): Promise<MissingPeers> {
  const missing: MissingPeers = {};
  for (const name of names)
    await peerKinds[name].install().catch((error: unknown) => (missing[name] = errorText(error)));
  return missing;
}
