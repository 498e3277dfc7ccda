// Reads the objects that `init --from` converts, from a file or from the cluster. It never writes one.
import { isKubeError } from '#io/kube/kube-error.ts';
import { listObjects } from '#io/kube/list.ts';
import { resources, type Resource } from '#io/kube/resource.ts';
import { readObject } from '#io/kube/verbs.ts';
import { Unusable } from '../../../exit-code.ts';
import { formatFinding } from '../../../manifest/finding.ts';
import { parseManifests } from '../../../manifest/parse-manifests.ts';
import { readSource } from '../../../manifest/read-source.ts';
import type { Cluster } from '../../cluster.ts';
import { remark, type Notice } from '../notices.ts';
import type { RunningContainer } from './process-list.ts';
import { sourceObjectsOf, titleOf, workloadsOf, type SourceObject, type Workload } from './workload.ts';

export interface Source {
  readonly name: string;
  readonly objects: readonly SourceObject[];
  /** The titles of the workloads that the user has named. If absent, all are candidates. */
  readonly selected?: readonly string[];
  /** The containers of one pod of the selected workload. */
  readonly running?: readonly RunningContainer[] | undefined;
  /** The names of those of its containers that have no `sh`. */
  readonly withoutShell?: readonly string[];
  readonly notices: readonly Notice[];
}

export type ClusterSource = Source & { readonly workload: Workload };

const { statefulSets } = resources;
/** By the names that kubectl accepts for each kind. */
const workloadResources: readonly (readonly [RegExp, Resource])[] = [
  [/^deploy(ments?)?$/, resources.deployments],
  [/^(statefulsets?|sts)$/, statefulSets],
  [/^(daemonsets?|ds)$/, { ...statefulSets, plural: 'daemonsets', kind: 'DaemonSet' }],
  [
    /^(replicationcontrollers?|rc)$/,
    { group: '', version: 'v1', plural: 'replicationcontrollers', kind: 'ReplicationController' },
  ],
  [/^rollouts?$/, { group: 'argoproj.io', version: 'v1alpha1', plural: 'rollouts', kind: 'Rollout' }],
  [
    /^(deploymentconfigs?|dc)$/,
    { group: 'apps.openshift.io', version: 'v1', plural: 'deploymentconfigs', kind: 'DeploymentConfig' },
  ],
];
const related: readonly Resource[] = [
  resources.deployments,
  statefulSets,
  resources.autoscalers,
  resources.taskQueues,
  resources.services,
  { group: '', version: 'v1', plural: 'persistentvolumeclaims', kind: 'PersistentVolumeClaim' },
  { group: 'networking.k8s.io', version: 'v1', plural: 'networkpolicies', kind: 'NetworkPolicy' },
  { group: 'keda.sh', version: 'v1alpha1', plural: 'scaledobjects', kind: 'ScaledObject' },
];

/** Throws `Unusable`. */
export async function readFileSource(path: string): Promise<Source> {
  const file = await readSource(path);
  // Charts repeat keys, which Helm accepts, and their users cannot correct them.
  const { manifests, findings } = parseManifests(file, 'KeepLast');
  const problem = findings.find(({ message }) => !message.includes('contains no object'));
  if (problem !== undefined)
    throw new Unusable(`${formatFinding(problem)}. --from needs rendered manifests, as helm template prints them`);
  return { name: file.name, objects: sourceObjectsOf(manifests.map(({ value }) => value)), notices: [] };
}

/** Throws `Unusable` and `KubeError`. Related objects that the user may not read become notices. */
export async function readClusterSource({ client, namespace }: Cluster, reference: string): Promise<ClusterSource> {
  const [, resource] =
    workloadResources.find(([names]) => names.test(reference.toLowerCase().replace(/[./].*/, ''))) ?? [];
  if (resource === undefined)
    throw new Unusable(`${reference} is no workload; write deployment/NAME or statefulset/NAME`);
  const found = await readObject(client, resource, { namespace, name: reference.replace(/.*\//, '') });
  const [workload] = workloadsOf(sourceObjectsOf([found]));
  if (workload === undefined)
    throw new Unusable(`there is no ${reference} in namespace ${namespace}; select another namespace with -n`);
  const notices: Notice[] = [];
  const skip = (what: string) => (error: unknown) => {
    if (isKubeError(error, 'Forbidden'))
      notices.push(...remark(`You may not read ${what}, so init did not consider that.`));
    else if (!isKubeError(error, 'NotFound')) throw error;
    return undefined;
  };
  const lists = related.map(async (each) => {
    const list = await listObjects(client, { resource: each, namespace }).catch(skip(`the ${each.plural}`));
    return list?.objects.map((object) => ({ ...object, kind: each.kind }));
  });
  const { containers } = workload.spec.template.spec;
  const sources = containers.flatMap(({ envFrom }) => envFrom);
  const variables = containers.flatMap(({ env }) => env);
  const reads = (['secret', 'configMap'] as const).flatMap((kind) => {
    const references = [
      ...sources.map((each) => each[`${kind}Ref`]),
      ...variables.map((each) => each.valueFrom?.[`${kind}KeyRef`]),
    ];
    return [...new Set(references.flatMap((each) => each?.name ?? []))].map((name) =>
      readObject(client, resources[`${kind}s`], { namespace, name }).catch(skip(`${kind} ${name}`)),
    );
  });
  const selected = titleOf(workload);
  const others = sourceObjectsOf((await Promise.all([...lists, ...reads])).flat());
  return {
    name: selected,
    selected: [selected],
    workload,
    notices,
    objects: [workload, ...others.filter((each) => titleOf(each) !== selected)],
  };
}
