// Connects a simulated operator to the product's leader election: either a plain Lease for all namespaces, or the
// shared Lease with which several operators partition them.
import type { Log } from '#core/base/log.ts';
import type { Timers } from '#core/base/timers.ts';
import type { KubeClient } from '#io/kube/client.ts';
import { Lease } from '#io/kube/lease.ts';
import type { ObjectName } from '#io/kube/object.ts';
import { leaseTimes, runLeaderElection } from '#operator/control/leader-election.ts';
import { runPartitioned } from '#operator/partitions/run-partitioned.ts';
import { LocalPartition, type WatchCache } from '#operator/partitions/local-partition.ts';
import { allNamespaces, type Partition } from '#operator/partitions/partition.ts';
import { ObjectCopy } from '../actors/object-copy.ts';
import type { Division } from './division.ts';

/** What a simulated operator provides to its leader election. */
export interface GateParts {
  readonly client: KubeClient;
  readonly log: Log;
  readonly timers: Timers;
  readonly nowMs: () => number;
  readonly pod: string;
  readonly copies: readonly WatchCache[];
  readonly connected: () => ReadonlySet<string>;
  /** Wraps a plain Lease, so that a planted bug can intercept it. */
  readonly planted: (lease: Lease) => Lease;
  readonly lead: (term: AbortSignal, isCertain: () => boolean, share: Partition) => Promise<void>;
}

/** Runs the product's leader election until the signal aborts. */
export type Gate = (parts: GateParts, signal: AbortSignal) => Promise<void>;

export function plainGate(name: ObjectName, identity: string): Gate {
  return ({ client, log, timers, nowMs, planted, lead }, signal) => {
    const { durationSeconds } = leaseTimes;
    const lease = planted(new Lease({ client, name, identity, durationSeconds, nowMs, timers }));
    return runLeaderElection({ lease, log, timers, lead: (term, is) => lead(term, is, allNamespaces) }, signal);
  };
}

export function dividingGate(name: ObjectName, unique: string, { neighbours, busy }: Division): Gate {
  return ({ client, log, timers, nowMs, pod, copies, connected, lead }, signal) => {
    const ofNeighbours = new ObjectCopy(() => []);
    for (const namespace of neighbours) ofNeighbours.put({ metadata: { namespace, name: 'queue' } });
    const share = new LocalPartition([...copies, ofNeighbours], timers);
    const config = { sharedConnections: [], busyNamespaces: busy };
    const options = { lease: { client, name, pod, unique, nowMs }, share, config, log, timers, connected };
    return runPartitioned({ ...options, lead: (term, is) => lead(term, is, share) }, signal);
  };
}
