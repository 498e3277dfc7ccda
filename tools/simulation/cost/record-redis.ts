import type { Redis } from 'ioredis';
import { writeEventsLua } from '#io/brokers/lua-scripts.ts';
import { Actor } from '../kernel/actor.ts';
import type { Link, Server } from '../kernel/link.ts';

type Words = readonly string[];

const seal = '[]';
const commands = ['lindex', 'lrange', 'exists', 'hget', 'hmget', 'hkeys', 'smembers', 'zcard', 'zrange'] as const;

/**
 * A Redis with the commands and scripts that the record of attempts and its fold use. Nothing expires or overflows in it,
 * and it has no rings. `test/conformance/record-redis.test.ts` compares its answers with those of a real one.
 */
export class RecordRedis implements Server {
  readonly actor = new Actor('redis');
  readonly incarnation = 0;
  isUp = true;
  isFull = false;
  /** Told of each field that a turn of the fold writes. */
  onField: (key: string, field: string) => void = () => undefined;
  readonly #lists = new Map<string, string[]>();
  /** Sets and sorted sets are here too, with the scores as values. */
  readonly #hashes = new Map<string, Map<string, string>>();

  readonly refusalOf = (what: string): string | undefined =>
    this.isFull && what === 'eval' ? 'OOM command not allowed' : undefined;

  /** A client whose calls go over the link. Without one they are answered at once. */
  client(link?: Pick<Link, 'call'>): Redis {
    const call = (command: string, given: readonly unknown[]): Promise<unknown> => {
      const perform = (): unknown => this.perform(command, given.map(String));
      return link?.call(command, perform) ?? Promise.resolve(perform());
    };
    const methods = commands.map((name) => [name, (...given: unknown[]) => call(name, given)] as const);
    return {
      ...Object.fromEntries(methods),
      call,
      // Each call seems to be the first on its connection, so it has the source of its script.
      get stream() {
        return {};
      },
    } as unknown as Redis;
  }

  perform(command: string, [key = '', ...words]: Words): unknown {
    if (command === 'eval') return this.#eval(key, words);
    const [hash, list, first] = [this.#hash(key), this.#list(key), words[0] ?? ''];
    const part = <T>(all: readonly T[]): T[] => all.slice(Number(first), Number(words[1]) + 1 || undefined);
    const sorted = (): [string, string][] =>
      [...hash].sort(
        ([one, score], [other, otherScore]) => Number(score) - Number(otherScore) || (one < other ? -1 : 1),
      );
    const answers: Record<(typeof commands)[number], () => unknown> = {
      lindex: () => list.at(Number(first)) ?? null,
      lrange: () => part(list),
      exists: () => Number(hash.size + list.length > 0),
      hget: () => hash.get(first) ?? null,
      hmget: () => words.map((field) => hash.get(field) ?? null),
      hkeys: () => [...hash.keys()],
      smembers: () => [...hash.keys()],
      zcard: () => hash.size,
      zrange: () => part(sorted()).flatMap((pair) => pair.slice(0, words.includes('WITHSCORES') ? 2 : 1)),
    };
    return answers[command as keyof typeof answers]();
  }

  #eval(source: string, [count, ...words]: Words): unknown {
    const [keys, args] = [words.slice(0, Number(count)), words.slice(Number(count))];
    // Nobody in a world looks at the charts.
    if (keys[0]?.startsWith('arp:trend:') === true) return 1;
    if (source !== writeEventsLua) return keys.length === 4 ? this.#take(keys, args) : this.#finish(keys, args);
    if (args[0] !== '') this.#list(keys[0]!).unshift(args[0]!);
    return null;
  }

  #take([recordKey, , takenKey, readerKey]: Words, [token]: Words): unknown {
    const [record, taken, reader] = [this.#list(recordKey!), this.#list(takenKey!), this.#hash(readerKey!)];
    if (!reader.has('token')) {
      const batches = record.splice(0, Infinity, seal).reverse();
      taken.push(...batches.filter((batch) => batch !== seal));
      reader.set('token', token!);
      reader.set('sealed', batches.includes(seal) ? '1' : '0').set('left', '0');
    }
    return [['token', 'sealed', 'left', 'progress'].map((field) => reader.get(field) ?? null), [...taken]];
  }

  #finish([takenKey, readerKey]: Words, [token, progress, ...words]: Words): number {
    const reader = this.#hash(readerKey!);
    if (reader.get('token') !== token) return 0;
    reader.set('progress', progress!).delete('token');
    this.#lists.delete(takenKey!);
    while (words.length > 0) this.#write(words.splice(0, Number(words.shift())));
    return 1;
  }

  #write([command = '', key = '', ...words]: Words): void {
    const hash = this.#hash(key);
    if (command === 'HDEL' || command === 'ZREM') for (const field of words) hash.delete(field);
    if (command === 'SADD') for (const field of words) hash.set(field, '');
    if (command === 'HSET') this.#set(key, words);
    if (command === 'ZADD') this.#set(key, words.toReversed());
  }

  #set(key: string, [...words]: Words): void {
    while (words.length > 0) {
      const [field = '', value = ''] = words.splice(0, 2);
      this.#hash(key).set(field, value);
      this.onField(key, field);
    }
  }

  #hash(key: string): Map<string, string> {
    return this.#hashes.get(key) ?? this.#hashes.set(key, new Map()).get(key)!;
  }

  #list(key: string): string[] {
    return this.#lists.get(key) ?? this.#lists.set(key, []).get(key)!;
  }
}
