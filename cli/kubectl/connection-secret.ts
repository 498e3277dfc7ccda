// Checks a connection Secret before any TaskQueue uses it, for `init` and `doctor`. Only the operator can tell whether
// its servers answer.
import { connectionSecretType, parseConnection } from '#core/connection/connection.ts';
import { isKubeError } from '#io/kube/kube-error.ts';
import type { KubeObject } from '#io/kube/object.ts';
import { resources } from '#io/kube/resource.ts';
import { readObject } from '#io/kube/verbs.ts';
import type { Cluster } from './cluster.ts';

interface Secret extends KubeObject {
  readonly type?: string;
  readonly data?: Readonly<Record<string, string>>;
}

export type ConnectionCheck =
  | { readonly is: 'Absent' | 'Forbidden' }
  | { readonly is: 'Invalid'; readonly problem: string }
  | { readonly is: 'Valid'; readonly broker: string | undefined; readonly keyPrefix: string };

/** Throws `KubeError`. */
export async function readConnectionSecret({ client, namespace }: Cluster, name: string): Promise<ConnectionCheck> {
  const invalid = (why: string): ConnectionCheck => ({
    is: 'Invalid',
    problem: `the Secret ${name} in namespace ${namespace} is no valid connection: ${why} (docs/operate/connections.md)`,
  });
  try {
    const secret = await readObject<Secret>(client, resources.secrets, { namespace, name });
    if (secret === undefined) return { is: 'Absent' };
    if (secret.type !== connectionSecretType) return invalid(`create it again with --type=${connectionSecretType}`);
    const data = Object.fromEntries(
      Object.entries(secret.data ?? {}).map(([key, value]) => [key, Buffer.from(value, 'base64').toString()]),
    );
    const parsed = parseConnection(data);
    return parsed.ok
      ? { is: 'Valid', broker: data['broker'], keyPrefix: data['keyPrefix'] ?? '' }
      : invalid(parsed.error.message);
  } catch (error) {
    if (isKubeError(error, 'Forbidden')) return { is: 'Forbidden' };
    throw error;
  }
}
