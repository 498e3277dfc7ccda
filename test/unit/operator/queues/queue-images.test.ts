import { expect, test } from 'vitest';
import { QueueImages } from '#operator/observed/queue-images.ts';
import type { Reflectors } from '#operator/observed/reflectors.ts';

/** A pool of `app:2` for the queue `gpu`, whose pods have these images. Those whose names begin with `old` are being deleted. */
function imagesWith(pods: Readonly<Record<string, string>>): QueueImages {
  const pool = { metadata: { namespace: 'ml', name: 'w' }, spec: { queues: ['gpu'], image: 'app:2' } };
  const all = Object.entries(pods).map(([name, image]) => ({
    metadata: { name, ...(name.startsWith('old') ? { deletionTimestamp: '2026-01-01T00:00:00Z' } : {}) },
    spec: { containers: [{ name: 'worker', image }] },
  }));
  const observed = { workerPools: { group: () => [pool] }, pods: { group: () => all } };
  return new QueueImages('ml', {
    ...observed,
    deployments: { get: () => ({ metadata: {} }) },
  } as unknown as Reflectors);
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
