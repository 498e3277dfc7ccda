// Reads the rollout state of a Deployment or StatefulSet and its pods, for `npm run deploy` to wait on.
import type { KubeClient } from '#io/kube/client.ts';
import { listObjects } from '#io/kube/list.ts';
import type { KubeObject } from '#io/kube/object.ts';
import { resources } from '#io/kube/resource.ts';
import { readObject } from '#io/kube/verbs.ts';
import type { Pod } from './pod-failure.ts';

const statefulSets = { group: 'apps', version: 'v1', plural: 'statefulsets', kind: 'StatefulSet' };
const replicaSets = { group: 'apps', version: 'v1', plural: 'replicasets', kind: 'ReplicaSet' };
const REVISION = 'deployment.kubernetes.io/revision';

/** A Deployment or a StatefulSet. */
interface Workload extends KubeObject {
  readonly spec: { readonly replicas: number; readonly selector: { readonly matchLabels: object } };
  readonly status?: {
    readonly observedGeneration?: number;
    readonly replicas?: number;
    readonly updatedReplicas?: number;
    readonly availableReplicas?: number;
    readonly updateRevision?: string;
  };
}

export interface Rollout {
  readonly name: string;
  readonly isDone: boolean;
  readonly pods: readonly Pod[];
  /** The pods of the newest template. An older pod may be broken, but is being replaced. */
  readonly newPods: readonly Pod[];
  /** The UIDs of the objects whose Events explain why pods are missing. */
  readonly ownerUids: readonly (string | undefined)[];
}

export function isWorkload({ kind }: KubeObject): boolean {
  return kind === 'Deployment' || kind === 'StatefulSet';
}

export async function readRollout(client: KubeClient, { kind, metadata }: KubeObject): Promise<Rollout> {
  const { name, namespace = '' } = metadata;
  const resource = kind === 'Deployment' ? resources.deployments : statefulSets;
  const workload = await readObject<Workload>(client, resource, { namespace, name });
  if (workload === undefined) throw new Error(`${resource.kind} ${name} was deleted`);
  const labels = Object.entries(workload.spec.selector.matchLabels);
  const scope = { namespace, labelSelector: labels.map((pair) => pair.join('=')).join(',') };
  const { objects } = await listObjects<Pod>(client, { resource: resources.pods, ...scope });
  const pods = objects.filter((pod) => pod.metadata.deletionTimestamp === undefined);
  // Until the controller has seen this generation, the status describes the previous template.
  if (workload.status?.observedGeneration !== workload.metadata.generation)
    return { name, isDone: false, pods, newPods: [], ownerUids: [] };
  const sets = kind === 'Deployment' ? (await listObjects(client, { resource: replicaSets, ...scope })).objects : [];
  return { name, isDone: isRolledOut(workload), pods, ...newestOf(workload, sets, pods) };
}

function isRolledOut({ spec, status = {} }: Workload): boolean {
  return [status.replicas, status.updatedReplicas, status.availableReplicas].every(
    (count = 0) => count === spec.replicas,
  );
}

function newestOf(
  workload: Workload,
  sets: readonly KubeObject[],
  pods: readonly Pod[],
): Pick<Rollout, 'newPods' | 'ownerUids'> {
  const revisionOf = ({ metadata }: KubeObject): string | undefined => metadata.annotations?.[REVISION];
  const { uid } = (sets.find((set) => revisionOf(set) === revisionOf(workload)) ?? workload).metadata;
  const isNew = ({ metadata: { ownerReferences = [], labels = {} } }: Pod): boolean =>
    ownerReferences.some((owner) => owner.uid === uid) &&
    labels['controller-revision-hash'] === workload.status?.updateRevision;
  return { newPods: pods.filter(isNew), ownerUids: [uid] };
}
