// The installation checks of `kubectl arpeggio doctor`: the API server responds, the CRDs exist, an operator is
// running, the data API responds, and the user has the necessary permissions.
import { dataApiGroupVersion, dataApiRegistration } from '#core/resources/queue-contents/data-api-group.ts';
import { describeMissingOperator } from '#core/resources/operator-heartbeat.ts';
import { isKubeError } from '#io/kube/kube-error.ts';
import { listObjects } from '#io/kube/list.ts';
import type { KubeObject } from '#io/kube/object.ts';
import { resources } from '#io/kube/resource.ts';
import type { Invocation } from '../invocation.ts';
import { installNamespaceHint, findInstallNamespace } from '../install-namespace.ts';
import { readOperatorPresences } from '../operator-presence.ts';
import type { Finding } from './finding.ts';

type CheckOutcome = Omit<Finding, 'about'>;

export async function checkApiServer({ cluster }: Invocation): Promise<CheckOutcome> {
  const text = await cluster.client.call({ method: 'GET', path: '/version' });
  const { gitVersion = '' } = JSON.parse(text) as { readonly gitVersion?: string };
  return {
    state: 'Good',
    sentence: `Kubernetes ${gitVersion} is reachable${cluster.context && ` (context ${cluster.context})`}`,
  };
}

export async function checkCrds({ cluster }: Invocation): Promise<CheckOutcome> {
  try {
    await cluster.client.call({ method: 'GET', path: '/apis/arpeggio.dev/v1alpha1' });
    return { state: 'Good', sentence: 'the CRDs for Workflow, TaskQueue and WorkerPool are installed' };
  } catch (error) {
    if (!isKubeError(error, 'NotFound')) throw error;
    const sentence =
      'the cluster has no Workflow CRD: Arpeggio is not installed; install it from a clone of its repository';
    return { state: 'Bad', sentence, command: 'npm run deploy -- REGISTRY' };
  }
}

interface Pod extends KubeObject {
  readonly status?: { readonly conditions?: readonly { readonly type: string; readonly status: string }[] };
}

const operatorLabels = 'app.kubernetes.io/name=arpeggio,app.kubernetes.io/component=operator';

/** The heartbeat says whether an operator serves the namespace. Its pods say more, to a user who may see them. */
export async function checkOperator(call: Invocation): Promise<CheckOutcome> {
  const [presences, ofPods] = await Promise.all([
    readOperatorPresences(call),
    checkOperatorPods(call).catch((error: unknown): CheckOutcome => {
      if (!isKubeError(error, 'Forbidden')) throw error;
      return { state: 'Unknown', sentence: error.message };
    }),
  ]);
  const missing = describeMissingOperator(presences);
  if (missing !== undefined) {
    const detail = ofPods.state === 'Unknown' ? 'ask whoever installed Arpeggio to check its pods' : ofPods.sentence;
    return { ...ofPods, state: 'Bad', sentence: `${missing}; ${detail}` };
  }
  return ofPods.state === 'Unknown' && presences.length > 0
    ? { state: 'Good', sentence: 'is running, and its heartbeat is current' }
    : ofPods;
}

async function checkOperatorPods(call: Invocation): Promise<CheckOutcome> {
  const { cluster, signal } = call;
  const { namespace, isAssumed } = await findInstallNamespace(call);
  const scope = { resource: resources.pods, namespace, labelSelector: operatorLabels };
  const { objects } = await listObjects<Pod>(cluster.client, scope, signal);
  const ready = objects.filter(({ status }) =>
    status?.conditions?.some((condition) => condition.type === 'Ready' && condition.status === 'True'),
  );
  if (ready.length > 0)
    return { state: 'Good', sentence: `${ready.length} of ${objects.length} pods are ready in namespace ${namespace}` };
  const [first] = objects;
  if (first === undefined) {
    const sentence = `there is no operator pod in namespace ${namespace}`;
    if (isAssumed) return { state: 'Unknown', sentence: `${sentence}; ${installNamespaceHint}` };
    return { state: 'Bad', sentence, command: `kubectl describe deployments -n ${namespace} -l ${operatorLabels}` };
  }
  const command = `kubectl logs -n ${namespace} ${first.metadata.name} -c operator`;
  return { state: 'Bad', sentence: `none of ${objects.length} pods is ready`, command };
}

/** Without the data API, dead letters, results and the individual tasks of a run cannot be shown. */
export async function checkDataApi({ cluster }: Invocation): Promise<CheckOutcome> {
  try {
    await cluster.client.call({ method: 'GET', path: `/apis/${dataApiGroupVersion}` });
    return { state: 'Good', sentence: 'is available and serves results, dead letters and the tasks of each run' };
  } catch (error) {
    if (!isKubeError(error) || isKubeError(error, 'Forbidden')) throw error;
    const sentence = 'is not responding, so results, dead letters and tracebacks cannot be shown';
    return { state: 'Bad', sentence, command: `kubectl get apiservice ${dataApiRegistration}` };
  }
}

const requiredPermissions = [
  { group: 'arpeggio.dev', resource: 'workflows', verb: 'list', for: 'see runs' },
  { group: 'arpeggio.dev', resource: 'workflows', verb: 'create', for: 'submit' },
  { group: 'arpeggio.dev', resource: 'workflows', verb: 'patch', for: 'retry, cancel and suspend' },
  { group: '', resource: 'pods', subresource: 'log', verb: 'get', for: 'read logs' },
  { group: 'data.arpeggio.dev', resource: 'taskresults', verb: 'get', for: 'read results' },
] as const;

export async function checkPermissions({ cluster }: Invocation): Promise<CheckOutcome> {
  const { client, namespace } = cluster;
  const deniedPurposes = await Promise.all(
    requiredPermissions.map(async ({ for: purpose, ...attributes }) => {
      const review = {
        apiVersion: 'authorization.k8s.io/v1',
        kind: 'SelfSubjectAccessReview',
        spec: { resourceAttributes: { namespace, ...attributes } },
      };
      const path = '/apis/authorization.k8s.io/v1/selfsubjectaccessreviews';
      const text = await client.call({ method: 'POST', path, body: JSON.stringify(review) });
      const { status } = JSON.parse(text) as { readonly status: { readonly allowed: boolean } };
      return status.allowed ? undefined : purpose;
    }),
  );
  const missing = deniedPurposes.filter((purpose) => purpose !== undefined);
  if (missing.length === 0)
    return {
      state: 'Good',
      sentence: `you may submit and control runs, and read their logs and results, in namespace ${namespace}`,
    };
  const sentence =
    `in namespace ${namespace} you may not ${missing.join(', nor ')}; the ClusterRole "edit" grants these ` +
    'permissions';
  return { state: 'Note', sentence };
}
