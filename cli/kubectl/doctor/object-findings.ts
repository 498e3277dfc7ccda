// Part of `kubectl arpeggio doctor`: lists TaskQueues, WorkerPools, CronWorkflows, WorkflowTemplates and Workflows, and
// reports their problems, grouped by root cause.
import type { ResourceKind } from '#core/resources/api-group.ts';
import type { CronWorkflow } from '#core/resources/schedules/cron-workflow.ts';
import type { RedisServerStatus } from '#core/resources/task-queue/redis-servers.ts';
import type { TaskQueue } from '#core/resources/task-queue/task-queue.ts';
import type { WorkflowTemplate } from '#core/resources/templates/workflow-template.ts';
import type { WorkerPool, WorkerPoolSpec } from '#core/resources/worker-pool/worker-pool.ts';
import type { Workflow } from '#core/resources/workflow/workflow.ts';
import { hasFailed, withFailedRuns, type RunOutcome } from '#core/reports/why/doctor/failed-runs.ts';
import { hasEnded } from '#core/reports/why/runs/has-ended.ts';
import { observedRunOf } from '#core/reports/why/doctor/run-troubles.ts';
import { findTroubles, type Finding as Found, type Subject } from '#core/reports/why/doctor/troubles.ts';
import { whyWorkflow } from '#core/reports/why/runs/why-workflow.ts';
import { conditionOf, pluralize, waitingIn } from '#core/reports/why/why.ts';
import { describeRun, headingOf } from '#core/resources/workflow/run-title.ts';
import { isKubeError } from '#io/kube/kube-error.ts';
import type { KubeObject } from '#io/kube/object.ts';
import { isSet, type Invocation } from '../invocation.ts';
import { kinds, listAll, type Kind } from '../find-objects.ts';
import { withErrorTexts } from '../tasks/diagnosis-errors.ts';
import { clockFindings } from './clock-findings.ts';
import { findingOfApiError, type Finding } from './finding.ts';

const shortKinds: Readonly<Record<ResourceKind, Kind>> = {
  Workflow: 'workflow',
  TaskQueue: 'queue',
  WorkerPool: 'pool',
  CronWorkflow: 'schedule',
  WorkflowTemplate: 'template',
};

/** Returns undefined if the list could not be read. */
type ByNamespace<T> = (namespace: string) => readonly T[] | undefined;

/** Returns one finding for each cause, in the selected namespace or in all. */
export async function objectFindings(call: Invocation): Promise<readonly Finding[]> {
  const listErrors: Finding[] = [];
  const namespaces = new Set<string>();
  const list = async <T extends KubeObject>(
    kind: Kind,
    complete = (all: readonly T[]): Promise<readonly T[]> => Promise.resolve(all),
  ): Promise<ByNamespace<T>> => {
    try {
      const grouped = Map.groupBy(
        await complete(await listAll<T>(call, kinds[kind])),
        ({ metadata }) => metadata.namespace ?? '',
      );
      for (const namespace of grouped.keys()) namespaces.add(namespace);
      return (namespace) => grouped.get(namespace) ?? [];
    } catch (error) {
      // Another check already reports that Arpeggio is not installed.
      if (!isKubeError(error, 'NotFound')) listErrors.push(findingOfApiError(`${kind}s`, error));
      return () => undefined;
    }
  };
  const [queues, pools, schedules, templates, workflows] = await Promise.all([
    list<TaskQueue>('queue', (all) => withErrorTexts(call, all)),
    list<WorkerPool>('pool'),
    list<CronWorkflow>('schedule'),
    list<WorkflowTemplate>('template'),
    list<Workflow>('workflow'),
  ]);
  const found = [...namespaces].toSorted().flatMap((namespace) => {
    const context = { queues: queues(namespace), pools: pools(namespace) };
    const runs = workflows(namespace)?.map((workflow) => observedRunOf(workflow, context));
    const seen = { ...context, runs, schedules: schedules(namespace), templates: templates(namespace) };
    const all = withFailedRuns(findTroubles(seen), workflows(namespace)?.flatMap(failureOf) ?? [], Date.now());
    const runsByName = new Map(workflows(namespace)?.map((workflow) => [workflow.metadata.name, workflow]));
    const namespaceSuffix = isSet(call, 'allNamespaces') ? ` in ${namespace}` : '';
    return [
      ...truncateFailures(all).map((each) => findingOf(each, namespaceSuffix, runsByName)),
      ...unknownDepths(context.queues, all, namespaceSuffix),
      ...unknownMemoryLimits(context.queues, namespaceSuffix),
      ...unlistedQueues(context.queues, namespace, namespaceSuffix),
    ];
  });
  const allQueues = [...namespaces].flatMap((namespace) => queues(namespace) ?? []);
  const allPools = [...namespaces].flatMap((namespace) => pools(namespace) ?? []);
  return [
    ...listErrors.toSorted((a, b) => a.about.localeCompare(b.about)),
    ...found,
    ...clientLimitFindings(allPools, queues),
    ...clockFindings(allQueues, allPools),
  ];
}

