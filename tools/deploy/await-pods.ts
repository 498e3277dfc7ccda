// The step of `npm run deploy` that waits for the chart's pods to become ready. It fails early on errors that waiting
// cannot fix, and prints Kubernetes' warnings meanwhile.
import { setTimeout as sleep } from 'node:timers/promises';
import { formatDuration } from '#core/base/format-duration.ts';
import type { KubeClient } from '#io/kube/client.ts';
import { isKubeError } from '#io/kube/kube-error.ts';
import { listObjects } from '#io/kube/list.ts';
import type { KubeObject } from '#io/kube/object.ts';
import { objectPath, resources } from '#io/kube/resource.ts';
import { deleteObject } from '#io/kube/verbs.ts';
import { unlessForbidden } from './cluster-checks.ts';
import { podFailureOf, type Pod } from './pod-failure.ts';
import { isWorkload, readRollout, type Rollout } from './workloads.ts';

const POLL_INTERVAL_MS = 500;

export interface AwaitPodsOptions {
  readonly namespace: string;
  /** The chart's objects. */
  readonly objects: readonly KubeObject[];
  readonly timeoutMs: number;
  readonly say: (line: string) => void;
}

/**
 * Resolves when all Deployments and StatefulSets are rolled out. Rejects as soon as a pod cannot pull its image or
 * start. A problem that may be transient, such as the lack of a node, is printed immediately and waited out.
 */
export async function awaitPods(
  client: KubeClient,
  { namespace, objects, timeoutMs, say }: AwaitPodsOptions,
): Promise<void> {
  const untilMs = Date.now() + timeoutMs;
  const readRollouts = (): Promise<Rollout[]> =>
    Promise.all(objects.filter(isWorkload).map((each) => readRollout(client, each)));
  await replaceStuck(client, await readRollouts());
  const printed = new Set<string>();
  for (;;) {
    await sleep(POLL_INTERVAL_MS);
    const rollouts = await readRollouts().catch(ignoreRetryable);
    const unfinished = (rollouts ?? []).filter(({ isDone }) => !isDone);
    if (rollouts !== undefined && unfinished.length === 0) return;
    await Promise.all(unfinished.flatMap(({ newPods }) => newPods).map((pod) => assertMayBecomeReady(client, pod)));
    const warnings = await warningsOf(client, namespace, unfinished);
    for (const line of warnings.filter((each) => !printed.has(each))) say(line);
    for (const line of warnings) printed.add(line);
    if (Date.now() < untilMs) continue;
    const names = unfinished.map(({ name }) => name).join(', ') || 'the cluster does not answer';
    const advice = `kubectl describe pods -n ${namespace} says more, and --timeout gives more time`;
    throw new Error([`not ready after ${formatDuration(timeoutMs)}: ${names}`, ...warnings, advice].join('\n'));
  }
}

function ignoreRetryable(error: unknown): undefined {
  if (!isKubeError(error) || !error.retryable) throw error;
}

/**
 * Deletes the pods that an earlier deployment left broken. They would retry only after minutes, and a StatefulSet never
 * replaces a pod that is not ready.
 */
async function replaceStuck(client: KubeClient, rollouts: readonly Rollout[]): Promise<void> {
  const isStuck = (pod: Pod, { newPods }: Rollout): boolean =>
    podFailureOf(pod) !== undefined || (pod.status?.phase === 'Pending' && !newPods.includes(pod));
  for (const { metadata } of rollouts.flatMap((rollout) => rollout.pods.filter((pod) => isStuck(pod, rollout))))
    await unlessForbidden(deleteObject(client, resources.pods, { namespace: '', ...metadata }));
}

async function assertMayBecomeReady(client: KubeClient, pod: Pod): Promise<void> {
  const failure = podFailureOf(pod);
  if (failure === undefined) return;
  if (failure.logOf === undefined) throw new Error(failure.sentence);
  const path = objectPath(resources.pods, { namespace: '', ...pod.metadata }, 'log');
  const query = { container: failure.logOf, tailLines: 15 };
  const log = await client.call({ method: 'GET', path, query, accept: '*/*' }).catch(() => 'its log cannot be read');
  throw new Error(`${failure.sentence}\n${log.trimEnd().replaceAll(/^/gm, '  | ')}`);
}

interface KubeEvent extends KubeObject {
  readonly type?: string;
  readonly reason?: string;
  readonly note?: string;
  readonly regarding?: { readonly kind: string; readonly name: string; readonly uid?: string };
}

/**
 * The warning Events about pods that cannot be created, scheduled or given a volume. `Failed` is left to `podFailureOf`.
 * `Unhealthy` is ignored, because a probe that fails while its pod is still pending has only run too early.
 */
async function warningsOf(
  client: KubeClient,
  namespace: string,
  unfinished: readonly Rollout[],
): Promise<readonly string[]> {
  const pods = unfinished.flatMap(({ newPods }) => newPods).filter(({ status }) => status?.phase === 'Pending');
  const uids = new Set([
    ...unfinished.flatMap(({ ownerUids: makers }) => makers),
    ...pods.map(({ metadata }) => metadata.uid),
  ]);
  const claims = new Set(pods.map(({ metadata }) => `data-${metadata.name}`));
  const listed = await listObjects<KubeEvent>(client, { resource: resources.events, namespace }).catch(() => undefined);
  const lines = (listed?.objects ?? []).flatMap(({ type, reason, note = '', regarding }) =>
    type === 'Warning' &&
    reason !== 'Failed' &&
    reason !== 'Unhealthy' &&
    regarding !== undefined &&
    (uids.has(regarding.uid) || claims.has(regarding.name))
      ? [`${regarding.kind} ${regarding.name}: ${note.replace(/(?<=pods ")[^"]+/, '…')}`]
      : [],
  );
  return [...new Set(lines)];
}
