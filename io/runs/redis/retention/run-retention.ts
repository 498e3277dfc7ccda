// The Redis side of garbage collection for ended runs: compacts their state, and later deletes it.
// `operator/maintenance/retention/collect-runs.ts` decides which runs, and when. Every call is idempotent and may be interrupted,
// and none changes a run that is registered as live.
import type { Redis } from 'ioredis';
import { chunksOf } from '#core/base/chunks.ts';
import { latestAttemptEventIdOf, run48Of, shardOf } from '#core/base/task-id.ts';
import { resultKeyPrefixesOf } from '#core/celery/results/result-key.ts';
import { mayHaveEnded, resultKeyPrefix } from '#core/celery/results/result-meta.ts';
import {
  duplicatesAtEnd,
  hasNoFailure,
  hasOnlyFirstAttempts,
  resultsAtDeletion,
  succeededResults,
  type EndedRun,
} from '#core/runs/workflow/retention/run-results.ts';
import * as lua from '../../../brokers/lua-scripts.ts';
import { redisScript, type RedisScript, type ScriptArgument } from '../../../redis/redis-script.ts';
import { joinCountsKey } from '../../../values/redis/redis-join-counter.ts';
import { valueRunsKey } from '../../../values/redis/value-index.ts';
import { endedRunTtlSeconds, RunKeys } from '../../run-keys.ts';
import { readSlots } from '../read-slots.ts';
import { releaseReferences } from './references.ts';
import { decodeResultBytes, isCompressedResult } from '../../../results/redis/decode-result.ts';

const batchSize = 500;

const scripts = {
  replaceCopies: redisScript(lua.replaceCopiesLua),
  finishCompaction: redisScript(lua.finishCompactionLua),
  deleteResults: redisScript(lua.deleteRunResultsLua),
  deleteRun: redisScript(lua.deleteRunLua),
  timesToLive: redisScript(lua.timesToLiveLua),
};

export interface RetentionOptions {
  readonly client: Redis;
  /** The connection's `resultKeyPrefix`, `''` for none. */
  readonly prefix: string;
  /** The UID of the namespace, or its name if the operator may not read namespaces. */
  readonly owner: string;
}

/** What the status of an ended run says. */
export interface EndedRunStatus {
  readonly rev: number;
  readonly hasSucceeded: boolean;
  /** The client's ids of tasks with `ignore_result`. Their results go when no retry can follow. Default: none. */
  readonly ignoredIds?: readonly string[];
}

export class RunRetention {
  readonly #options: RetentionOptions;
  readonly #keys: RunKeys;
  readonly #index: string;
  readonly #resultPrefix: string;

  constructor(options: RetentionOptions) {
    this.#options = options;
    this.#keys = new RunKeys(options.prefix);
    this.#index = this.#keys.index(options.owner);
    this.#resultPrefix = resultKeyPrefixesOf(options.prefix)[0] + resultKeyPrefix;
  }

