import { run48Of } from '#core/base/task-id.ts';
import type { MemoryRunStore, MemoryRunStoreOptions } from '../../runs/memory/memory-run-store.ts';
import { rememberedMs, rememberedNames } from '../objectless-store.ts';
import { headText } from '../objectless-text.ts';
import type { AddVerdict, SmallAnswer, SmallEnd, SmallRecord, SmallWrite } from '../small-run-store.ts';
import { storedRunOf } from '../small-state.ts';
import type { ObjectlessData } from './objectless-data.ts';

/** The other parts of the same Redis. */
export interface SmallSurroundings extends MemoryRunStoreOptions {
  readonly runs: Pick<MemoryRunStore, 'has' | 'ownerOf' | 'reserve' | 'keepEnded'>;
}

type Around = SmallSurroundings | undefined;

/** The rules of `redis/write-small.lua`. */
export function writeSmall(data: ObjectlessData, write: SmallWrite, around: Around): SmallAnswer {
  const { entries, smallLedger } = data;
  const { from = data.smallRevision, to, nowMs, adds, changes, ends, ledger } = write;
  if (data.smallRevision === to) return { is: 'Written', adds: adds.map((add) => verdictAgain(data, add, around)) };
  const names = [...changes, ...ends.map(({ run }) => run.metadata)].map(({ name }) => name);
  if (data.smallRevision !== from || names.some((name) => entries.get(name)?.state === undefined))
    return { is: 'Outdated' };
  data.smallRevision = to;
  const verdicts = adds.map((record) => add(data, record, nowMs, around));
  for (const { name, state } of changes) setState(data, name, state);
  for (const each of ends) end(data, each, nowMs, around);
  book(smallLedger, ledger);
  forgetOldNames(data, write);
  for (const { destination, message } of changes.flatMap(({ messages }) => messages))
    around?.push(destination, message);
  return { is: 'Written', adds: verdicts };
}

function verdictOf({ entries, taken }: ObjectlessData, { name, uid }: SmallRecord, around: Around): AddVerdict {
  const known = entries.get(name);
  if (known !== undefined) return known.uid === uid && known.state !== undefined ? 'Added' : 'Taken';
  if (taken.has(name) || around?.runs.has(uid) === true) return 'Taken';
  return (around?.runs.ownerOf(run48Of(uid)) ?? uid) === uid ? 'Added' : 'Crowded';
}

/** A run that has gone since the write was made needs another try. */
function verdictAgain(data: ObjectlessData, record: SmallRecord, around: Around): AddVerdict {
  const verdict = verdictOf(data, record, around);
  return verdict === 'Added' && !data.entries.has(record.name) ? 'Crowded' : verdict;
}

function forgetOldNames({ taken }: ObjectlessData, { from, adds, ends, nowMs }: SmallWrite): void {
  if (adds.length + ends.length === 0 && from !== undefined) return;
  for (const [name, atMs] of taken) if (atMs < nowMs - rememberedMs || taken.size > rememberedNames) taken.delete(name);
}

function add(data: ObjectlessData, record: SmallRecord, atMs: number, around: Around): AddVerdict {
  const verdict = verdictOf(data, record, around);
  if (verdict !== 'Added') return verdict;
  const { apart, ...texts } = record;
  const { name, uid, state } = record;
  if (data.entries.has(name)) setState(data, name, state);
  else {
    data.entries.set(name, { shelf: 'Live', atMs, expiresAtMs: Infinity, ...texts });
    if (apart !== '') data.apart.set(uid, apart);
    around?.runs.reserve({ uid, run48: run48Of(uid) });
  }
  return verdict;
}

function book(stored: Map<string, number>, ledger: SmallWrite['ledger']): void {
  for (const [queue, held] of ledger)
    if (held === 0) stored.delete(queue);
    else stored.set(queue, held);
}

function setState({ entries }: ObjectlessData, name: string, state: string): void {
  const known = entries.get(name);
  if (known !== undefined) entries.set(name, { ...known, state });
}

function end({ entries, taken }: ObjectlessData, ended: SmallEnd, atMs: number, around: Around): void {
  const { run, state, expiresAtMs } = ended;
  const { name, uid } = run.metadata;
  const texts = { head: headText(run), spec: entries.get(name)?.spec ?? '' };
  const isOwed = run.objectless.isOwed === true;
  entries.set(name, { name, uid, ...texts, shelf: 'Succeeded', atMs, expiresAtMs, isOwed });
  taken.set(name, atMs);
  around?.runs.keepEnded({ uid, run48: run48Of(uid) }, storedRunOf(state, { uid, digest: '' }));
}
