// The command `kubectl arpeggio can-stop`: fails unless ready pools serve every queue of a workload's workers, run the
// same workers, and run the other processes of its pods.
import { plainLine } from '#core/base/plain-text.ts';
import { fail, ok, type Result } from '#core/base/result.ts';
import { workerSettingsOf } from '#core/celery/command-line/worker-settings.ts';
import type { TaskQueue } from '#core/resources/task-queue/task-queue.ts';
import type { WorkerPool } from '#core/resources/worker-pool/worker-pool.ts';
import { listObjects } from '#io/kube/list.ts';
import type { KubeObject } from '#io/kube/object.ts';
import { resources } from '#io/kube/resource.ts';
import { Unusable } from '../../../exit-code.ts';
import { readConnectionSecret } from '../../connection-secret.ts';
import { findObject } from '../../find-objects.ts';
import type { CommandHandler, Invocation } from '../../invocation.ts';
import { pluginExitCodes } from '../../plugin-exit-codes.ts';
import { findWorkers, type Process } from './find-workers.ts';
import { lossesOf, type Loss } from './process-successors.ts';
import { whyNotServed, type OldQueue, type Pools } from './queue-coverage.ts';
import { readClusterSource, type ClusterSource } from './read-objects.ts';
import { askForQueues, readPoolPod, readRunningPods, type RunningPod } from './running-containers.ts';
import { queuesOfWorker, withoutSharedAnswers, type QueueReport } from './running-workers.ts';
import { differencesOf, type OldWorker } from './worker-differences.ts';
import { titleOf } from './workload.ts';

interface Findings extends OldWorker {
  readonly queues: readonly OldQueue[];
  /** A sentence if the queues are not known. */
  readonly unknown: readonly string[];
  readonly warnings: readonly string[];
}

type PoolPod = Result<RunningPod, string>;

const acceptedOf = ({ options }: Invocation) => (options['accept'] ?? []) as readonly string[];

export const checkCanStop: CommandHandler = async (call) => {
  const [reference = '', ...others] = call.words;
  const names = call.options['pool'] as readonly string[] | undefined;
  if (!reference.includes('/') || others.length > 0 || names === undefined)
    throw new Unusable('specify one workload and its pools: kubectl arpeggio can-stop deployment/worker --pool NAME');
  const source = await readClusterSource(call.cluster, reference);
  const pools = await readPools(call, names);
  const reads = await Promise.all(
    pools.pools.map(async (pool) => ({ pool, pod: await readPoolPod(call, pool.metadata.name) })),
  );
  const successors = { pools: pools.pools, pods: reads.flatMap(({ pod }) => (pod.ok ? [pod.value] : [])) };
  const isAccepted = ({ name }: Loss): boolean => acceptedOf(call).includes(name);
  const losses: Loss[] = [];
  const old = (await readOldWorkers(call, source, pools)).flatMap(({ pod, findings }) => {
    const workers = findings.map(({ worker }) => worker);
    const left = workersWithoutPool(findings, pools);
    losses.push(...left.map(lossOfWorker), ...(pod ? lossesOf(pod, workers, successors, source.objects) : []));
    return findings.filter((each) => !(left.includes(each) && isAccepted(lossOfWorker(each))));
  });
  const queues = old.flatMap((each) => each.queues);
  const problems = [
    ...old.flatMap(({ unknown }) => unknown),
    ...queues.map((queue) => whyNotServed(queue, pools)),
    ...losses.flatMap((loss) => (isAccepted(loss) ? [] : `${loss.text}. If it may end, give --accept ${loss.name}`)),
    ...reads.flatMap(({ pool, pod }) => {
      const replaced = old.filter((each) => poolsServing(each.queues, pools).includes(pool));
      return compareWorkers(replaced, pool, pod, acceptedOf(call));
    }),
  ].filter((each) => each !== undefined);
  const title = titleOf(source.workload);
  const reported = pools.pools
    .flatMap(({ status }) => status?.workload?.problems ?? [])
    .flatMap(({ reason, message }) => (reason === 'CommandDiffers' ? [message] : []));
  for (const warning of new Set([...old.flatMap(({ warnings }) => warnings), ...reported]))
    call.terminal.err(`warning: ${plainLine(warning)}\n`);
  const served = [...new Set(queues.map(({ name }) => name))].join(', ');
  const lines =
    problems.length === 0
      ? [`yes: ready pools run the workers of ${title}, and serve every queue: ${served}`]
      : [`no: keep ${title} running`, ...new Set(problems)];
  call.terminal.out(`${lines.map((line) => plainLine(line)).join('\n  ')}\n`);
  return problems.length === 0 ? pluginExitCodes.Succeeded : pluginExitCodes.Failed;
};

