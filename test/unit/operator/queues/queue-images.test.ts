import { expect, test } from 'vitest';
import { poolLabel } from '#core/resources/worker-pool/worker-labels.ts';
import type { WorkerPool } from '#core/resources/worker-pool/worker-pool.ts';
import type { Pod } from '#operator/observed/observed-objects.ts';
import { QueueImages } from '#operator/observed/queue-images.ts';
import { poolKeyOf, type Reflectors } from '#operator/observed/reflectors.ts';
import { QueueReleases } from '#operator/observed/releases/queue-releases.ts';
import { CountingReflector, fakeReflectorsOf } from '../../../support/fixtures/fake-reflectors.ts';

/**
 * A pool of `app:2` for the queue `gpu`, whose pods have these images, and a pool for another queue. Pods whose names
 * begin with `old` are being deleted.
 */
function observedWith(pods: Readonly<Record<string, string>>) {
  const pools = ['gpu', 'mail'].map((name) => ({
    metadata: { namespace: 'ml', name },
    spec: { queues: [name], image: 'app:2' },
  }));
  const all = Object.entries(pods).map(([name, image]) => ({
    metadata: {
      namespace: 'ml',
      name,
      labels: { [poolLabel]: 'gpu' },
      ...(name.startsWith('old') ? { deletionTimestamp: '2026-01-01T00:00:00Z' } : {}),
    },
    spec: { containers: [{ name: 'worker', image }] },
  }));
  return {
    ...fakeReflectorsOf([], pools as unknown as WorkerPool[]),
    pods: new CountingReflector<Pod>((pod) => [poolKeyOf(pod)], all),
    deployments: { get: () => ({ metadata: {} }) },
  };
}

function imagesWith(pods: Readonly<Record<string, string>>): QueueImages {
  return new QueueImages('ml', observedWith(pods) as unknown as Reflectors);
}

const rollout = { old: 'app:1', new: 'app:2' };

test.each([
  ['the pod of the worker, also one that drains', rollout, 'celery@old', ['app:1']],
  ['a new pod', rollout, 'arpeggio@new', ['app:2']],
  ['any pod, if the worker does not name itself', rollout, undefined, ['app:1', 'app:2']],
  ['the pool, once its pods are gone', {}, 'celery@new', ['app:2']],
  ['the pool, if admission has renamed it', { old: 'mirror/app:2', new: 'mirror/app:2' }, 'celery@old', ['app:2']],
])('the operator works out which container image ran a task: it takes the image of %s', (_, pods, worker, images) => {
  expect(imagesWith(pods).possible('gpu', worker)).toEqual(images);
});

test('no container image is reported for a queue that no worker pool serves', () => {
  const images = imagesWith(rollout);
  expect([images.wanted('gpu'), images.wanted('cpu'), images.possible('cpu', 'celery@new')]).toEqual([
    ['app:2'],
    [],
    [],
  ]);
});

test('the image and the release of a cached result are found without reading other pods, or the pools of other queues', async () => {
  const observed = observedWith({ first: 'app:2', second: 'app:2' });
  const reflectors = observed as unknown as Reflectors;
  expect(new QueueImages('ml', reflectors).possible('gpu', 'celery@first')).toEqual(['app:2']);
  const releases = new QueueReleases('ml', reflectors, { of: () => Promise.resolve({ digest: '' }) });
  expect(await releases.ofWorker('gpu', 'celery@first')).toHaveProperty('release');
  expect({ pods: observed.pods.handedOut, pools: observed.workerPools.handedOut }).toEqual({ pods: 0, pools: 2 });
});
