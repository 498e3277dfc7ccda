// Preflight checks of `npm run deploy` on the cluster: its Kubernetes version, the architectures of its nodes, its
// namespaces and its storage classes. A check returns a message for each problem.
import type { KubeClient } from '#io/kube/client.ts';
import { isKubeError } from '#io/kube/kube-error.ts';
import { listObjects } from '#io/kube/list.ts';
import type { KubeObject } from '#io/kube/object.ts';
import { resources } from '#io/kube/resource.ts';
import { readClusterObject, readObject } from '#io/kube/verbs.ts';
import { ARCHITECTURES, type Architecture } from '../../scripts/images/build-images.ts';
import { nodeResource } from '../cluster/image-loader.ts';
import { operatorContainerOf } from './chart-plan.ts';
import { LOCAL_REPOSITORY } from './local-images.ts';

/** The same as `kubeVersion` of the chart. */
export const OLDEST_KUBERNETES = '1.31';

const claims = { group: '', version: 'v1', plural: 'persistentvolumeclaims', kind: 'PersistentVolumeClaim' };
const classes = { group: 'storage.k8s.io', version: 'v1', plural: 'storageclasses', kind: 'StorageClass' };

export async function versionOf(client: KubeClient): Promise<string> {
  return (JSON.parse(await client.call({ method: 'GET', path: '/version' })) as { gitVersion: string }).gitVersion;
}

export function versionProblems(version: string): readonly string[] {
  const isSupported = version.slice(1).localeCompare(OLDEST_KUBERNETES, 'en', { numeric: true }) >= 0;
  return isSupported ? [] : [`the cluster has Kubernetes ${version}; Arpeggio needs ${OLDEST_KUBERNETES} or newer`];
}

interface Node extends KubeObject {
  readonly status?: { readonly nodeInfo?: { readonly architecture?: string; readonly operatingSystem?: string } };
}

/**
 * The supported architectures among the nodes, or all of them if no node is visible, since an autoscaler may add any.
 * Rejects if no node can run the images.
 */
export async function architecturesOfNodes(client: KubeClient): Promise<readonly Architecture[]> {
  const listed = await unlessForbidden(listObjects<Node>(client, { resource: nodeResource }));
  const platforms = (listed?.objects ?? []).flatMap(({ status }) => {
    const { operatingSystem = '', architecture = '' } = status?.nodeInfo ?? {};
    return architecture === '' ? [] : [`${operatingSystem}/${architecture}`];
  });
  if (platforms.length === 0) return ARCHITECTURES;
  const found = ARCHITECTURES.filter((each) => platforms.includes(`linux/${each}`));
  if (found.length > 0) return found;
  const seen = [...new Set(platforms)].join(', ');
  throw new Error(`the nodes are ${seen}; the images need a node with Linux on ${ARCHITECTURES.join(' or ')}`);
}

/** Those of these namespaces that the cluster is known to lack. */
export async function absentNamespaces(client: KubeClient, names: readonly string[]): Promise<readonly string[]> {
  const isAbsent = (name: string): Promise<boolean | undefined> =>
    unlessForbidden(readClusterObject(client, resources.namespaces, name).then((found) => found === undefined));
  const unique = [...new Set(names)];
  const results = await Promise.all(unique.map(isAbsent));
  return unique.filter((_, at) => results[at] === true);
}

/**
 * Guards an installation without a registry. If the running operator's image is from a registry, the user has probably
 * forgotten to name it, or has the wrong context: `ARPEGGIO_LOAD_IMAGE` makes any cluster look local, and its nodes
 * could not pull the new images.
 */
export async function registryProblems(client: KubeClient, objects: readonly KubeObject[]): Promise<readonly string[]> {
  const planned = objects.find((each) => operatorContainerOf([each]) !== undefined);
  if (planned === undefined) return [];
  const { namespace = '', name } = planned.metadata;
  const installed = await unlessForbidden(readObject(client, resources.deployments, { namespace, name }));
  const image = installed && operatorContainerOf([installed])?.image;
  if (image === undefined || image.startsWith(`${LOCAL_REPOSITORY}/`)) return [];
  return [
    `a registry, because the installed operator has the image ${image}; check the context, and name your registry: npm run deploy -- REGISTRY. If this cluster is local and should run loaded images from now on, add --switch-to-local`,
  ];
}

interface TrialServer extends KubeObject {
  readonly spec: {
    readonly volumeClaimTemplates?: readonly [{ readonly spec: { readonly storageClassName?: string } }];
  };
}

/** Each of the chart's trial servers needs a StorageClass for its volume, unless its claim already exists. */
export async function storageProblems(client: KubeClient, objects: readonly KubeObject[]): Promise<readonly string[]> {
  const problems: string[] = [];
  for (const { metadata, spec } of objects.filter((each): each is TrialServer => each.kind === 'StatefulSet')) {
    const [template] = spec.volumeClaimTemplates ?? [];
    const claim = { namespace: metadata.namespace ?? '', name: `data-${metadata.name}-0` };
    if (template === undefined || (await unlessForbidden(readObject(client, claims, claim))) !== undefined) continue;
    const listed = await unlessForbidden(listObjects(client, { resource: classes }));
    const server = metadata.labels?.['app.kubernetes.io/component'] ?? '';
    if (listed !== undefined)
      problems.push(...storageClassProblems(server, template.spec.storageClassName, listed.objects));
  }
  return problems;
}

function storageClassProblems(
  server: string,
  named: string | undefined,
  all: readonly KubeObject[],
): readonly string[] {
  const fits = ({ metadata: { name, annotations = {} } }: KubeObject): boolean =>
    named === undefined ? annotations['storageclass.kubernetes.io/is-default-class'] === 'true' : name === named;
  if (all.some(fits)) return [];
  const problem = named === undefined ? 'no default StorageClass' : `no StorageClass ${named}`;
  const names = all.map(({ metadata }) => metadata.name).join(' or ');
  const other = names === '' ? '' : `--set ${server}.persistence.storageClass=NAME with ${names}, or `;
  return [
    `the cluster has ${problem} for the disk of the trial ${server}; add ${other}--set ${server}.persistence.enabled=false to lose its data at each restart`,
  ];
}

/** Resolves to undefined if the user lacks the permission for the request. */
export async function unlessForbidden<T>(request: Promise<T>): Promise<T | undefined> {
  try {
    return await request;
  } catch (error) {
    if (isKubeError(error, 'Forbidden')) return undefined;
    throw error;
  }
}
