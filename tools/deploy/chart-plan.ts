// Computes the Helm values with which `npm run deploy` installs or upgrades the chart. It combines the user's options,
// the values of the installed release, and the names of the images that it builds.
import type { KubeObject } from '#io/kube/object.ts';
import type { Helm } from './helm.ts';
import { LOCAL_REPOSITORY, localTag } from './local-images.ts';
import type { DeployRequest } from './request.ts';

/** What Helm will be asked to install, as far as that is known before the images are built. */
export interface ChartPlan {
  readonly isUpgrade: boolean;
  /** Options for Helm. */
  readonly values: readonly string[];
  readonly objects: readonly KubeObject[];
  /** The user's own default image for pools, which is preserved. Undefined if they use ours. */
  readonly customWorkerImage: string | undefined;
}

export interface InstalledRelease {
  readonly isUpgrade: boolean;
  /** The release's values, as JSON. */
  readonly values: string;
}

export const noInstalledRelease: InstalledRelease = { isUpgrade: false, values: '{}' };

/** Reads the state of the installed release. Rejects if it is pending, because Helm would refuse an upgrade. */
export async function readInstalledRelease(
  helm: Helm,
  { release, namespace }: DeployRequest,
): Promise<InstalledRelease> {
  const history = await helm.history();
  const last = history.at(-1);
  if (last === undefined || last.status === 'uninstalled') return noInstalledRelease;
  if (last.status.startsWith('pending')) {
    const undo = `helm ${history.length === 1 ? 'uninstall' : 'rollback'} ${release} -n ${namespace}`;
    throw new Error(`the release ${release} is ${last.status}; if no Helm works on it any more, run: ${undo}`);
  }
  // Helm reuses the values of this same revision.
  const current = history.findLast(({ status }) => status === 'deployed') ?? last;
  return { isUpgrade: true, values: await helm.valuesOf(current) };
}

export async function planChart(helm: Helm, request: DeployRequest, installed: InstalledRelease): Promise<ChartPlan> {
  const values = [...request.helmValues, ...(await redisValues(helm, request, installed))];
  const objects = await helm.render(installed.values, values);
  return { isUpgrade: installed.isUpgrade, values, objects, customWorkerImage: customWorkerImageOf(objects, request) };
}

/** Helm replaces a list as a whole, so the namespaces that already have a connection must be listed again. */
async function redisValues(
  helm: Helm,
  { redis, helmValues }: DeployRequest,
  installed: InstalledRelease,
): Promise<readonly string[]> {
  if (redis === undefined) return [];
  const enabled = '--set=redis.enabled=true';
  const objects = await helm.render(installed.values, [...helmValues, enabled, '--set=crds.install=false']);
  const connected = connectedNamespacesIn(objects);
  return [enabled, `--set-string=redis.connectionNamespaces={${[...new Set([...connected, ...redis])].join(',')}}`];
}

/** The namespaces to which these objects give a connection to the trial Redis. */
export function connectedNamespacesIn(objects: readonly KubeObject[]): readonly string[] {
  const isConnection = (object: KubeObject): boolean => 'type' in object && object.type === 'arpeggio.dev/connection';
  return objects.filter(isConnection).flatMap(({ metadata }) => metadata.namespace ?? []);
}

interface Container {
  readonly image: string;
  readonly imagePullPolicy?: string;
  readonly env?: readonly { readonly name: string; readonly value?: string }[];
}

interface Workload extends KubeObject {
  readonly spec?: { readonly template?: { readonly spec?: { readonly containers?: readonly Container[] } } };
}

const workerImageOf = ({ env = [] }: Container): string | undefined =>
  env.find(({ name }) => name === 'ARPEGGIO_WORKER_IMAGE')?.value;

export function operatorContainerOf(objects: readonly Workload[]): Container | undefined {
  return objects.flatMap(({ spec }) => spec?.template?.spec?.containers ?? []).find(workerImageOf);
}

/**
 * Our worker image is in the same folder of the registry as the operator's, the installed or the new one. The name
 * alone is not enough, because users also call their images `worker`.
 */
function customWorkerImageOf(objects: readonly Workload[], request: DeployRequest): string | undefined {
  const { helmValues, registry = LOCAL_REPOSITORY } = request;
  const operator = operatorContainerOf(objects);
  if (operator === undefined) return undefined;
  const image = workerImageOf(operator) ?? '';
  const defaultRepositories = [operator.image.replace(/[^/]*$/, 'worker'), `${registry}/worker`];
  const isSetExplicitly = helmValues.some((arg) => /[=,]workerImage=[^,]/.test(arg));
  return isSetExplicitly || !defaultRepositories.includes(image.replace(/[:@][^/]*$/, '')) ? image : undefined;
}

export interface Digests {
  readonly operator: string;
  readonly worker: string;
}

/**
 * Refers to the images by their content, so that changed images of the same version replace the pods, and unchanged
 * ones do not.
 */
export function imageValues(
  { registry }: DeployRequest,
  digests: Digests,
  { customWorkerImage }: ChartPlan,
): readonly string[] {
  const repository = registry ?? LOCAL_REPOSITORY;
  const [host = '', ...path] = repository.split('/');
  const isLocal = registry === undefined;
  const worker = isLocal ? `worker:${localTag(digests.worker)}` : `worker@${digests.worker}`;
  return [
    `image.registry=${host}`,
    `image.repository=${[...path, 'operator'].join('/')}`,
    // The chart prefers a digest to a tag, so the digest of an earlier push must be cleared.
    ...(isLocal ? [`image.tag=${localTag(digests.operator)}`, 'image.digest='] : [`image.digest=${digests.operator}`]),
    `workerImage=${customWorkerImage ?? `${repository}/${worker}`}`,
  ].map((value) => `--set-string=${value}`);
}
