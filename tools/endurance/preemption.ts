// A fault of the cluster endurance tests: makes the Kubernetes scheduler preempt the worker pods of one node, by
// creating a high-priority pod that requests all of their CPU.
import type { Kubectl } from '../demo/kubectl.ts';
import { PAUSE_IMAGE } from '../cluster/containerd.ts';
import { NAMESPACE, POOL } from './setup.ts';

const URGENT = 'endurance-urgent';

interface PodOnNode {
  readonly metadata: { readonly namespace: string };
  readonly spec: {
    readonly containers: readonly { readonly resources?: { readonly requests?: { readonly cpu?: string } } }[];
  };
}

/** The millicores that a pod must request so that no pod of this namespace fits on the node beside it. */
export function evictingMillicores(allocatable: string, pods: readonly PodOnNode[], namespace: string): number {
  const others = pods.filter(({ metadata }) => metadata.namespace !== namespace);
  const requests = others.flatMap(({ spec }) =>
    spec.containers.map(({ resources }) => resources?.requests?.cpu ?? '0'),
  );
  return requests.reduce((remaining, request) => remaining - millicoresOf(request), millicoresOf(allocatable));
}

function millicoresOf(quantity: string): number {
  return quantity.endsWith('m') ? Number(quantity.slice(0, -1)) : Number(quantity) * 1_000;
}

/** The node with most of these pods. Undefined if none has a node. */
export function fullestNode(pods: readonly { readonly spec: { readonly nodeName?: string } }[]): string | undefined {
  const byNode = Map.groupBy(pods, ({ spec }) => spec.nodeName);
  byNode.delete(undefined);
  return [...byNode].sort(([, one], [, other]) => other.length - one.length)[0]?.[0];
}

/** Preempts all workers on the node that has most of them, and then deletes the high-priority pod. */
export async function preempt(kubectl: Kubectl): Promise<void> {
  const ofPool = ['get', 'pods', '-n', NAMESPACE, '-l', `arpeggio.dev/pool=${POOL}`];
  const node = fullestNode((await kubectl.read<{ items: { spec: { nodeName?: string } }[] }>(ofPool)).items);
  if (node === undefined) return;
  const { status } = await kubectl.read<{ status: { allocatable: { cpu: string } } }>(['get', 'node', node]);
  const onNode = `spec.nodeName=${node},status.phase!=Succeeded,status.phase!=Failed`;
  const { items } = await kubectl.read<{ items: PodOnNode[] }>(['get', 'pods', '-A', '--field-selector', onNode]);
  const cpu = `${evictingMillicores(status.allocatable.cpu, items, NAMESPACE)}m`;
  const priority = {
    apiVersion: 'scheduling.k8s.io/v1',
    kind: 'PriorityClass',
    metadata: { name: URGENT },
    value: 1_000,
  };
  const pod = {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: URGENT, namespace: 'default' },
    spec: {
      priorityClassName: URGENT,
      nodeSelector: { 'kubernetes.io/hostname': node },
      tolerations: [{ operator: 'Exists' }],
      containers: [{ name: 'urgent', image: PAUSE_IMAGE, resources: { requests: { cpu } } }],
    },
  };
  await kubectl.run(['apply', '-f', '-'], JSON.stringify({ apiVersion: 'v1', kind: 'List', items: [priority, pod] }));
  try {
    // The preempted pods may finish their tasks first.
    await kubectl.run(['wait', '--for=condition=PodScheduled', `pod/${URGENT}`, '-n', 'default', '--timeout=90s']);
  } finally {
    await kubectl.run(['delete', 'pod', URGENT, '-n', 'default', '--grace-period=0', '--force']);
  }
}
