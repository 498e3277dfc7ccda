// Lists the names of a namespace's Workflows and live CanvasRuns (runs without a Workflow object), and whether each has
// ended, so that the data API knows which runs to open for a list of tasks. The result is cached for two seconds.
import type { KubeClient } from '#io/kube/client.ts';
import { collectionPath, resources } from '#io/kube/resource.ts';
import type { CanvasRunGateway } from './canvas-run-gateway.ts';

export interface ListedWorkflow {
  readonly name: string;
  readonly hasEnded: boolean;
}

export interface WorkflowListing {
  /** In alphabetical order. */
  readonly workflows: readonly ListedWorkflow[];
  /** How many live CanvasRuns are omitted. */
  readonly others: number;
}

interface Table {
  readonly columnDefinitions: readonly { readonly name: string }[];
  readonly rows: readonly { readonly cells: readonly unknown[] }[] | null;
}

/** How long the list of a namespace is cached. */
const CACHE_TTL_MS = 2_000;

/**
 * Maximum number of the newest live CanvasRuns that are listed per connection, and likewise of worker-driven ones. Each
 * has to be opened.
 */
const MAX_LIVE_RUNS = 10_000;

/** Requests only the columns that kubectl prints, which is cheaper than the full objects. */
export class ListedWorkflows {
  readonly #client: KubeClient;
  readonly #cache = new Map<string, { readonly atMs: number; readonly listed: Promise<WorkflowListing> }>();

  readonly #canvasRuns: Pick<CanvasRunGateway, 'queryNames'>;

  constructor(client: KubeClient, canvasRuns: Pick<CanvasRunGateway, 'queryNames'>) {
    this.#canvasRuns = canvasRuns;
    this.#client = client;
  }

  inNamespace(namespace: string): Promise<WorkflowListing> {
    const nowMs = performance.now();
    for (const [key, { atMs }] of this.#cache) if (nowMs - atMs > CACHE_TTL_MS) this.#cache.delete(key);
    const known = this.#cache.getOrInsertComputed(namespace, () => ({ atMs: nowMs, listed: this.#read(namespace) }));
    // A failure is not cached, so the next caller tries again.
    known.listed.catch(() => this.#cache.delete(namespace));
    return known.listed;
  }

  /** Of the CanvasRuns only the live ones are listed, because thousands may end each minute. */
  async #read(namespace: string): Promise<WorkflowListing> {
    const live = await this.#canvasRuns.queryNames(namespace, (names) => names.live(MAX_LIVE_RUNS));
    const listed = [
      ...live.flatMap(({ names }) => names).map((name) => ({ name, hasEnded: false })),
      ...(await readTable(this.#client, namespace)),
    ];
    const workflows = [...new Map(listed.map((each) => [each.name, each])).values()].sort((one, other) =>
      one.name < other.name ? -1 : 1,
    );
    return { workflows, others: live.reduce((sum, { others }) => sum + others, 0) };
  }
}

async function readTable(client: KubeClient, namespace: string): Promise<readonly ListedWorkflow[]> {
  const text = await client.call({
    method: 'GET',
    path: collectionPath(resources.workflows, namespace),
    // Served from the API server's cache, which may be slightly behind.
    query: { includeObject: 'None', resourceVersion: '0' },
    accept: 'application/json;as=Table;g=meta.k8s.io;v=v1',
  });
  const { columnDefinitions, rows } = JSON.parse(text) as Table;
  const [name, duration] = ['Name', 'Duration'].map((column) =>
    columnDefinitions.findIndex((each) => each.name === column),
  );
  return (rows ?? []).map(({ cells }) => {
    // The duration is set when a Workflow ends.
    const lasted = cells[duration ?? -1];
    return { name: String(cells[name ?? 0]), hasEnded: typeof lasted === 'string' && lasted !== '' };
  });
}
