// The controller for `spec.workloadRef` of WorkerPools. It watches the Deployment that a pool follows, and writes
// `status.workload`. That changes the pool's effective spec, which the other controllers then act on.
import { defined } from '#core/base/defined.ts';
import { isSameJson } from '#core/base/same-json.ts';
import { beatNameOf } from '#core/resources/worker-pool/worker-labels.ts';
import type { WorkerPool } from '#core/resources/worker-pool/worker-pool.ts';
import { maxWorkloadEntries, type WorkloadStatus } from '#core/resources/worker-pool/workload-ref.ts';
import { fieldManager } from '#io/kube/apply.ts';
import { isKubeError } from '#io/kube/kube-error.ts';
import { keyOf, nameOf, type KubeObject } from '#io/kube/object.ts';
import type { Change } from '#io/kube/object-store.ts';
import { Reflector } from '#io/kube/reflector.ts';
import { objectPath, resources, type Resource } from '#io/kube/resource.ts';
import type { Controller, Requeue } from '../../control/controller.ts';
import { StatusWriter } from '../../control/status-writer.ts';
import { restartedAtAnnotation } from '../../desired/quota-rollout.ts';
import { beatGroup, followingGroup } from '../../observed/object-groups.ts';
import type { Deployment } from '../../observed/observed-objects.ts';
import { wireNameOf } from '../../observed/task-queues.ts';
import type { ControllerDeps, ControllerSetup } from '../controller-deps.ts';
import { listServicesEveryMs, ServiceReader } from './service-reader.ts';
import { workloadResourceOf } from './workload-reader.ts';
import { isFollowed, judgeWorkload } from './workload-status.ts';

/** While the Deployment is gone or paused, the template comes from the pool's own one, whose changes are not followed. */
const keptRecheckMs = 10_000;

/** Each watch is for one name, so the operator never receives a Deployment that no pool follows. */
interface Watch {
  readonly name: string;
  readonly resource: Resource;
  readonly deployments: Reflector<Deployment>;
  readonly stop: () => Promise<void>;
  readonly services: ServiceReader;
}

export function createWorkloadController(deps: ControllerDeps): ControllerSetup {
  const { workerPools, taskQueues } = deps.reflectors;
  const controller = new WorkloadController(deps);
  const stops: (() => void)[] = [];
  return {
    controller,
    concurrency: 8,
    wire: (running) => {
      controller.onChange = (key) => running.enqueue(key);
      // A command is compared with the queues of all pools of the namespace.
      const onSpec = ({ key, object, previous }: Change<KubeObject>): void => {
        if (object?.metadata.generation === previous?.metadata.generation) return;
        for (const pool of workerPools.group(followingGroup(nameOf(key).namespace))) running.enqueue(keyOf(pool));
      };
      const onPool = (change: Change<WorkerPool>): void => {
        const { key, object, previous } = change;
        onSpec(change);
        if (object?.spec.workloadRef === undefined && (previous?.spec.workloadRef ?? object?.status?.workload))
          running.enqueue(key);
        if (!isSameJson(reportOf(object), reportOf(previous))) running.enqueue(key);
      };
      stops.push(workerPools.subscribe(onPool), taskQueues.subscribe(onSpec));
    },
    close: async () => {
      for (const stop of stops) stop();
      await controller.close();
    },
  };
}

function reportOf(pool: WorkerPool | undefined): WorkloadStatus['worker'] {
  return pool?.status?.workload?.worker;
}

class WorkloadController implements Controller {
  readonly name = 'workload';
  onChange: (key: string) => void = () => undefined;
  readonly #deps: ControllerDeps;
  readonly #writer: StatusWriter<WorkerPool>;
  /** By the key of the pool. */
  readonly #watches = new Map<string, Watch>();

  constructor(deps: ControllerDeps) {
    const { client, reflectors, timers } = deps;
    this.#deps = deps;
    const where = { resource: resources.workerPools, reflector: reflectors.workerPools };
    this.#writer = new StatusWriter({ client, ...where, quietMs: 0, timers });
  }

  async reconcile(key: string): Promise<Requeue | undefined> {
    const pool = this.#deps.reflectors.workerPools.get(key);
    const name = pool?.spec.workloadRef?.name;
    if (pool === undefined || name === undefined) {
      await this.#stopWatch(key);
      await this.#write(pool, undefined);
      this.#writer.forget(key);
      return undefined;
    }
    const resource = workloadResourceOf(pool);
    const known = this.#watches.get(key);
    if (known?.name !== name || known.resource !== resource) await this.#stopWatch(key);
    const watch = this.#watches.get(key) ?? this.#watch(key, name, resource);
    return watch.deployments.isSynced ? this.#follow(pool, watch) : undefined;
  }

