// Reads the connection Secret that is mounted in the worker's pod. Clients read it again after a rejected login, so
// rotated credentials need no restart.
import { existsSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import type { AmqpAddress } from '#core/connection/amqp-address.ts';
import { connectionKeys, parseConnection, type Connection } from '#core/connection/connection.ts';
import { isSameServer, type RedisAddress } from '#core/connection/redis-address.ts';
import type { ReloadCredentials } from '#io/credential-rotation.ts';

/** The keys of the Secret that is mounted at `folder`. */
export function readConnectionFiles(folder: string): Record<string, string> {
  const known = Object.keys(connectionKeys).map((key) => [key, join(folder, key)] as const);
  const existing = known.filter(([, path]) => existsSync(path) && statSync(path).isFile());
  return Object.fromEntries(existing.map(([key, path]) => [key, readFileSync(path, 'utf8')]));
}

/**
 * Returns a function that reloads the credentials for a Redis. It ignores a change of server: the worker stays where
 * its messages are.
 */
export function redisCredentialReloader(
  folder: string | undefined,
  side: 'broker' | 'results',
  initial: RedisAddress,
): ReloadCredentials<RedisAddress> {
  return () => {
    const current = tryReadConnection(folder);
    if (current === undefined || !isSameServer(current[side], initial)) return undefined;
    return { address: { ...current[side], db: initial.db }, ca: current.ca };
  };
}

/** Like `redisCredentialReloader`, for RabbitMQ. */
export function amqpCredentialReloader(
  folder: string | undefined,
  initial: AmqpAddress | undefined,
): ReloadCredentials<AmqpAddress> {
  return () => {
    const { amqp, ca } = tryReadConnection(folder) ?? {};
    if (amqp === undefined || (['host', 'port', 'tls', 'vhost'] as const).some((key) => amqp[key] !== initial?.[key]))
      return undefined;
    return { address: amqp, ca };
  };
}

function tryReadConnection(folder: string | undefined): Connection | undefined {
  if (folder === undefined) return undefined;
  try {
    const parsed = parseConnection(readConnectionFiles(folder));
    return parsed.ok ? parsed.value : undefined;
  } catch {
    // The kubelet is replacing the files. The next attempt to connect reads them again.
    return undefined;
  }
}
