// An in-memory store of CanvasRuns (runs of sent canvases that have no Workflow object), for the simulation and tests.
// It behaves like the store in Redis.
import { run48Of } from '#core/base/task-id.ts';
import type { StoredCanvasRun } from '#core/resources/sent-canvases/stored-canvas-run.ts';
import {
  trimBatchSize,
  endListOf,
  promisedBatchSize,
  recentNameTtlMs,
  maxRecentNames,
  type CanvasRunTransaction,
  type CanvasRunStore,
  type CanvasRunWrite,
  type CanvasRunList,
  type CanvasRunRetention,
  type ListedCanvasRun,
} from '#io/canvas-runs/canvas-run-store.ts';
import { oldestFirst, type CanvasRunRequest, type RunListQuery } from '#io/canvas-runs/run-queries.ts';
import { headText, parseCanvasRun, specText } from '#io/canvas-runs/canvas-run-codec.ts';
import { MemoryRecordStore, type RecordStoreContext } from './memory-record-store.ts';
import { findEntry, removeEntry } from './record-data.ts';
import { emptyCanvasRunData, type CanvasRunEntry } from './canvas-run-data.ts';

/** To simulate a data loss, replace `data`. */
export class MemoryCanvasRunStore implements CanvasRunStore {
  data = emptyCanvasRunData();
  readonly records: MemoryRecordStore;

  /** Only the records of worker-driven runs need the other contents of their Redis. */
  constructor(context?: Partial<RecordStoreContext>) {
    this.records = new MemoryRecordStore(this, context);
  }

  list(runList: CanvasRunList, { after, limit: most }: RunListQuery): Promise<readonly ListedCanvasRun[]> {
    const older = this.#entriesIn(runList).filter((entry) => after === undefined || oldestFirst(entry, after) < 0);
    const page = older.toReversed().slice(0, most);
    return Promise.resolve(
      page.flatMap(({ atMs, head }) => [parseCanvasRun(head) ?? []].flat().map((run) => ({ atMs, run }))),
    );
  }

  counts(): Promise<Readonly<Record<CanvasRunList, number>>> {
    const count = (list: CanvasRunList): number => this.#entriesIn(list).length;
    return Promise.resolve({ Live: count('Live'), Succeeded: count('Succeeded'), Failed: count('Failed') });
  }

  read(name: string): Promise<StoredCanvasRun | undefined> {
    const entry = this.data.entries.get(name);
    return Promise.resolve(entry && parseCanvasRun(entry.head, entry.spec));
  }

  isRecentName(name: string): Promise<boolean> {
    return Promise.resolve(this.data.taken.has(name));
  }

  readOffloadedCanvas(uid: string): Promise<string | undefined> {
    return Promise.resolve(this.data.apart.get(uid));
  }

  requestChange(name: string, request: CanvasRunRequest): Promise<boolean> {
    const { entries, asked } = this.data;
    if (!entries.has(name)) return Promise.resolve(false);
    asked.delete(`${request} ${name}`);
    asked.set(`${request} ${name}`, { name, request });
    return Promise.resolve(true);
  }

  load(): ReturnType<CanvasRunStore['load']> {
    const runs = this.#entriesIn('Live').flatMap(({ head, spec }) => parseCanvasRun(head, spec) ?? []);
    return Promise.resolve({ revision: this.data.revision, runs });
  }

