// Adds the state of a WorkerPool's servers to its observation. A pod whose server is down counts like one that is
// starting: it is not ready, but the pool adds no pod in its place, whose server would probably fail too.
import { defined } from '#core/base/defined.ts';
import { plainLine } from '#core/base/plain-text.ts';
import { truncateText } from '#core/base/truncate.ts';
import { serverHost, type DownServer } from '#core/pools/server-checks.ts';
import { crashMessageOf } from '#core/reports/why/pools/crash-message.ts';
import { reportCause } from '#core/reports/why/status-causes.ts';
import { pluralize } from '#core/reports/why/why.ts';
import { serverNamesOf } from '#core/resources/worker-pool/servers.ts';
import type { WorkerPool, WorkerPoolStatus } from '#core/resources/worker-pool/worker-pool.ts';
import type { PodFacts } from '../../conditions/pod-facts.ts';
import type { ContainerStatus, Pod } from '../../observed/observed-objects.ts';
import { isLivePod, workerContainerOf } from '../../observed/workers/pod-facts.ts';
import type { PoolObservation } from './pool-observation.ts';

export function withServerStates(
  seen: PoolObservation,
  { spec }: WorkerPool,
  pods: readonly Pod[],
  showResults: boolean,
): PoolObservation {
  const names = serverNamesOf(spec);
  if (names.length === 0) return seen;
  const reports = new Map(seen.leases?.map(({ podUid, downServer }) => [podUid, downServer]));
  const byName = new Map(pods.map((pod) => [pod.metadata.name, pod]));
  const all = seen.pods.map((facts) => {
    const pod = byName.get(facts.name);
    const servers = pod?.status?.initContainerStatuses?.filter(({ name }) => names.includes(name)) ?? [];
    return withServerState(facts, servers, reports.get(pod?.metadata.uid ?? ''), showResults);
  });
  const isDown = (name: string): boolean => all.some((each) => each.name === name && each.downServer !== undefined);
  // A pool that shrinks removes these first.
  const workers = seen.workers?.map((each) =>
    isDown(each.object.metadata.name) ? { ...each, isFailing: true } : each,
  );
  return { ...seen, pods: all, ...defined({ workers }) };
}

function withServerState(
  pod: PodFacts,
  servers: readonly ContainerStatus[],
  report: DownServer | undefined,
  showResults: boolean,
): PodFacts {
  const { failingContainer, readySinceMs: _sinceMs, ...facts } = pod;
  const name = report?.name ?? failingContainer?.name;
  const status = servers.find((each) => each.name === name) ?? (report && { name: report.name });
  if (status === undefined) return pod;
  const state = describeServer(status, report, showResults);
  const failure = failureOf(pod, status, report, state);
  const downServer = {
    ...reportCause('ServerDown', { pod: pod.name, container: status.name }, state),
    isStarting: report?.isStarting !== false,
    hasExited: endOf(status) !== undefined,
  };
  const seemsReady = pod.seemsReady === true || pod.isReady;
  return { ...facts, isReady: false, seemsReady, downServer, ...defined({ failingContainer: failure }) };
}

/** Only a server that has never been ready fails to start. That counts against the release, and a later crash does not. */
function failureOf(
  { failingContainer }: PodFacts,
  { name, restartCount = 0 }: ContainerStatus,
  report: DownServer | undefined,
  state: string,
): PodFacts['failingContainer'] {
  if (failingContainer !== undefined && failingContainer.name !== name) return failingContainer;
  const fails = report?.isStarting !== false && (failingContainer !== undefined || restartCount > 1);
  return fails ? { name, said: state } : undefined;
}

function endOf({ state, lastState }: ContainerStatus) {
  return state?.terminated ?? lastState?.terminated;
}

function describeServer(status: ContainerStatus, report: DownServer | undefined, showResults: boolean): string {
  const { waiting } = { ...status.state };
  const ended = describeEnd(status, showResults);
  if (report === undefined) return ended ?? waiting?.message ?? waiting?.reason ?? 'its state is unknown';
  const state = report.refuses ? `it refuses connections at ${serverHost}:${report.port}` : 'it fails its probe';
  return ended === undefined ? state : `${state}, after ${ended}`;
}

/** A model server may print prompts. */
function describeEnd(status: ContainerStatus, showResults: boolean): string | undefined {
  const end = endOf(status);
  if (end === undefined) return undefined;
  const how = end.reason === 'OOMKilled' ? 'it ran out of memory' : `it exited with code ${end.exitCode}`;
  const output = showResults ? truncateText(plainLine(crashMessageOf(end.message ?? '')), 300) : '';
  const restarts = pluralize(status.restartCount ?? 0, 'restart');
  return `${how} (${restarts})${output === '' ? '' : `; its last output was: ${output}`}`;
}

export function areServersFailing({ pods }: PoolObservation): boolean {
  return !pods.some(({ isReady }) => isReady) && pods.some(({ downServer }) => downServer?.hasExited === true);
}

type FailureStatus = Pick<WorkerPoolStatus, 'releaseHealth' | 'recentFailures'>;

/** The kubelet dates an exit to the second, and marks a container as unready only after its probe's threshold. */
const reportDelayMs = 5_000;

/** Names a sidecar that is no server, and that was down when the pool's latest task failed. */
export function withDownSidecar(status: FailureStatus, { spec }: WorkerPool, pods: readonly Pod[]): FailureStatus {
  const { recentFailures } = status;
  if (recentFailures === undefined) return status;
  const { downSidecar: _earlier, ...failures } = recentFailures;
  const failedAtMs = Date.parse(failures.lastFailedAt);
  const [downSidecar] = pods
    .filter((pod) => isLivePod(pod) && workerContainerOf(pod)?.state?.running !== undefined)
    .flatMap((pod) => sidecarsDownAt(pod, failedAtMs))
    .filter((name) => !serverNamesOf(spec).includes(name));
  return { ...status, recentFailures: { ...failures, ...defined({ downSidecar }) } };
}

function sidecarsDownAt({ status = {} }: Pod, atMs: number): readonly string[] {
  const { initContainerStatuses = [], conditions = [] } = status;
  const changedAt = conditions.find(({ type }) => type === 'Ready')?.lastTransitionTime;
  const msOf = (time = ''): number => Date.parse(time);
  const wasDown = (each: ContainerStatus): boolean => {
    const since = endOf(each)?.finishedAt;
    if (each.ready === false) return atMs >= msOf(since ?? changedAt) - reportDelayMs;
    const untilMs = Math.max(msOf(each.state?.running?.startedAt), msOf(changedAt));
    return atMs >= msOf(since) - reportDelayMs && atMs <= untilMs + reportDelayMs;
  };
  // An init container that has completed does not run, so it has no such time.
  return initContainerStatuses.filter(wasDown).map(({ name }) => name);
}