/** Reports queues whose tasks the operator has not counted, unless a problem of the queue already explains that. */
function unknownDepths(
  queues: readonly TaskQueue[] | undefined,
  found: readonly Found[],
  namespaceSuffix: string,
): readonly Finding[] {
  const broken = found.filter(({ level }) => level === undefined).flatMap((each) => [each, ...each.sufferers]);
  const explained = new Set(broken.map(nameOf));
  const [first, ...affects] = (queues ?? [])
    // `leave` deletes RabbitMQ's queue for canvases, which then has no count.
    .filter(({ spec }) => spec.leaving !== true || spec.canvases === undefined)
    .filter((queue) => waitingIn(queue) === undefined && queue.metadata.deletionTimestamp === undefined)
    .map(({ metadata: { name } }) => nameOf({ kind: 'TaskQueue', name }))
    .filter((name) => !explained.has(name));
  if (first === undefined) return [];
  const sentence = 'the operator has not counted its waiting tasks, so it is not known whether any are blocked';
  return [{ about: first + namespaceSuffix, state: 'Unknown', sentence, ...(affects.length === 0 ? {} : { affects }) }];
}

/**
 * Reports connections whose Redis has no known memory limit, so that there will be no warning before it is full. It is
 * only a note: a managed Redis may never report its limit, and `doctor` could then never pass.
 */
function unknownMemoryLimits(queues: readonly TaskQueue[] | undefined, namespaceSuffix: string): readonly Finding[] {
  return [...Map.groupBy(queues ?? [], ({ spec }) => spec.connection)].flatMap(([connection, mainCause]): Finding[] => {
    const [memory] = mainCause.flatMap((queue) => conditionOf(queue, 'RedisMemoryAvailable') ?? []);
    if (memory?.status !== 'Unknown') return [];
    return [{ about: `connection ${connection}${namespaceSuffix}`, state: 'Note', sentence: memory.message }];
  });
}

/** Reports connections on which stray queues cannot be found: those to RabbitMQ without a working management API. */
function unlistedQueues(
  queues: readonly TaskQueue[] | undefined,
  namespace: string,
  namespaceSuffix: string,
): readonly Finding[] {
  const unmanaged = (queues ?? []).filter((queue) => conditionOf(queue, 'MessagesKept')?.status === 'Unknown');
  return [...new Set(unmanaged.map(({ spec }) => spec.connection))].map((connection) => ({
    about: `connection ${connection}${namespaceSuffix}`,
    state: 'Note',
    sentence:
      'queues without a TaskQueue cannot be listed on RabbitMQ without its management API, so tasks may wait unseen ' +
      'in one; set a working URL in the key management of the connection Secret, or ask for a queue by name',
    command: `kubectl arpeggio why queue/NAME -n ${namespace}`,
  }));
}

/** Empty unless the run has failed and no retry was requested. */
function failureOf(workflow: Workflow): readonly RunOutcome[] {
  const { metadata, status: { state = '', finishedAt } = {} } = workflow;
  if (!hasFailed({ state }) || !hasEnded(workflow)) return [];
  const labels = Object.entries(metadata.labels ?? {}).map((label) => label.join('='));
  const atMs = Date.parse(finishedAt ?? metadata.creationTimestamp);
  return [{ name: metadata.name, state, labels, atMs, why: whyWorkflow(workflow) }];
}

const maxFailuresShown = 10;

/** Truncates the list of failed runs, so that many distinct errors do not push broken objects off the screen. */
function truncateFailures(all: readonly Found[]): readonly Found[] {
  const [first, ...others] = all
    .filter(({ kind, level }) => kind === 'Workflow' && level === 'Warning')
    .slice(maxFailuresShown);
  if (first === undefined || others.length === 0) return all;
  const more = others.reduce((sum, { sufferers }) => sum + 1 + sufferers.length, 0);
  const why = {
    ...first.why,
    sentence: `${first.why.sentence}; in addition, ${pluralize(more, 'run')} failed with other errors`,
  };
  return [...all.slice(0, all.indexOf(first)), { ...first, why }];
}

