// Runs Lua scripts in Redis: with EVAL for the first call on each connection, and with EVALSHA afterwards.
import { createHash } from 'node:crypto';
import type { Redis } from 'ioredis';

export type ScriptArgument = string | number | Buffer;

/** A Lua script that is sent once on each connection and then called by its digest. */
export interface RedisScript {
  run(client: Redis, keys: readonly string[], args: readonly ScriptArgument[]): Promise<unknown>;
  /** Like `run`, but each string of the reply is a Buffer. */
  runForBytes(client: Redis, keys: readonly string[], args: readonly ScriptArgument[]): Promise<unknown>;
}

/**
 * Defines a script. The first call on a connection sends the source, because the server may be new after a restart or
 * failover. Waiting for NOSCRIPT instead would let later commands overtake the retry. That still happens after SCRIPT
 * FLUSH, and to a call that is queued while the client connects to a new server.
 */
export function redisScript(source: string): RedisScript {
  const digest = createHash('sha1').update(source).digest('hex');
  const sentOn = new WeakSet<object>();
  const runBy =
    (method: 'call' | 'callBuffer'): RedisScript['run'] =>
    async (client, keys, args) => {
      // The arguments stay in an array, because a function call cannot take 200,000 of them.
      const send = (command: string, script: string) =>
        client[method](command, [script, keys.length, ...keys, ...args]);
      // A client that has never connected has no stream.
      const connection = (client.stream as object | undefined) ?? client;
      if (!sentOn.has(connection)) {
        sentOn.add(connection);
        return send('eval', source);
      }
      try {
        return await send('evalsha', digest);
      } catch (error) {
        if (!(error instanceof Error) || !error.message.startsWith('NOSCRIPT')) throw error;
        return send('eval', source);
      }
    };
  return { run: runBy('call'), runForBytes: runBy('callBuffer') };
}