  write({ from, to, nowMs, writes }: CanvasRunTransaction): ReturnType<CanvasRunStore['write']> {
    const { revision, taken } = this.data;
    if (revision !== from) return Promise.resolve('Outdated');
    this.data.revision = to;
    for (const [name, atMs] of taken) if (atMs < nowMs - recentNameTtlMs) taken.delete(name);
    const refused = writes.flatMap((write, at) => (this.#applyWrite(write, nowMs) ? [] : [at]));
    for (const name of [...taken.keys()].slice(0, -maxRecentNames)) taken.delete(name);
    return Promise.resolve({ refused });
  }

  poll(): ReturnType<CanvasRunStore['poll']> {
    const { revision, asked, entries, records } = this.data;
    const finished = [...records.entries.values()].flatMap(({ record: { name, isOwed }, finished: end }) =>
      end === undefined ? [] : [{ name, isOwed, atMs: end.atMs }],
    );
    const waiting = [...entries.values(), ...finished].filter(({ isOwed }) => isOwed === true).sort(oldestFirst);
    const promised = waiting.slice(0, promisedBatchSize).map(({ name }) => name);
    const hasRecords = records.entries.size > 0;
    return Promise.resolve({ revision, hasRecords, hasReleased: false, requests: [...asked.values()], promised });
  }

  trim({ nowMs, succeeded, failed, bytes }: CanvasRunRetention): Promise<number> {
    const { entries, apart } = this.data;
    const before = entries.size;
    const drop = ({ name }: CanvasRunEntry): boolean => before - entries.size < trimBatchSize && entries.delete(name);
    const size = (): number =>
      [...entries.values()].reduce(
        (sum, { uid, head, spec }) => sum + head.length + spec.length + (apart.get(uid)?.length ?? 0),
        0,
      );
    for (const entry of entries.values()) if (entry.expiresAtMs <= nowMs) drop(entry);
    for (const entry of this.#entriesIn('Succeeded').toReversed().slice(succeeded).toReversed()) drop(entry);
    for (const entry of this.#entriesIn('Failed').toReversed().slice(failed).toReversed()) drop(entry);
    for (const entry of [...this.#entriesIn('Succeeded'), ...this.#entriesIn('Failed')])
      if (size() <= bytes || !drop(entry)) break;
    return Promise.resolve(before - entries.size);
  }

  uids(): Promise<readonly string[]> {
    return Promise.resolve([...this.data.entries.values()].map(({ uid }) => uid));
  }

  offloadedUids(): Promise<readonly string[]> {
    return Promise.resolve([...this.data.apart.keys()]);
  }

  removeOffloadedCanvas(uid: string): Promise<void> {
    this.data.apart.delete(uid);
    return Promise.resolve();
  }

  /** Returns whether the write was applied. This store never has a worker-driven run of 0.4.0 to take over. */
  #applyWrite(write: CanvasRunWrite, nowMs: number): boolean {
    const { entries, taken, asked } = this.data;
    if (write.is === 'Answer') asked.delete(`${write.request} ${write.name}`);
    else if (write.is === 'Remove') for (const each of [entries, taken]) each.delete(write.name);
    else if (write.is === 'Change' || write.is === 'End') this.#change(write, nowMs);
    else return write.is !== 'TakeOver' && this.#add(write, nowMs);
    return true;
  }

  #change(write: Extract<CanvasRunWrite, { is: 'Change' | 'End' }>, atMs: number): void {
    const { run } = write;
    const known = this.data.entries.get(run.metadata.name);
    const isOwed = run.objectless.isOwed === true;
    const end = write.is === 'End' && { shelf: endListOf(run), atMs, expiresAtMs: write.expiresAtMs, isOwed };
    if (known !== undefined) this.data.entries.set(known.name, { ...known, head: headText(run), ...end });
  }

  #add(write: Extract<CanvasRunWrite, { is: 'Add' | 'Restore' | 'Adopt' }>, atMs: number): boolean {
    const { entries, taken, apart, records } = this.data;
    const { name, uid } = write.run.metadata;
    if (write.is === 'Add' && [entries, taken, records.entries].some((names) => names.has(name))) return false;
    if (write.is === 'Adopt') {
      if (findEntry(records, run48Of(uid))?.record.name !== name) return false;
      removeEntry(records, name);
      records.adopted.add(run48Of(uid));
    }
    if (write.is !== 'Restore' && write.offloadedCanvas !== undefined) apart.set(uid, write.offloadedCanvas);
    const texts = { head: headText(write.run), spec: specText(write.run) };
    entries.set(name, { name, uid, ...texts, shelf: 'Live', atMs, expiresAtMs: Infinity });
    taken.set(name, atMs);
    return true;
  }

  /** The entries of a list, oldest first. */
  #entriesIn(runList: CanvasRunList): readonly CanvasRunEntry[] {
    return [...this.data.entries.values()].filter((entry) => entry.shelf === runList).sort(oldestFirst);
  }
}
