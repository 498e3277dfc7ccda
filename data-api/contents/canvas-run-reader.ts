// Reads the CanvasRuns (runs without a Workflow object) of one connection for the data API, from two stores: the
// records of small canvases whose workers send each next step, whose status is derived on request, and the runs that
// the engine drives. A run only ever moves from the records to the engine's store, so the records are always read
// first.
import type { StoredCanvasRun } from '#core/resources/sent-canvases/stored-canvas-run.ts';
import { withSchedule } from '#core/runs/worker-driven/recorded-state.ts';
import type { RunRecord } from '#core/runs/worker-driven/run-record.ts';
import { statusOfStored } from '#core/runs/worker-driven/stored-status.ts';
import type { StoredRun } from '#core/runs/workflow/state/advance.ts';
import { titleHeader } from '#core/resources/workflow/run-title.ts';
import type { CanvasRunReader } from '#io/canvas-runs/canvas-run-store.ts';
import { oldestFirst, type CanvasRunRequest } from '#io/canvas-runs/run-queries.ts';
import type { CanvasRunList, ListedCanvasRun } from '#io/canvas-runs/canvas-run-store.ts';
import type { RunListCursor, RunListQuery } from '#io/canvas-runs/run-queries.ts';
import { withMutableSpecOnly } from '#io/canvas-runs/canvas-run-codec.ts';
import type { RedisCanvasRunStore } from '#io/canvas-runs/redis/redis-canvas-run-store.ts';
import { parseLegacyRunState } from '#io/compat/legacy-runs.ts';
import type { ResultStore } from '#io/results/result-store.ts';
import { showsResult } from '#operator/controllers/workflow/workflow-settings.ts';
import {
  finishedStatus,
  observeSteps,
  SHOWN_BYTES,
  stateOfRecord,
} from '#operator/worker-driven-runs/translate-record.ts';
import { translateRecord, type ReadingContext } from '#operator/worker-driven-runs/translate-record.ts';
import { readReuseLogs } from '#io/canvas-runs/reuse-log.ts';
import { workflowNameOf } from '#io/worker-driven-runs/run-names.ts';
import { isSuperseded } from '#operator/canvas-intake/reused-ids.ts';
import { titleInMessage } from '#operator/canvas-intake/read-canvas.ts';

export interface CanvasRunSources extends ReadingContext {
  readonly store: RedisCanvasRunStore;
  readonly results: Pick<ResultStore, 'read' | 'preview'>;
  /** Default: the clock of Redis is right. */
  readonly measureClockOffset?: () => Promise<number>;
}

/** One instance serves one request. */
export class CombinedCanvasRunReader implements CanvasRunReader {
  readonly #sources: CanvasRunSources;
  #showsResults: Promise<boolean> | undefined;
  #clockOffsetMs: Promise<number> | undefined;

  constructor(sources: CanvasRunSources) {
    this.#sources = sources;
  }

