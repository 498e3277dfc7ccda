// Stores the logs of task attempts in Redis, so that users can read them after the pod is gone. Workers write them, and
// the data API reads them by task id. `write-logs.lua` enforces the limits of size and age.
import type { Redis } from 'ioredis';
import { decodeStoredLog, type StoredLog } from '#core/tasks/logs/stored-log.ts';
import type { IdRange } from '#core/tasks/logs/id-ranges.ts';
import { trimLogsLua, writeLogsLua } from '../brokers/lua-scripts.ts';
import { withBrokerErrors } from '../brokers/redis/broker-errors.ts';
import { isNotPermitted } from '../redis/not-permitted.ts';
import { redisScript } from '../redis/redis-script.ts';

/** Keys under the result prefix, in the order in which `write-logs.lua` expects them. */
export const logKeys = ['texts', 'index', 'sizes', 'ages'].map((part) => `arp:logs:{namespace}:${part}`);

const writeLogs = redisScript(writeLogsLua);
const trimLogs = redisScript(trimLogsLua);

/** The stored logs of one namespace, in the results Redis. Its methods throw `BrokerUnavailable`. */
export class TaskLogStore {
  readonly #client: Redis;
  readonly #keys: readonly string[];

  /** `prefix` is the connection's `resultKeyPrefix`. */
  constructor(client: Redis, prefix: string, namespace: string) {
    this.#client = client;
    this.#keys = logKeys.map((key) => prefix + key.replace('{namespace}', namespace));
  }

  /**
   * Stores logs. One without text deletes what was saved while its attempt ran. Resolves to false if Redis is too full
   * for logs.
   */
  async write(logs: readonly StoredLog[]): Promise<boolean> {
    const args = logs.flatMap((log) => [log.id, log.task, log.beganAtMs, log.state, log.text && JSON.stringify(log)]);
    return (
      (await withBrokerErrors(writeLogs.run(this.#client, this.#keys, [...(await this.#readMemory()), ...args]))) === 1
    );
  }

  async deleteOlderThan(ageMs: number): Promise<void> {
    while ((await withBrokerErrors(trimLogs.run(this.#client, this.#keys, [ageMs]))) !== 0);
  }

  /** Reads `maxmemory` and `used_memory`. Each is empty if the server does not reveal it to this account. */
  async #readMemory(): Promise<readonly string[]> {
    const reading = this.#client.info('memory').catch((error: unknown) => {
      // A transient error, such as BUSY, must not count as an unknown limit: the script would then delete logs that
      // fit.
      if (isNotPermitted(error) || /unknown command/i.test((error as Error).message)) return '';
      throw error;
    });
    const info = await withBrokerErrors(reading);
    return [/^maxmemory:(\d+)/m, /^used_memory:(\d+)/m].map((field) => field.exec(info)?.[1] ?? '');
  }

  /** Returns up to `limit` of the latest logs of the tasks with these ids, or of all tasks. */
  async read(ranges: readonly IdRange[] | undefined, limit: number): Promise<readonly StoredLog[]> {
    const [texts = '', , , ages = ''] = this.#keys;
    const entries = await (ranges
      ? this.#entriesIn(ranges, limit)
      : withBrokerErrors(this.#client.zrevrange(ages, 0, limit - 1)));
    if (entries.length === 0) return [];
    return (await withBrokerErrors(this.#client.hmget(texts, ...entries))).flatMap(
      (text) => decodeStoredLog(text) ?? [],
    );
  }

  async #entriesIn(ranges: readonly IdRange[], limit: number): Promise<readonly string[]> {
    const [, index = ''] = this.#keys;
    const plain = (id: string): string => id.replaceAll('\n', ' ');
    const found = await Promise.all(
      ranges.map(([first, last]) =>
        withBrokerErrors(
          this.#client.zrevrangebylex(index, `(i${plain(last)}\v`, `[i${plain(first)}\n`, 'LIMIT', 0, limit),
        ),
      ),
    );
    return [...new Set(found.flat())]
      .map((member) => member.slice(1).split('\n'))
      .sort(([, one], [, other]) => Number(other) - Number(one))
      .slice(0, limit)
      .map((parts) => parts.toReversed().join('\n'));
  }
}
