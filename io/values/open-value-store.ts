// Opens a worker's store for large values (task results that are too large for Redis): an S3 bucket or a mounted
// volume, as the connection says.
import type { Redis } from 'ioredis';
import type { Timers } from '#core/base/timers.ts';
import type { Connection } from '#core/connection/connection.ts';
import type { IdentitySource } from '#core/connection/pod-identity.ts';
import type { ObjectStoreAccount } from '#core/connection/value-address.ts';
import { IndexedValueStore, ValueIndex } from './redis/value-index.ts';
import { S3ValueStore } from './s3/s3-value-store.ts';
import { TemporaryCredentials } from './s3/temporary-credentials.ts';
import type { ValueStore } from './value-store.ts';
import { withVolumeErrorReports } from './volume/report-volume-errors.ts';
import { sweepVolume } from './volume/volume-sweep.ts';
import { VolumeValueStore } from './volume/volume-value-store.ts';

export interface ValueStoreInputs {
  readonly connection: Connection;
  /** Where the volume is mounted, if the connection names one. */
  readonly mountPath: string;
  /** Returns the current credentials of the object store. */
  readonly accountNow: () => ObjectStoreAccount | undefined;
  readonly identity?: IdentitySource | undefined;
  /** The results Redis. */
  readonly redis: Redis;
  readonly after: Timers['after'];
  readonly warn: (error: string) => void;
}

export interface OpenValueStore {
  readonly store: ValueStore;
  close(): void;
}

/** Returns undefined if the connection names no store. */
export function openValueStore(inputs: ValueStoreInputs): OpenValueStore | undefined {
  const { connection, mountPath, redis, accountNow } = inputs;
  const { values: address, ca, resultKeyPrefix } = connection;
  if (address === undefined) return undefined;
  const index = new ValueIndex(redis, resultKeyPrefix);
  if (!('claim' in address)) {
    const store = new S3ValueStore({ address, ca, accountNow, identity: new TemporaryCredentials(inputs.identity) });
    return { store: new IndexedValueStore(store, index), close: () => undefined };
  }
  const store = new VolumeValueStore({ address, mountPath });
  const close = sweepVolume({ ...inputs, store, index });
  return { store: new IndexedValueStore(withVolumeErrorReports(store, index), index), close };
}
