// The benchmark's Kubernetes client for Workflows. It creates them, learns of their end through one watch on the
// namespace, and records the timestamps that the rows report.
import { setTimeout as sleep } from 'node:timers/promises';
import type { Workflow } from '#core/resources/workflow/workflow.ts';
import type { WorkflowStatus } from '#core/resources/workflow/workflow-status.ts';
import type { KubeClient } from '#io/kube/client.ts';
import { listObjects } from '#io/kube/list.ts';
import { collectionPath, resources } from '#io/kube/resource.ts';

const RETRY_MS = 10;

/** A Workflow that has ended, and when the watch reported it. */
export type EndedWorkflow = { readonly status: WorkflowStatus; readonly atMs: number };

type WatchLine = {
  readonly type: string;
  readonly object: {
    readonly metadata: { readonly name: string; readonly resourceVersion?: string };
    readonly status?: WorkflowStatus;
  };
};

/** Creates Workflows and watches them until they end, as a user would. Times are `performance.now()`. */
export class WorkflowClient {
  readonly #client: KubeClient;
  readonly #namespace: string;
  readonly #stop = new AbortController();
  readonly #ended = new Map<string, EndedWorkflow>();
  readonly #waiting = new Map<string, (ended: EndedWorkflow) => void>();
  #nameCount = 0;

  constructor(client: KubeClient, namespace: string) {
    this.#client = client;
    this.#namespace = namespace;
    void this.#watch();
  }

  /** Resolves with the times at which the request was sent and accepted. */
  async create(name: string, spec: object): Promise<{ readonly sentMs: number; readonly acceptedMs: number }> {
    const body = JSON.stringify({
      apiVersion: 'arpeggio.dev/v1alpha1',
      kind: 'Workflow',
      metadata: { name, namespace: this.#namespace },
      spec,
    });
    const sentMs = performance.now();
    await this.#client.call({ method: 'POST', path: collectionPath(resources.workflows, this.#namespace), body });
    return { sentMs, acceptedMs: performance.now() };
  }

  /** Rejects when the Workflow has not ended in time. */
  ended(name: string, withinMs: number): Promise<EndedWorkflow> {
    const known = this.#ended.get(name);
    if (known !== undefined) return Promise.resolve(known);
    return new Promise((resolve, reject) => {
      const timer = setTimeout(() => reject(new Error(`workflow ${name} did not end within ${withinMs} ms`)), withinMs);
      this.#waiting.set(name, (ended) => {
        clearTimeout(timer);
        resolve(ended);
      });
    });
  }

  /**
   * Creates a Workflow and waits until it succeeds. Times are in milliseconds, counted both from sending the request
   * and from its acceptance.
   */
  async run(name: string, spec: object, withinMs = 300_000): Promise<EndedWorkflow & RunTimes> {
    const times = await this.create(name, spec);
    const ended = await this.ended(name, withinMs);
    if (ended.status.state !== 'Succeeded') throw new Error(`workflow ${name} is ${JSON.stringify(ended.status)}`);
    return {
      ...ended,
      ...times,
      acceptedToEndMs: ended.atMs - times.acceptedMs,
      sentToEndMs: ended.atMs - times.sentMs,
    };
  }

  /** As `run`, under a name that begins with `kind` and is new in this namespace. */
  runNext(kind: string, spec: object): Promise<EndedWorkflow & RunTimes> {
    this.#nameCount += 1;
    return this.run(`${kind}-${this.#nameCount}`, spec);
  }

  close(): void {
    this.#stop.abort();
  }

  /**
   * Watches until closed. The API server ends a watch that is read too slowly. The next watch resumes from the last
   * event, because one that began by replaying tens of thousands of objects would be ended again.
   */
  async #watch(): Promise<void> {
    const path = collectionPath(resources.workflows, this.#namespace);
    let resourceVersion: string | undefined;
    while (this.#isOpen()) {
      let last: string | undefined;
      try {
        resourceVersion ??= await this.#list();
        const query = { watch: true, timeoutSeconds: 3600, resourceVersion };
        for await (last of this.#client.watch({ path, query, signal: this.#stop.signal })) this.#onWatchEvent(last);
      } catch (error) {
        if (!this.#isOpen()) return;
        console.error(`  the watch broke: ${String(error)}`);
        if (last === undefined) resourceVersion = undefined;
        // A closed client fails without any IO. Without a pause, this loop would keep the process from exiting.
        await sleep(RETRY_MS);
      }
      // The error event for an expired resourceVersion has no version, which leads to a new list.
      if (last !== undefined) resourceVersion = (JSON.parse(last) as WatchLine).object.metadata.resourceVersion;
    }
  }

  /** Records the Workflows that have already ended, and returns the resourceVersion from which to watch. */
  async #list(): Promise<string> {
    const scope = { resource: resources.workflows, namespace: this.#namespace };
    const { objects, resourceVersion } = await listObjects<Workflow>(this.#client, scope, this.#stop.signal);
    for (const object of objects) this.#recordIfEnded(object);
    return resourceVersion;
  }

  #isOpen(): boolean {
    return !this.#stop.signal.aborted;
  }

  #onWatchEvent(line: string): void {
    // Most of a large Workflow's events consist of its spec, so only the final one is worth parsing.
    if (line.includes('"finishedAt"')) this.#recordIfEnded((JSON.parse(line) as WatchLine).object);
  }

  #recordIfEnded(object: WatchLine['object']): void {
    const { name } = object.metadata;
    if (object.status?.finishedAt === undefined || this.#ended.has(name)) return;
    const ended = { status: object.status, atMs: performance.now() };
    this.#ended.set(name, ended);
    this.#waiting.get(name)?.(ended);
    this.#waiting.delete(name);
  }
}

export type RunTimes = {
  readonly sentMs: number;
  readonly acceptedMs: number;
  readonly acceptedToEndMs: number;
  readonly sentToEndMs: number;
};
