// The membership loop of one operator replica. It works in the namespaces that the shared Lease assigns to it, and
// updates the assignment when namespaces or replicas come and go.
import type { Timers } from '#core/base/timers.ts';
import {
  assignNamespaces,
  rebalancePartitions,
  withoutOperators,
  type NamespaceDemand,
} from '#core/resources/assign-namespaces.ts';
import { completeMoves, noOperator, ownedBy, withMoves, type Partitions } from '#core/resources/partitions.ts';
import type { SharedLease } from '#io/kube/shared-lease.ts';
import { leaseTimes } from '../control/leader-election.ts';
import type { LocalPartition } from './local-partition.ts';
import { TermRunner, type TermRunnerOptions } from './term-runner.ts';

export const partitionTimes = {
  /**
   * Namespaces are rebalanced when the set of operators has been stable for this long. In a rollout an old pod stops
   * sooner, and the new one gets its namespaces without disturbing the others.
   */
  rebalanceAfterMs: 10_000,
  /** A namespace is removed from the Lease when it has had no objects and no connection for this long. */
  forgetAfterMs: 5 * 60_000,
} as const;

export interface HoldPartitionOptions extends TermRunnerOptions {
  readonly lease: Pick<SharedLease, 'identity' | 'partitions' | 'deadHolders' | 'refresh' | 'change'>;
  readonly partition: LocalPartition;
  readonly demand: () => NamespaceDemand;
  /** The namespaces in which the running term has a connection. */
  readonly connected: () => ReadonlySet<string>;
  /** Whether the last renewal is so recent that no other operator can have taken this one's namespaces. */
  readonly isCertain: () => boolean;
  readonly timers: Timers;
}

/**
 * Also keeps the partitions of all operators complete and balanced. Resolves when the signal has aborted or the others
 * have removed this operator, and its work has ended.
 */
export async function holdPartition(options: HoldPartitionOptions, signal: AbortSignal): Promise<void> {
  const work = new TermRunner(options);
  const holder = new PartitionHolder(options, work, signal);
  const stop = (): void => {
    work.abort(signal.reason);
    holder.wake();
  };
  signal.addEventListener('abort', stop, { once: true });
  const unsubscribe = options.partition.onFirstUse(() => holder.wake());
  try {
    while (holder.isMember) await holder.step();
  } finally {
    unsubscribe();
    signal.removeEventListener('abort', stop);
    await work.end(new Error('this operator no longer holds the lease'));
  }
}

class PartitionHolder {
  readonly #options: HoldPartitionOptions;
  readonly #work: TermRunner;
  readonly #signal: AbortSignal;
  /** Since when each of this operator's namespaces has had no work. */
  #idleSinceMs = new Map<string, number>();
  /** The operators and busy namespaces as last seen, and when to rebalance among them. */
  #rebalancing = { among: '', atMs: Infinity };
  #isFailing = false;
  #wake: () => void = () => undefined;

  constructor(options: HoldPartitionOptions, work: TermRunner, signal: AbortSignal) {
    this.#options = options;
    this.#work = work;
    this.#signal = signal;
  }

  get isMember(): boolean {
    const { lease } = this.#options;
    return !this.#signal.aborted && !this.#work.hasFailed && lease.partitions.operators.includes(lease.identity);
  }

  wake(): void {
    this.#wake();
  }

