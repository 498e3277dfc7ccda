// Creates made-up Workflows, a queue and a pool with plausible statuses, so that the dashboard can be developed and
// tested without an operator.
import type { TaskQueueStatus } from '#core/resources/task-queue/task-queue.ts';
import type { WorkerPoolStatus } from '#core/resources/worker-pool/worker-pool.ts';
import type { WorkflowStatus } from '#core/resources/workflow/workflow-status.ts';
import { labelsOfPool } from '#core/resources/worker-pool/worker-labels.ts';
import type { KubeApi } from '../cluster/kube-api.ts';

const apiVersion = 'arpeggio.dev/v1alpha1';
const timeAgo = (secondsAgo: number): string =>
  new Date(Date.now() - secondsAgo * 1_000).toISOString().slice(0, 19) + 'Z';
const condition = (type: string, status: 'True' | 'False' | 'Unknown', reason: string, message: string) => ({
  type,
  status,
  reason,
  message,
  lastTransitionTime: timeAgo(60),
});

/** Builds one kind of sample status. `n` varies its numbers. */
type StatusFactory = (n: number) => WorkflowStatus;

const running: StatusFactory = (n) => ({
  conditions: [condition('Succeeded', 'Unknown', 'Running', `${n % 7} of 8 tasks are done`)],
  state: 'Running',
  done: n % 7,
  total: 8,
  running: 1,
  failed: 0,
  progress: `${n % 7}/8`,
  step: 'train_model',
  startedAt: timeAgo(n % 4_000),
});
const succeeded: StatusFactory = (n) => ({
  conditions: [condition('Succeeded', 'True', 'Succeeded', 'All 8 tasks succeeded')],
  state: 'Succeeded',
  done: 8,
  total: 8,
  running: 0,
  failed: 0,
  progress: '8/8',
  startedAt: timeAgo(5_000 + n),
  finishedAt: timeAgo(n % 4_000),
  duration: '16m40s',
});
const failed: StatusFactory = (n) => ({
  conditions: [condition('Succeeded', 'False', 'Failed', 'score[3] failed: ValueError: <b>no such user</b>')],
  state: 'Failed',
  done: 5,
  total: 8,
  running: 0,
  failed: 1,
  progress: '5/8',
  startedAt: timeAgo(9_000 + n),
  finishedAt: timeAgo(n % 8_000),
  failures: [{ step: 3, path: 'spec.chain[1]', task: 'score', type: 'ValueError', message: '<b>no such user</b>' }],
});
const cases: readonly StatusFactory[] = [succeeded, succeeded, succeeded, running, running, failed];

/** The status of sample number `n`. A different `revision` gives a different status. */
export function sampleStatus(n: number, revision = 0): WorkflowStatus {
  const make = cases[(n + revision) % cases.length] ?? succeeded;
  return make(n + revision);
}

const queueStatus: TaskQueueStatus = {
  conditions: [condition('Ready', 'True', 'Ready', 'The queue can be used')],
  queueName: 'default',
  waiting: 128,
  held: 40,
  inFlight: 12,
  scheduled: 3,
  dead: 2,
  workers: 3,
  oldestSince: timeAgo(95),
  rateIn: '12/s',
  rateOut: '30/m',
};

const poolStatus: WorkerPoolStatus = {
  conditions: [condition('Ready', 'True', 'Ready', 'All pods are ready')],
  replicas: 3,
  readyReplicas: 3,
  slots: { busy: 12, free: 0 },
  lastDecision: { replicas: 3, reason: 'MaxReplicas', at: timeAgo(300), inputs: { waiting: 128, maxReplicas: 3 } },
};

interface SampleObject {
  readonly apiVersion: string;
  readonly kind: string;
  readonly metadata: { readonly name: string; readonly labels?: Readonly<Record<string, string>> };
  readonly spec: object;
  readonly status?: object;
}

/** Creates an object and writes its status, as an operator would. */
async function write(api: KubeApi, path: string, object: SampleObject): Promise<void> {
  await api.expect('POST', path, object, [409]);
  if (object.status !== undefined) await writeStatus(api, `${path}/${object.metadata.name}`, object.status);
}

async function writeStatus(api: KubeApi, path: string, status: object): Promise<void> {
  const patch = [{ op: 'add', path: '/status', value: status }];
  const response = await api.call('PATCH', `${path}/status`, patch, 'application/json-patch+json');
  if (response.status >= 400) throw new Error(`${path}: ${JSON.stringify(response.body)}`);
}

const collectionPathOf = (namespace: string, plural: string): string =>
  `/apis/${apiVersion}/namespaces/${namespace}/${plural}`;

export async function createSampleWorkflow(api: KubeApi, namespace: string, n: number): Promise<void> {
  await write(api, collectionPathOf(namespace, 'workflows'), {
    apiVersion,
    kind: 'Workflow',
    metadata: { name: nameOf(n), labels: { team: `team-${n % 5}` } },
    spec: { chain: [{ task: 'load_data' }, { task: 'train_model', args: [n] }, { task: 'report' }] },
    status: sampleStatus(n),
  });
}

export async function changeSampleWorkflow(
  api: KubeApi,
  namespace: string,
  n: number,
  revision: number,
): Promise<void> {
  await writeStatus(api, `${collectionPathOf(namespace, 'workflows')}/${nameOf(n)}`, sampleStatus(n, revision));
}

const nameOf = (n: number): string => `train-${String(n).padStart(5, '0')}`;

/** Creates a namespace with a queue, a pool and its pods. The nodes are simulated, so nothing runs. */
export async function createSampleNamespace(api: KubeApi, name: string): Promise<void> {
  await api.expect('POST', '/api/v1/namespaces', { apiVersion: 'v1', kind: 'Namespace', metadata: { name } }, [409]);
  const queue = { apiVersion, kind: 'TaskQueue', metadata: { name: 'default' }, spec: {}, status: queueStatus };
  await write(api, collectionPathOf(name, 'taskqueues'), queue);
  const spec = { queues: ['default'], autoscaling: { maxReplicas: 3 } };
  const pool = { apiVersion, kind: 'WorkerPool', metadata: { name: 'cpu' }, spec, status: poolStatus };
  await write(api, collectionPathOf(name, 'workerpools'), pool);
  for (const pod of ['a', 'b', 'c']) await write(api, `/api/v1/namespaces/${name}/pods`, podNamed(`cpu-${pod}`));
}

function podNamed(name: string): SampleObject {
  const spec = { containers: [{ name: 'worker', image: 'worker' }] };
  return { apiVersion: 'v1', kind: 'Pod', metadata: { name, labels: labelsOfPool('cpu') }, spec };
}
