import type { ObjectlessRun } from '#core/resources/objectless-run.ts';
import {
  droppedAtOnce,
  endShelfOf,
  oldestFirst,
  owedAtOnce,
  rememberedMs,
  rememberedNames,
  type ObjectlessChange,
  type ObjectlessRequest,
  type ObjectlessStore,
  type ObjectlessWrite,
  type Shelf,
  type ShelfBounds,
  type ShelfPage,
  type ShelvedRun,
} from '../objectless-store.ts';
import { abridged, headText, parseRun, specText } from '../objectless-text.ts';
import { shownSmallRun } from '../shown-small-run.ts';
import type { SmallAnswer, SmallRecord, SmallWrite } from '../small-run-store.ts';
import { noObjectlessData, type Entry } from './objectless-data.ts';
import { writeSmall, type SmallSurroundings } from './write-small.ts';

/** Keeps runs without an object in memory. Replacing `data` is a loss of data. */
export class MemoryObjectlessStore implements ObjectlessStore {
  data = noObjectlessData();
  readonly #around: SmallSurroundings | undefined;

  /** Only small runs need the other stores of their Redis. */
  constructor(around?: SmallSurroundings) {
    this.#around = around;
  }

  list(shelf: Shelf, { after, most, skipsSmall = false, smallWith = '' }: ShelfPage): Promise<readonly ShelvedRun[]> {
    const older = this.#on(shelf).filter((entry) => after === undefined || oldestFirst(entry, after) < 0);
    const page = older
      .filter(({ state, head }) => state === undefined || (!skipsSmall && head.toLowerCase().includes(smallWith)))
      .toReversed()
      .slice(0, most);
    return Promise.resolve(
      page.flatMap((entry) =>
        [this.#runIn(entry) ?? []].flat().map((run) => ({ atMs: entry.atMs, run: abridged(run) })),
      ),
    );
  }

  counts(): Promise<Readonly<Record<Shelf, number>>> {
    const count = (shelf: Shelf): number => this.#on(shelf).length;
    return Promise.resolve({ Live: count('Live'), Succeeded: count('Succeeded'), Failed: count('Failed') });
  }

  read(name: string): Promise<ObjectlessRun | undefined> {
    const entry = this.data.entries.get(name);
    return Promise.resolve(entry && this.#runIn(entry));
  }

  apart(uid: string): Promise<string | undefined> {
    return Promise.resolve(this.data.apart.get(uid));
  }

  ask(name: string, request: ObjectlessRequest): Promise<boolean> {
    const { entries, asked } = this.data;
    if (!entries.has(name)) return Promise.resolve(false);
    asked.delete(`${request} ${name}`);
    asked.set(`${request} ${name}`, { name, request });
    return Promise.resolve(true);
  }

  load(): ReturnType<ObjectlessStore['load']> {
    const runs = this.#on('Live').flatMap(
      ({ head, spec, state }) => (state === undefined && parseRun(head, spec)) || [],
    );
    return Promise.resolve({ revision: this.data.revision, runs });
  }

  write({ from, to, nowMs, writes }: ObjectlessChange): ReturnType<ObjectlessStore['write']> {
    const { revision, taken } = this.data;
    if (revision !== from) return Promise.resolve('Outdated');
    this.data.revision = to;
    for (const [name, atMs] of taken) if (atMs < nowMs - rememberedMs) taken.delete(name);
    const refused = writes.flatMap((write, at) => (this.#make(write, nowMs) ? [] : [at]));
    for (const name of [...taken.keys()].slice(0, -rememberedNames)) taken.delete(name);
    return Promise.resolve({ refused });
  }

  look(): ReturnType<ObjectlessStore['look']> {
    const { revision, smallRevision, asked, entries } = this.data;
    const owed = [...entries.values()].filter(({ isOwed }) => isOwed === true).sort(oldestFirst);
    const names = owed.slice(0, owedAtOnce).map(({ name }) => name);
    return Promise.resolve({ revision, smallRevision, asked: [...asked.values()], owed: names });
  }

  writeSmall(write: SmallWrite): Promise<SmallAnswer> {
    return Promise.resolve(writeSmall(this.data, write, this.#around));
  }

  listSmall(): ReturnType<ObjectlessStore['listSmall']> {
    const names = this.#on('Live').flatMap(({ name, state }) => (state === undefined ? [] : [name]));
    return Promise.resolve({ names, ledger: new Map(this.data.smallLedger) });
  }

  readSmall(names: readonly string[]): Promise<readonly (SmallRecord | undefined)[]> {
    const { entries, apart } = this.data;
    return Promise.resolve(
      names.map((name) => {
        const { uid = '', head = '', spec = '', state } = entries.get(name) ?? {};
        return state === undefined ? undefined : { name, uid, head, spec, state, apart: apart.get(uid) ?? '' };
      }),
    );
  }

  trim({ nowMs, succeeded, failed, bytes }: ShelfBounds): Promise<number> {
    const { entries, apart } = this.data;
    const before = entries.size;
    const drop = ({ name }: Entry): boolean => before - entries.size < droppedAtOnce && entries.delete(name);
    const size = (): number =>
      [...entries.values()].reduce(
        (sum, { uid, head, spec }) => sum + head.length + spec.length + (apart.get(uid)?.length ?? 0),
        0,
      );
    for (const entry of entries.values()) if (entry.expiresAtMs <= nowMs) drop(entry);
    for (const entry of this.#on('Succeeded').toReversed().slice(succeeded).toReversed()) drop(entry);
    for (const entry of this.#on('Failed').toReversed().slice(failed).toReversed()) drop(entry);
    for (const entry of [...this.#on('Succeeded'), ...this.#on('Failed')]) if (size() <= bytes || !drop(entry)) break;
    return Promise.resolve(before - entries.size);
  }

  uids(): Promise<readonly string[]> {
    return Promise.resolve([...this.data.entries.values()].map(({ uid }) => uid));
  }

  apartUids(): Promise<readonly string[]> {
    return Promise.resolve([...this.data.apart.keys()]);
  }

  removeApart(uid: string): Promise<void> {
    this.data.apart.delete(uid);
    return Promise.resolve();
  }

  /** Returns whether the write was made. */
  #make(write: ObjectlessWrite, nowMs: number): boolean {
    const { entries, taken, asked } = this.data;
    if (write.is === 'Answer') asked.delete(`${write.request} ${write.name}`);
    else if (write.is === 'Remove') for (const each of [entries, taken]) each.delete(write.name);
    else if (write.is === 'Change' || write.is === 'End') this.#change(write, nowMs);
    else return this.#add(write, nowMs);
    return true;
  }

  #change(write: Extract<ObjectlessWrite, { is: 'Change' | 'End' }>, atMs: number): void {
    const { run } = write;
    const known = this.data.entries.get(run.metadata.name);
    const isOwed = run.objectless.isOwed === true;
    const end = write.is === 'End' && { shelf: endShelfOf(run), atMs, expiresAtMs: write.expiresAtMs, isOwed };
    if (known !== undefined) this.data.entries.set(known.name, { ...known, head: headText(run), ...end });
  }

  #runIn({ state, ...entry }: Entry): ObjectlessRun | undefined {
    if (state === undefined) return parseRun(entry.head, entry.spec);
    return shownSmallRun({ ...entry, state }, this.#around?.nowMs() ?? entry.atMs);
  }

  #add(write: Extract<ObjectlessWrite, { is: 'Add' | 'Restore' | 'TakeOver' }>, atMs: number): boolean {
    const { entries, taken, apart } = this.data;
    const { name, uid } = write.run.metadata;
    if (write.is === 'Add' && (entries.has(name) || taken.has(name))) return false;
    if (write.is === 'TakeOver' && entries.get(name)?.state !== write.state) return false;
    if (write.is === 'Add' && write.apart !== undefined) apart.set(uid, write.apart);
    const texts = { head: headText(write.run), spec: specText(write.run) };
    entries.set(name, { name, uid, ...texts, shelf: 'Live', atMs, expiresAtMs: Infinity });
    taken.set(name, atMs);
    return true;
  }

  /** The oldest first. */
  #on(shelf: Shelf): readonly Entry[] {
    return [...this.data.entries.values()].filter((entry) => entry.shelf === shelf).sort(oldestFirst);
  }
}