  /** Applies the Lease as last read, and then updates it or waits for changes. */
  async step(): Promise<void> {
    const { lease, log, isCertain } = this.#options;
    const demand = this.#options.demand();
    const owned = ownedBy(lease.partitions, lease.identity).filter(
      (namespace) => !lease.partitions.moves.has(namespace),
    );
    this.#trackIdle(owned, demand);
    const leaving = this.#leaving(new Set(owned), demand);
    if (leaving.length > 0) {
      log.info({ namespaces: leaving }, 'handing namespaces over to other operator replicas');
      return this.#work.end(new Error('namespaces are being handed over to other operator replicas'));
    }
    // An operator whose process was suspended may have a long outdated copy of the Lease.
    if (isCertain()) this.#work.workIn(owned);
    const next = this.#next(demand);
    try {
      await (next === lease.partitions ? this.#pollLater() : this.#change(next));
      this.#isFailing = false;
    } catch (error) {
      if (!this.#isFailing)
        log.warn({ err: error }, 'cannot read or update the assignment of namespaces in the Lease; trying again');
      this.#isFailing = true;
      await this.#sleep(leaseTimes.retryIntervalMs);
    }
  }

  /** The namespaces that have work here and are no longer assigned to this operator. */
  #leaving(owned: ReadonlySet<string>, { inUse }: NamespaceDemand): readonly string[] {
    const { partition, connected } = this.#options;
    const lost = [...partition.namespaces].filter((namespace) => !owned.has(namespace));
    return lost.filter((namespace) => inUse.has(namespace) || connected().has(namespace));
  }

  #trackIdle(owned: readonly string[], { inUse, groupOf }: NamespaceDemand): void {
    const { timers, connected } = this.#options;
    const empty = owned.filter((namespace) => !groupOf(namespace).some((each) => inUse.has(each)));
    const open = empty.length === 0 ? inUse : connected();
    const idle = empty.filter((namespace) => !groupOf(namespace).some((each) => open.has(each)));
    this.#idleSinceMs = new Map(idle.map((each) => [each, this.#idleSinceMs.get(each) ?? timers.nowMs()]));
  }

  /** The desired assignment. Returns the same object if nothing needs to change. */
  #next(demand: NamespaceDemand): Partitions {
    const { lease, partition, timers } = this.#options;
    const { partitions, identity, deadHolders } = lease;
    const stopped = ownedBy(partitions, identity).filter((each) => partitions.moves.has(each) && !partition.has(each));
    const idle = [...this.#idleSinceMs].filter(
      ([, sinceMs]) => timers.nowMs() - sinceMs > partitionTimes.forgetAfterMs,
    );
    const forgotten = idle.map(([namespace]) => namespace);
    const alive = withoutOperators(
      withMoves(completeMoves(partitions, stopped), forgotten, noOperator),
      deadHolders,
      demand,
    );
    const complete = assignNamespaces(alive, demand.inUse, demand);
    return complete === partitions ? this.#rebalanceIfDue(partitions, demand) : complete;
  }

  /**
   * Each move interrupts the operator that gives a namespace up, so namespaces that come and go do not trigger a
   * rebalance.
   */
  #rebalanceIfDue(partitions: Partitions, demand: NamespaceDemand): Partitions {
    const nowMs = this.#options.timers.nowMs();
    const among = [...partitions.operators, ...demand.busy.filter((namespace) => demand.inUse.has(namespace))].join();
    if (among !== this.#rebalancing.among) this.#rebalancing = { among, atMs: nowMs + partitionTimes.rebalanceAfterMs };
    if (nowMs < this.#rebalancing.atMs) return partitions;
    const even = rebalancePartitions(partitions, demand);
    if (even === partitions) this.#rebalancing = { among, atMs: Infinity };
    return even;
  }

  async #change(next: Partitions): Promise<void> {
    const { lease, log, timers } = this.#options;
    const { deadHolders } = lease;
    if (await lease.change(next)) {
      if (deadHolders.length > 0)
        log.warn(
          { operators: deadHolders },
          'operator replicas stopped renewing the Lease; their namespaces are reassigned to the other replicas',
        );
      return;
    }
    await this.#sleep(timers.random() * 20);
    await lease.refresh();
  }

  /** Waits, and then rereads the Lease. An operator that is alone learns enough from the responses to its renewals. */
  async #pollLater(): Promise<void> {
    const { lease, timers } = this.#options;
    const isAlone = lease.partitions.operators.length === 1;
    await this.#sleep(
      isAlone ? leaseTimes.renewIntervalMs : leaseTimes.retryIntervalMs * (0.8 + timers.random() * 0.4),
    );
    if (lease.partitions.operators.length > 1 && this.isMember) await lease.refresh();
  }

  #sleep(ms: number): Promise<void> {
    if (this.#signal.aborted) return Promise.resolve();
    return new Promise((resolve) => {
      const stop = this.#options.timers.after(ms, resolve);
      this.#wake = () => {
        stop();
        resolve();
      };
    });
  }
}
