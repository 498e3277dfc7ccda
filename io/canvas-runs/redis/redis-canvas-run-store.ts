// The Redis implementation of the store of CanvasRuns (runs of sent canvases that have no Workflow object), for one
// connection of one namespace. Hashes hold the runs by name, and sorted sets list them by state and time. Lua scripts
// make the writes.
import type { Redis } from 'ioredis';
import { limits } from '#core/base/limits.ts';
import type { StoredCanvasRun } from '#core/resources/sent-canvases/stored-canvas-run.ts';
import * as lua from '../../brokers/lua-scripts.ts';
import { withBrokerErrors } from '../../brokers/redis/broker-errors.ts';
import { redisScript, type RedisScript, type ScriptArgument } from '../../redis/redis-script.ts';
import { endedRunTtlSeconds, RunKeys } from '../../runs/run-keys.ts';
import { RedisRecordStore, type RuleLocation } from '../../worker-driven-runs/redis/redis-record-store.ts';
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
} from '../canvas-run-store.ts';
import {
  canvasRunRequests,
  oldestFirst,
  type CanvasRunRequest,
  type RunListCursor,
  type RunListQuery,
} from '../run-queries.ts';
import { withMutableSpecOnly, headText, parseCanvasRun, specText } from '../canvas-run-codec.ts';
import { redisLegacyRuns } from '../../compat/redis/redis-legacy-runs.ts';
import {
  asLegacyRecord,
  legacyRunAsCanvasRun,
  legacyHeadPrefix,
  type LegacyRunStore,
  type LegacyRunRecord,
} from '../../compat/legacy-runs.ts';
import { readListPage } from './read-list-page.ts';

/** The suffixes of the store's keys, in the order in which each script gets them. They must never change. */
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
  write: redisScript(lua.writeCanvasRunsLua),
  trim: redisScript(lua.trimCanvasRunsLua),
  ask: redisScript(lua.requestCanvasRunChangeLua),
  read: redisScript(lua.readCanvasRunsLua),
};

const readBatchSize = 500;
const requestBatchSize = 200;

export interface CanvasRunStoreLocation {
  readonly client: Redis;
  /** The connection's `resultKeyPrefix`, `''` for none. */
  readonly prefix: string;
  /** A new namespace of the same name has another UID, so it gets none of the old one's runs. */
  readonly namespaceUid: string;
  /** The name of the connection. */
  readonly connection: string;
  /**
   * Where clients read the rules for sending a canvas directly to workers. Default: the same Redis, without a prefix.
   */
  readonly rules?: RuleLocation;
}

export function canvasRunKey(
  { prefix, namespaceUid, connection }: CanvasRunStoreLocation,
  name: KeyName | 'driven' | 'records' | '',
): string {
  return `${prefix}arp:objectless:${namespaceUid}:${connection}:${name.toLowerCase()}`;
}

/** Stops deduplicating the runs that were added before this time, unless they are still stored. */
export async function forgetRunNames(location: CanvasRunStoreLocation, beforeMs: number): Promise<void> {
  await withBrokerErrors(location.client.zremrangebyscore(canvasRunKey(location, 'taken'), '-inf', `(${beforeMs}`));
}

/** Stores CanvasRuns in the results Redis. */
export class RedisCanvasRunStore implements CanvasRunStore {
  readonly namespaceUid: string;
  readonly records: RedisRecordStore;
  readonly released: LegacyRunStore;
  readonly #client: Redis;
  readonly #key: (name: Parameters<typeof canvasRunKey>[1]) => string;
  readonly #keys: readonly string[];
  readonly #runKeys: RunKeys;
  readonly #prefix: string;

