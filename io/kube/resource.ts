// The Kubernetes resources that Arpeggio uses, and their URL paths in the API.
import { escapeName } from '#core/queues/contents/escape-name.ts';
import { dataApiGroup } from '#core/resources/queue-contents/data-api-group.ts';
import type { ObjectName } from './object.ts';

/** A resource of the Kubernetes API, with its names in URLs. */
export interface Resource {
  /** Empty for the core group. */
  readonly group: string;
  readonly version: string;
  readonly plural: string;
  readonly kind: string;
  /**
   * Whether these objects contain users' numbers, whose exact text must be preserved (`core/base/json-text.ts`).
   * Parsing is then slower.
   */
  readonly keepsNumberText?: boolean;
  /** The most objects in one page of a list, for a resource whose objects may be large. Default: 500. */
  readonly pageSize?: number;
}

const arpeggio = { group: 'arpeggio.dev', version: 'v1alpha1' } as const;

/** Every resource that the operator uses. */
export const resources = {
  workflows: { ...arpeggio, plural: 'workflows', kind: 'Workflow', keepsNumberText: true, pageSize: 100 },
  workflowTemplates: { ...arpeggio, plural: 'workflowtemplates', kind: 'WorkflowTemplate', keepsNumberText: true },
  cronWorkflows: { ...arpeggio, plural: 'cronworkflows', kind: 'CronWorkflow', keepsNumberText: true },
  taskQueues: { ...arpeggio, plural: 'taskqueues', kind: 'TaskQueue' },
  workerPools: { ...arpeggio, plural: 'workerpools', kind: 'WorkerPool' },
  // With an embedded launcher, each of these has 300 KB.
  deployments: { group: 'apps', version: 'v1', plural: 'deployments', kind: 'Deployment', pageSize: 25 },
  replicaSets: { group: 'apps', version: 'v1', plural: 'replicasets', kind: 'ReplicaSet', pageSize: 25 },
  statefulSets: { group: 'apps', version: 'v1', plural: 'statefulsets', kind: 'StatefulSet' },
  pods: { group: '', version: 'v1', plural: 'pods', kind: 'Pod', pageSize: 25 },
  autoscalers: {
    group: 'autoscaling',
    version: 'v2',
    plural: 'horizontalpodautoscalers',
    kind: 'HorizontalPodAutoscaler',
  },
  namespaces: { group: '', version: 'v1', plural: 'namespaces', kind: 'Namespace' },
  configMaps: { group: '', version: 'v1', plural: 'configmaps', kind: 'ConfigMap' },
  secrets: { group: '', version: 'v1', plural: 'secrets', kind: 'Secret' },
  services: { group: '', version: 'v1', plural: 'services', kind: 'Service' },
  events: { group: 'events.k8s.io', version: 'v1', plural: 'events', kind: 'Event' },
  apiServices: { group: 'apiregistration.k8s.io', version: 'v1', plural: 'apiservices', kind: 'APIService' },
  leases: { group: 'coordination.k8s.io', version: 'v1', plural: 'leases', kind: 'Lease' },
  clusterRoles: { group: 'rbac.authorization.k8s.io', version: 'v1', plural: 'clusterroles', kind: 'ClusterRole' },
} as const satisfies Record<string, Resource>;

export function apiVersionOf(resource: Resource): string {
  return resource.group === '' ? resource.version : `${resource.group}/${resource.version}`;
}

/** The path of the list of a resource, in one namespace or in all. */
export function collectionPath(resource: Resource, namespace?: string): string {
  const root = resource.group === '' ? `/api/${resource.version}` : `/apis/${resource.group}/${resource.version}`;
  const scope = namespace === undefined ? '' : `/namespaces/${encodeURIComponent(namespace)}`;
  return `${root}${scope}/${resource.plural}`;
}

/** The path of one object, or of a subresource such as `status`. */
export function objectPath(resource: Resource, { namespace, name }: ObjectName, subresource?: string): string {
  const segment = encodeURIComponent(resource.group === dataApiGroup ? escapeName(name) : name);
  const path = `${collectionPath(resource, namespace)}/${segment}`;
  return subresource === undefined ? path : `${path}/${subresource}`;
}
