// Builds the volumes and mounts of a worker pod: `/tmp`, shared memory, the connection Secret, large values and the
// volumes of the pool's spec.
import type { V1Volume, V1VolumeMount } from '@kubernetes/client-node';
import { defined } from '#core/base/defined.ts';
import type { WorkerPoolSpec } from '#core/resources/worker-pool/worker-pool.ts';
import {
  buildConnectionVolume,
  buildValuesVolume,
  connectionFolder,
  connectionVolumeName,
  type ConnectionMounts,
} from './connection-volume.ts';
import type { Desired } from './desired.ts';
import type { MountedFolder } from './pod-runtime.ts';

type PoolVolume = NonNullable<WorkerPoolSpec['volumes']>[number];

const temporary: MountedFolder = { mountPath: '/tmp', volume: { name: 'tmp', emptyDir: {} } };
export const sharedMemoryPath = '/dev/shm';

export interface PodVolumes {
  readonly volumes: readonly Desired<V1Volume>[];
  readonly volumeMounts: readonly Desired<V1VolumeMount>[];
}

export interface VolumeInputs extends ConnectionMounts {
  /** The name of the connection Secret. */
  readonly connection: string;
  readonly folders: readonly MountedFolder[];
}

/**
 * Returns the operator's volumes, then those of the pool's spec. A volume of the spec replaces one with the same mount
 * path.
 */
export function buildVolumes(
  { volumes = [], volumeMounts = [], sharedMemory }: WorkerPoolSpec,
  { connection, connectionKeys, valuesClaim, folders }: VolumeInputs,
): PodVolumes {
  const taken = new Set([...volumes, ...volumeMounts].map(({ mountPath }) => mountPath));
  const sized = sharedMemory === undefined ? [] : [sharedMemoryOf(String(sharedMemory))];
  const others = folders.filter(({ mountPath }) => sized.length === 0 || mountPath !== sharedMemoryPath);
  const values = valuesClaim === undefined ? [] : [buildValuesVolume(valuesClaim)];
  const builtIn = [temporary, ...others, ...sized, ...values].filter(({ mountPath }) => !taken.has(mountPath));
  return {
    volumes: [
      ...builtIn.map(({ volume }) => volume),
      buildConnectionVolume(connection, connectionKeys),
      ...volumes.map(volumeOf),
    ],
    volumeMounts: [
      ...builtIn.map(({ mountPath, volume }) => ({ name: volume.name, mountPath })),
      { name: connectionVolumeName, mountPath: connectionFolder, readOnly: true },
      ...[...volumes, ...volumeMounts].map(({ name, mountPath, subPath, readOnly }) => ({
        name,
        mountPath,
        ...defined({ subPath, readOnly }),
      })),
    ],
  };
}

/** An in-memory `/dev/shm` of the given size, or as large as the pod's memory limit allows. */
export function sharedMemoryOf(sizeLimit?: string): MountedFolder {
  const emptyDir = { medium: 'Memory', ...defined({ sizeLimit }) };
  return { mountPath: sharedMemoryPath, volume: { name: 'arpeggio-shm', emptyDir } };
}

function volumeOf({
  mountPath: _path,
  subPath: _part,
  readOnly: _isReadOnly,
  ...volume
}: PoolVolume): Desired<V1Volume> {
  const { emptyDir } = volume;
  const sized =
    emptyDir?.sizeLimit === undefined ? {} : { emptyDir: { ...emptyDir, sizeLimit: String(emptyDir.sizeLimit) } };
  return { ...volume, ...sized } as Desired<V1Volume>;
}
