// Runs one of several active operator replicas. They share one Kubernetes Lease, whose annotation assigns each
// namespace to one replica, and each replica leads in its own partition.
import type { Log } from '#core/base/log.ts';
import type { Timers } from '#core/base/timers.ts';
import { mergeNamespaceGroups, type NamespaceDemand } from '#core/resources/assign-namespaces.ts';
import { SharedLease, type SharedLeaseOptions } from '#io/kube/shared-lease.ts';
import type { Config } from '../config.ts';
import { leaseTimes, runLeaderElection } from '../control/leader-election.ts';
import type { Leadership } from '../control/leadership.ts';
import { holdPartition, type HoldPartitionOptions } from './hold-partition.ts';
import type { LocalPartition } from './local-partition.ts';

export interface PartitioningOptions extends Pick<HoldPartitionOptions, 'connected'> {
  readonly lease: Omit<SharedLeaseOptions, 'demand' | 'durationSeconds' | 'timers'>;
  readonly partition: LocalPartition;
  readonly config: Pick<Config, 'sharedConnections' | 'busyNamespaces'>;
  readonly log: Log;
  readonly timers: Timers;
  /** Runs one term in the namespaces of the partition, like `LeaderElectionOptions.lead`. */
  readonly lead: (term: AbortSignal, leadership: Leadership) => Promise<void>;
}

/** Joins the shared Lease, and leads in this operator's partition until the signal aborts. */
export function runPartitioned(options: PartitioningOptions, signal: AbortSignal): Promise<void> {
  const { partition, config, log, timers, connected, lead } = options;
  const rules = { groupOf: mergeNamespaceGroups(config.sharedConnections), busy: config.busyNamespaces ?? [] };
  const demand = (): NamespaceDemand => ({ ...rules, inUse: partition.inUse });
  const lease = new SharedLease({ ...options.lease, demand, timers, durationSeconds: leaseTimes.durationSeconds });
  const hold = (held: AbortSignal, leadership: Leadership): Promise<void> => {
    const { isCertain } = leadership;
    const runTerm = (term: AbortSignal): Promise<void> => lead(term, leadership);
    return holdPartition({ lease, partition, demand, connected, isCertain, log, timers, runTerm }, held);
  };
  return runLeaderElection({ lease, log, timers, lead: hold }, signal);
}