  async list(listName: CanvasRunList, query: RunListQuery): Promise<readonly ListedCanvasRun[]> {
    const { store } = this.#sources;
    const { limit, skipsWorkerDriven = false, workerDrivenWith = '' } = query;
    const marks =
      listName === 'Failed' || (listName === 'Live' && skipsWorkerDriven)
        ? []
        : await store.records.list(listName, query);
    const stored = await store.list(listName, query);
    const all = new Map<string, RunListCursor & { readonly run?: StoredCanvasRun }>(
      marks.map((mark) => [mark.name, mark]),
    );
    for (const { atMs, run } of stored) all.set(run.metadata.name, { name: run.metadata.name, atMs, run });
    const page = [...all.values()].sort((one, other) => oldestFirst(other, one)).slice(0, limit);
    const names = page.flatMap(({ name, run }) => (run === undefined ? name : []));
    const records = (await store.records.read(names, 'WithMessage')).filter((each) => each !== undefined);
    const wanted =
      workerDrivenWith === '' ? records : records.filter((each) => searchTextOf(each).includes(workerDrivenWith));
    const shown = new Map(await Promise.all(wanted.map(async (each) => [each.name, await this.#show(each)] as const)));
    const listed = page.flatMap(({ name, atMs, run = shown.get(name)?.run }) =>
      run ? [{ atMs, run: withMutableSpecOnly(run) }] : [],
    );
    // Continues with the next page, because an empty page would look like the end of the list.
    return listed.length > 0 || page.length === 0 ? listed : this.list(listName, { ...query, after: page.at(-1) });
  }

  async counts(): Promise<Readonly<Record<CanvasRunList, number>>> {
    const { store } = this.#sources;
    const [{ Live, Succeeded }, counts] = await Promise.all([store.records.sizes(), store.counts()]);
    return { ...counts, Live: counts.Live + Live, Succeeded: counts.Succeeded + Succeeded };
  }

  /** The number of the newest run with a task id. */
  async newestNumberOf(taskId: string): Promise<number> {
    const { results } = this.#sources;
    const [log] = await readReuseLogs(results, [taskId]);
    const first = log && (await this.read(workflowNameOf(taskId)));
    return first !== undefined && !(await isSuperseded(first, results)) ? 1 : (log?.runs[0]?.number ?? 1);
  }

  async read(name: string): Promise<StoredCanvasRun | undefined> {
    const { store } = this.#sources;
    const [record] = await store.records.read([name], 'WithMessage');
    return (record && (await this.#show(record))?.run) ?? store.read(name);
  }

  /**
   * Returns the state of a run that is not in the engine's run store. Undefined if the engine has taken the run over
   * since.
   */
  async readState({ metadata: { name, uid } }: StoredCanvasRun): Promise<StoredRun | undefined> {
    const { store } = this.#sources;
    const [record] = await store.records.read([name], 'WithMessage');
    if (record !== undefined) return record.uid === uid ? (await this.#show(record))?.stored : undefined;
    const released = await store.released.readLegacy(name);
    return released?.uid === uid ? parseLegacyRunState(released)?.stored : undefined;
  }

  readOffloadedCanvas(uid: string): Promise<string | undefined> {
    return this.#sources.store.readOffloadedCanvas(uid);
  }

  async requestChange(name: string, request: CanvasRunRequest): Promise<boolean> {
    const { store } = this.#sources;
    return (await store.records.request(name, request)) || store.requestChange(name, request);
  }

  async #show(record: RunRecord): Promise<{ readonly run: StoredCanvasRun; readonly stored: StoredRun } | undefined> {
    const { ref, results, store } = this.#sources;
    const translated = translateRecord(record, this.#sources);
    if (translated === undefined) return undefined;
    const clockOffsetMs = (await (this.#clockOffsetMs ??= this.#sources.measureClockOffset?.())) ?? 0;
    const { workflow, plan } = translated;
    const nowMs = Date.now() + clockOffsetMs;
    const seen = await observeSteps(record, { results, maxBytes: SHOWN_BYTES });
    const found = stateOfRecord(record, plan, this.#sources, { seen, nowMs, clockOffsetMs });
    const state = { ...found, stored: withSchedule(found.stored, { record, plan, nowMs, clockOffsetMs }) };
    const showResult = (await (this.#showsResults ??= store.records.showsResults())) && showsResult(workflow);
    const status =
      record.owner === 'Finished'
        ? finishedStatus(record, state, showResult)
        : statusOfStored(state, { nowMs, showResult });
    const run: StoredCanvasRun = {
      ...workflow,
      metadata: {
        ...workflow.metadata,
        resourceVersion: String(state.stored.head.rev + Number(record.owner === 'Finished')),
      },
      status: { ...status, home: { connection: ref.name, runId: '' } },
      objectless: { ...workflow.objectless, isSmall: true },
    };
    return { run, stored: state.stored };
  }
}

/** The parts of a record that can contain an id. Reading them is much cheaper than deriving the run's status. */
function searchTextOf({ name, id, message }: RunRecord): string {
  const title = message.includes(titleHeader) ? (titleInMessage(message) ?? '') : '';
  return `${name} ${id} ${title}`.toLowerCase();
}
