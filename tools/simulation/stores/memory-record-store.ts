// An in-memory store of the records of worker-driven runs and their claims, for the simulation and tests. It behaves
// like the scripts in `io/worker-driven-runs/redis/`, except that live records do not expire.
import { limits } from '#core/base/limits.ts';
import { decodeTaskId, run48Of } from '#core/base/task-id.ts';
import { statusOf } from '#core/celery/results/result-meta.ts';
import { isRecordComplete, type RunRecord } from '#core/runs/worker-driven/run-record.ts';
import type { ClaimVerdict, StepClaim } from '#core/runs/worker-driven/step-claim.ts';
import { oldestFirst, type CanvasRunRequest, type RunListCursor } from '#io/canvas-runs/run-queries.ts';
import { ATTENTION_BATCH_SIZE, HEADS_BATCH_SIZE } from '#io/worker-driven-runs/record-store.ts';
import type {
  AddVerdict,
  BacklogEntry,
  FinishedRun,
  NewRecord,
  RecordPoll,
  PollRequest,
} from '#io/worker-driven-runs/record-store.ts';
import type { RecordStore, StepClaims } from '#io/worker-driven-runs/record-store.ts';
import type { CanvasRunData } from './canvas-run-data.ts';
import { findEntry, removeEntry, type RecordData, type RecordEntry } from './record-data.ts';

/** The other contents of the same Redis. */
export interface RecordStoreContext {
  readonly nowMs: () => number;
  /** The texts of results, by id. */
  readonly results: Map<string, string>;
  /** Whether the engine has the state of this run. */
  readonly hasRun: (uid: string) => boolean;
  readonly expectChord: (groupId: string, reports: number) => void;
}

export class MemoryRecordStore implements RecordStore, StepClaims {
  readonly #store: { readonly data: CanvasRunData };
  readonly #context: RecordStoreContext;

