// Builders for minimal Workflows, WorkerPools and TaskQueues with a given status, for tests of the explanations that
// `why` prints.
import type { Condition } from '#core/resources/condition.ts';
import type { TaskQueue } from '#core/resources/task-queue.ts';
import type { WorkerPool } from '#core/resources/worker-pool.ts';
import type { WorkflowStatus } from '#core/resources/workflow-status.ts';
import type { Workflow } from '#core/resources/workflow.ts';

export const at = '2026-12-23T08:00:00Z';

function metadataOf(name: string): Workflow['metadata'] {
  return { name, namespace: 'ml', uid: name, resourceVersion: '1', generation: 1, creationTimestamp: at };
}

export function condition(type: string, status: Condition['status'], reason: string, message = ''): Condition {
  return { type, status, reason, message, lastTransitionTime: at };
}

export const ready = condition('Ready', 'True', 'Ready');
export const atMaxReplicas = condition('ScalingLimited', 'True', 'TooManyReplicas');

/** The Workflow `nightly`, whose condition has this reason and message. */
export function workflow(reason: string, message: string, status: WorkflowStatus = {}, spec: object = {}): Workflow {
  const conditions = [condition('Succeeded', 'Unknown', reason, message)];
  const metadata = metadataOf('nightly');
  return { apiVersion: 'arpeggio.dev/v1alpha1', kind: 'Workflow', metadata, spec, status: { conditions, ...status } };
}

/** A ready pool for the queue `gpu`, with two pods at most. */
export function pool(name: string, status: WorkerPool['status'], spec: object = {}): WorkerPool {
  const defaults = { queues: ['gpu'], autoscaling: { minReplicas: 0, maxReplicas: 2, tasksPerSlot: 1 } };
  const parts = { spec: { ...defaults, ...spec }, status: { conditions: [ready], ...status } };
  return { kind: 'WorkerPool', metadata: metadataOf(name), ...parts } as WorkerPool;
}

/** A ready queue. */
export function queue(name: string, status: TaskQueue['status'], spec: object = {}): TaskQueue {
  const parts = { spec: { connection: 'arpeggio', ...spec }, status: { conditions: [ready], ...status } };
  return { kind: 'TaskQueue', metadata: metadataOf(name), ...parts } as TaskQueue;
}
