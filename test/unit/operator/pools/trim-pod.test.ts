import { expect, test } from 'vitest';
import type { KubeClient } from '#io/kube/client.ts';
import { openReflectors } from '#operator/observed/reflectors.ts';

test("the operator's cache drops a pod's command, environment and volumes, but keeps Deployments in full", async () => {
  const metadata = { name: 'shop', namespace: 'ml', labels: { team: 'ml' } };
  const worker = { name: 'worker', image: 'shop:1', resources: { limits: { memory: '1Gi' } } };
  const state = { name: 'worker', lastState: { terminated: { exitCode: 137, reason: 'OOMKilled' } } };
  const spec = { nodeName: 'a', volumes: [], containers: [{ ...worker, command: ['python'], args: ['-A'], env: [] }] };
  const lists: Record<string, object[]> = {
    '/api/v1/pods': [{ metadata, spec, status: { podIP: 'x', containerStatuses: [{ ...state, imageID: 'x' }] } }],
    '/apis/apps/v1/deployments': [{ metadata, spec: { template: { spec } } }],
  };
  const call: KubeClient['call'] = ({ path }) =>
    Promise.resolve(JSON.stringify({ metadata: { resourceVersion: '1' }, items: lists[path] }));
  const log = { debug: () => undefined, info: () => undefined, warn: () => undefined, error: () => undefined };
  const options = { config: { watchNamespaces: [] }, log, signal: AbortSignal.abort() };
  const { reflectors, running } = openReflectors({ call } as unknown as KubeClient, options);
  await running;
  expect(reflectors.pods.list()).toStrictEqual([
    { metadata, spec: { nodeName: 'a', containers: [worker] }, status: { containerStatuses: [state] } },
  ]);
  expect(reflectors.deployments.list()).toEqual(lists['/apis/apps/v1/deployments']);
});