  constructor(location: CanvasRunStoreLocation) {
    const { client, prefix, namespaceUid, rules } = location;
    this.namespaceUid = namespaceUid;
    this.#client = client;
    this.#key = (name) => canvasRunKey(location, name);
    this.#keys = keyNames.map((name) => this.#key(name));
    this.#runKeys = new RunKeys(prefix);
    this.#prefix = prefix;
    this.records = new RedisRecordStore({ client, prefix, indexPrefix: canvasRunKey(location, '') }, rules);
    const readBatch = (names: readonly string[]) => this.#readBatch(names);
    this.released = redisLegacyRuns({ client, runKeys: this.#runKeys, key: this.#key, readBatch });
  }

  async list(list: CanvasRunList, query: RunListQuery): Promise<readonly ListedCanvasRun[]> {
    const [engineRuns, small] = await Promise.all([
      this.#names(list, query),
      list === 'Live' && query.skipsWorkerDriven !== true ? this.#names('small', query) : [],
    ]);
    const page = [...engineRuns, ...small].sort((one, other) => oldestFirst(other, one)).slice(0, query.limit);
    if (page.length === 0) return [];
    const runs = await this.#readListed(
      page.map(({ name }) => name),
      query,
    );
    const listed = page.flatMap(({ atMs }, at) => (runs[at] === undefined ? [] : [{ atMs, run: runs[at] }]));
    // A short page would look like the end.
    if (listed.length === page.length || page.length < query.limit) return listed;
    return [...listed, ...(await this.list(list, { ...query, after: page.at(-1) }))].slice(0, query.limit);
  }

  async counts(): Promise<Readonly<Record<CanvasRunList, number>>> {
    const count = (list: CanvasRunList | 'small'): Promise<number> =>
      withBrokerErrors(this.#client.zcard(this.#key(list)));
    const counts = [count('Live'), count('small'), count('Succeeded'), count('Failed')] as const;
    const [live, small, Succeeded, Failed] = await Promise.all(counts);
    return { Live: live + small, Succeeded, Failed };
  }

  async read(name: string): Promise<StoredCanvasRun | undefined> {
    const [record] = await this.#readBatch([name]);
    return record && parseRecord(record);
  }

  async isRecentName(name: string): Promise<boolean> {
    return (await withBrokerErrors(this.#client.zscore(this.#key('taken'), name))) !== null;
  }

  async readOffloadedCanvas(uid: string): Promise<string | undefined> {
    return (await withBrokerErrors(this.#client.hget(this.#key('apart'), uid))) ?? undefined;
  }

  async requestChange(name: string, request: CanvasRunRequest): Promise<boolean> {
    return (await this.#run(scripts.ask, [name, request])) === 1;
  }

  async load(): ReturnType<CanvasRunStore['load']> {
    const revision = await this.#revision();
    const names = await withBrokerErrors(this.#client.zrange(this.#key('Live'), 0, '-1'));
    const runs: (StoredCanvasRun | undefined)[] = [];
    while (runs.length < names.length)
      runs.push(
        ...(await this.#readBatch(names.slice(runs.length))).map(({ head, spec }) => parseCanvasRun(head, spec)),
      );
    return { revision, runs: runs.filter((run) => run !== undefined) };
  }

  async write({ from, to, nowMs, writes }: CanvasRunTransaction): ReturnType<CanvasRunStore['write']> {
    const args = [
      from,
      to,
      nowMs,
      maxRecentNames,
      nowMs - recentNameTtlMs,
      this.#prefix,
      ...writes.flatMap(argumentsOf),
    ];
    const reply = await this.#run(scripts.write, args);
    return reply === 'Outdated' ? reply : { refused: reply as number[] };
  }

  async poll(): ReturnType<CanvasRunStore['poll']> {
    const pendingRequests = withBrokerErrors(this.#client.zrange(this.#key('asked'), 0, String(requestBatchSize - 1)));
    const promised = withBrokerErrors(this.#client.zrange(this.#key('owed'), 0, String(promisedBatchSize - 1)));
    const exists = async (key: string): Promise<boolean> => (await withBrokerErrors(this.#client.exists(key))) > 0;
    const others = [this.#revision(), exists(this.#key('records')), exists(this.#key('small'))] as const;
    const [texts, promisedNames, revision, hasRecords, hasReleased] = await Promise.all([
      pendingRequests,
      promised,
      ...others,
    ]);
    const requests = texts.flatMap((text) => {
      const request = canvasRunRequests.find((each) => text.startsWith(`${each} `));
      return request === undefined ? [] : [{ request, name: text.slice(request.length + 1) }];
    });
    return { revision, hasRecords, hasReleased, requests, promised: promisedNames };
  }

  async trim({ nowMs, succeeded, failed, bytes }: CanvasRunRetention): Promise<number> {
    const keys = this.#runKeys;
    const ofRun = [keys.head('*'), keys.slots('*'), keys.kept('*'), keys.outbox('*')];
    const args = [nowMs, succeeded, failed, bytes, trimBatchSize, endedRunTtlSeconds, ...ofRun];
    return Number(await this.#run(scripts.trim, args));
  }

  uids(): Promise<readonly string[]> {
    return withBrokerErrors(this.#client.hvals(this.#key('uids')));
  }

  offloadedUids(): Promise<readonly string[]> {
    return withBrokerErrors(this.#client.hkeys(this.#key('apart')));
  }

  async removeOffloadedCanvas(uid: string): Promise<void> {
    await withBrokerErrors(this.#client.hdel(this.#key('apart'), uid));
  }

  async #revision(): Promise<string> {
    return (await withBrokerErrors(this.#client.get(this.#key('revision')))) ?? '';
  }

  #names(order: CanvasRunList | 'small', page: RunListQuery): Promise<readonly RunListCursor[]> {
    return readListPage(this.#client, this.#key(order), page);
  }

  /**
   * Reads runs for a list. The head is enough, except for a legacy run, whose status is computed from its canvas.
   */
  async #readListed(
    names: readonly string[],
    { workerDrivenWith = '' }: RunListQuery,
  ): Promise<readonly (StoredCanvasRun | undefined)[]> {
    const heads = await withBrokerErrors(this.#client.hmget(this.#key('heads'), ...names));
    const small = names.filter(
      (_, at) => heads[at]?.startsWith(legacyHeadPrefix) && heads[at].toLowerCase().includes(workerDrivenWith),
    );
    const read = new Map<string, StoredCanvasRun | undefined>();
    while (read.size < small.length)
      for (const record of await this.#readBatch(small.slice(read.size))) read.set(record.name, parseRecord(record));
    return names.map((name, at) => {
      const run = read.get(name);
      return run === undefined ? parseCanvasRun(heads[at]) : withMutableSpecOnly(run);
    });
  }

  /** Reads the texts of as many of these names as fit one call, from the start, and at least one. */
  async #readBatch(names: readonly string[]): Promise<readonly LegacyRunRecord[]> {
    const batch = names.slice(0, readBatchSize);
    const texts = (await this.#run(scripts.read, [limits.fetchedBytes, ...batch])) as readonly string[];
    return batch.slice(0, texts.length / 5).map((name, at) => {
      const [head = '', spec = '', state = '', uid = '', offloadedCanvas = ''] = texts.slice(at * 5, at * 5 + 5);
      return { name, head, spec, state, uid, offloadedCanvas };
    });
  }

  #run(script: RedisScript, args: readonly ScriptArgument[]): Promise<unknown> {
    return withBrokerErrors(script.run(this.#client, this.#keys, args));
  }
}

function parseRecord(texts: LegacyRunRecord): StoredCanvasRun | undefined {
  const small = asLegacyRecord(texts);
  return small === undefined ? parseCanvasRun(texts.head, texts.spec) : legacyRunAsCanvasRun(small, Date.now());
}

/** The six values of a write, as `write.lua` reads them. */
function argumentsOf(write: CanvasRunWrite): readonly ScriptArgument[] {
  if (write.is === 'Remove') return [write.is, write.name, '', '', '', ''];
  if (write.is === 'Answer') return [write.is, `${write.request} ${write.name}`, '', '', '', ''];
  const { run } = write;
  const start = [write.is, run.metadata.name, headText(run)];
  if (write.is === 'Change') return [...start, '', '', ''];
  if (write.is === 'End')
    return [...start, endListOf(run), write.expiresAtMs, run.objectless.isOwed === true ? '1' : ''];
  if (write.is === 'TakeOver') return [...start, specText(run), run.metadata.uid, write.state];
  return [
    ...start,
    specText(run),
    run.metadata.uid,
    (write.is === 'Restore' ? undefined : write.offloadedCanvas) ?? '',
  ];
}
