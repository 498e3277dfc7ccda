// Reads the processes of a workload's running pods through `kubectl exec`, and asks their workers for their queues.
import { execFile } from 'node:child_process';
import { posix } from 'node:path';
import type { V1Pod } from '@kubernetes/client-node';
import { z } from 'zod';
import { chunksOf } from '#core/base/chunks.ts';
import { defined } from '#core/base/defined.ts';
import { fail, ok, type Result } from '#core/base/result.ts';
import { redacted } from '#core/celery/command-line/credentials.ts';
import { describeAppProtocol } from '#core/celery/describe-app-protocol.ts';
import { poolLabel } from '#core/resources/worker-pool/worker-labels.ts';
import { isKubeError } from '#io/kube/kube-error.ts';
import { listObjects } from '#io/kube/list.ts';
import type { KubeObject } from '#io/kube/object.ts';
import { resources } from '#io/kube/resource.ts';
import type { Invocation } from '../../invocation.ts';
import { appDescriptionSchema } from '../app-description.ts';
import { describingProgram, workerQueuesSource } from '../inspection-pod.ts';
import { startsCeleryDirectly, type Process } from './find-workers.ts';
import {
  asProcess,
  parseProcessList,
  processListScript,
  showsVariables,
  type Environment,
  type RunningContainer,
} from './process-list.ts';
import type { Broker } from './queue-coverage.ts';
import { nodeNameOf, type QueueReport, type Running } from './running-workers.ts';
import { podSelectorOf, titleOf, type Fields, type Workload } from './workload.ts';

type Pod = KubeObject & Pick<V1Pod, 'spec' | 'status'>;

const execTimeoutMs = 160_000;
const parallelPods = 4;
const maxBrokers = 5;
export const noShell = 'the image has no sh';
const mark = 'arpeggio-queues:';
const queues = z.array(z.object({ name: z.string(), isBroadcast: z.boolean() }));
const reportSchema = z.object({
  broker: z.string(),
  keyPrefix: z.string(),
  app: z.string().exactOptional(),
  urls: z.object({ broker: z.string(), results: z.string() }).partial().exactOptional(),
  configured: queues.exactOptional(),
  workers: z.record(z.string(), queues),
  concurrency: z.record(z.string(), z.number()),
});

export interface RunningPod {
  readonly labels: Fields;
  /** The image and command of each container, by its name. The first is a pool's worker. */
  readonly specs: ReadonlyMap<string, string>;
  readonly containers: readonly RunningContainer[];
  /** Why each of the other containers could not be read, by its name. */
  readonly unread: ReadonlyMap<string, string>;
}

/** Fails if there is no pod to read. Throws `KubeError`. */
export async function readRunningPods(call: Invocation, workload: Workload, maxPods: number) {
  const { kind, metadata } = workload;
  // Charts often give the pods of several workloads the same labels. A ReplicaSet has a suffix without a hyphen.
  const isOwner = (owner: { kind: string; name: string }): boolean =>
    metadata.name ===
    (owner.kind === kind ? owner.name : /^Replica/.test(owner.kind) && owner.name.replace(/-\w+$/, ''));
  const pods = await listRunningPods(call, podSelectorOf(workload));
  if (!pods.ok) return pods;
  const own = pods.value.filter((pod) => pod.metadata.ownerReferences?.some(isOwner));
  const all: RunningPod[] = [];
  for (const some of chunksOf(own.slice(0, maxPods), parallelPods))
    all.push(...(await Promise.all(some.map((pod) => readPod(call, pod)))));
  return all.length > 0 ? ok(all) : fail(`${titleOf(workload)} has no running pod`);
}

/** The newest ready pod of a pool. Throws `KubeError`. */
export async function readPoolPod(call: Invocation, pool: string): Promise<Result<RunningPod, string>> {
  const pods = await listRunningPods(call, `${poolLabel}=${pool}`);
  if (!pods.ok) return pods;
  const pod = pods.value
    .filter(({ status }) => status?.containerStatuses?.every(({ ready }) => ready))
    .toSorted((one, other) =>
      String(one.metadata.creationTimestamp).localeCompare(String(other.metadata.creationTimestamp)),
    )
    .at(-1);
  if (pod === undefined) return fail('it has no ready pod. If it is at zero, set autoscaling.minReplicas: 1 for now');
  return ok(await readPod(call, pod));
}

async function listRunningPods({ cluster }: Invocation, labelSelector: string): Promise<Result<Pod[], string>> {
  try {
    const scope = { resource: resources.pods, namespace: cluster.namespace, labelSelector };
    const { objects } = await listObjects<Pod>(cluster.client, scope);
    return ok(objects.filter((pod) => pod.status?.phase === 'Running' && pod.metadata.deletionTimestamp === undefined));
  } catch (error) {
    if (isKubeError(error, 'Forbidden')) return fail('you may not list pods');
    throw error;
  }
}

async function readPod(call: Invocation, { metadata: { name: pod, labels = {} }, spec }: Pod): Promise<RunningPod> {
  const sidecars = spec?.initContainers?.filter(({ restartPolicy }) => restartPolicy === 'Always');
  const all = [...(spec?.containers ?? []), ...(sidecars ?? [])];
  const containers: RunningContainer[] = [];
  const unread = new Map<string, string>();
  for (const { name } of all) {
    const read = await readContainer(call, { pod, name });
    if (read.ok) containers.push(read.value);
    else unread.set(name, read.error);
  }
  const specs = new Map(all.map(({ name, image, command, args }) => [name, JSON.stringify([image, command, args])]));
  return { labels, specs, containers, unread };
}

