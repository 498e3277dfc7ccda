// The Redis side of keeping the final results of Workflows. A result stays under its key in Celery's result backend,
// where every client finds it, and only its expiry changes.
import { chunksOf } from '#core/base/chunks.ts';
import { limits } from '#core/base/limits.ts';
import { run48Of } from '#core/base/task-id.ts';
import { resultKeyPrefixesOf } from '#core/celery/results/result-key.ts';
import { resultKeyPrefix } from '#core/celery/results/result-meta.ts';
import type { ResultSize } from '#core/runs/workflow/retention/final-results.ts';
import { keepFinalResultLua, measureResultsLua } from '../../../brokers/lua-scripts.ts';
import { redisScript } from '../../../redis/redis-script.ts';
import { RunKeys } from '../../run-keys.ts';
import type { RetentionOptions } from './run-retention.ts';

const batchSize = 100;
const scripts = { measure: redisScript(measureResultsLua), keep: redisScript(keepFinalResultLua) };

export interface ResultOfRun {
  readonly uid: string;
  /** The task id under which it is stored. */
  readonly id: string;
}

export class FinalResultStore {
  readonly #options: RetentionOptions;
  readonly #keys: RunKeys;
  readonly #index: string;
  readonly #resultPrefix: string;

  constructor(options: RetentionOptions) {
    this.#options = options;
    this.#keys = new RunKeys(options.prefix);
    this.#index = this.#keys.finalResults(options.owner);
    this.#resultPrefix = resultKeyPrefixesOf(options.prefix)[0] + resultKeyPrefix;
  }

  async listKept(): Promise<readonly ResultOfRun[]> {
    const fields = await this.#options.client.hkeys(this.#index);
    return fields.map((field) => ({ uid: field.split(' ', 1).join(), id: field.slice(field.indexOf(' ') + 1) }));
  }

  /**
   * A missing result has 0 bytes. Short results are searched for references even without a value store, because another
   * connection to the same Redis may have one, and both must keep the same results.
   */
  async measure(ids: readonly string[], hasValueStore: boolean): Promise<readonly ResultSize[]> {
    const searchedBytes = hasValueStore ? Number.MAX_SAFE_INTEGER : limits.shownResultBytes;
    const sizes: ResultSize[] = [];
    for (const batch of chunksOf(ids, batchSize)) {
      const keys = batch.map((id) => this.#resultPrefix + id);
      const reply = await scripts.measure.run(this.#options.client, keys, [String(searchedBytes)]);
      for (const [bytes, valueBytes] of reply as [number, number][]) sizes.push({ bytes, valueBytes });
    }
    return sizes;
  }

  /** Keeps these results and their large values for `ORPHANED_SECONDS` from now. */
  keep(results: readonly (ResultOfRun & ResultSize)[]): Promise<void> {
    return this.#apply(results, ({ valueBytes }) => (valueBytes > 0 ? 'KeepWithValues' : 'Keep'));
  }

  /** Restores the original expiry of these results. Those that are past it are deleted. */
  release(results: readonly ResultOfRun[]): Promise<void> {
    return this.#apply(results, () => 'Release');
  }

  async #apply<T extends ResultOfRun>(results: readonly T[], actionOf: (result: T) => string): Promise<void> {
    const run = (result: T): Promise<unknown> => {
      const { uid, id } = result;
      const keys = [this.#index, this.#resultPrefix + id, this.#keys.ended(run48Of(uid)), this.#keys.head(uid)];
      return scripts.keep.run(this.#options.client, keys, [`${uid} ${id}`, uid, actionOf(result)]);
    };
    for (const batch of chunksOf(results, batchSize)) await Promise.all(batch.map(run));
  }
}
