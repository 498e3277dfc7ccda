// Serves the CanvasRun resource of the data API (`kubectl get canvasruns`): the runs of sent canvases that have no
// Workflow object and exist only in Redis. A patch asks the operator to cancel or retry one, or to create its Workflow.
import { errorText } from '#core/base/error-text.ts';
import { uidOfPatch, actionOfPatch } from '#core/queues/contents/canvas-run-patch.ts';
import {
  canvasRunSelectionOf,
  canvasRunListNames,
  type CanvasRunSelection,
  type CanvasRunListName,
} from '#core/queues/contents/select-canvas-runs.ts';
import {
  abridgeCanvasRun,
  canvasRunColumns,
  showCanvasRun,
  type CanvasRun,
} from '#core/queues/contents/show-canvas-run.ts';
import { toOpenApiSchema } from '#core/resources/crd/open-api-schema.ts';
import type { StoredCanvasRun } from '#core/resources/sent-canvases/stored-canvas-run.ts';
import { canvasRunSchema } from '#core/resources/queue-contents/canvas-run.ts';
import { withQueueBlockers } from '#core/reports/why/runs/worker-driven-blockers.ts';
import { canvasRunsWithCosts } from '#io/cost/with-costs.ts';
import type { RunListQuery } from '#io/canvas-runs/run-queries.ts';
import { withMutableSpecOnly } from '#io/canvas-runs/canvas-run-codec.ts';
import { sentCanvasOf } from '#operator/canvas-intake/canvas-workflow.ts';
import { ApiFailure } from '../serving/api-failure.ts';
import { invalidToken } from '../serving/continue-token.ts';
import type { CanvasRunGateway, CanvasRunLocation } from './canvas-run-gateway.ts';
import type { ObjectRef, Page, Selection, ServedResource } from './served-resource.ts';
import { redactCanvasRun } from './redacted-runs.ts';

/** The maximum page size, which also applies to requests without a limit. */
const MAX_PAGE_SIZE = 10_000;
const MIN_BATCH_SIZE = 100;
const MAX_BATCH_SIZE = 500;

/** A page ends after this time even if it is not full, because the dashboard searches as the user types. */
const PAGE_TIMEOUT_MS = 5_000;

/** One list of runs in one Redis. The lists are read in the order of their keys. */
interface RunListSource {
  readonly key: string;
  readonly listName: CanvasRunListName;
  readonly location: CanvasRunLocation;
  readonly query: Omit<RunListQuery, 'after'>;
}

/** Where a page ended. */
type PageCursor = NonNullable<RunListQuery['after']> & { readonly key: string };

/** Lists live runs first, then failed ones, then successful ones. */
export class CanvasRuns implements ServedResource<CanvasRun> {
  readonly kind = 'CanvasRun';
  readonly plural = 'canvasruns';
  readonly singular = 'canvasrun';
  readonly shortNames = ['crun'];
  readonly verbs = ['get', 'list', 'patch'] as const;
  readonly schema = toOpenApiSchema(canvasRunSchema);
  readonly columns = canvasRunColumns;
  readonly #gateway: Pick<CanvasRunGateway, 'locations' | 'find' | 'newestNameOf'>;
  readonly redact = redactCanvasRun;

  constructor(gateway: Pick<CanvasRunGateway, 'locations' | 'find' | 'newestNameOf'>) {
    this.#gateway = gateway;
  }

