import type { Redis } from 'ioredis';
import { limits } from '#core/base/limits.ts';
import type { ObjectlessRun } from '#core/resources/objectless-run.ts';
import * as lua from '../../brokers/lua-scripts.ts';
import { answered } from '../../brokers/redis/answered.ts';
import { addressesOf } from '../../brokers/redis/queue-address.ts';
import { QueueLists } from '../../brokers/redis/queue-lists.ts';
import { redisScript, type RedisScript, type ScriptArgument } from '../../redis/redis-script.ts';
import { afterlifeSeconds, RunKeys } from '../../runs/run-keys.ts';
import {
  droppedAtOnce,
  endShelfOf,
  objectlessRequests,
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
  type ShelfMark,
  type ShelfPage,
  type ShelvedRun,
} from '../objectless-store.ts';
import { abridged, headText, parseRun, specText } from '../objectless-text.ts';
import { shownSmallRun } from '../shown-small-run.ts';
import type { AddVerdict, SmallAnswer, SmallRecord, SmallWrite } from '../small-run-store.ts';
import { listsOf, smallArguments, smallMark, type SmallPlace } from './small-arguments.ts';

/** The ends of the store's keys, in the order in which each script gets them. They must never change. */
const keyNames = [
  ...[
    'revision',
    'heads',
    'specs',
    'uids',
    'Live',
    'Succeeded',
    'Failed',
    'expiry',
    'taken',
    'asked',
    'apart',
    'bytes',
  ],
  ...['small', 'states', 'small-revision', 'small-ledger', 'owed'],
] as const;
type KeyName = (typeof keyNames)[number];

const scripts = {
  write: redisScript(lua.writeObjectlessLua),
  writeSmall: redisScript(lua.writeSmallLua),
  trim: redisScript(lua.trimObjectlessLua),
  ask: redisScript(lua.askObjectlessLua),
  read: redisScript(lua.readObjectlessLua),
};

const readAtOnce = 500;
const askedAtOnce = 200;

export interface ObjectlessPlace {
  readonly client: Redis;
  /** The connection's `resultKeyPrefix`, `''` for none. */
  readonly prefix: string;
  /** A new namespace of the same name has another UID, and none of the runs of the old one. */
  readonly namespaceUid: string;
  /** The name of the connection. */
  readonly connection: string;
  /** Where small runs push their messages. Default: in the client's database, with kombu's names and no prefix. */
  readonly addressOf?: SmallPlace['addressOf'];
}

export function objectlessKey({ prefix, namespaceUid, connection }: ObjectlessPlace, name: KeyName): string {
  return `${prefix}arp:objectless:${namespaceUid}:${connection}:${name.toLowerCase()}`;
}

/** Keeps runs without an object in the Redis of results. */
export class RedisObjectlessStore implements ObjectlessStore {
  readonly namespaceUid: string;
  readonly #client: Redis;
  readonly #key: (name: KeyName) => string;
  readonly #keys: readonly string[];
  readonly #runKeys: RunKeys;
  readonly #place: SmallPlace;

  constructor(place: ObjectlessPlace) {
    const { client, prefix, namespaceUid, addressOf } = place;
    this.namespaceUid = namespaceUid;
    this.#client = client;
    this.#key = (name) => objectlessKey(place, name);
    this.#keys = keyNames.map((name) => this.#key(name));
    this.#runKeys = new RunKeys(prefix);
    const db = client.options.db ?? 0;
    const usual = () => addressesOf({ db, prefix: '', lists: new QueueLists({ client, prefix: '' }) });
    this.#place = { prefix, db, addressOf: addressOf ?? usual() };
  }

