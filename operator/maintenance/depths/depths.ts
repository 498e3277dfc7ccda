// The in-memory cache of queue depths. The job in `operator/maintenance/queues/read-depths.ts` stores a reading for each
// connection, and controllers read it and subscribe to changes.
import { Listeners } from '#core/base/listeners.ts';
import type { RemoteControlStatus } from '#core/resources/worker-pool/remote-control.ts';
import { ConnectionFindings } from '../../connections/connection-findings.ts';
import { connectionKeyOf, type ConnectionRef } from '../../connections/connection-state.ts';
import { changedPods, changedQueues, type DepthReading } from './depth-reading.ts';

/** The difference between two readings of a connection. Without `reading` the depths are no longer known. */
export interface DepthChange {
  readonly ref: ConnectionRef;
  readonly reading?: DepthReading;
  readonly queues: ReadonlySet<string>;
  readonly podUids: ReadonlySet<string>;
}

/**
 * The latest reading of each connection's queues. Listeners are notified of every reading, with the queues and pods
 * that changed.
 */
export class Depths {
  /** The keyed queues whose maintenance keeps failing. They are copied to `untended` of the next reading. */
  readonly failingMaintenance = new ConnectionFindings<ReadonlySet<string>>();
  /** What remote control has changed for each Celery pool, by the pool's UID. */
  readonly remoteControl = new ConnectionFindings<ReadonlyMap<string, RemoteControlStatus>>();
  readonly #readings = new Map<string, DepthReading>();
  readonly #listeners = new Listeners<[change: DepthChange]>();

  /** Undefined while the connection does not work. */
  get(ref: ConnectionRef): DepthReading | undefined {
    return this.#readings.get(connectionKeyOf(ref));
  }

  record(ref: ConnectionRef, reading: DepthReading | undefined): void {
    const key = connectionKeyOf(ref);
    const before = this.#readings.get(key);
    if (reading !== undefined) {
      this.#readings.set(key, reading);
      this.#listeners.notify({
        ref,
        reading,
        queues: changedQueues(before, reading),
        podUids: changedPods(before, reading),
      });
    } else if (before !== undefined) {
      this.#readings.delete(key);
      const podUids = new Set(before.leases.map(({ podUid }) => podUid));
      this.#listeners.notify({ ref, queues: new Set(before.waiting.keys()), podUids });
    }
  }

  subscribe(listener: (change: DepthChange) => void): () => void {
    return this.#listeners.add(listener);
  }
}