  async #follow(pool: WorkerPool, watch: Watch): Promise<Requeue> {
    const { reflectors, config } = this.#deps;
    const { namespace } = pool.metadata;
    const { name } = watch;
    const key = keyOf(pool);
    const deployment = watch.deployments.get(`${namespace}/${name}`);
    const judged = judgeWorkload(pool, {
      name,
      deployment,
      ownDeployment: reflectors.deployments.get(key),
      servedQueues: this.#servedQueuesIn(namespace),
      hasBeat: reflectors.workerPools.group(beatGroup(namespace)).length > 0,
      config,
    });
    const { labels, pendingRestart } = judged;
    const status = { ...judged.status, ...defined({ deploymentGeneration: deployment?.metadata.generation }) };
    if (pendingRestart !== undefined) await this.#restart(pool, pendingRestart);
    // A release does not wait for the list of Services.
    await this.#write(pool, { ...status, ...defined({ services: labels && pool.status?.workload?.services }) });
    const services = labels && (await this.#servicesOf(watch, namespace, labels));
    const latest = reflectors.workerPools.get(key);
    // A report that has arrived meanwhile must not be overwritten. It causes another reconcile.
    if (isSameJson(reportOf(latest), reportOf(pool)))
      await this.#write(latest, { ...status, ...defined({ services }) });
    return { requeueAfterMs: isFollowed(deployment) ? listServicesEveryMs : keptRecheckMs };
  }

  /** Does what `kubectl rollout restart` does, so that the restart has the same effects as one of the pool itself. */
  async #restart(pool: WorkerPool, restartedAt: string): Promise<void> {
    const { client } = this.#deps;
    const { namespace, name } = pool.metadata;
    const template = { metadata: { annotations: { [restartedAtAnnotation]: restartedAt } } };
    const hasBeat = pool.spec.celery?.beat !== undefined;
    for (const each of hasBeat ? [name, beatNameOf(name)] : [name]) {
      await client
        .call({
          method: 'PATCH',
          path: objectPath(resources.deployments, { namespace, name: each }),
          query: { fieldManager },
          contentType: 'application/merge-patch+json',
          body: JSON.stringify({ spec: { template } }),
        })
        .catch((error: unknown) => {
          if (!isKubeError(error, 'NotFound')) throw error;
        });
    }
  }

  async close(): Promise<void> {
    await Promise.all([...this.#watches.keys()].map((key) => this.#stopWatch(key)));
  }

  async #stopWatch(key: string): Promise<void> {
    const watch = this.#watches.get(key);
    this.#watches.delete(key);
    await watch?.stop();
  }

  #watch(key: string, name: string, resource: Resource): Watch {
    const { client, log, timers, term } = this.#deps;
    const scope = { resource, fieldSelector: `metadata.name=${name}` };
    const deployments = new Reflector<Deployment>({ client, log, timers, scope, namespaces: [nameOf(key).namespace] });
    const aborter = new AbortController();
    const running = deployments.run(AbortSignal.any([term, aborter.signal]));
    deployments.subscribe(() => this.onChange(key));
    void deployments.synced.then(() => this.onChange(key));
    const stop = (): Promise<void> => {
      aborter.abort();
      return running;
    };
    const watch = { name, resource, deployments, stop, services: new ServiceReader() };
    this.#watches.set(key, watch);
    return watch;
  }

  /**
   * A new template is a new spec, although the pool's generation stays. So the generation counts as neither observed
   * nor rolled out until the WorkerPool controller says so again.
   */
  async #write(pool: WorkerPool | undefined, workload: WorkloadStatus | undefined): Promise<void> {
    if (pool === undefined) return;
    const { metadata, status = {} } = pool;
    const isNew = status.observedGeneration !== undefined && workload?.templateHash !== status.workload?.templateHash;
    const reset = isNew ? { observedGeneration: metadata.generation - 1, rolledOutGeneration: undefined } : {};
    await this.#writer.write(pool, { ...status, ...reset, workload });
  }

  #servedQueuesIn(namespace: string): ReadonlySet<string> {
    const { workerPools, taskQueues } = this.#deps.reflectors;
    const names = workerPools.group(namespace).flatMap(({ spec }) => spec.queues);
    return new Set(names.flatMap((name) => taskQueues.get(`${namespace}/${name}`) ?? []).map(wireNameOf));
  }

  async #servicesOf(watch: Watch, namespace: string, labels: Readonly<Record<string, string>>): Promise<string[]> {
    const services = await watch.services.selecting(namespace, labels, this.#deps);
    return services.slice(0, maxWorkloadEntries).map(({ metadata }) => metadata.name);
  }
}
