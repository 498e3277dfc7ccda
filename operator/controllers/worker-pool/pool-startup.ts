// Finds out from a pool's pods and their leases which of them are loading the user's code, and what failed while
// loading. The result is `status.startup`.
import { defined } from '#core/base/defined.ts';
import { plainText } from '#core/base/plain-text.ts';
import { truncateText } from '#core/base/truncate.ts';
import { startupFailedPrefix, withoutUserText } from '#core/tasks/execution/startup-report.ts';
import { serverNamesOf } from '#core/resources/worker-pool/servers.ts';
import type { StartPhase } from '#core/resources/worker-pool/start-phases.ts';
import { maxStartupErrorLength, type StartupStatus } from '#core/resources/worker-pool/startup-status.ts';
import type { WorkerPool } from '#core/resources/worker-pool/worker-pool.ts';
import type { WorkerLease } from '#io/brokers/broker-depths.ts';
import { formatConditionTime } from '../../conditions/condition-list.ts';
import type { PodFacts } from '../../conditions/pod-facts.ts';
import type { Pod } from '../../observed/observed-objects.ts';
import { podFactsOf, workerContainerOf } from '../../observed/workers/pod-facts.ts';
import { startPhaseOf } from '../../observed/workers/start-phase.ts';
import { templateHashOf } from '../../observed/releases/release.ts';

interface Worker {
  readonly pod: Pod;
  readonly facts: PodFacts;
  readonly lease: WorkerLease | undefined;
}

/** Returns the facts of these live pods, the phases of those that are not ready, and `status.startup` unless it is empty. */
export function observeStartup(
  pool: WorkerPool,
  pods: readonly Pod[],
  leases: readonly WorkerLease[],
  showResults: boolean,
): {
  readonly pods: readonly PodFacts[];
  readonly startPhases: ReadonlyMap<string, StartPhase>;
  readonly startup?: StartupStatus;
} {
  const leaseByPod = new Map(leases.map((lease) => [lease.podUid, lease]));
  const workers = pods.map((pod) => ({ pod, facts: podFactsOf(pod), lease: leaseByPod.get(pod.metadata.uid ?? '') }));
  const [loading] = workers.flatMap(loadingOf).sort((one, other) => one.since.localeCompare(other.since));
  const found = errorOf(pool, workers);
  const error = found && { ...found, message: shownError(found.message, showResults) };
  const servers = serverNamesOf(pool.spec);
  const unready = workers.filter(({ facts }) => !facts.isReady);
  return {
    pods: workers.map((worker) => factsOf(worker, showResults)),
    startPhases: new Map(unready.map((worker) => [worker.facts.name, phaseOf(worker, servers)])),
    ...((loading ?? error) === undefined ? {} : { startup: defined({ loading, error }) }),
  };
}

/** Kubernetes takes a server without a probe for ready, so only the worker knows that it waits for one. */
function phaseOf({ pod, lease }: Worker, servers: readonly string[]): ReturnType<typeof startPhaseOf> {
  const { downServer, isLoading } = { ...lease };
  return downServer && !isLoading ? { phase: 'Server', container: downServer.name } : startPhaseOf(pod, servers);
}

function loadingOf({ pod, facts, lease }: Worker): readonly NonNullable<StartupStatus['loading']>[] {
  const startedAt = facts.isReady ? undefined : workerContainerOf(pod)?.state?.running?.startedAt;
  if (lease === undefined)
    return startedAt === undefined ? [] : [{ pod: facts.name, since: startedAt, isConnected: false }];
  if (lease.loadingSinceMs === undefined) return [];
  return [{ pod: facts.name, since: startedAt ?? formatConditionTime(lease.loadingSinceMs), isConnected: true }];
}

/** The last error stays until a worker has loaded without one, because its pod may be gone before anybody looks. */
function errorOf({ spec, status = {} }: WorkerPool, workers: readonly Worker[]): StartupStatus['error'] {
  for (const { facts, lease } of workers)
    if (lease?.startupError !== undefined) return { pod: facts.name, message: lease.startupError };
  const known = status.startup?.error;
  if (known === undefined || workers.some(({ lease }) => lease !== undefined && lease.isLoading !== true))
    return undefined;
  return status.template?.hash === templateHashOf(spec) ? known : undefined;
}

function factsOf({ facts, lease }: Worker, showResults: boolean): PodFacts {
  const { lastEnd } = facts;
  const withLoading = { ...facts, ...defined({ isLoading: lease?.isLoading }) };
  if (lastEnd?.message.startsWith(startupFailedPrefix) !== true) return withLoading;
  const message = startupFailedPrefix + shownError(lastEnd.message.slice(startupFailedPrefix.length), showResults);
  return { ...withLoading, lastEnd: { ...lastEnd, message } };
}

/** Hooks often open clients, whose errors may quote a URL with its credentials. */
function shownError(error: string, showResults: boolean): string {
  const text = showResults ? error.slice(0, 4096).replace(/:\/\/\S*@/g, '://') : withoutUserText(error);
  return truncateText(plainText(text.replace(/\s+/g, ' ')), maxStartupErrorLength);
}
