// Starts the operator's watch caches (reflectors, like the informers of client-go) for its own resources, and for the
// Deployments and Pods of worker pools.
import { defined } from '#core/base/defined.ts';
import type { Log } from '#core/base/log.ts';
import type { Timers } from '#core/base/timers.ts';
import { withoutEmptyKeys } from '#core/resources/validation/empty-keys.ts';
import type { CronWorkflow } from '#core/resources/schedules/cron-workflow.ts';
import type { TaskQueue } from '#core/resources/task-queue/task-queue.ts';
import type { WorkflowTemplate } from '#core/resources/templates/workflow-template.ts';
import type { TrimmedSchedule, TrimmedTemplate, TrimmedWorkflow } from '#core/resources/trimmed.ts';
import { poolLabel, workerSelector } from '#core/resources/worker-pool/worker-labels.ts';
import type { WorkerPool } from '#core/resources/worker-pool/worker-pool.ts';
import { withWorkload } from '#core/resources/worker-pool/workload-ref.ts';
import type { Workflow } from '#core/resources/workflow/workflow.ts';
import type { Telemetry } from '#core/reports/telemetry/telemetry.ts';
import type { KubeClient } from '#io/kube/client.ts';
import type { KubeObject } from '#io/kube/object.ts';
import { Reflector } from '#io/kube/reflector.ts';
import { resources } from '#io/kube/resource.ts';
import type { Config } from '../config.ts';
import { poolGroups, queueGroups, scheduleGroups, workflowGroups } from './object-groups.ts';
import type { Deployment, Pod } from './observed-objects.ts';
import { trimPod } from './trim-pod.ts';
import {
  trimSchedule,
  trimScheduleAgain,
  trimTemplate,
  trimTemplateAgain,
  trimWorkflow,
  trimWorkflowAgain,
} from './trim-objects.ts';

/** The watch caches of the cluster's objects. They are synced before any controller starts. */
export interface Reflectors {
  readonly workflows: Reflector<Workflow, TrimmedWorkflow>;
  readonly workflowTemplates: Reflector<WorkflowTemplate, TrimmedTemplate>;
  readonly cronWorkflows: Reflector<CronWorkflow, TrimmedSchedule>;
  readonly taskQueues: Reflector<TaskQueue>;
  readonly workerPools: Reflector<WorkerPool>;
  readonly deployments: Reflector<Deployment>;
  readonly pods: Reflector<Pod>;
}

interface OpenReflectors {
  readonly reflectors: Reflectors;
  /** Resolves when every cache is synced. */
  readonly synced: Promise<unknown>;
  /** Resolves when all watches have stopped, after the signal aborted. */
  readonly running: Promise<unknown>;
}

interface OpenReflectorsOptions {
  readonly config: Pick<Config, 'watchNamespaces'> & Partial<Pick<Config, 'memoryBytes'>>;
  readonly log: Log;
  readonly signal: AbortSignal;
  /** If false, the caches of optional resources stay empty. Default: true. */
  readonly followsOptional?: boolean;
  /** Default: the timers of the process. */
  readonly timers?: Timers;
  /** Default: no metrics about the watches. */
  readonly telemetry?: Telemetry | undefined;
}

/** The cache has the effective spec of a pool that follows a Deployment, so no reader needs to know where it is from. */
const poolOptions = {
  scope: { resource: resources.workerPools },
  indexKeysOf: poolGroups,
  refine: (pool: WorkerPool): WorkerPool => withWorkload(withoutEmptySpecKeys(pool)),
};

/** Starts watching all resources that controllers read. */
export function openReflectors(
  client: KubeClient,
  { config, log, signal, timers, telemetry, followsOptional = true }: OpenReflectorsOptions,
): OpenReflectors {
  const base = { client, namespaces: config.watchNamespaces, log, ...defined({ timers, telemetry }) };
  const customResource = { ...base, refine: withoutEmptySpecKeys };
  const reflectors: Reflectors = {
    workflows: new Reflector<Workflow, TrimmedWorkflow>({
      ...customResource,
      scope: { resource: resources.workflows },
      indexKeysOf: workflowGroups,
      trimming: trimmingFor(config).workflows,
    }),
    workflowTemplates: new Reflector<WorkflowTemplate, TrimmedTemplate>({
      ...base,
      isOptional: true,
      scope: { resource: resources.workflowTemplates },
      indexKeysOf: ({ metadata }) => [metadata.namespace],
      trimming: trimmingFor(config).templates,
    }),
    cronWorkflows: new Reflector<CronWorkflow, TrimmedSchedule>({
      ...customResource,
      isOptional: true,
      indexKeysOf: scheduleGroups,
      trimming: trimmingFor(config).schedules,
      scope: { resource: resources.cronWorkflows },
    }),
    taskQueues: new Reflector<TaskQueue>({
      ...customResource,
      scope: { resource: resources.taskQueues },
      indexKeysOf: queueGroups,
    }),
    workerPools: new Reflector<WorkerPool>({
      ...base,
      ...poolOptions,
    }),
    // Deployments stay whole, because a busy pool's pod template is applied again from this cache.
    deployments: new Reflector<Deployment>({
      ...base,
      scope: { resource: resources.deployments, labelSelector: workerSelector },
    }),
    pods: new Reflector<Pod>({
      ...base,
      refine: trimPod,
      scope: { resource: resources.pods, labelSelector: workerSelector },
      indexKeysOf: (pod) => [poolKeyOf(pod), pod.metadata.namespace ?? '', podUidGroup(pod.metadata.uid ?? '')],
    }),
  };
  return runReflectors(reflectors, followsOptional, signal);
}

function trimmingFor({ memoryBytes = 0 }: OpenReflectorsOptions['config']) {
  const hasEnded = ({ status }: Workflow): boolean => status?.finishedAt !== undefined;
  return {
    workflows: { trim: trimWorkflow, trimAgain: trimWorkflowAgain, hasEnded, cacheBytes: memoryBytes / 32 },
    templates: { trim: trimTemplate, trimAgain: trimTemplateAgain, cacheBytes: memoryBytes / 128 },
    schedules: { trim: trimSchedule, trimAgain: trimScheduleAgain, cacheBytes: memoryBytes / 128 },
  };
}

function runReflectors(reflectors: Reflectors, followsOptional: boolean, signal: AbortSignal): OpenReflectors {
  const all = Object.values(reflectors) as readonly Reflector<KubeObject>[];
  const followed = all.filter(({ isOptional }) => followsOptional || !isOptional);
  return {
    reflectors,
    synced: Promise.all(followed.map(({ synced }) => synced)),
    running: Promise.all(followed.map((reflector) => reflector.run(signal))),
  };
}

/** The key of the WorkerPool that a pod's or Deployment's label names. */
export function poolKeyOf({ metadata }: KubeObject): string {
  return `${metadata.namespace ?? ''}/${metadata.labels?.[poolLabel] ?? ''}`;
}

/**
 * The index group of the one pod with this UID. The other groups are pool keys and namespaces, and neither can contain
 * a colon.
 */
export function podUidGroup(uid: string): string {
  return `uid:${uid}`;
}

/**
 * Removes empty keys of the spec. A server-side apply stores keys that a template left empty as null, and readers must
 * not see them.
 */
function withoutEmptySpecKeys<T extends { readonly spec: unknown }>(object: T): T {
  const spec = withoutEmptyKeys(object.spec);
  return spec === object.spec ? object : { ...object, spec };
}
