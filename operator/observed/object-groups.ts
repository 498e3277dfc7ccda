// The index keys of the operator's watch caches, like the indexers of a client-go informer. They let controllers find
// related objects, such as the pools of a queue, without scanning all objects.
//
// Each namespace is a group under its own name. The names of all other groups contain a colon, which no namespace does.
import { databaseNamesOf } from '#core/connection/key-overlaps.ts';
import { promotionOriginOf } from '#core/resources/sent-canvases/stored-canvas-run.ts';
import { awaitedTemplatesOf, type CachedSchedule, type CachedWorkflow } from '#core/resources/trimmed.ts';
import type { KeyLocation } from '#core/resources/task-queue/queue-claim.ts';
import type { TaskQueue } from '#core/resources/task-queue/task-queue.ts';
import type { WorkerPool } from '#core/resources/worker-pool/worker-pool.ts';
import { conflictKeyOf } from '#core/queues/routing/route-conflicts.ts';
import { contenderOf, limitIdOf } from '#core/runs/workflow/admission/limit-queue.ts';
import type { ConnectionRef } from '../connections/connection-state.ts';

export function workflowGroups(workflow: CachedWorkflow): readonly string[] {
  const { metadata, status } = workflow;
  // A canvas that is too large for its object is stored on the connection through which it was sent.
  const origin = promotionOriginOf(workflow)?.connection;
  const connections = [status?.home?.connection, ...(origin === undefined ? [] : [origin])];
  const homes = connections.map((name) => homeGroup(metadata.namespace, name));
  const limit = contenderOf(workflow) && limitIdOf(workflow);
  return [metadata.namespace, ...homes, ...(limit === undefined ? [] : [limit])];
}

export function queueGroups(queue: TaskQueue): readonly string[] {
  const { metadata, spec, status } = queue;
  const ref = { namespace: metadata.namespace, name: spec.connection };
  const queueName = spec.queueName ?? metadata.name;
  return [
    ref.namespace,
    connectionGroup(ref),
    wireGroup(ref, queueName),
    queueNameGroup(queueName),
    ...routeGroups(queue),
    ...new Set(status?.claim?.locations.flatMap(databaseGroups)),
    ...((status?.movedFrom ?? []).length > 0 ? [movedGroup(ref.namespace)] : []),
  ];
}

export function poolGroups({ metadata: { namespace }, spec }: WorkerPool): readonly string[] {
  return [
    namespace,
    ...spec.queues.map((name) => servingGroup(namespace, name)),
    ...(spec.autoscaling?.startAhead === undefined ? [] : [aheadGroup(namespace)]),
    ...(spec.celery?.beat === undefined ? [] : [beatGroup(namespace)]),
    ...(spec.workloadRef === undefined ? [] : [followingGroup(namespace)]),
  ];
}

/** The WorkerPools of a namespace that have `startAhead`. */
export function aheadGroup(namespace: string): string {
  return `ahead:${namespace}`;
}

/** The WorkerPools of a namespace that have `workloadRef`. */
export function followingGroup(namespace: string): string {
  return `following:${namespace}`;
}

/** The WorkerPools of a namespace that have a beat. */
export function beatGroup(namespace: string): string {
  return `beat:${namespace}`;
}

/** The Workflows whose runs are stored on this connection. Without a connection, those that have no run yet. */
export function homeGroup(namespace: string, connection = ''): string {
  return `home:${namespace}/${connection}`;
}

/** The TaskQueues of a namespace that have `status.movedFrom`. */
export function movedGroup(namespace: string): string {
  return `moved:${namespace}`;
}

export function scheduleGroups(schedule: CachedSchedule): readonly string[] {
  const { namespace } = schedule.metadata;
  return awaitedTemplatesOf(schedule) === undefined ? [namespace] : [namespace, templateGroup(namespace)];
}

/** The CronWorkflows of a namespace that use a WorkflowTemplate, and through it perhaps any other. */
export function templateGroup(namespace: string): string {
  return `template:${namespace}`;
}

/** The TaskQueues of a connection. */
export function connectionGroup({ namespace, name }: ConnectionRef): string {
  return `connection:${namespace}/${name}`;
}

/** The TaskQueues of a connection that have this queue name in the broker. */
export function wireGroup({ namespace, name }: ConnectionRef, queueName: string): string {
  return `wire:${namespace}/${name}/${queueName}`;
}

/** The TaskQueues of all namespaces that have this queue name in the broker. They may share a broker. */
export function queueNameGroup(queueName: string): string {
  return `namesake:${queueName}`;
}

/** The groups of the TaskQueues of all namespaces that record a claim in this Redis database. */
export function databaseGroups(location: KeyLocation): readonly string[] {
  return databaseNamesOf(location).map((name) => `database:${name}`);
}

/** The groups of all TaskQueues whose routes can conflict with those of this one. */
export function routeGroups({ metadata, spec: { routes = [] } }: TaskQueue): readonly string[] {
  return routes.map((route) => `route:${metadata.namespace}/${conflictKeyOf(route)}`);
}

/** The WorkerPools that name this TaskQueue. */
export function servingGroup(namespace: string, taskQueue: string): string {
  return `serving:${namespace}/${taskQueue}`;
}
