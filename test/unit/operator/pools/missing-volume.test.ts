import { expect, test } from 'vitest';
import { findMissingVolume } from '#operator/observed/diagnoses/missing-volume.ts';
import type { Pod } from '#operator/observed/observed-objects.ts';

const podWith = (status: object) => ({ metadata: { name: 'new' }, status }) as Pod;
const waiting = (reason: string) =>
  podWith({ containerStatuses: [{ name: 'worker', state: { waiting: { reason } } }] });
const unscheduled = (message: string) =>
  podWith({ conditions: [{ type: 'PodScheduled', status: 'False', reason: 'Unschedulable', message }] });
const creating = waiting('ContainerCreating');
const running = podWith({ containerStatuses: [{ name: 'worker', state: { running: {} } }] });
const noSecret = 'secret "hf" not found';

test.each<[string, Pod, string, number, boolean]>([
  ['a Secret is missing', creating, noSecret, 64, true],
  [
    'a ConfigMap is missing, before its init containers',
    waiting('PodInitializing'),
    'configmap "c" not found',
    64,
    true,
  ],
  ['a key is missing', creating, 'references non-existent secret key: token', 64, true],
  ['a Secret is missing only briefly', creating, noSecret, 32, false],
  ['a Secret came late', running, noSecret, 64, false],
  ['a new node still lacks the driver', creating, 'driver name efs.csi.aws.com not found in the list', 300, false],
  ['a claim is missing', unscheduled('0/2 nodes are available: persistentvolumeclaim "m" not found.'), '', 0, true],
  ['a claim is not bound yet', unscheduled('pod has unbound immediate PersistentVolumeClaims.'), '', 0, false],
])(
  "a pod that cannot mount a volume is reported as failed only if the volume's Secret or ConfigMap stays missing: %s",
  async (_case, ...[pod, note, seconds, fails]) => {
    const event = {
      metadata: { name: 'event' },
      note: `MountVolume.SetUp failed for volume "models" : ${note}`,
      deprecatedFirstTimestamp: new Date(0).toISOString(),
      deprecatedLastTimestamp: new Date(seconds * 1_000).toISOString(),
    };
    const failure = await findMissingVolume([pod], { read: () => Promise.resolve([event]) }, 0);
    expect(failure?.reason).toBe(fails ? 'ContainerConfigError' : undefined);
  },
);
