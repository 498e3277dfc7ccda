// The `RunStore` in Redis, which holds the state of Workflow runs for the engine. It calls the Lua scripts of this
// folder, so that each change is atomic, and decodes their replies. Every failure is thrown as `RunStoreUnavailable`.
import type { ChainableCommander, Redis } from 'ioredis';
import type { SignalWrite } from '#core/runs/workflow/signals/store-signal.ts';
import { slotStates } from '#core/runs/workflow/state/slots.ts';
import { chunksOf } from '#core/base/chunks.ts';
import { errorText } from '#core/base/error-text.ts';
import { run48Of, shardOf } from '#core/base/task-id.ts';
import type { JsonText } from '#core/base/json-text.ts';
import {
  checkRequest,
  type AdvanceResponse,
  type AdvanceRequest,
  type StoredRun,
} from '#core/runs/workflow/state/advance.ts';
import type { RestoreResponse, RestoreRequest } from '#core/runs/workflow/recovery/restore.ts';
import { isInnerMap, type ExpandedMaps } from '#core/runs/workflow/state/expanded-map.ts';
import { retainedField } from '#core/runs/workflow/state/retained-field.ts';
import { addressesOf } from '../../brokers/redis/queue-address.ts';
import { QueueLists } from '../../brokers/redis/queue-lists.ts';
import { readRedisTime } from '../../redis/cluster-clock.ts';
import { redisScript, type RedisScript, type ScriptArgument } from '../../redis/redis-script.ts';
import {
  advanceRunLua,
  beginRunLua,
  endRunLua,
  readRevisionsLua,
  readRunLua,
  restoreRunLua,
  storeSignalLua,
  takeShardLua,
} from '../../brokers/lua-scripts.ts';
import { endedRunTtlSeconds, run48Candidates, RunKeys, unstartedSignalsTtlSeconds } from '../run-keys.ts';
import {
  RunStoreUnavailable,
  type BeginResponse,
  type BeginRequest,
  type RunKey,
  type RunStore,
  type SignalStore,
  type StoredFence,
} from '../run-store.ts';
import { advanceArguments, type AdvanceContext } from './advance-arguments.ts';
import { releaseReferences } from './retention/references.ts';
import { watchServer } from './watch-server.ts';
import {
  decodeRun48,
  decodeStoredRun,
  unfetchedFailureSlots,
  signalField,
  unstartedRunOf,
  groupsField,
  mapField,
  groupedPlanSuffix,
} from './decode-run.ts';

const revisionBatchSize = 1_000;
const textBatchSize = 1_000;

const scripts = {
  takeShard: redisScript(takeShardLua),
  begin: redisScript(beginRunLua),
  advance: redisScript(advanceRunLua),
  restore: redisScript(restoreRunLua),
  end: redisScript(endRunLua),
  revisions: redisScript(readRevisionsLua),
  read: redisScript(readRunLua),
  storeSignal: redisScript(storeSignalLua),
};

export interface RedisRunStoreOptions {
  /** A client that is never used for blocking commands. */
  readonly client: Redis;
  /** The connection's key prefix, `''` for none. */
  readonly prefix: string;
  /** Names the index in which `RunRetention` finds the runs. Default: `''`. */
  readonly owner?: string;
  /**
   * How often to check the server's identity while somebody watches it, in addition to after each reconnect. Default
   * 5,000.
   */
  readonly checkIntervalMs?: number;
  /**
   * The addresses of the queues on this server. Default: in the client's database, with kombu's names and no prefix.
   */
  readonly addressOf?: AdvanceContext['addressOf'];
}

/** Stores runs in the results Redis, under the keys of `run-keys.ts`. */
export class RedisRunStore implements RunStore {
  readonly #client: Redis;
  readonly #keys: RunKeys;
  readonly #index: string;
  readonly #db: number;
  readonly #checkIntervalMs: number | undefined;
  readonly #addressOf: AdvanceContext['addressOf'];