async function readPools(call: Invocation, names: readonly string[]): Promise<Pools> {
  const { client, namespace } = call.cluster;
  const pools = await Promise.all(names.map((name) => findObject<WorkerPool & KubeObject>(call, 'pool', name)));
  const { objects } = await listObjects<TaskQueue & KubeObject>(client, { resource: resources.taskQueues, namespace });
  const queues = objects.filter(({ metadata }) => pools.some(({ spec }) => spec.queues.includes(metadata.name)));
  const brokers = new Map<string, { broker: string; keyPrefix: string }>();
  for (const name of new Set(queues.map(({ spec }) => spec.connection))) {
    const secret = await readConnectionSecret(call.cluster, name);
    if (secret.is === 'Valid') brokers.set(name, { broker: secret.broker ?? '', keyPrefix: secret.keyPrefix });
    else call.terminal.err(`warning: the Secret ${name} cannot be read, so its broker was not compared\n`);
  }
  return { namespace, pools, queues, brokers };
}

/** The app is loaded once for each worker of the template, because the workers of all pods answer. */
async function readOldWorkers(call: Invocation, source: ClusterSource, all: Pools) {
  const pods = await readRunningPods(call, source.workload, Infinity);
  const reports: Result<QueueReport, string>[] = [];
  const read: { pod: RunningPod | undefined; findings: Findings[] }[] = [];
  // An answer that an unwanted worker shares with another has the queues of both.
  const dropsWorker = acceptedOf(call).some((name) => name.startsWith('worker'));
  const ask = async (worker: Process, at: number) =>
    (reports[at] ??= await askForQueues(call, worker, workerSettingsOf(worker.command).app, [...all.brokers.values()]));
  for (const pod of pods.ok ? pods.value : [undefined]) {
    const { workers } = findWorkers({ ...source, running: pod?.containers }, true);
    const findings: Findings[] = [];
    for (const [at, worker] of workers.entries()) {
      const failure = pods.ok ? pod?.unread.get(worker.container.name) : pods.error;
      const asked = failure ? fail(failure) : await ask(worker, at);
      const own = asked.ok && dropsWorker ? ok(withoutSharedAnswers(asked.value, workers)) : asked;
      findings.push(findingsOf(worker, own));
    }
    read.push({ pod, findings });
  }
  return read;
}

function findingsOf(worker: Process, asked: Result<QueueReport, string>): Findings {
  const report = asked.ok ? asked.value : undefined;
  const why = asked.ok ? 'it does not answer celery inspect' : asked.error;
  const about = `the queues of the worker in the container ${worker.container.name}`;
  const found = queuesOfWorker(worker, report);
  const known = { worker, app: workerSettingsOf(worker.command).app ?? report?.app };
  if (found === undefined) {
    const unknown = [`${about} are not known: ${why}. Try again when a pod answers, or compare the queues yourself`];
    return { ...known, queues: [], unknown, warnings: [] };
  }
  const warning = `${about} are those of its command${asked.ok ? '' : ', and its broker was not compared'}: ${why}`;
  return {
    ...known,
    queues: found.queues.map((queue) => ({ ...queue, on: report })),
    unknown: [],
    warnings: found.isAnswer ? [] : [warning],
  };
}

function poolsServing(queues: readonly OldQueue[], all: Pools): readonly WorkerPool[] {
  return all.pools.filter((pool) => queues.some((queue) => !whyNotServed(queue, { ...all, pools: [pool] })));
}

/** Each of the workers of one pod needs a pool of its own. Of a single worker, the queues say enough. */
function workersWithoutPool(findings: readonly Findings[], all: Pools): readonly Findings[] {
  const free = new Set<WorkerPool | undefined>(all.pools);
  const poolsOf = ({ worker, queues }: Findings) => {
    const named = workerSettingsOf(worker.command).queues;
    const own = queues.filter(({ name, isBroadcast }) => named?.includes(name) ?? !isBroadcast);
    return poolsServing(own, all);
  };
  return findings
    .toSorted((one, other) => poolsOf(one).length - poolsOf(other).length)
    .filter((each) => findings.length > 1 && !free.delete(poolsOf(each).find((pool) => free.has(pool))));
}

function lossOfWorker({ worker: { command, container } }: Findings): Loss {
  const name = ['worker', ...(workerSettingsOf(command).queues ?? [])].join(':');
  return { name, text: `no pool of its own runs the process ${name} of the container ${container.name}: add a --pool` };
}

/** A pool must be like one of the old workers whose queues it serves. */
function compareWorkers(old: readonly Findings[], pool: WorkerPool, pod: PoolPod, accepted: readonly string[]) {
  const [fewest = []] = old
    .map((each) => differencesOf(each, pool, workerContainerOf(pod), accepted))
    .toSorted((one, other) => one.length - other.length);
  return fewest.map((difference) => `the pool ${pool.metadata.name} ${difference}`);
}

function workerContainerOf(pod: PoolPod) {
  if (!pod.ok) return pod;
  const [name = ''] = pod.value.specs.keys();
  const container = pod.value.containers.find((each) => each.name === name);
  return container === undefined ? fail(String(pod.value.unread.get(name))) : ok(container);
}
