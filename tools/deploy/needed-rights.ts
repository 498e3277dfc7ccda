// A preflight check of `npm run deploy`: asks the cluster, with SelfSubjectAccessReviews, whether the user has every
// RBAC permission that installing the chart needs.
import type { KubeClient } from '#io/kube/client.ts';
import type { KubeObject } from '#io/kube/object.ts';

interface Right {
  readonly verb: string;
  readonly group: string;
  readonly resource: string;
  /** Undefined for cluster-scoped objects. */
  readonly namespace: string | undefined;
}

export interface Work {
  readonly objects: readonly KubeObject[];
  /** The operator's namespace. */
  readonly namespace: string;
  readonly makesNamespaces: boolean;
}

/** One message that lists all the permissions that the user lacks, or no message. */
export async function rightLacks(client: KubeClient, work: Work): Promise<readonly string[]> {
  const rights = [...new Map(rightsFor(work).map((right) => [JSON.stringify(right), right])).values()];
  const answers = await Promise.all(rights.map((right) => isAllowed(client, right)));
  const refused = rights.filter((_, at) => answers[at] === false);
  if (refused.length === 0) return [];
  const byScope = Map.groupBy(refused, ({ namespace }) =>
    namespace === undefined ? 'the cluster' : `namespace ${namespace}`,
  );
  const lines = [...byScope].flatMap(([scope, there]) =>
    [...Map.groupBy(there, ({ resource }) => resource)].map(
      ([resource, some]) => `${some.map(({ verb }) => verb).join(', ')} ${resource} in ${scope}`,
    ),
  );
  return [['you lack these rights, which the role cluster-admin has:', ...lines].join('\n')];
}

function rightsFor({ objects, namespace, makesNamespaces }: Work): readonly Right[] {
  const each = (verbs: readonly string[], what: Omit<Right, 'verb'>): readonly Right[] =>
    verbs.map((verb) => ({ verb, ...what }));
  return [
    ...each(makesNamespaces ? ['create'] : [], { group: '', resource: 'namespaces', namespace: undefined }),
    ...objects.flatMap(({ apiVersion = '', kind = '', metadata }) =>
      each(['get', 'create', 'patch'], {
        group: apiVersion.replace(/\/?[^/]*$/, ''),
        resource: pluralOf(kind),
        namespace: metadata.namespace,
      }),
    ),
    // Helm keeps its releases in Secrets.
    ...each(['list', 'create', 'update'], { group: '', resource: 'secrets', namespace }),
    ...each(['list'], { group: '', resource: 'pods', namespace }),
    ...each(['list'], { group: 'apps', resource: 'replicasets', namespace }),
  ];
}

function pluralOf(kind: string): string {
  return `${kind.toLowerCase().replace(/s$/, 'se').replace(/y$/, 'ie')}s`;
}

async function isAllowed(client: KubeClient, resourceAttributes: Right): Promise<boolean> {
  const review = {
    apiVersion: 'authorization.k8s.io/v1',
    kind: 'SelfSubjectAccessReview',
    spec: { resourceAttributes },
  };
  const path = '/apis/authorization.k8s.io/v1/selfsubjectaccessreviews';
  const text = await client.call({ method: 'POST', path, body: JSON.stringify(review) });
  return (JSON.parse(text) as { readonly status: { readonly allowed: boolean } }).status.allowed;
}