  /** The runs of the namespace by UID, each with the revision at which it was compacted, or `''`. */
  async list(): Promise<ReadonlyMap<string, string>> {
    const { client } = this.#options;
    const runs = new Map(Object.entries(await client.hgetall(this.#index)));
    if (runs.size > 0) await client.expire(this.#index, endedRunTtlSeconds);
    return runs;
  }

  /** The entries that `list` has for these runs. */
  async lookUp(uids: readonly string[]): Promise<ReadonlyMap<string, string>> {
    const runs = new Map<string, string>();
    for (const batch of chunksOf(uids, batchSize)) {
      const revisions = await this.#options.client.hmget(this.#index, ...batch);
      for (const [at, uid] of batch.entries()) {
        const revision = revisions[at];
        if (typeof revision === 'string') runs.set(uid, revision);
      }
    }
    return runs;
  }

  /** The remaining TTL of each run's state: 0 if there is no state, `Infinity` if it has no expiry. */
  stateTtlsMs(uids: readonly string[]): Promise<readonly number[]> {
    return this.#ttlsMs(uids.map((uid) => this.#keys.head(uid)));
  }

  /** Deletes duplicates, so that only one copy of each result remains. */
  async compact(uid: string, { rev, hasSucceeded, ignoredIds = [] }: EndedRunStatus): Promise<void> {
    const run = await readSlots({ ...this.#options, uid });
    if (run?.head.rev === rev) {
      if (!(await this.#deleteResults(run, duplicatesAtEnd(run)))) return;
      if (hasSucceeded && hasNoFailure(run)) return this.#dropCopies(run, ignoredIds);
      if (!(await this.#replaceCopies(run))) return;
    }
    await this.#runIfUnchanged(scripts.finishCompaction, uid, run, [rev, '', '']);
  }

  /**
   * Deletes the state of a run, and leaves the results that a client can read. `clientResultId` is where the client of
   * a canvas expects the outcome. Until a final result is stored there, the run's own outcome is no duplicate and
   * stays.
   */
  async delete(uid: string, clientResultId?: string): Promise<void> {
    const { client, prefix } = this.#options;
    const run = await readSlots({ ...this.#options, uid });
    if ((await client.hget(this.#keys.registry(shardOf(run48Of(uid))), run?.run48 ?? run48Of(uid))) === uid) return;
    await releaseReferences({ client, keys: this.#keys, uid }, 'Discard');
    let resultsMs = Infinity;
    if (run !== undefined) {
      const { ids, readable, duplicates } = resultsAtDeletion(run, await this.#hasFinalResult(clientResultId));
      // A run that was interrupted has no outcome that says how long its client's results refer to large values.
      const hasValues = (await client.sismember(prefix + valueRunsKey, uid)) === 1;
      const ttlsMs = await this.#ttlsMs((hasValues ? ids : readable).map((id) => this.#resultPrefix + id));
      resultsMs = ttlsMs.reduce((longest, each) => Math.max(longest, each), 0);
      if (!(await this.#deleteResults(run, [...ids.flatMap((id) => latestAttemptEventIdOf(id) ?? []), ...duplicates])))
        return;
    }
    await this.#runIfUnchanged(scripts.deleteRun, uid, run, [resultsMs === Infinity ? '' : resultsMs]);
  }

  async #hasFinalResult(id: string | undefined): Promise<boolean> {
    if (id === undefined) return true;
    const head = await this.#options.client.getrange(this.#resultPrefix + id, 0, 63);
    const whole = isCompressedResult(head) ? await this.#options.client.getBuffer(this.#resultPrefix + id) : null;
    return head !== '' && mayHaveEnded(whole === null ? head : decodeResultBytes(whole));
  }

  async #dropCopies(run: EndedRun, ignoredIds: readonly string[]): Promise<void> {
    if (!(await this.#deleteResults(run, ignoredIds))) return;
    const tombstone = hasOnlyFirstAttempts(run) ? this.#keys.record(run.run48) : '';
    await this.#runIfUnchanged(scripts.finishCompaction, run.head.uid, run, [run.head.rev, '1', tombstone]);
  }

  async #replaceCopies(run: EndedRun): Promise<boolean> {
    const results = succeededResults(run);
    for (let from = 0; from < results.length;) {
      const pairs = results.slice(from, from + batchSize).flatMap(({ field, id }) => [field, this.#resultPrefix + id]);
      const handled = await this.#runIfUnchanged(scripts.replaceCopies, run.head.uid, run, pairs);
      if (handled === null) return false;
      from += handled;
    }
    return true;
  }

  async #deleteResults(run: EndedRun, ids: readonly string[]): Promise<boolean> {
    const resultKeys = ids.map((id) => this.#resultPrefix + id);
    for (const keys of chunksOf(resultKeys, batchSize))
      if ((await this.#runIfUnchanged(scripts.deleteResults, run.head.uid, run, keys)) === null) return false;
    return true;
  }

  async #ttlsMs(keys: readonly string[]): Promise<readonly number[]> {
    const found: number[] = [];
    for (const batch of chunksOf(keys, batchSize))
      found.push(...((await scripts.timesToLive.run(this.#options.client, batch, [])) as number[]));
    return found.map((ms) => (ms === -1 ? Infinity : Math.max(ms, 0)));
  }

  /** Resolves to null if the run is live again or has changed (`ended-run.lua`). */
  #runIfUnchanged(
    script: RedisScript,
    uid: string,
    run: EndedRun | undefined,
    args: readonly ScriptArgument[],
  ): Promise<number | null> {
    const { client, prefix } = this.#options;
    const keys = this.#keys;
    const run48 = run?.run48 ?? run48Of(uid);
    const ofRun = [keys.head(uid), keys.slots(uid), keys.kept(uid), keys.outbox(uid), keys.references(uid)];
    const others = [prefix + joinCountsKey(uid), keys.registry(shardOf(run48)), keys.ended(run48), this.#index];
    const reply = script.run(client, [...ofRun, ...others], [uid, run48, run?.head.rev ?? '', ...args]);
    return reply as Promise<number | null>;
  }
}