  async list({ namespace, labels, fields, limit = MAX_PAGE_SIZE, after }: Selection): Promise<Page<CanvasRun>> {
    const selection = canvasRunSelectionOf(labels, fields);
    if (!selection.ok) throw new ApiFailure('BadRequest', selection.error);
    const { name, isWanted } = selection.value;
    if (name !== undefined) return this.#named(namespace, name, isWanted);
    const from = after === undefined ? undefined : decodeCursor(after);
    // Keyed by UID, because a run may end and move to another list during the request.
    const items = new Map<string, CanvasRun>();
    const warnings: string[] = [];
    const endsAtMs = performance.now() + PAGE_TIMEOUT_MS;
    let last: PageCursor | undefined;
    for await (const { run, mark } of runsIn(
      sourcesOf(await this.#gateway.locations(namespace, warnings), selection.value, limit),
      from,
      warnings,
    )) {
      const isFull = items.size >= Math.min(limit, MAX_PAGE_SIZE);
      if (last !== undefined && (isFull || performance.now() > endsAtMs))
        return { items: [...items.values()], warnings, next: encodeCursor(last) };
      if (isWanted(run)) items.set(run.metadata.uid, abridgeCanvasRun(run));
      last = mark;
    }
    return { items: [...items.values()], warnings };
  }

  async get(ref: ObjectRef): Promise<CanvasRun | undefined> {
    return (await this.#find(ref))?.shown;
  }

  /** Stores a request for the operator, so the returned run does not show the change yet. */
  async change(ref: ObjectRef, change: unknown, isDryRun: boolean): Promise<CanvasRun | undefined> {
    const found = await this.#find(ref);
    if (found?.shown === undefined) return undefined;
    const { shown, store } = found;
    const { name, uid } = shown.metadata;
    if ((uidOfPatch(change) ?? uid) !== uid)
      throw new ApiFailure('Conflict', `${name} now refers to a different run: the UID in the patch does not match`);
    const action = actionOfPatch(change, shown);
    if (!action.ok) throw new ApiFailure('Invalid', action.error);
    const isThere = isDryRun || action.value === undefined || (await store.requestChange(name, action.value));
    return isThere ? shown : undefined;
  }

  async #named(
    namespace: string | undefined,
    name: string,
    isWanted: CanvasRunSelection['isWanted'],
  ): Promise<Page<CanvasRun>> {
    const items: CanvasRun[] = [];
    const warnings: string[] = [];
    for (const location of await this.#gateway.locations(namespace, warnings)) {
      try {
        const found = await location.store.read(name);
        const runs = await canvasRunsWithCosts(location.costs, found === undefined ? [] : [withMutableSpecOnly(found)]);
        items.push(...runs.flatMap((run) => toCanvasRun(location, run) ?? []));
      } catch (error) {
        warnings.push(unreadableWarning(location, error));
      }
    }
    return { items: items.filter(isWanted).map(abridgeCanvasRun), warnings };
  }

  /** The id under which the client sent the canvas is accepted as the name of its newest run. */
  async #find({ namespace, name }: ObjectRef) {
    const named = name.startsWith('canvas-') ? await this.#gateway.find({ namespace, name }) : undefined;
    const found =
      named ?? (await this.#gateway.find({ namespace, name: await this.#gateway.newestNameOf(namespace, name) }));
    if (found === undefined) return undefined;
    const [run = found.run] = await canvasRunsWithCosts(found.costs, [found.run]);
    return { store: found.store, shown: toCanvasRun(found, run) };
  }
}

function sourcesOf(
  locations: readonly CanvasRunLocation[],
  { shelves, skipsWorkerDriven, workerDrivenWith }: CanvasRunSelection,
  limit: number,
): readonly RunListSource[] {
  // One more than the limit shows that there is a next page.
  const query = {
    limit: Math.max(MIN_BATCH_SIZE, Math.min(MAX_BATCH_SIZE, limit + 1)),
    skipsWorkerDriven,
    workerDrivenWith,
  };
  const sources = shelves.flatMap((listName) =>
    locations.map((location) => ({
      listName,
      location,
      query,
      key: `${canvasRunListNames.indexOf(listName)}/${location.namespace}/${location.connection}`,
    })),
  );
  return sources.sort((one, other) => (one.key < other.key ? -1 : 1));
}

/** Skips lists that cannot be read, and adds a warning for each. */
async function* runsIn(
  sources: readonly RunListSource[],
  from: PageCursor | undefined,
  warnings: string[],
): AsyncGenerator<{ readonly run: CanvasRun; readonly mark: PageCursor }> {
  for (const source of sources.filter(({ key }) => key >= (from?.key ?? ''))) {
    try {
      yield* runsOf(source, source.key === from?.key ? from : undefined);
    } catch (error) {
      warnings.push(unreadableWarning(source.location, error));
    }
  }
}

function unreadableWarning({ connection }: CanvasRunLocation, error: unknown): string {
  return `runs in connection ${connection} cannot be read: ${errorText(error)}`;
}

async function* runsOf(
  { key, listName, location, query }: RunListSource,
  from: PageCursor | undefined,
): AsyncGenerator<{ readonly run: CanvasRun; readonly mark: PageCursor }> {
  for (let after = from; ;) {
    const page = await location.store.list(listName, { ...query, after });
    if (page.length === 0) return;
    const costed = await canvasRunsWithCosts(
      location.costs,
      page.map(({ run }) => run),
    );
    for (const [at, { atMs, run }] of page.entries()) {
      after = { key, atMs, name: run.metadata.name };
      const shown = toCanvasRun(location, costed[at] ?? run);
      if (shown !== undefined) yield { run: shown, mark: after };
    }
  }
}

/** Returns undefined for malformed data. A list across all namespaces must not fail because of the Redis of one. */
function toCanvasRun({ namespace, queues }: CanvasRunLocation, run: StoredCanvasRun): CanvasRun | undefined {
  const sent = sentCanvasOf(run);
  const isValid = Array.isArray(run.status?.conditions ?? []);
  if (sent === undefined || !isValid) return undefined;
  const held = run.objectless.isSmall && run.status && { status: withQueueBlockers(run.status, queues) };
  return showCanvasRun({ ...run, ...held }, { ...sent, namespace });
}

function encodeCursor({ key, atMs, name }: PageCursor): string {
  return `${key}/${atMs}/${name}`;
}

function decodeCursor(text: string): PageCursor {
  const [, key, atMs, name] = /^(\d\/[^/]+\/[^/]+)\/([\d.]+)\/([^/]+)$/.exec(text) ?? [];
  if (key === undefined || name === undefined) throw invalidToken();
  return { key, atMs: Number(atMs), name };
}
