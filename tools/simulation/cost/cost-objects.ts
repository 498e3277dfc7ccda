import { isoOf } from '#core/base/iso-date.ts';
import type { PodSize } from '#core/reports/cost/pod-account.ts';
import { apiVersion } from '#core/resources/api-group.ts';
import { selectorOfPool } from '#core/resources/worker-pool/worker-labels.ts';
import type { WorkflowStatus } from '#core/resources/workflow/workflow-status.ts';
import { collectionPath, objectPath, resources, type Resource } from '#io/kube/resource.ts';
import { epochMs } from '../kernel/timeline.ts';
import { defaultQueueName } from '../queue-names.ts';
import { namespace } from '../world-context.ts';
import { connectionName, type CostContext } from './cost-context.ts';

/**
 * Creates and updates the Kubernetes objects of a world that tests cost accounting: the queue, pools, pods and
 * Workflows. In a real cluster, users, the engine and Kubernetes write them. A pod has the name of its pool.
 */
export class CostObjects {
  readonly #context: CostContext;

  constructor(context: CostContext) {
    this.#context = context;
    this.#create(resources.taskQueues, { name: defaultQueueName }, { connection: connectionName });
  }

  createPool({ pool, slots, gpus, gpusPerTask }: PodSize): void {
    const accelerator = gpus === 0 ? {} : { accelerator: { count: gpus, perTask: gpusPerTask } };
    this.#create(
      resources.workerPools,
      { name: pool },
      { queues: [defaultQueueName], concurrency: slots, ...accelerator },
    );
  }

  /** Creates the pod, and then assigns it to a node. Returns its UID. */
  startPod(name: string): string {
    const containers = [{ name: 'worker', image: 'worker:1' }];
    const uid = this.#create(resources.pods, { name, labels: selectorOfPool(name) }, { containers });
    this.#patch(resources.pods, name, { spec: { nodeName: 'node' } });
    return uid;
  }

  deletePod(name: string): void {
    this.#context.api.handle({ method: 'DELETE', path: objectPath(resources.pods, { namespace, name }) });
  }

  beginRun(run: string): void {
    this.#create(resources.workflows, { name: run }, { task: 'train' });
    const status = { run, startedAt: this.#nowText, home: { connection: connectionName } };
    this.#patch(resources.workflows, run, { status });
  }

  endRun(run: string): void {
    this.#patch(resources.workflows, run, { status: { finishedAt: this.#nowText } });
  }

  statusOf(run: string): WorkflowStatus {
    const workflows = this.#context.api.objects(collectionPath(resources.workflows));
    return workflows.find(({ metadata }) => metadata.name === run)!.status as WorkflowStatus;
  }

  get #nowText(): string {
    return isoOf(Math.floor(epochMs + this.#context.timeline.nowMs));
  }

  #create(resource: Resource, metadata: object, spec: object): string {
    const body = JSON.stringify({ apiVersion, kind: resource.kind, metadata, spec });
    const response = this.#context.api.handle({ method: 'POST', path: collectionPath(resource, namespace), body });
    return (JSON.parse(response.body) as { readonly metadata: { readonly uid: string } }).metadata.uid;
  }

  #patch(resource: Resource, name: string, patch: object): void {
    const path = objectPath(resource, { namespace, name }, 'status' in patch ? 'status' : undefined);
    const contentType = 'application/merge-patch+json';
    this.#context.api.handle({ method: 'PATCH', path, contentType, body: JSON.stringify(patch) });
  }
}