  async list(shelf: Shelf, asked: ShelfPage): Promise<readonly ShelvedRun[]> {
    const [usual, small] = await Promise.all([
      this.#names(shelf, asked),
      shelf === 'Live' && asked.skipsSmall !== true ? this.#names('small', asked) : [],
    ]);
    const page = [...usual, ...small].sort((one, other) => oldestFirst(other, one)).slice(0, asked.most);
    if (page.length === 0) return [];
    const runs = await this.#listed(
      page.map(({ name }) => name),
      asked,
    );
    const listed = page.flatMap(({ atMs }, at) => (runs[at] === undefined ? [] : [{ atMs, run: runs[at] }]));
    // An empty page would look like the end.
    return listed.length > 0 ? listed : this.list(shelf, { ...asked, after: page.at(-1) });
  }

  async counts(): Promise<Readonly<Record<Shelf, number>>> {
    const count = (shelf: Shelf | 'small'): Promise<number> => answered(this.#client.zcard(this.#key(shelf)));
    const counts = [count('Live'), count('small'), count('Succeeded'), count('Failed')] as const;
    const [live, small, Succeeded, Failed] = await Promise.all(counts);
    return { Live: live + small, Succeeded, Failed };
  }

  async read(name: string): Promise<ObjectlessRun | undefined> {
    const [record] = await this.#readSome([name]);
    return record && runIn(record);
  }

  async apart(uid: string): Promise<string | undefined> {
    return (await answered(this.#client.hget(this.#key('apart'), uid))) ?? undefined;
  }

  async ask(name: string, request: ObjectlessRequest): Promise<boolean> {
    return (await this.#run(scripts.ask, [name, request])) === 1;
  }

  async load(): ReturnType<ObjectlessStore['load']> {
    const revision = await this.#revision();
    const names = await answered(this.#client.zrange(this.#key('Live'), 0, '-1'));
    const runs: (ObjectlessRun | undefined)[] = [];
    while (runs.length < names.length)
      runs.push(...(await this.#readSome(names.slice(runs.length))).map(({ head, spec }) => parseRun(head, spec)));
    return { revision, runs: runs.filter((run) => run !== undefined) };
  }

  async write({ from, to, nowMs, writes }: ObjectlessChange): ReturnType<ObjectlessStore['write']> {
    const args = [from, to, nowMs, rememberedNames, nowMs - rememberedMs, ...writes.flatMap(argumentsOf)];
    const reply = await this.#run(scripts.write, args);
    return reply === 'Outdated' ? reply : { refused: reply as number[] };
  }

  async look(): ReturnType<ObjectlessStore['look']> {
    const open = answered(this.#client.zrange(this.#key('asked'), 0, String(askedAtOnce - 1)));
    const unpaid = answered(this.#client.zrange(this.#key('owed'), 0, String(owedAtOnce - 1)));
    const revisions = answered(this.#client.mget(this.#key('revision'), this.#key('small-revision')));
    const [texts, owed, [revision, smallRevision]] = await Promise.all([open, unpaid, revisions]);
    const asked = texts.flatMap((text) => {
      const request = objectlessRequests.find((each) => text.startsWith(`${each} `));
      return request === undefined ? [] : [{ request, name: text.slice(request.length + 1) }];
    });
    return { revision: revision ?? '', smallRevision: smallRevision ?? '', asked, owed };
  }

  async writeSmall(write: SmallWrite): Promise<SmallAnswer> {
    const lists = listsOf(write.changes, this.#place);
    const [is, ...rest] = (await this.#run(scripts.writeSmall, smallArguments(write, lists, this.#place))) as unknown[];
    if (is === 'Written') return { is, adds: rest as AddVerdict[] };
    if (is !== 'Unsendable') return { is: 'Outdated' };
    return { is, names: new Set(rest.flatMap((index) => lists[Number(index)]?.names ?? [])) };
  }

  async listSmall(): ReturnType<ObjectlessStore['listSmall']> {
    const [names, ledger] = await answered(
      Promise.all([this.#client.zrange(this.#key('small'), 0, '-1'), this.#client.hgetall(this.#key('small-ledger'))]),
    );
    return { names, ledger: new Map(Object.entries(ledger).map(([queue, held]) => [queue, Number(held)])) };
  }

  async readSmall(names: readonly string[]): Promise<readonly (SmallRecord | undefined)[]> {
    return (await this.#readSome(names)).map(smallIn);
  }

  async trim({ nowMs, succeeded, failed, bytes }: ShelfBounds): Promise<number> {
    const keys = this.#runKeys;
    const ofRun = [keys.head('*'), keys.slots('*'), keys.kept('*'), keys.outbox('*')];
    const args = [nowMs, succeeded, failed, bytes, droppedAtOnce, afterlifeSeconds, ...ofRun];
    return Number(await this.#run(scripts.trim, args));
  }

  uids(): Promise<readonly string[]> {
    return answered(this.#client.hvals(this.#key('uids')));
  }

  apartUids(): Promise<readonly string[]> {
    return answered(this.#client.hkeys(this.#key('apart')));
  }

  async removeApart(uid: string): Promise<void> {
    await answered(this.#client.hdel(this.#key('apart'), uid));
  }

  async #revision(): Promise<string> {
    return (await answered(this.#client.get(this.#key('revision')))) ?? '';
  }

  async #names(order: Shelf | 'small', { after, most }: ShelfPage): Promise<readonly ShelfMark[]> {
    const [key, from] = [this.#key(order), after?.atMs ?? '+inf'];
    const ties = after === undefined ? 0 : await answered(this.#client.zcount(key, from, from));
    const found = await answered(
      this.#client.zrevrangebyscore(key, from, '-inf', 'WITHSCORES', 'LIMIT', 0, most + ties),
    );
    return found
      .flatMap((name, at) => (at % 2 === 0 ? [{ name, atMs: Number(found[at + 1]) }] : []))
      .filter((each) => after === undefined || oldestFirst(each, after) < 0);
  }

  /** Only a small run needs its canvas to be listed. */
  async #listed(
    names: readonly string[],
    { smallWith = '' }: ShelfPage,
  ): Promise<readonly (ObjectlessRun | undefined)[]> {
    const heads = await answered(this.#client.hmget(this.#key('heads'), ...names));
    const small = names.filter(
      (_, at) => heads[at]?.startsWith(smallMark) && heads[at].toLowerCase().includes(smallWith),
    );
    const read = new Map<string, ObjectlessRun | undefined>();
    while (read.size < small.length)
      for (const record of await this.#readSome(small.slice(read.size))) read.set(record.name, runIn(record));
    return names.map((name, at) => {
      const run = read.get(name);
      return run === undefined ? parseRun(heads[at]) : abridged(run);
    });
  }

  /** The texts for the first of these names, and at least for one. */
  async #readSome(names: readonly string[]): Promise<readonly SmallRecord[]> {
    const asked = names.slice(0, readAtOnce);
    const texts = (await this.#run(scripts.read, [limits.fetchedBytes, ...asked])) as readonly string[];
    return asked.slice(0, texts.length / 5).map((name, at) => {
      const [head = '', spec = '', state = '', uid = '', apart = ''] = texts.slice(at * 5, at * 5 + 5);
      return { name, head, spec, state, uid, apart };
    });
  }

  #run(script: RedisScript, args: readonly ScriptArgument[]): Promise<unknown> {
    return answered(script.run(this.#client, this.#keys, args));
  }
}

function smallIn(texts: SmallRecord): SmallRecord | undefined {
  return texts.head.startsWith(smallMark) ? { ...texts, head: texts.head.slice(smallMark.length) } : undefined;
}

function runIn(texts: SmallRecord): ObjectlessRun | undefined {
  const small = smallIn(texts);
  return small === undefined ? parseRun(texts.head, texts.spec) : shownSmallRun(small, Date.now());
}

/** The six values of a write, as `write.lua` reads them. */
function argumentsOf(write: ObjectlessWrite): readonly ScriptArgument[] {
  if (write.is === 'Remove') return [write.is, write.name, '', '', '', ''];
  if (write.is === 'Answer') return [write.is, `${write.request} ${write.name}`, '', '', '', ''];
  const { run } = write;
  const start = [write.is, run.metadata.name, headText(run)];
  if (write.is === 'Change') return [...start, '', '', ''];
  if (write.is === 'End')
    return [...start, endShelfOf(run), write.expiresAtMs, run.objectless.isOwed === true ? '1' : ''];
  if (write.is === 'TakeOver') return [...start, specText(run), run.metadata.uid, write.state];
  return [...start, specText(run), run.metadata.uid, (write.is === 'Add' ? write.apart : undefined) ?? ''];
}
