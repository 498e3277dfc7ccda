// A preflight check of `npm run deploy`: asks the cluster, with SelfSubjectAccessReviews, whether the user has every
// RBAC permission that installing the chart needs.
import type { KubeClient } from '#io/kube/client.ts';
import type { KubeObject } from '#io/kube/object.ts';

interface Permission {
  readonly verb: string;
  readonly group: string;
  readonly resource: string;
  /** Undefined for cluster-scoped objects. */
  readonly namespace: string | undefined;
}

export interface PlannedInstall {
  readonly objects: readonly KubeObject[];
  /** The operator's namespace. */
  readonly namespace: string;
  readonly makesNamespaces: boolean;
}

/** One message that lists all the permissions that the user lacks, or no message. */
export async function permissionProblems(client: KubeClient, install: PlannedInstall): Promise<readonly string[]> {
  const permissions = [
    ...new Map(permissionsFor(install).map((permission) => [JSON.stringify(permission), permission])).values(),
  ];
  const allowed = await Promise.all(permissions.map((permission) => isAllowed(client, permission)));
  const refused = permissions.filter((_, at) => allowed[at] === false);
  if (refused.length === 0) return [];
  const byScope = Map.groupBy(refused, ({ namespace }) =>
    namespace === undefined ? 'the cluster' : `namespace ${namespace}`,
  );
  const lines = [...byScope].flatMap(([scope, inScope]) =>
    [...Map.groupBy(inScope, ({ resource }) => resource)].map(
      ([resource, some]) => `${some.map(({ verb }) => verb).join(', ')} ${resource} in ${scope}`,
    ),
  );
  return [['you lack these rights, which the role cluster-admin has:', ...lines].join('\n')];
}

function permissionsFor({ objects, namespace, makesNamespaces }: PlannedInstall): readonly Permission[] {
  const each = (verbs: readonly string[], what: Omit<Permission, 'verb'>): readonly Permission[] =>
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

async function isAllowed(client: KubeClient, resourceAttributes: Permission): Promise<boolean> {
  const review = {
    apiVersion: 'authorization.k8s.io/v1',
    kind: 'SelfSubjectAccessReview',
    spec: { resourceAttributes },
  };
  const path = '/apis/authorization.k8s.io/v1/selfsubjectaccessreviews';
  const text = await client.call({ method: 'POST', path, body: JSON.stringify(review) });
  return (JSON.parse(text) as { readonly status: { readonly allowed: boolean } }).status.allowed;
}