  constructor({ client, prefix, owner = '', checkIntervalMs, addressOf }: RedisRunStoreOptions) {
    this.#client = client;
    this.#keys = new RunKeys(prefix);
    this.#index = this.#keys.index(owner);
    this.#db = client.options.db ?? 0;
    this.#checkIntervalMs = checkIntervalMs;
    this.#addressOf =
      addressOf ?? addressesOf({ db: this.#db, prefix: '', lists: new QueueLists({ client, prefix: '' }) });
  }

  async takeShard(shard: number, holder = ''): Promise<number> {
    return Number(
      await this.#run(scripts.takeShard, [this.#keys.fence(shard), this.#keys.fenceHolders()], [shard, holder]),
    );
  }

  async fences(count: number): Promise<readonly StoredFence[]> {
    const keys = Array.from({ length: count }, (_, shard) => this.#keys.fence(shard));
    // The holders are read last: they vanish with a data loss, after which the same fences may be another operator's.
    const [fences, holders] = await wrapRunStoreErrors(() =>
      Promise.all([this.#client.mget(keys), this.#client.hgetall(this.#keys.fenceHolders())]),
    );
    return fences.map((fence, shard) => {
      const [, taken, holder = ''] = /^(\d+) (.*)$/.exec(holders[shard] ?? '') ?? [];
      return { fence: Number(fence), taken: taken === undefined ? undefined : { fence: Number(taken), holder } };
    });
  }

  async begin(request: BeginRequest): Promise<BeginResponse> {
    const { uid, fence, planVersion, digest, mustExist, permit = '', workflow = '' } = request;
    const shard = shardOf(run48Of(uid));
    const candidates = run48Candidates(run48Of(uid));
    const ended = candidates.map((run48) => this.#keys.ended(run48));
    const ofShard = [this.#keys.registry(shard), this.#keys.fence(shard)];
    const keys = [...this.#runKeys(uid), ...ofShard, this.#index, this.#keys.references(uid), ...ended];
    const args = [fence, uid, planVersion, digest, mustExist === true ? '1' : '0', permit, workflow, ...candidates];
    const reply = await this.#run(scripts.begin, keys, args);
    const [verdict, isNew, ...rest] = reply;
    if (String(verdict) === 'StaleFence') return { ok: false, refusal: 'StaleFence', fence: Number(isNew) };
    if (String(verdict) === 'HeadMissing') return { ok: false, refusal: 'HeadMissing' };
    if (String(verdict) === 'Compacted') {
      await wrapRunStoreErrors(() => releaseReferences({ client: this.#client, keys: this.#keys, uid }, 'Restore'));
      return this.begin(request);
    }
    const run = { uid, run48: decodeRun48(rest[0]) };
    const stored = await this.#decodeWithFailures(run, rest);
    if (stored === undefined) throw new RunStoreUnavailable(`no free run id near ${run48Of(uid)} for Workflow ${uid}`);
    return { ok: true, run, stored, isNew: String(isNew) === '1' };
  }

  async advance(run: RunKey, request: AdvanceRequest): Promise<AdvanceResponse> {
    checkRequest(request);
    const shard = shardOf(run.run48);
    const args = advanceArguments(request, {
      db: this.#db,
      ledgers: this.#keys.backlogCounts(shard, ''),
      addressOf: this.#addressOf,
    });
    const reply = await this.#run(scripts.advance, [...this.#runKeys(run.uid), this.#keys.fence(shard)], args);
    const [first, ...rest] = reply;
    const verdict = String(first);
    if (verdict === 'Advanced') return { ok: true, rev: Number(rest[0]) };
    if (verdict === 'HeadMissing') return { ok: false, refusal: 'HeadMissing' };
    if (verdict === 'StaleFence') return { ok: false, refusal: 'StaleFence', fence: Number(rest[0]) };
    const stored = await this.#decodeWithFailures(run, rest);
    if (stored === undefined) return { ok: false, refusal: 'HeadMissing' };
    return { ok: false, refusal: verdict === 'Cancelled' ? 'Cancelled' : 'StaleRev', stored };
  }

  async restore(run: RunKey, request: RestoreRequest): Promise<RestoreResponse> {
    const shard = shardOf(run.run48);
    const keys = [...this.#runKeys(run.uid), this.#keys.fence(shard), this.#keys.registry(shard), this.#index];
    const args = restoreArguments(run, request, this.#keys.backlogCounts(shard, ''));
    const [verdict, ...rest] = await this.#run(scripts.restore, keys, args);
    if (String(verdict) === 'Restored') return { ok: true, rev: Number(rest[0]) };
    if (String(verdict) === 'StaleFence') return { ok: false, refusal: 'StaleFence', fence: Number(rest[0]) };
    const stored = await this.#decodeWithFailures(run, rest);
    if (stored !== undefined) return { ok: false, refusal: 'StaleRev', stored };
    throw new RunStoreUnavailable(
      `run id ${run.run48} of Workflow ${run.uid} was taken by ${String(rest[0])} meanwhile`,
    );
  }

  storeSignal(run: RunKey, write: SignalWrite): Promise<boolean> {
    return this.#storeSignal(run, write, []);
  }

  /** Accepts signals for a run that may not have begun yet. `begin` then finds them in the run's head. */
  beforeStart(digest: string): SignalStore {
    const readUnstarted = async ({ uid }: RunKey): Promise<StoredRun | undefined> => {
      const head = await wrapRunStoreErrors(() => this.#client.hgetall(this.#keys.head(uid)));
      return unstartedRunOf({ digest, ...head }, await this.nowMs());
    };
    return {
      nowMs: () => this.nowMs(),
      read: async (run) => (await this.read(run)) ?? readUnstarted(run),
      storeSignal: (run, write) => this.#storeSignal(run, write, [digest, unstartedSignalsTtlSeconds]),
    };
  }

  async #storeSignal(
    { uid }: RunKey,
    { key, signal, guard }: SignalWrite,
    more: readonly ScriptArgument[],
  ): Promise<boolean> {
    const keys = [this.#keys.head(uid), this.#keys.slots(uid), this.#keys.signalled()];
    const reliedOn = 'at' in guard ? [guard.at, slotStates[guard.state]] : ['', guard.slotsBytes];
    const args = [signalField(key), JSON.stringify(signal), signal.round, uid, ...reliedOn, ...more];
    return Number(await this.#run(scripts.storeSignal, keys, args)) === 1;
  }

  takeSignalled(): Promise<readonly string[]> {
    return wrapRunStoreErrors(() => this.#client.spop(this.#keys.signalled(), 1_000));
  }

  async read(run: RunKey): Promise<StoredRun | undefined> {
    return this.#decodeWithFailures(run, await this.#run(scripts.read, this.#runKeys(run.uid), []));
  }

  async texts(
    { uid }: RunKey,
    maps: ExpandedMaps,
    slots: readonly number[],
  ): Promise<readonly (JsonText | undefined)[]> {
    const texts: (JsonText | undefined)[] = [];
    for (const part of chunksOf(slots, textBatchSize)) {
      const fields = part.map((slot) => retainedField(maps, slot));
      const found = await wrapRunStoreErrors(() => this.#client.hmget(this.#keys.kept(uid), ...fields));
      for (const text of found) texts.push((text ?? undefined) as JsonText | undefined);
    }
    return texts;
  }

  async revisions(runs: readonly RunKey[]): Promise<readonly (number | undefined)[]> {
    const found: (number | undefined)[] = [];
    // Sequentially, so that the server can serve other clients in between.
    for (const batch of chunksOf(runs, revisionBatchSize)) {
      const keys = batch.flatMap(({ uid }) => [this.#keys.head(uid), this.#keys.slots(uid)]);
      const [text] = await this.#run(scripts.revisions, keys, []);
      for (const rev of String(text).split(' ')) found.push(rev === '-' ? undefined : Number(rev));
    }
    return found;
  }

  async permits(uids: readonly string[]): Promise<readonly (string | undefined)[]> {
    const found: (string | undefined)[] = [];
    for (const batch of chunksOf(uids, revisionBatchSize)) {
      const pipeline = this.#client.pipeline();
      for (const uid of batch) pipeline.hget(this.#keys.head(uid), 'permit');
      for (const permit of await execPipeline(pipeline)) found.push(typeof permit === 'string' ? permit : undefined);
    }
    return found;
  }

  async end({ uid, run48 }: RunKey): Promise<void> {
    const shard = shardOf(run48);
    const keys = [...this.#runKeys(uid), this.#keys.registry(shard), this.#keys.ended(run48)];
    await this.#run(scripts.end, keys, [uid, run48, endedRunTtlSeconds, this.#keys.backlogCounts(shard, '')]);
  }

  async registered(shard: number): Promise<readonly RunKey[]> {
    const found = await wrapRunStoreErrors(() => this.#client.hgetall(this.#keys.registry(shard)));
    return Object.entries(found).map(([run48, uid]) => ({ run48, uid }));
  }

  async clearOutbox({ uid }: RunKey, published: readonly string[]): Promise<void> {
    const pipeline = this.#client.pipeline();
    for (const entry of published) pipeline.lrem(this.#keys.outbox(uid), 1, entry);
    await execPipeline(pipeline);
  }

  nowMs(): Promise<number> {
    return wrapRunStoreErrors(() => readRedisTime(this.#client));
  }

  watchServer(onChanged: () => void): () => void {
    return watchServer(this.#client, { checkIntervalMs: this.#checkIntervalMs, onChanged });
  }

  /** Replies come as bytes, because state slots are binary. */
  #run(script: RedisScript, keys: readonly string[], args: readonly ScriptArgument[]): Promise<unknown[]> {
    return wrapRunStoreErrors(() => script.runForBytes(this.#client, keys, args)) as Promise<unknown[]>;
  }

  /** Decodes a run from a script's reply, and fetches the failures that the reply left out. */
  async #decodeWithFailures(run: RunKey, reply: readonly unknown[]): Promise<StoredRun | undefined> {
    const stored = decodeStoredRun(reply);
    const unfetched = stored === undefined ? [] : unfetchedFailureSlots(stored);
    if (stored === undefined || unfetched.length === 0) return stored;
    const texts = await this.texts(run, stored.maps, unfetched);
    const kept = new Map(stored.kept);
    unfetched.forEach((at, index) => {
      const text = texts[index];
      if (text === undefined) kept.delete(at);
      else kept.set(at, text);
    });
    return { ...stored, kept };
  }

  #runKeys(uid: string): string[] {
    return [this.#keys.head(uid), this.#keys.slots(uid), this.#keys.kept(uid), this.#keys.outbox(uid)];
  }
}

/** Sends a pipeline, and throws the first error among its replies. */
async function execPipeline(pipeline: ChainableCommander): Promise<readonly unknown[]> {
  const replies = (await wrapRunStoreErrors(() => pipeline.exec())) ?? [];
  const failed = replies.find(([error]) => error !== null);
  if (failed !== undefined) throw new RunStoreUnavailable(failed[0]?.message, { cause: failed[0] });
  return replies.map(([, reply]) => reply);
}

async function wrapRunStoreErrors<T>(call: () => Promise<T>): Promise<T> {
  try {
    return await call();
  } catch (error) {
    if (error instanceof RunStoreUnavailable) throw error;
    throw new RunStoreUnavailable(errorText(error), { cause: error });
  }
}

/**
 * Encodes the complete state of a run as the arguments of the Lua script in `restore.lua`, which writes the run back
 * after Redis has lost data.
 */
function restoreArguments(
  run: RunKey,
  { fence, head, slots, kept, maps, backlogCounts, outbox, signals }: RestoreRequest,
  backlogKeyPrefix: string,
): ScriptArgument[] {
  const headFields = headFieldsOf(run, { head, maps, backlogCounts });
  for (const [key, signal] of signals ?? []) headFields.push(signalField(key), JSON.stringify(signal));
  const texts: ScriptArgument[] = [];
  const unchangedFields: string[] = [];
  for (const [at, text] of kept) {
    if (typeof text === 'string') texts.push(retainedField(maps, at), text);
    else unchangedFields.push(retainedField(maps, at));
  }
  const args: ScriptArgument[] = [fence, head.rev, run.uid, run.run48, Buffer.from(slots), backlogKeyPrefix];
  args.push(headFields.length, texts.length, outbox.length, backlogCounts.size * 2, unchangedFields.length);
  for (const each of [headFields, texts, outbox]) for (const argument of each) args.push(argument);
  for (const [queue, held] of backlogCounts) args.push(queue, held);
  for (const field of unchangedFields) args.push(field);
  return args;
}

function headFieldsOf(
  run: RunKey,
  { head, maps, backlogCounts }: Pick<RestoreRequest, 'head' | 'maps' | 'backlogCounts'>,
): ScriptArgument[] {
  const grouped = [...maps].flatMap(([map, { groups }]) => (groups === undefined ? [] : [groupsField(map), groups]));
  // A restored run is live, so it retains results again.
  const { isFinal: _, ...fields } = head;
  const headFields: ScriptArgument[] = Object.entries({
    ...fields,
    planVersion: grouped.length === 0 ? head.planVersion : `${head.planVersion}${groupedPlanSuffix}`,
    roundsAt: head.roundsAt.join(' '),
    run48: run.run48,
  })
    .flat()
    .concat(grouped);
  if (maps.size > 0) headFields.push('maps', 1);
  for (const [map, { base, count, width }] of maps)
    headFields.push(mapField(map, isInnerMap(maps, map)), `${base} ${count} ${width}`);
  for (const [queue, held] of backlogCounts) headFields.push(`q:${queue}`, held);
  return headFields;
}