function findingOf(found: Found, namespaceSuffix: string, runsByName: ReadonlyMap<string, Workflow>): Finding {
  const { why, sufferers } = found;
  // The other causes that block a run are separate findings.
  const { others: _, ...own } = why;
  const titles = [found, ...sufferers].flatMap((subject) => {
    const run = subject.kind === 'Workflow' ? runsByName.get(subject.name) : undefined;
    const heading = run && headingOf(subject.name, describeRun(run));
    return heading === undefined
      ? []
      : [[nameOf(subject) + (subject === found ? namespaceSuffix : ''), heading] as const];
  });
  return {
    about: nameOf(found) + namespaceSuffix,
    state: stateOf(found),
    ...own,
    ...(sufferers.length === 0 ? {} : { affects: sufferers.map(nameOf) }),
    ...(titles.length === 0 ? {} : { titles: Object.fromEntries(titles) }),
  };
}

/** Tasks wait for these causes, as they may in any queue, and nothing shows that anything is broken. */
const harmlessCauses: ReadonlySet<Found['why']['cause']> = new Set([
  'Burst',
  'KeyBurst',
  'TaskRunsLong',
  'BatchesReduced',
]);

/** `Bad` needs evidence of harm: something has failed, or work does not get done. */
function stateOf({ kind, level, isUncertain, why: { cause } }: Found): Finding['state'] {
  if (cause === 'MaxRunning') return 'Good';
  if (isUncertain || (cause === 'Undetermined' && kind === 'TaskQueue')) return 'Unknown';
  return level === undefined && !harmlessCauses.has(cause) ? 'Bad' : 'Note';
}

function nameOf({ kind, name }: Subject): string {
  return `${shortKinds[kind]}/${name}`;
}

/**
 * Warns if pools at their largest size would exceed the `maxclients` of a Redis. Sums over the given pools, because
 * connections and namespaces may share a server.
 */
function clientLimitFindings(
  pools: readonly WorkerPool[],
  queuesIn: (namespace: string) => readonly TaskQueue[] | undefined,
): readonly Finding[] {
  const uses = pools.flatMap(({ metadata: { name, namespace }, spec }) => {
    const queue = queuesIn(namespace)?.find(({ metadata }) => spec.queues.includes(metadata.name));
    const pods = spec.autoscaling?.maxReplicas ?? spec.replicas ?? 1;
    const servers = queue?.status?.redisServers ?? [];
    return servers.map((server) => ({
      server,
      pool: `${namespace}/${name}`,
      pods,
      perPod: connectionsPerPod(spec, server),
    }));
  });
  const sorted = uses.toSorted((a, b) => b.pods * b.perPod - a.pods * a.perPod);
  return [...Map.groupBy(sorted, ({ server }) => server.id).values()].flatMap((ofServer): Finding[] => {
    const total = ofServer.reduce((sum, { pods, perPod }) => sum + pods * perPod, 0);
    const [largest] = ofServer;
    if (largest?.server.maxClients === undefined || total < largest.server.maxClients) return [];
    const sentence =
      `its maxclients is ${largest.server.maxClients}, but busy pools at their largest size may need ${total} connections ` +
      `(WorkerPool ${largest.pool}: ${largest.pods} × ${largest.perPod}): raise maxclients, or lower maxReplicas or replicas`;
    return [{ about: `Redis ${largest.server.address}`, state: 'Note', sentence }];
  });
}

/** An estimate for a pod in which every slot has stored a result and sent a task, with one priority in use. */
function connectionsPerPod(
  { runtime, queues, concurrency, celery }: WorkerPoolSpec,
  { roles }: RedisServerStatus,
): number {
  // The slots of one process share Celery's ten producers.
  const senders = (celery?.pool ?? 'prefork') === 'prefork' ? concurrency : Math.min(10, concurrency);
  const broker = runtime === 'Celery' ? 5 + Math.min(16, queues.length) + 2 * senders : 2 + queues.length;
  const byRole = { Broker: broker, Results: runtime === 'Celery' ? 1 + concurrency : 1 };
  // The lease and the in-flight record need two, also with RabbitMQ as broker.
  return roles.reduce((sum, role) => sum + byRole[role], 2);
}