/** Lists the processes again as the user of each Python program that gosu or the like has started. */
async function readContainer(call: Invocation, place: Pick<RunningContainer, 'pod' | 'name'>) {
  const list = ['sh', '-c', processListScript];
  const output = await exec(call, place, list);
  if (!output.ok) return output;
  const container = { ...place, ...parseProcessList(output.value) };
  if (container.processes.length === 0) return fail('its /proc shows no process');
  const foreign = container.processes.filter(({ isForeign, python }) => isForeign && python !== undefined);
  const byPid = new Map(container.processes.map((each) => [each.pid, each]));
  for (const process of new Map(foreign.map((each) => [each.user, each])).values()) {
    const again = await exec(call, place, [...asProcess(process), ...list]);
    for (const each of again.ok ? parseProcessList(again.value).processes : [])
      if (!each.isForeign) byPid.set(each.pid, { ...each, isForeign: true });
  }
  return ok<RunningContainer>({ ...container, processes: [...byPid.values()] });
}

/**
 * Without `app`, the app is looked for among the imports of the worker's program. If that fails, or a title hides the
 * worker's variables, the worker is looked for on `connections`, and on the brokers that its variables name.
 */
export async function askForQueues(
  call: Invocation,
  worker: Process,
  app: string | undefined,
  connections: readonly Broker[],
): Promise<Result<QueueReport, string>> {
  const { container, process } = { ...worker.running };
  const named = Object.entries({ ...container?.variables, ...process?.variables })
    .filter(([, value]) => /^(rediss?|(py)?amqps?):\/\//.test(value))
    .toSorted(([one], [other]) => Number(other.includes('BROKER')) - Number(one.includes('BROKER')))
    .map(([, broker]) => ({ broker, keyPrefix: '' }));
  const brokers = [...connections, ...named].slice(0, maxBrokers);
  const isExact = showsVariables(process) || startsCeleryDirectly(worker);
  const node = worker.running && nodeNameOf(worker.running);
  const answer = await runBeside(call, worker, { app, isExact, brokers, node, words: process?.words, mark });
  if (!answer.ok) return answer;
  const report = reportSchema.parse(answer.value) as QueueReport;
  // An app that was loaded without the variables of a start script is right only about the broker, where it answered.
  return ok(isExact ? report : { ...report, urls: defined({ broker: report.urls?.broker }) });
}

/** A pod of its own would lack what the worker's start script prepares. */
export async function askForDescription(call: Invocation, worker: Process, app: string) {
  const answer = await runBeside(call, worker, { program: describingProgram(app), mark: describeAppProtocol.mark });
  return answer.ok ? ok(appDescriptionSchema.parse(answer.value)) : answer;
}

/** Runs `worker_queues.py` as the worker's process. Returns the JSON that follows the mark. */
async function runBeside(
  call: Invocation,
  { running }: Process,
  request: Fields & { readonly mark: string },
): Promise<Result<unknown, string>> {
  if (running?.process === undefined) return fail('its container shows no Python process');
  const input = JSON.stringify({ ...request, pid: running.process.pid, variables: urlOptionsOf(running) });
  const command = [...pythonOfWorker(running), '-B', '-c', workerQueuesSource()];
  const output = await exec(call, running.container, command, input);
  if (!output.ok) return output;
  const line = output.value.split('\n').findLast((each) => each.startsWith(request.mark));
  return line === undefined ? fail('the app ended Python') : ok(JSON.parse(line.slice(request.mark.length)));
}

/** The words that start Python as the worker's process, with its `--config` and the folder of its program. */
export function pythonOfWorker({ container, process, command }: Running): readonly string[] {
  const script = process?.words.find((word) => word.endsWith('.py'));
  const path = script && [posix.dirname(script), { ...container.variables, ...process?.variables }['PYTHONPATH']];
  const added = {
    CELERY_CONFIG_MODULE: command?.options.get('--config'),
    PYTHONPATH: path && path.filter(Boolean).join(':'),
  };
  return process === undefined ? [] : [...asProcess(process, defined(added)), String(process.python)];
}

/** The variables that the command `celery` sets from its options before it loads the app. They may have passwords. */
export function urlOptionsOf({ container, process, command }: Running): Environment {
  const variables = command?.script === undefined ? { ...container.variables, ...process?.variables } : {};
  const url = (option: string, name: string) => (command?.options.get(option) ?? variables[name]) || undefined;
  return defined({
    CELERY_BROKER_URL: url('--broker', 'BROKER_URL'),
    CELERY_RESULT_BACKEND: url('--result-backend', 'RESULT_BACKEND'),
  });
}

/** kubectl is normally installed, since it has launched this plugin. */
function exec(
  { cluster, signal }: Invocation,
  { pod, name }: Pick<RunningContainer, 'pod' | 'name'>,
  command: readonly string[],
  input?: string,
): Promise<Result<string, string>> {
  const target = ['-n', cluster.namespace, pod, '-c', name, ...(input === undefined ? [] : ['-i'])];
  const words = ['exec', ...cluster.kubectlArguments, ...target, '--', ...command];
  return new Promise((resolve, reject) => {
    const limits = { signal, timeout: execTimeoutMs, maxBuffer: 64 * 2 ** 20 };
    const child = execFile('kubectl', words, limits, (error, stdout, stderr) => {
      const otherwise = error?.code === 'ENOENT' ? 'kubectl is not in the PATH' : 'it gave no answer';
      const says = stderr.split('\n').findLast((line) => !/^(\s*$|command terminated)/.test(line)) ?? otherwise;
      if (error === null) resolve(ok(stdout));
      else if (signal.aborted) reject(signal.reason as Error);
      else if (`${stdout}${stderr}`.includes('exec: "sh"')) resolve(fail(noShell));
      else resolve(fail(`kubectl exec in ${pod} failed: ${redacted(says).slice(0, 300)}`));
    });
    child.stdin?.on('error', () => undefined).end(input);
  });
}
