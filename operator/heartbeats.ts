// Renews the operator's heartbeat (`core/resources/operator-heartbeat.ts`) in each namespace in which it leads and that
// has a TaskQueue. Nothing in the operator depends on it. It is not one of the background jobs, because the simulation
// runs those and has no reader for it.
import { historyHealthAnnotation, type HistoryHealth } from '#core/runs/history/history-health.ts';
import { apiVersion } from '#core/resources/api-group.ts';
import { heartbeatName } from '#core/resources/operator-heartbeat.ts';
import type { TaskQueue } from '#core/resources/task-queue/task-queue.ts';
import { applyObject } from '#io/kube/apply.ts';
import type { LeaseObject } from '#io/kube/lease-object.ts';
import { microTime } from '#io/kube/micro-time.ts';
import { nameOf } from '#io/kube/object.ts';
import { resources } from '#io/kube/resource.ts';
import { abortableSleep } from '#io/process-timers.ts';
import type { ControllerDeps } from './controllers/controller-deps.ts';

const minIntervalMs = 15_000;
/** With many namespaces the interval grows, so that heartbeats average at most ten writes a second. */
const intervalPerNamespaceMs = 100;
/** A heartbeat expires after this many intervals, so that a change of leader or a failed write goes unnoticed. */
const intervalsUntilExpiry = 3;

type Deps = Pick<
  ControllerDeps,
  'client' | 'reflectors' | 'partition' | 'config' | 'log' | 'nowMs' | 'timers' | 'term'
> & { readonly historyHealthOf: (namespace: string) => HistoryHealth | undefined };

/** Runs until the term ends, and never throws. */
export async function runHeartbeats(deps: Deps): Promise<void> {
  const { reflectors, partition, timers, term } = deps;
  const namespacesNow = (): Set<string> =>
    new Set(
      reflectors.taskQueues
        .list()
        .flatMap(({ metadata: { namespace } }) => (partition.has(namespace) ? namespace : [])),
    );
  let namespaces = new Set<string>();
  const intervalMs = (): number => Math.max(minIntervalMs, namespaces.size * intervalPerNamespaceMs);
  // A namespace that is new, or that another operator has handed over, does not wait for the next interval.
  let added = Promise.resolve();
  const unsubscribe = reflectors.taskQueues.subscribe(({ key }) => {
    const { namespace } = nameOf(key);
    if (namespaces.has(namespace)) return;
    namespaces.add(namespace);
    added = added.then(() => renew(namespace, intervalMs(), deps));
  });
  while (!term.aborted) {
    namespaces = namespacesNow();
    const next = abortableSleep(timers, intervalMs(), term).catch(() => undefined);
    for (const namespace of Array.from(namespaces)) await renew(namespace, intervalMs(), deps);
    await next;
  }
  unsubscribe();
}

/** The oldest TaskQueue owns the Lease, so that Kubernetes deletes it from a namespace that no longer uses Arpeggio. */
async function renew(namespace: string, intervalMs: number, deps: Deps): Promise<void> {
  const { client, reflectors, config, log, nowMs, term } = deps;
  const [owner] = reflectors.taskQueues.group(namespace).toSorted(compareAge);
  if (owner === undefined || term.aborted) return;
  const { name, uid } = owner.metadata;
  const ownerReference = { apiVersion, kind: 'TaskQueue', name, uid };
  const health = deps.historyHealthOf(namespace);
  const report = health && { annotations: { [historyHealthAnnotation]: JSON.stringify(health) } };
  const lease: LeaseObject = {
    metadata: { name: heartbeatName, namespace, ownerReferences: [ownerReference], ...report },
    spec: {
      holderIdentity: config.podName,
      // Readers compare it with the API server's clock.
      renewTime: microTime(client.serverNowMs ?? nowMs()),
      leaseDurationSeconds: Math.ceil((intervalsUntilExpiry * intervalMs) / 1_000),
    },
  };
  await applyObject(client, resources.leases, lease).catch((err: unknown) =>
    log.debug({ namespace, err }, "could not renew the operator's heartbeat"),
  );
}

function compareAge({ metadata: one }: TaskQueue, { metadata: other }: TaskQueue): number {
  return one.creationTimestamp.localeCompare(other.creationTimestamp) || one.name.localeCompare(other.name);
}
