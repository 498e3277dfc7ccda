// Gives the local cluster persistent storage without a provisioner: a default StorageClass and a fixed number of
// hostPath volumes.
import { chmod, mkdir } from 'node:fs/promises';
import { join } from 'node:path';
import type { ControlPlane } from './control-plane.ts';

const VOLUME_COUNT = 16;

/** Creates the StorageClass and its volumes. They are folders to which any user of any pod may write. */
export async function makeVolumes({ api, folder }: ControlPlane): Promise<void> {
  const storageClass = {
    metadata: { name: 'standard', annotations: { 'storageclass.kubernetes.io/is-default-class': 'true' } },
    provisioner: 'kubernetes.io/no-provisioner',
    volumeBindingMode: 'WaitForFirstConsumer',
    reclaimPolicy: 'Retain',
  };
  await api.expect('POST', '/apis/storage.k8s.io/v1/storageclasses', storageClass);
  for (let i = 0; i < VOLUME_COUNT; i++) {
    const path = join(folder, 'volumes', `volume-${i}`);
    await mkdir(path, { recursive: true });
    await chmod(path, 0o777);
    const spec = {
      capacity: { storage: '10Gi' },
      // ReadWriteMany works because both nodes are on this machine.
      accessModes: ['ReadWriteOnce', 'ReadWriteMany'],
      persistentVolumeReclaimPolicy: 'Retain',
      storageClassName: 'standard',
      hostPath: { path, type: 'Directory' },
    };
    await api.expect('POST', '/api/v1/persistentvolumes', { metadata: { name: `volume-${i}` }, spec });
  }
}
