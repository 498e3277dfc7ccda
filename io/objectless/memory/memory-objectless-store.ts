import type { ObjectlessRun } from '#core/resources/objectless-run.ts';
import {
  droppedAtOnce,
  endShelfOf,
  rememberedMs,
  rememberedNames,
  type Asked,
  type ObjectlessChange,
  type ObjectlessRequest,
  type ObjectlessStore,
  type ObjectlessWrite,
  type Shelf,
  type ShelfBounds,
  type ShelfPage,
  type ShelvedRun,
} from '../objectless-store.ts';
import { headText, parseRun, specText } from '../objectless-text.ts';

interface Entry {
  readonly name: string;
  readonly uid: string;
  readonly head: string;
  readonly spec: string;
  readonly shelf: Shelf;
  readonly atMs: number;
  readonly expiresAtMs: number;
}

/** Everything that the store has. It is plain data, so `structuredClone` copies it. */
export interface ObjectlessData {
  revision: string;
  readonly entries: Map<string, Entry>;
  readonly taken: Map<string, number>;
  readonly asked: Map<string, Asked>;
  readonly apart: Map<string, string>;
}

export function noObjectlessData(): ObjectlessData {
  return { revision: '', entries: new Map(), taken: new Map(), asked: new Map(), apart: new Map() };
}

/** Keeps runs without an object in memory. Replacing `data` is a loss of data. */
export class MemoryObjectlessStore implements ObjectlessStore {
  data = noObjectlessData();

  list(shelf: Shelf, { after, most }: ShelfPage): Promise<readonly ShelvedRun[]> {
    const older = this.#on(shelf).filter((entry) => after === undefined || oldestFirst(entry, after) < 0);
    const page = older.toReversed().slice(0, most);
    return Promise.resolve(
      page.flatMap(({ atMs, head }) => [parseRun(head) ?? []].flat().map((run) => ({ atMs, run }))),
    );
  }

  counts(): Promise<Readonly<Record<Shelf, number>>> {
    const count = (shelf: Shelf): number => this.#on(shelf).length;
    return Promise.resolve({ Live: count('Live'), Succeeded: count('Succeeded'), Failed: count('Failed') });
  }

  read(name: string): Promise<ObjectlessRun | undefined> {
    const entry = this.data.entries.get(name);
    return Promise.resolve(parseRun(entry?.head, entry?.spec));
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
    const runs = this.#on('Live').flatMap(({ head, spec }) => parseRun(head, spec) ?? []);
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
    return Promise.resolve({ revision: this.data.revision, asked: [...this.data.asked.values()] });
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
    else if (write.is === 'Add' || write.is === 'Restore') return this.#add(write, nowMs);
    else {
      const known = entries.get(write.run.metadata.name);
      const end = write.is === 'End' && { shelf: endShelfOf(write.run), atMs: nowMs, expiresAtMs: write.expiresAtMs };
      if (known !== undefined) entries.set(known.name, { ...known, head: headText(write.run), ...end });
    }
    return true;
  }

  #add(write: Extract<ObjectlessWrite, { is: 'Add' | 'Restore' }>, atMs: number): boolean {
    const { entries, taken, apart } = this.data;
    const { name, uid } = write.run.metadata;
    if (write.is === 'Add' && (entries.has(name) || taken.has(name))) return false;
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

function oldestFirst(one: Pick<Entry, 'atMs' | 'name'>, other: Pick<Entry, 'atMs' | 'name'>): number {
  return one.atMs - other.atMs || Number(one.name > other.name) - Number(one.name < other.name);
}
