// Lists the worker pods of a namespace and reads their logs through the Kubernetes API, keeping only the lines of the
// selected tasks.
import { findMainContainer } from '#core/resources/worker-pool/worker-labels.ts';
import type { KubeRequest } from '#io/kube/client.ts';
import { isKubeError } from '#io/kube/kube-error.ts';
import { listObjects } from '#io/kube/list.ts';
import type { KubeObject } from '#io/kube/object.ts';
import { objectPath, resources } from '#io/kube/resource.ts';
import type { Cluster } from '../cluster.ts';
import { TaskLogSelector, type TaskLogLine, type TaskLogFilter } from './task-log-selector.ts';

/** Every pod of a WorkerPool has this label. */
const poolLabel = 'arpeggio.dev/pool';

export interface LogScope {
  readonly namespace: string;
  /** Lines before this time are not read. */
  readonly since: string;
  readonly wanted: TaskLogFilter;
  readonly isFollowing: boolean;
  /** Reads the log of the container from before its last restart. */
  readonly isPrevious?: boolean;
  readonly signal: AbortSignal;
  /** Called with the timestamp of every line, including lines that are filtered out. */
  readonly readUpTo?: (at: string) => void;
}

interface Pod extends KubeObject {
  readonly status?: {
    readonly containerStatuses?: readonly { readonly name: string; readonly restartCount: number }[];
  };
}

export interface WorkerPod {
  readonly name: string;
  readonly container: string;
  readonly hasRestarted: boolean;
}

/** Lists the current pods of all pools in the namespace. */
export async function listWorkerPods({ client }: Cluster, namespace: string): Promise<readonly WorkerPod[]> {
  const scope = { resource: resources.pods, namespace, labelSelector: poolLabel };
  const { objects } = await listObjects<Pod>(client, scope, undefined, ({ metadata, status }) => ({
    metadata: { name: metadata.name, annotations: { ...metadata.annotations } },
    status: {
      containerStatuses: status?.containerStatuses?.map(({ name, restartCount }) => ({ name, restartCount })) ?? [],
    },
  }));
  return objects.map(({ metadata, status }) => {
    const { name: container = 'worker', restartCount = 0 } = {
      ...findMainContainer(metadata, status?.containerStatuses),
    };
    return { name: metadata.name, container, hasRestarted: restartCount > 0 };
  });
}

/** Maximum number of logs that are read concurrently. */
const readConcurrency = 16;

/**
 * Returns the selected lines of all pods, sorted by time. Also reads the previous log of a restarted container, because
 * a task that kills its worker has its last lines there.
 */
export async function readLogs(cluster: Cluster, pods: readonly WorkerPod[], scope: LogScope): Promise<TaskLogLine[]> {
  const pending = pods.flatMap((pod) =>
    (pod.hasRestarted ? [true, false] : [false]).map((isPrevious) => ({ pod, isPrevious })),
  );
  const lines: TaskLogLine[] = [];
  const read = async (): Promise<void> => {
    for (let next = pending.shift(); next !== undefined; next = pending.shift())
      for await (const line of podLines(cluster, next.pod, { ...scope, isPrevious: next.isPrevious })) lines.push(line);
  };
  await Promise.all(Array.from({ length: readConcurrency }, read));
  return lines.sort((a, b) => a.at.localeCompare(b.at));
}

/** Yields the selected lines of one pod in order. A pod that is deleted or has not started yields none. */
export async function* podLines({ client }: Cluster, pod: WorkerPod, scope: LogScope): AsyncGenerator<TaskLogLine> {
  const { namespace, wanted, signal, readUpTo } = scope;
  const lines = new TaskLogSelector(pod.name, wanted);
  const path = objectPath(resources.pods, { namespace, name: pod.name }, 'log');
  try {
    for await (const line of client.watch({ path, query: queryOf(pod, scope), accept: '*/*', signal })) {
      if (line === '') continue;
      const read = lines.read(line);
      if (read !== undefined) yield read;
      readUpTo?.(line.slice(0, line.indexOf(' ')));
    }
  } catch (error) {
    if (signal.aborted || isKubeError(error, 'NotFound') || isKubeError(error, 'Invalid')) return;
    throw error;
  }
}

function queryOf(
  { container }: WorkerPod,
  { since, isFollowing, isPrevious = false }: LogScope,
): NonNullable<KubeRequest['query']> {
  const which = isPrevious ? { previous: true } : { follow: isFollowing };
  return { container, timestamps: true, sinceTime: since, ...which };
}
