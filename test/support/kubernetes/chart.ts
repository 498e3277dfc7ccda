// Installs the Helm chart in a test cluster, without its Deployments. Tests run the operator outside the cluster, with
// the CRDs, RBAC and environment that the chart defines.
import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { loadAll } from 'js-yaml';
import { startApiCluster, type ApiCluster } from '../../../tools/cluster/api-level.ts';
import { REPOSITORY } from '../../../tools/cluster/folders.ts';
import { until } from '../../../tools/cluster/kube-api.ts';

export const operatorNamespace = 'arpeggio-system';
export const operatorName = 'arpeggio-operator';

/**
 * Kinds that are not installed, because the test runs the operator itself. Its ServiceAccount, its RBAC and the CRDs do
 * come from the chart.
 */
const skippedKinds = new Set(['Deployment', 'PodDisruptionBudget', 'NetworkPolicy']);

type Manifest = { readonly kind: string; readonly metadata: { readonly name: string } };
type OperatorDeployment = {
  readonly spec: {
    readonly template: {
      readonly spec: {
        readonly containers: readonly [{ readonly env: readonly { readonly name: string; readonly value?: string }[] }];
      };
    };
  };
};

/** What an operator outside a pod needs to run as the chart would run it. */
export type InstalledChart = {
  /**
   * A kubeconfig for the operator's ServiceAccount, so that the operator has only the permissions of the chart's role.
   */
  readonly kubeconfigPath: string;
  /** The environment variables that have fixed values in the chart's Deployment. */
  readonly operatorEnvironment: Readonly<Record<string, string>>;
};

/** A cluster in which the chart is installed with its default values. */
export type ClusterWithChart = ApiCluster & { readonly chart: InstalledChart };

/** Starts a new cluster and installs the chart. Tests call `borrowCluster` instead, which reuses clusters. */
export async function startClusterWithChart(): Promise<ClusterWithChart> {
  const cluster = await startApiCluster();
  try {
    return { ...cluster, chart: await installChart(cluster) };
  } catch (error) {
    await cluster.stop();
    throw error;
  }
}

/** Applies the Helm chart without the operator's Deployment, and waits until the API server serves its resources. */
export async function installChart(
  cluster: ApiCluster,
  values: readonly string[] = [],
  checkout = REPOSITORY,
): Promise<InstalledChart> {
  await cluster.api.expect(
    'POST',
    '/api/v1/namespaces',
    { apiVersion: 'v1', kind: 'Namespace', metadata: { name: operatorNamespace } },
    [409],
  );
  const settings = values.flatMap((value) => ['--set', value]);
  const chart = join(checkout, 'charts', 'arpeggio');
  const rendered = run(cluster.helm, ['template', 'arpeggio', chart, '--namespace', operatorNamespace, ...settings]);
  const all = (loadAll(rendered) as (Manifest | null)[]).filter((manifest) => manifest !== null);
  const manifests = all.filter(({ kind }) => !skippedKinds.has(kind));
  const list = JSON.stringify({ apiVersion: 'v1', kind: 'List', items: manifests });
  run(cluster.kubectl, ['--kubeconfig', cluster.kubeconfigPath, 'apply', '--server-side', '-f', '-'], list);
  for (const { metadata } of manifests.filter(({ kind }) => kind === 'CustomResourceDefinition')) {
    const [plural = '', ...group] = metadata.name.split('.');
    const path = `/apis/${group.join('.')}/v1alpha1/${plural}?limit=1`;
    await until(`${metadata.name} is served`, 60_000, async () => (await cluster.api.call('GET', path)).status === 200);
  }
  if (manifests.some(({ kind }) => kind === 'ValidatingAdmissionPolicyBinding')) await untilPoliciesEnforced(cluster);
  return {
    kubeconfigPath: await cluster.asServiceAccount(operatorNamespace, operatorName),
    operatorEnvironment: environmentOf(all),
  };
}

/**
 * The API server starts to enforce admission policies shortly after they are written, in the order of writing. So this
 * waits until the last one rejects an invalid Workflow.
 */
async function untilPoliciesEnforced(cluster: ApiCluster): Promise<void> {
  const path = `/apis/arpeggio.dev/v1alpha1/namespaces/${operatorNamespace}/workflows?dryRun=All`;
  const annotations = { 'kubectl.kubernetes.io/last-applied-configuration': '{"args":[{"x":null}]}' };
  const refused = {
    apiVersion: 'arpeggio.dev/v1alpha1',
    kind: 'Workflow',
    metadata: { name: 'refused', annotations },
    spec: { task: 'refused' },
  };
  await until('the admission policies judge', 60_000, async () => {
    return (await cluster.api.call('POST', path, refused)).status === 422;
  });
}

function environmentOf(manifests: readonly Manifest[]): Record<string, string> {
  const found = manifests.find(({ kind, metadata }) => kind === 'Deployment' && metadata.name === operatorName);
  if (found === undefined) throw new Error(`the chart renders no Deployment ${operatorName}`);
  const [container] = (found as Manifest & OperatorDeployment).spec.template.spec.containers;
  return Object.fromEntries(container.env.flatMap(({ name, value }) => (value === undefined ? [] : [[name, value]])));
}

function run(program: string, args: readonly string[], input = ''): string {
  const { status, stdout, stderr } = spawnSync(program, args, { encoding: 'utf8', input, maxBuffer: 64 * 1024 * 1024 });
  if (status === 0) return stdout;
  throw new Error(`${program} ${args.join(' ')} ended with ${String(status)}: ${stderr.slice(-2000)}`);
}