  /** Records share names and requests with the runs of `store`. */
  constructor(store: { readonly data: CanvasRunData }, context: Partial<RecordStoreContext> = {}) {
    this.#store = store;
    this.#context = {
      nowMs: () => 0,
      results: new Map(),
      hasRun: () => false,
      expectChord: () => undefined,
      ...context,
    };
  }

  read(runs: readonly string[], parts?: 'WithMessage'): Promise<readonly (RunRecord | undefined)[]> {
    const records = runs.map((run) => this.#find(run)?.record);
    return Promise.resolve(parts === undefined ? records.map((each) => each && withoutMessage(each)) : records);
  }

  list(...[order, { after, limit: most }]: Parameters<RecordStore['list']>): Promise<readonly RunListCursor[]> {
    const cursors = this.#in(order).map(cursorOf);
    const older = cursors.filter((cursor) => after === undefined || oldestFirst(cursor, after) < 0);
    return Promise.resolve(older.toReversed().slice(0, most));
  }

  sizes(): ReturnType<RecordStore['sizes']> {
    return Promise.resolve({ Live: this.#in('Live').length, Succeeded: this.#in('Succeeded').length });
  }

  showsResults(): Promise<boolean> {
    return Promise.resolve(this.#data.showsResults);
  }

  setShowsResults(showsResults: boolean): Promise<void> {
    this.#data.showsResults = showsResults;
    return Promise.resolve();
  }

  setOverQuota(taskQueue: string, forMs: number): Promise<void> {
    this.#data.overQuotaUntilMs.set(taskQueue, this.#context.nowMs() + forMs);
    return Promise.resolve();
  }

  setRule(...[{ name }, rule]: Parameters<RecordStore['setRule']>): Promise<void> {
    if (rule === undefined || rule === 'Leaving') this.#data.rules.delete(name);
    else this.#data.rules.set(name, rule);
    return Promise.resolve();
  }

  /** `ruleOf` names the TaskQueue whose rule a client follows. The operator passes none. */
  add(added: NewRecord, ruleOf?: string): Promise<AddVerdict> {
    const verdict = this.#refusalOf(added, ruleOf);
    if (verdict === undefined) this.#add(this.#isOverQuota(ruleOf) ? { ...added, isOwed: true } : added);
    const isAdded = verdict === undefined || verdict === 'Added';
    for (const [id, { reports }] of (isAdded && added.chords) || []) this.#context.expectChord(id, reports);
    return Promise.resolve(verdict ?? 'Added');
  }

  claim(claim: StepClaim): Promise<ClaimVerdict> {
    return Promise.resolve(this.#claim(claim));
  }

  /** The claim of `end-steps.lua`. If it is granted, the caller sends and stores before anything else happens. */
  claimIfFirst(claim: StepClaim, resultIds: readonly string[]): boolean {
    const record = this.#find(run48Of(claim.uid))?.record;
    const isFirst = record?.owner === 'Workers' && !record.claims.has(decodeTaskId(claim.stepId)?.step ?? NaN);
    const hasEnd = resultIds.some((id) => this.#hasResult(id, ['SUCCESS', 'FAILURE', 'REVOKED']));
    return isFirst && !hasEnd && this.#claim(claim) === 'Granted';
  }

  request(name: string, request: CanvasRunRequest): Promise<boolean> {
    const entry = this.#find(name);
    if (entry === undefined) return Promise.resolve(false);
    if (request !== 'Workflow' && entry.finished !== undefined) return Promise.resolve(true);
    const { asked } = this.#store.data;
    asked.delete(`${request} ${name}`);
    asked.set(`${request} ${name}`, { name, request });
    if (request === 'Cancel') entry.record = { ...entry.record, owner: 'Operator', isCancelled: true };
    return Promise.resolve(true);
  }

  poll({ hints, scan, taskQueues }: PollRequest): Promise<RecordPoll> {
    const { attention } = this.#data;
    const live = this.#in('Live');
    const asking = [...attention].slice(0, ATTENTION_BATCH_SIZE);
    for (const name of asking) attention.delete(name);
    const named = [...asking, ...hints].flatMap((run) => this.#find(run) ?? []);
    const visited = new Set([...named, ...live.slice(scan.offset, scan.offset + scan.count)]);
    const records = live.map(({ record }) => record);
    const outcomes = records.flatMap(({ claims }) => [...claims.values()].map(({ outcome }) => outcome));
    const promisedIn = (queue: string): readonly string[] =>
      records.flatMap(({ isOwed, taskQueue, name }) => (isOwed && taskQueue === queue ? [name] : []));
    return Promise.resolve({
      nowMs: this.#context.nowMs(),
      records: [...visited].flatMap(({ record, finished }) => (finished === undefined ? [withoutMessage(record)] : [])),
      hasMore: asking.length === ATTENTION_BATCH_SIZE,
      counts: {
        live: live.length,
        total: records.reduce((sum, { steps }) => sum + steps.length, 0),
        done: outcomes.filter((outcome) => outcome === 'Succeeded').length,
      },
      backlog: headsOf(live.flatMap(({ backlog }) => backlog ?? [])),
      promised: new Map(taskQueues.map((queue) => [queue, promisedIn(queue).slice(0, HEADS_BATCH_SIZE)])),
    });
  }

  freeze(name: string, pin: string): ReturnType<RecordStore['freeze']> {
    const entry = this.#find(name);
    if (entry === undefined) return Promise.resolve(undefined);
    entry.pin ??= pin;
    if (entry.finished === undefined) entry.record = { ...entry.record, owner: 'Operator' };
    return Promise.resolve({ record: withoutMessage(entry.record), pin: entry.pin });
  }

  defer(backlog: BacklogEntry): Promise<void> {
    const entry = this.#find(backlog.name);
    if (entry !== undefined) entry.backlog ??= backlog;
    return Promise.resolve();
  }

  finish(runs: readonly FinishedRun[], maxFinished: number): Promise<readonly string[]> {
    const atMs = this.#context.nowMs();
    const names = runs.flatMap(({ name, ttlMs, surplusIds }) => {
      const entry = this.#find(name);
      if (entry === undefined || entry.pin !== undefined) return [];
      for (const id of surplusIds) this.#context.results.delete(id);
      if (entry.finished !== undefined) return [];
      entry.finished = { atMs, expiresAtMs: atMs + ttlMs };
      entry.record = { ...entry.record, owner: 'Finished' };
      this.#data.attention.delete(name);
      this.#store.data.taken.set(name, atMs);
      return [name];
    });
    const newestFirst = this.#in('Succeeded').toReversed();
    for (const [at, { record }] of newestFirst.entries())
      if (at >= maxFinished || this.#find(record.name) === undefined) removeEntry(this.#data, record.name);
    return Promise.resolve(names);
  }

  remove(name: string): Promise<void> {
    removeEntry(this.#data, name);
    return Promise.resolve();
  }

  get #data(): RecordData {
    return this.#store.data.records;
  }

  /** The verdict if nothing has to be written, and otherwise undefined. */
  #refusalOf({ name, meta, message }: NewRecord, ruleOf: string | undefined): AddVerdict | undefined {
    const { entries, taken, records } = this.#store.data;
    const known = records.entries.get(name);
    const run48 = run48Of(meta.uid);
    if (known !== undefined) return run48Of(known.record.uid) === run48 ? 'Added' : 'Taken';
    if ([entries, taken].some((names) => names.has(name))) return 'Taken';
    const bytes = this.#in('Live').reduce((sum, { record }) => sum + record.message.length, message.length);
    const isClosed = ruleOf !== undefined && !this.#allowsDirectSending(ruleOf);
    return isClosed || bytes > limits.liveWorkerDrivenBytes || this.#knows(run48) ? 'Refused' : undefined;
  }

  #allowsDirectSending(taskQueue: string): boolean {
    const stored = this.#data.rules.get(taskQueue);
    return stored !== undefined && (stored.rule.onlyOverQuota !== true || this.#isOverQuota(taskQueue));
  }

  #isOverQuota(ruleOf: string | undefined): boolean {
    if (ruleOf === undefined || this.#data.rules.get(ruleOf)?.rule.onlyOverQuota !== true) return false;
    if (this.#context.nowMs() < (this.#data.overQuotaUntilMs.get(ruleOf) ?? -Infinity)) return true;
    return this.#in('Live').some(({ record }) => record.isOwed && record.taskQueue === ruleOf);
  }

  #knows(run48: string): boolean {
    return this.#data.adopted.has(run48) || this.#find(run48) !== undefined;
  }

  #add({ name, meta, message, isOwed = false, backlog, reusedIds = [] }: NewRecord): void {
    const { nowMs, results } = this.#context;
    const start = { sentAtMs: nowMs(), owner: 'Workers', isCancelled: false, claims: new Map() } as const;
    const record = { ...meta, ...start, name, isOwed, message };
    this.#data.entries.set(name, { record, ...(backlog && { backlog }) });
    for (const id of reusedIds) if (this.#hasResult(id, ['SUCCESS', 'FAILURE', 'REVOKED'])) results.delete(id);
  }

  #claim(claim: StepClaim): ClaimVerdict {
    const run48 = run48Of(claim.uid);
    const entry = this.#find(run48);
    if (entry === undefined) return this.#knows(run48) || this.#context.hasRun(claim.uid) ? 'TakenOver' : 'Unrecorded';
    const { owner } = entry.record;
    const step = decodeTaskId(claim.stepId)?.step ?? NaN;
    if (owner === 'Workers') return this.#claimIn(entry, step, claim);
    return owner === 'Operator' ? this.#claimInFrozen(entry, step, claim) : 'Duplicate';
  }

  #claimInFrozen({ record }: RecordEntry, step: number, { stepId, outcome }: StepClaim): ClaimVerdict {
    const hasFailedTwice = outcome === 'Failed' && record.claims.get(step)?.outcome === outcome;
    return hasFailedTwice && !this.#hasResult(stepId, ['SUCCESS', 'FAILURE']) ? 'Granted' : 'TakenOver';
  }

  #claimIn(entry: RecordEntry, step: number, { stepId, outcome, isChordMember }: StepClaim): ClaimVerdict {
    const { record } = entry;
    const earlier = record.claims.get(step);
    if (earlier === undefined) {
      entry.record = { ...record, claims: new Map(record.claims).set(step, { outcome, atMs: this.#context.nowMs() }) };
      if (outcome !== 'Succeeded' || isRecordComplete(entry.record)) this.#data.attention.add(record.name);
      return 'Granted';
    }
    const isStored = this.#hasResult(stepId, ['SUCCESS', 'FAILURE']);
    if (earlier.outcome === outcome) return isChordMember || !isStored ? 'Granted' : 'Duplicate';
    if (isStored) return 'Duplicate';
    entry.record = { ...record, owner: 'Operator' };
    this.#data.attention.add(record.name);
    return 'TakenOver';
  }

  #hasResult(id: string, states: readonly (string | undefined)[]): boolean {
    return states.includes(statusOf(this.#context.results.get(id) ?? ''));
  }

  /** An expired record cannot be read, and stays in the indexes until the next `finish`. */
  #find(run: string): RecordEntry | undefined {
    const entry = findEntry(this.#data, run);
    return (entry?.finished?.expiresAtMs ?? Infinity) > this.#context.nowMs() ? entry : undefined;
  }

  /** The live or succeeded entries, oldest first. */
  #in(order: 'Live' | 'Succeeded'): readonly RecordEntry[] {
    return [...this.#data.entries.values()]
      .filter(({ finished }) => (finished === undefined) === (order === 'Live'))
      .sort((one, other) => oldestFirst(cursorOf(one), cursorOf(other)));
  }
}

function withoutMessage(record: RunRecord): RunRecord {
  return { ...record, message: '' };
}

function cursorOf({ record, finished }: RecordEntry): RunListCursor {
  return { name: record.name, atMs: finished?.atMs ?? record.sentAtMs };
}

/** The first entries of each queue. */
function headsOf(backlog: readonly BacklogEntry[]): readonly BacklogEntry[] {
  const cursor = ({ name, dueAtMs }: BacklogEntry): RunListCursor => ({ name, atMs: Math.floor(dueAtMs) });
  const inOrder = backlog.toSorted((one, other) => oldestFirst(cursor(one), cursor(other)));
  const queues = [...new Set(backlog.map(({ queue }) => queue))].sort();
  return queues.flatMap((queue) => inOrder.filter((each) => each.queue === queue).slice(0, HEADS_BATCH_SIZE));
}
