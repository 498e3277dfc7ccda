// The dashboard server's in-memory copy of the cluster. It watches Workflows, TaskQueues, WorkerPools and worker pods,
// and stores each as a row of JSON that all connected browsers share.
import type { Change as ObjectChange } from '#io/kube/object-store.ts';
import type { Topic } from '../../messages.ts';
import {
  type ClusterOptions,
  createTopicReflector,
  type RowReflector,
  type CachedRow,
} from '../rows/topic-reflectors.ts';

/** A change to one row. `text` is the row as JSON, and is absent if the row was removed. */
export interface RowChange {
  readonly topic: Topic;
  readonly uid: string;
  readonly namespace: string;
  readonly text?: string;
}

export const allTopics: readonly Topic[] = ['workflows', 'queues', 'pools', 'workers'];

/** The rows of all topics. Each row is serialised only once, however many browsers receive it. */
export class ClusterRows {
  readonly #reflectors: Readonly<Record<Topic, RowReflector>>;

  constructor(options: ClusterOptions) {
    const entries = allTopics.map((topic) => [topic, createTopicReflector(topic, options)] as const);
    this.#reflectors = Object.fromEntries(entries) as Record<Topic, RowReflector>;
  }

  /** Whether the initial list of every topic has completed. */
  get isComplete(): boolean {
    return allTopics.every((topic) => this.#reflectors[topic].isSynced);
  }

  async run(signal: AbortSignal): Promise<void> {
    await Promise.all(allTopics.map((topic) => this.#reflectors[topic].run(signal)));
  }

  size(topic: Topic): number {
    return this.#reflectors[topic].size;
  }

  list(topic: Topic): readonly CachedRow[] {
    return this.#reflectors[topic].list();
  }

  /** The namespaces that contain objects of these topics. */
  namespaces(topics: readonly Topic[]): readonly string[] {
    const names = new Set<string>();
    for (const topic of topics) for (const { metadata } of this.list(topic)) names.add(metadata.namespace ?? '');
    return [...names].toSorted();
  }

  /** Subscribes to future changes. Updates that leave a row's JSON unchanged are skipped. */
  subscribe(topic: Topic, listener: (change: RowChange) => void): () => void {
    let isReady = false;
    const stop = this.#reflectors[topic].subscribe((change) => {
      if (isReady && change.object?.rowText !== change.previous?.rowText) listener(rowChangeOf(topic, change));
    });
    isReady = true;
    return stop;
  }
}

function rowChangeOf(topic: Topic, { object, previous }: ObjectChange<CachedRow>): RowChange {
  const { uid = '', namespace = '' } = (object ?? previous)?.metadata ?? {};
  return { topic, uid, namespace, ...(object === undefined ? {} : { text: object.rowText }) };
}
