// Opens a sealed Workflow with the key of a test cluster, for tests that check its values and have no data API.
import type { Workflow } from '#core/resources/workflow/workflow.ts';
import { SealKeys } from '#io/sealing/seal-keys.ts';
import { openWorkflow } from '#io/sealing/sealed-workflow.ts';
import type { KubeApi } from '../../../tools/cluster/kube-api.ts';
import { operatorNamespace } from '../kubernetes/chart.ts';
import { objectPath } from '../kubernetes/conditions.ts';

export async function readUnsealed(api: KubeApi, namespace: string, name: string): Promise<Workflow> {
  const workflow = (await api.expect('GET', objectPath('Workflow', namespace, name))) as Workflow;
  const secret = await api.expect('GET', `/api/v1/namespaces/${operatorNamespace}/secrets/arpeggio-operator-key`);
  const key = Buffer.from((secret as { data: { key: string } }).data.key, 'base64');
  const opened = await openWorkflow(workflow, new SealKeys(() => Promise.resolve([key]), Date.now));
  if (!opened.ok) throw new Error(`${name}: ${opened.error.message}`);
  return opened.value;
}
