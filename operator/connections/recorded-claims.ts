// Looks up the claims that TaskQueues record in `status.claim`. Unlike the claims in Redis, these outlast a restart of
// the server, and can be read for prefixes that the connection's account may not use.
import { claimOf, coversLocation, isSameDatabase, type ForeignUse } from '#core/connection/key-overlaps.ts';
import type { KeyLocation, QueueClaim } from '#core/resources/task-queue/queue-claim.ts';
import type { TaskQueue } from '#core/resources/task-queue/task-queue.ts';
import { connectionGroup, databaseGroups, wireGroup } from '../observed/object-groups.ts';
import type { ConnectionRef } from './connection-state.ts';

/** The TaskQueues of all served namespaces, indexed by `queueGroups`. */
export interface TaskQueueIndex {
  group(key: string): readonly TaskQueue[];
  /** Reads them again. Absent if a watch keeps them current. */
  refresh?(): Promise<void>;
}

/** The recorded claims as one connection sees them. It outlasts the attempts to open that connection. */
export class RecordedClaims {
  readonly #ref: ConnectionRef;
  readonly #index: TaskQueueIndex;
  /** The location of the last refusal, and then the same database as its owner has recorded it. */
  #refusedAt: readonly KeyLocation[] = [];

  constructor(ref: ConnectionRef, index: TaskQueueIndex = { group: () => [] }) {
    this.#ref = ref;
    this.#index = index;
  }

  async refresh(): Promise<void> {
    await this.#index.refresh?.();
  }

  /** The connection's TaskQueues. */
  queues(): readonly TaskQueue[] {
    return this.#index.group(connectionGroup(this.#ref));
  }

  /** Whether the connection has used this location before. */
  hasUsed(location: KeyLocation): boolean {
    return claimsAt(this.queues(), location).length > 0;
  }

  /** Whether a TaskQueue of the connection has a claim for this name in the broker. */
  hasAccepted(name: string, location: KeyLocation): boolean {
    const claims = claimsAt(this.#index.group(wireGroup(this.#ref, name)), location);
    return claims.some(({ queueName }) => queueName === name);
  }

  /**
   * Remembers a server that has another namespace's claim. The owner may know it under another DNS name, and each
   * restart changes its id, so that name is remembered too.
   */
  noteRefusal(location: KeyLocation): void {
    const names = [location, ...this.#formerNamesOf(location).slice(1)];
    const recorded = this.#foreignQueuesIn(names).flatMap(({ status }) => status?.claim?.locations ?? []);
    const ofOwner = recorded.find((each) => names.some((name) => isSameDatabase(name, each)));
    this.#refusedAt = ofOwner === undefined ? names : [location, ofOwner];
  }

  /** What other namespaces use in the database of this location. */
  usesIn(location: KeyLocation): readonly ForeignUse[] {
    const databases = [location, ...this.#formerNamesOf(location)];
    return this.#foreignQueuesIn(databases).flatMap(({ metadata: { namespace }, status }) => {
      if (status?.claim === undefined) return [];
      const { locations, queueName } = status.claim;
      return locations.flatMap((each, at) => {
        const queueKey = at === 0 && queueName !== '' ? each.prefix + queueName : undefined;
        return databases.some((one) => isSameDatabase(one, each)) ? { namespace, prefix: each.prefix, queueKey } : [];
      });
    });
  }

  #formerNamesOf(location: KeyLocation): readonly KeyLocation[] {
    const [refused] = this.#refusedAt;
    return refused !== undefined && isSameDatabase(refused, location) ? this.#refusedAt : [];
  }

  #foreignQueuesIn(databases: readonly KeyLocation[]): readonly TaskQueue[] {
    const queues = new Set(databases.flatMap(databaseGroups).flatMap((group) => this.#index.group(group)));
    return [...queues].filter(({ metadata }) => metadata.namespace !== this.#ref.namespace);
  }
}

export function claimsAt(queues: readonly TaskQueue[], location: KeyLocation): readonly QueueClaim[] {
  return queues.flatMap((queue) => claimOf(queue) ?? []).filter((claim) => coversLocation(claim, location));
}
