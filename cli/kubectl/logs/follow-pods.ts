import { isKubeError } from '#io/kube/kube-error.ts';
import type { Cluster } from '../cluster.ts';
import { podLines, listWorkerPods, type LogScope } from './pod-logs.ts';
import type { TaskLogLine } from './task-log-parser.ts';

/**
 * Streams the logs of all worker pods for `kubectl arpeggio logs -f`, including pods that start later. Servers and
 * proxies close a log stream that is idle for long. It is then reopened after the last line that was read, so that no
 * line is repeated.
 */
export class PodFollower {
  readonly #cluster: Cluster;
  readonly #scope: LogScope;
  readonly #onLine: (line: TaskLogLine) => void;
  readonly #open = new Map<string, Promise<void>>();
  readonly #lastAt = new Map<string, string>();
  #failure: unknown;

  constructor(cluster: Cluster, scope: LogScope, onLine: (line: TaskLogLine) => void) {
    this.#cluster = cluster;
    this.#scope = scope;
    this.#onLine = onLine;
  }

  /**
   * Lists the pods, and opens the logs that are not open. Throws permanent API errors, such as a missing permission.
   */
  async poll(): Promise<void> {
    if (this.#failure !== undefined) throw this.#failure as Error;
    const pods = await listWorkerPods(this.#cluster, this.#scope.namespace).catch((error: unknown) => {
      // The next poll lists the pods again.
      if (isKubeError(error) && error.retryable) return [];
      throw error;
    });
    for (const { name: pod } of pods) if (!this.#open.has(pod)) this.#open.set(pod, this.#follow(pod));
  }

  /** Resolves when all logs are closed. Aborting the scope's signal closes them. */
  async closed(): Promise<void> {
    await Promise.all(this.#open.values());
  }

  async #follow(pod: string): Promise<void> {
    const lastReadAt = this.#lastAt.get(pod);
    try {
      const readUpTo = (at: string): void => {
        if (at > (this.#lastAt.get(pod) ?? '')) this.#lastAt.set(pod, at);
      };
      const scope = { ...this.#scope, since: lastReadAt ?? this.#scope.since, readUpTo };
      for await (const line of podLines(this.#cluster, pod, scope)) {
        // `sinceTime` has a resolution of one second, so the server repeats some lines.
        if (lastReadAt === undefined || line.at > lastReadAt) this.#onLine(line);
      }
    } catch (error) {
      if (!isKubeError(error) || !error.retryable) this.#failure = error;
    }
    this.#open.delete(pod);
  }
}
