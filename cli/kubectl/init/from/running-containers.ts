// Reads the processes of a workload's running pods through `kubectl exec`, and asks their workers for their queues.
import { execFile } from 'node:child_process';
import { z } from 'zod';
import { chunksOf } from '#core/base/chunks.ts';
import { defined } from '#core/base/defined.ts';
import { fail, ok, type Result } from '#core/base/result.ts';
import type { CeleryCommand } from '#core/celery/command-line/celery-command.ts';
import { redacted } from '#core/celery/command-line/credentials.ts';
import { isKubeError } from '#io/kube/kube-error.ts';
import { listObjects } from '#io/kube/list.ts';
import type { KubeObject } from '#io/kube/object.ts';
import { resources } from '#io/kube/resource.ts';
import type { Invocation } from '../../invocation.ts';
import { workerQueuesSource } from '../inspection-pod.ts';
import type { Process } from './find-workers.ts';
import {
  parseProcessList,
  processListScript,
  type QueueReport,
  type Running,
  type RunningContainer,
} from './running-workers.ts';
import { podSelectorOf, titleOf, type Workload } from './workload.ts';

type Pod = KubeObject & { readonly status?: { readonly phase?: string } };

const execTimeoutMs = 160_000;
const parallelPods = 4;
const mark = 'arpeggio-queues:';
const queues = z.array(z.object({ name: z.string(), isBroadcast: z.boolean() }));
const reportSchema = z.object({
  broker: z.string(),
  keyPrefix: z.string(),
  configured: queues,
  workers: z.record(z.string(), queues),
});

export interface RunningPod {
  readonly containers: readonly RunningContainer[];
  /** Why a container could not be read. */
  readonly failure: string | undefined;
}

/** Has one entry without containers if no pod can be read. Throws `KubeError`. */
export async function readRunningPods(call: Invocation, workload: Workload, maxPods: number): Promise<RunningPod[]> {
  const pods = await podNamesOf(call, workload);
  if (!pods.ok) return [{ containers: [], failure: pods.error }];
  const all: RunningPod[] = [];
  for (const some of chunksOf(pods.value.slice(0, maxPods), parallelPods))
    all.push(...(await Promise.all(some.map((pod) => readPod(call, workload, pod)))));
  return all;
}

async function podNamesOf({ cluster }: Invocation, workload: Workload): Promise<Result<string[], string>> {
  const { kind, metadata } = workload;
  // Charts often give the pods of several workloads the same labels. A ReplicaSet has a suffix without a hyphen.
  const isOwner = (owner: { kind: string; name: string }): boolean =>
    metadata.name ===
    (owner.kind === kind ? owner.name : /^Replica/.test(owner.kind) && owner.name.replace(/-\w+$/, ''));
  try {
    const scope = { resource: resources.pods, namespace: cluster.namespace, labelSelector: podSelectorOf(workload) };
    const names = (await listObjects<Pod>(cluster.client, scope)).objects
      .filter((pod) => pod.status?.phase === 'Running' && pod.metadata.deletionTimestamp === undefined)
      .filter((pod) => pod.metadata.ownerReferences?.some(isOwner))
      .map((pod) => pod.metadata.name);
    return names.length > 0 ? ok(names) : fail(`${titleOf(workload)} has no running pod`);
  } catch (error) {
    if (isKubeError(error, 'Forbidden')) return fail('you may not list pods');
    throw error;
  }
}

async function readPod(call: Invocation, workload: Workload, pod: string): Promise<RunningPod> {
  const containers: RunningContainer[] = [];
  let failure: string | undefined;
  for (const { name } of workload.spec.template.spec.containers) {
    const output = await exec(call, { pod, name }, ['sh', '-c', processListScript]);
    if (output.ok) containers.push({ pod, name, ...parseProcessList(output.value) });
    else failure ??= output.error;
  }
  return { containers, failure };
}

/** Loads the app beside the worker, with the worker's Python, folder and variables. */
export async function askForQueues(
  call: Invocation,
  { running, command }: Process,
  { app, python = ['python'] }: { readonly app: string | undefined; readonly python: readonly string[] | undefined },
): Promise<Result<QueueReport, string>> {
  if (running === undefined) return fail('its container could not be read');
  if (app === undefined) return fail('its command names no Celery app');
  const { pid, folder, words } = running.process ?? { pid: '1', folder: '', words: [] };
  const program = /python|pypy/.test(String(words[0])) ? words.slice(0, 1) : python;
  const variables = appVariablesOf(running, command);
  const start = [
    'sh',
    '-c',
    'cd "${1:-.}"; PATH=${2:-$PATH}; shift 2; exec "$@"',
    'sh',
    folder,
    variables['PATH'] ?? '',
  ];
  const source = workerQueuesSource();
  const request = JSON.stringify({ pid, app, variables, mark });
  const output = await exec(call, running.container, [...start, ...program, '-B', '-c', source], request);
  if (!output.ok) return output;
  const line = output.value.split('\n').findLast((each) => each.startsWith(mark));
  return line === undefined
    ? fail('the app ended Python')
    : ok(reportSchema.parse(JSON.parse(line.slice(mark.length))));
}

/** The worker's variables, with those that the command `celery` sets from its options before it loads the app. */
function appVariablesOf({ container, process, command }: Running, { script }: CeleryCommand): Record<string, string> {
  const variables = { ...container.variables, ...process?.variables };
  const [broker, config] = ['--broker', '--config'].map((option) => command?.options.get(option));
  const url = broker ?? (script === undefined ? variables['BROKER_URL'] : undefined);
  return { ...variables, ...defined({ CELERY_BROKER_URL: url || undefined, CELERY_CONFIG_MODULE: config }) };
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
      else resolve(fail(`kubectl exec in ${pod} failed: ${redacted(says).slice(0, 300)}`));
    });
    child.stdin?.on('error', () => undefined).end(input);
  });
}
