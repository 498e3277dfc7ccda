// The command `kubectl arpeggio can-stop`: fails unless ready pools serve every queue that a workload's workers consume.
import { plainLine } from '#core/base/plain-text.ts';
import { fail, type Result } from '#core/base/result.ts';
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
import { whyNotServed, type OldQueue, type Pools } from './queue-coverage.ts';
import { readClusterSource, type ClusterSource } from './read-objects.ts';
import { askForQueues, readRunningPods } from './running-containers.ts';
import { queuesOfWorker, type QueueReport } from './running-workers.ts';
import { titleOf } from './workload.ts';

interface Findings {
  readonly queues: readonly OldQueue[];
  /** A sentence for each worker whose queues are not known. */
  readonly unknown: readonly string[];
  readonly warnings: readonly string[];
}

export const checkCanStop: CommandHandler = async (call) => {
  const [reference = '', ...others] = call.words;
  const names = call.options['pool'] as readonly string[] | undefined;
  if (!reference.includes('/') || others.length > 0 || names === undefined)
    throw new Unusable('specify one workload and its pools: kubectl arpeggio can-stop deployment/worker --pool NAME');
  const source = await readClusterSource(call.cluster, reference);
  const pools = await readPools(call, names);
  const old = await readOldQueues(call, source, pools);
  const problems = [...old.unknown, ...old.queues.flatMap((queue) => whyNotServed(queue, pools) ?? [])];
  const title = titleOf(source.workload);
  for (const warning of new Set(old.warnings)) call.terminal.err(`warning: ${plainLine(warning)}\n`);
  const served = [...new Set(old.queues.map(({ name }) => name))].join(', ');
  const lines =
    problems.length === 0
      ? [`yes: ready pools serve every queue of ${title}: ${served}`]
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

/** The app is loaded once for each container of the template, because all of its workers answer. */
async function readOldQueues(call: Invocation, source: ClusterSource, { pools: [pool] }: Pools): Promise<Findings> {
  const { app: ofPool, command: python } = pool?.spec.celery ?? {};
  const reports = new Map<string, Result<QueueReport, string>>();
  const all: Findings[] = [];
  for (const { containers, failure = '' } of await readRunningPods(call, source.workload, Infinity))
    for (const worker of findWorkers({ ...source, running: containers }, true).workers) {
      const app = workerSettingsOf(worker.command).app ?? ofPool;
      const key = JSON.stringify([worker.container.name, app]);
      if (worker.running !== undefined && !reports.has(key))
        reports.set(key, await askForQueues(call, worker, { app, python }));
      all.push(findingsOf(worker, reports.get(key) ?? fail(failure)));
    }
  return {
    queues: all.flatMap(({ queues }) => queues),
    unknown: all.flatMap(({ unknown }) => unknown),
    warnings: all.flatMap(({ warnings }) => warnings),
  };
}

function findingsOf(worker: Process, asked: Result<QueueReport, string>): Findings {
  const report = asked.ok ? asked.value : undefined;
  const why = asked.ok ? 'it does not answer celery inspect' : asked.error;
  const about = `the queues of the worker in the container ${worker.container.name}`;
  const found = queuesOfWorker(worker, report);
  if (found === undefined) {
    const unknown = [`${about} are not known: ${why}. Try again when a pod answers, or compare the queues yourself`];
    return { queues: [], unknown, warnings: [] };
  }
  const warning = `${about} are those of its command${asked.ok ? '' : ', and its broker was not compared'}: ${why}`;
  return {
    queues: found.queues.map((queue) => ({ ...queue, on: report })),
    unknown: [],
    warnings: found.isAnswer ? [] : [warning],
  };
}
