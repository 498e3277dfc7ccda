// Finds the ConfigMaps and Secrets that a pod template reads, and reads them.
import type { KubeClient } from '#io/kube/client.ts';
import { isKubeError } from '#io/kube/kube-error.ts';
import { objectPath, resources } from '#io/kube/resource.ts';
import { connectionIn } from '../../desired/connection-volume.ts';
import { launcherConfigMapIn } from '../../desired/launcher-config-map.ts';
import type { Deployment } from '../observed-objects.ts';

export interface TemplateSource {
  readonly kind: 'ConfigMap' | 'Secret';
  readonly name: string;
  readonly isOptional: boolean;
}

/** The fields of volumes, `env` and `envFrom` that name a source. */
const sourceField = /^(configMap|secret)(Ref|KeyRef)?$/;

function sourcesIn(part: unknown): readonly TemplateSource[] {
  if (typeof part !== 'object' || part === null) return [];
  return Object.entries(part).flatMap(([field, value]) => {
    const { secretName, name = secretName, optional } = { ...(value as Record<string, unknown>) };
    if (!sourceField.test(field) || typeof name !== 'string') return sourcesIn(value);
    return { kind: field.startsWith('secret') ? 'Secret' : 'ConfigMap', name, isOptional: optional === true };
  });
}

const appSources = new WeakMap<Deployment, readonly TemplateSource[]>();

/** Leaves out the connection and the launcher, which the operator adds and which belong to no release. */
export function appSourcesOf(deployment: Deployment | undefined): readonly TemplateSource[] {
  if (deployment === undefined) return [];
  const known = appSources.get(deployment);
  if (known !== undefined) return known;
  const added = { Secret: connectionIn(deployment), ConfigMap: launcherConfigMapIn(deployment) };
  const all = sourcesIn(deployment.spec?.template?.spec).filter(({ kind, name }) => name !== added[kind]);
  const distinct = [...new Map(all.map((source) => [`${source.kind} ${source.name}`, source])).values()];
  appSources.set(deployment, distinct);
  return distinct;
}

/** Names the first source without which the pods of a ReplicaSet cannot start. One that cannot be checked may exist. */
export async function findMissingSource(client: KubeClient, set: Deployment): Promise<string | undefined> {
  const { namespace = '' } = set.metadata;
  for (const source of sourcesIn(set.spec?.template?.spec)) {
    if (!source.isOptional && (await isMissing(client, namespace, source)))
      return `${source.kind} ${source.name} no longer exists`;
  }
  return undefined;
}

async function isMissing(client: KubeClient, namespace: string, source: TemplateSource): Promise<boolean> {
  try {
    return (await readSource(client, namespace, source)) === undefined;
  } catch (error) {
    if (!isKubeError(error)) throw error;
    return false;
  }
}

interface SourceObject {
  readonly metadata: { creationTimestamp: string; managedFields?: readonly { time?: string; fieldsV1?: object }[] };
  readonly data?: object;
  readonly binaryData?: object;
}

/** Undefined if the object does not exist. `writtenAtMs` is the last write by anyone who manages a part of its data. */
export async function readSource(client: Pick<KubeClient, 'call'>, namespace: string, { kind, name }: TemplateSource) {
  const path = objectPath(kind === 'Secret' ? resources.secrets : resources.configMaps, { namespace, name });
  try {
    const { metadata, data, binaryData } = JSON.parse(await client.call({ method: 'GET', path })) as SourceObject;
    const writes = metadata.managedFields?.filter(({ fieldsV1 = {} }) =>
      /f:(binary|string)?data/i.test(Object.keys(fieldsV1).join()),
    );
    const times = [metadata.creationTimestamp, ...(writes ?? []).flatMap(({ time }) => time ?? [])];
    return { data: [data, binaryData], writtenAtMs: Math.max(...times.map(Date.parse)) };
  } catch (error) {
    if (isKubeError(error, 'NotFound')) return undefined;
    throw error;
  }
}
