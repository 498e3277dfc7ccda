// Writes that go on while Redis is full. `bounded-writes.lua` and `reserve.lua` say which kind of write may use which way.
import type { Redis } from 'ioredis';
import { boundedWritesLua, reserveLua, runCommandsLua } from '../brokers/lua-scripts.ts';
import { redisScript, type ScriptArgument } from './redis-script.ts';

export type RedisCommand = readonly [name: string, key: string, ...args: ScriptArgument[]];

/** The share of the reserve that new runs may use. The rest is for finishing them. */
export const ADMISSION_SHARE = 0.5;

const runCommands = redisScript(runCommandsLua);

/** Whether Redis has refused a write for lack of memory. Also true for an error that quotes such a refusal. */
export function isRedisFull(error: unknown): boolean {
  return error instanceof Error && error.message.includes('OOM command not allowed');
}

/** Lets a script with bounded writes run in a full Redis. `key` is a Lua expression for a key that the account may use. */
export function withBoundedWrites(source: string, key = 'KEYS[1]'): string {
  return `${boundedWritesLua}allowBoundedWrites(${key})\n${source}`;
}

/** Lets a script run in a full Redis until `share` of the reserve is used. */
export function withReserve(source: string, key = 'KEYS[1]', share = 1): string {
  return `${reserveLua}useReserve(${key}, ${share})\n${source}`;
}

/** Runs commands in one step, however full Redis is. Resolves to their replies. */
export function writeBounded(client: Redis, commands: readonly RedisCommand[], key?: string): Promise<unknown[]> {
  return run('Bounded', client, commands, key);
}

/** Runs commands in one step, unless Redis is full and has used its reserve. */
export function writeWithReserve(client: Redis, commands: readonly RedisCommand[]): Promise<unknown[]> {
  return run('Reserve', client, commands);
}

function run(mode: string, client: Redis, commands: readonly RedisCommand[], key = commands[0]?.[1] ?? '') {
  const words = commands.flatMap((command) => [command.length, ...command]);
  return runCommands.run(client, [], [mode, key, ...words]) as Promise<unknown[]>;
}
