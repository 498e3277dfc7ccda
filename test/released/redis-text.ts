import { Redis } from 'ioredis';

/** A Redis command as a list of words. Each character stands for one byte. */
export type RedisCommand = readonly string[];

const bytes = (text: string): Buffer => Buffer.from(text, 'latin1');
const text = (value: unknown): string => (value as Buffer).toString('latin1');

/**
 * Keys that expire sooner, such as leases of workers, are not recorded: an operator that starts later would not find
 * them.
 */
export const shortLifeSeconds = 60;

/** The commands that restore these databases, key by key, in any Redis. */
export async function readRedis(url: string, databases: readonly number[]): Promise<readonly RedisCommand[]> {
  const client = new Redis(url);
  const commands: RedisCommand[] = [];
  for (const db of databases) commands.push(...(await readDatabase(client, db)));
  client.disconnect();
  return commands;
}

async function readDatabase(client: Redis, db: number): Promise<readonly RedisCommand[]> {
  const commands: RedisCommand[] = [['SELECT', String(db)]];
  await client.select(db);
  const keys = (await client.keys('*')).toSorted();
  // There is a fence for each of the 256 shards, and all look alike, so one command writes them.
  const fences = keys.filter((key) => key.includes('arp:fence:'));
  const values = await Promise.all(fences.map(async (key) => [key, (await client.get(key)) ?? '']));
  if (fences.length > 0) commands.push(['MSET', ...values.flat()]);
  for (const key of keys.filter((each) => !fences.includes(each))) {
    const seconds = await client.ttl(key);
    // TTL answers -1 for a key without expiry, and -2 for one that has expired since it was listed.
    if (seconds !== -1 && seconds < shortLifeSeconds) continue;
    commands.push(await readKey(client, key));
    if (seconds >= 0) commands.push(['EXPIRE', key, String(seconds)]);
  }
  return commands;
}

async function readKey(client: Redis, key: string): Promise<RedisCommand> {
  const read = (command: string, ...args: string[]): Promise<unknown> => client.callBuffer(command, key, ...args);
  const list = async (...command: [string, ...string[]]): Promise<string[]> =>
    ((await read(...command)) as unknown[]).flat().map(text);
  const type = await client.type(key);
  switch (type) {
    case 'string':
      return ['SET', key, text(await read('GET'))];
    case 'list':
      return ['RPUSH', key, ...(await list('LRANGE', '0', '-1'))];
    case 'set':
      return ['SADD', key, ...(await list('SMEMBERS')).toSorted()];
    case 'hash':
      return ['HSET', key, ...(await list('HGETALL'))];
    case 'zset': {
      const members = await list('ZRANGE', '0', '-1', 'WITHSCORES');
      return ['ZADD', key, ...members.map((_, index) => members[index % 2 === 0 ? index + 1 : index - 1] ?? '')];
    }
    default:
      throw new Error(`${key} is of the type ${type}, which no command here writes`);
  }
}

/** Writes everything in one transaction, so that clients never see a part of it. */
export async function writeRedis(client: Redis, commands: readonly RedisCommand[]): Promise<void> {
  const transaction = client.multi();
  for (const [command = '', ...args] of commands) transaction.call(command, ...args.map(bytes));
  for (const [error] of (await transaction.exec()) ?? []) if (error !== null) throw error;
}
