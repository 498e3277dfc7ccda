// Translates the errors of a Redis connection or command into a reason code and a message that tells the user what to
// fix.
import { serverText, type RedisAddress } from '#core/connection/redis-address.ts';
import { connectFailures, firstErrorText, type FailureRow, type ServerFailure } from '../server-failure.ts';
import { notPermitted } from './not-permitted.ts';

export type RedisFailure = ServerFailure;

/** A server replied, but cannot be used. */
export class UnsupportedServerError extends Error {
  override readonly name: string = 'UnsupportedServerError';
  readonly reason: RedisFailure['reason'] = 'UnsupportedServer';
}

/** The server is a replica. It may be promoted and then accept writes. */
export class ReplicaError extends UnsupportedServerError {
  override readonly name = 'ReplicaError';
  override readonly reason = 'WritesRefused';
}

/** The Sentinels name no usable master. The message is for users, and includes advice. */
export class NoMaster extends Error {
  override readonly name = 'NoMaster';
  readonly reason: RedisFailure['reason'];

  constructor(reason: RedisFailure['reason'], message: string) {
    super(message);
    this.reason = reason;
  }
}

/** A server of a connection, or one of its Sentinels. */
export type DescribedAddress = RedisAddress & { readonly isSentinel?: true };

export const clusterText =
  "runs as a Redis Cluster, which cannot keep Celery's keys together: use a server without cluster mode";

export const replicaText = 'is a replica, which takes no writes: name its master';

/** The first rule that matches the error's code and message gives the text for users. */
const rows: readonly FailureRow<DescribedAddress>[] = [
  {
    fits: /WRONGPASS|NOAUTH|invalid (username-)?password|AUTH .*called without any password/,
    reason: 'AuthenticationFailed',
    says: (address) =>
      `${at(address)} refuses the user name or the password: correct ${address.isSentinel ? 'sentinelUsername and sentinelPassword' : 'them'} in the connection Secret`,
  },
  {
    fits: notPermitted,
    reason: 'NotPermitted',
    says: (address, said) => `${at(address)} does not let this account do what is needed: ${said}`,
  },
  ...connectFailures(at),
  {
    fits: /EPROTO|wrong version number|ERR_SSL/,
    reason: 'Unreachable',
    says: (address) => `${at(address)} does not speak TLS: ${withoutTls(address)}, or correct the port`,
  },
  {
    fits: /ETIMEDOUT|timed out|EHOSTUNREACH|ENETUNREACH/,
    reason: 'Unreachable',
    says: (address) =>
      `${at(address)} does not answer${address.tls ? `, or does not speak TLS (then ${withoutTls(address)})` : ''}: check host and port, and the network policies between`,
  },
  {
    fits: /ECONNRESET|EPIPE|Connection is closed/,
    reason: 'Unreachable',
    says: (address) =>
      `${at(address)} closes the connection instead of answering: ${address.tls ? '' : `where it speaks TLS, ${withTls(address)}; `}where it is a proxy that does not know all commands (Twemproxy, say), name the Redis behind it`,
  },
  {
    fits: /\bCROSSSLOT\b|non local key|same (hash )?slot/i,
    reason: 'UnsupportedServer',
    says: (address, said) =>
      `${at(address)} spreads its keys over shards, which cannot keep Celery's keys together: use a server without cluster mode, or a database without clustering (it says: ${said})`,
  },
  {
    fits: /undeclared key/i,
    reason: 'UnsupportedServer',
    says: (address) =>
      `${at(address)} forbids scripts to use keys that they have not declared: start Dragonfly with --default_lua_flags=allow-undeclared-keys, or use Redis or Valkey`,
  },
  {
    fits: /\b(MOVED|CLUSTERDOWN)\b|in cluster mode/,
    reason: 'UnsupportedServer',
    says: (address) => `${at(address)} ${clusterText}`,
  },
  {
    fits: /un(known|supported) command|invalid request/i,
    reason: 'UnsupportedServer',
    says: (address, said) =>
      `${at(address)} does not know a command that is needed (it says: ${said}): where it is a proxy, name the Redis behind it`,
  },
  {
    fits: /DB index is out of range|Only 0th database/,
    reason: 'UnsupportedServer',
    says: (address) =>
      `${at(address)} has no database ${String(address.db)}: choose a lower number, or raise databases there`,
  },
  {
    fits: /Unknown RESP type|Protocol error/,
    reason: 'UnsupportedServer',
    says: (address) => `${at(address)} does not speak the Redis protocol: is another program listening there?`,
  },
  {
    fits: /READONLY/,
    reason: 'WritesRefused',
    says: (address) => `${at(address)} ${replicaText}`,
  },
  {
    fits: /\bOOM\b/,
    reason: 'WritesRefused',
    says: (address, said) =>
      `${at(address)} is full and takes no writes: raise its maxmemory, or delete what nobody needs there (it says: ${said})`,
  },
  {
    fits: /MISCONF/,
    reason: 'WritesRefused',
    says: (address, said) =>
      `${at(address)} takes no writes, for it cannot save its data: is its disk full? (it says: ${said})`,
  },
  {
    fits: /NOREPLICAS/,
    reason: 'WritesRefused',
    says: (address, said) =>
      `${at(address)} takes no writes while too few replicas follow it, as its min-replicas-to-write asks for (it says: ${said})`,
  },
  { fits: /LOADING/, reason: 'Unreachable', says: (address) => `${at(address)} is still loading its data` },
];

/** Classifies the error of a failed connection or command. */
export function describeRedisFailure(address: DescribedAddress, error: unknown): RedisFailure {
  const said = firstErrorText(error);
  if (error instanceof NoMaster) return { reason: error.reason, message: said };
  if (error instanceof UnsupportedServerError) return { reason: error.reason, message: `${at(address)} ${said}` };
  const code = (error as { code?: unknown } | undefined)?.code;
  const text = `${typeof code === 'string' ? code : ''} ${said}`;
  const row = rows.find(({ fits }) => fits.test(text));
  if (row !== undefined) return { reason: row.reason, message: row.says(address, said) };
  return { reason: 'Unreachable', message: `${at(address)} cannot be used: ${said}` };
}

function at(address: DescribedAddress): string {
  if (address.sentinels !== undefined) return `the Redis ${serverText(address)}`;
  return `the ${address.isSentinel ? 'Sentinel' : 'Redis'} at ${serverText(address)}`;
}

function withTls({ isSentinel, sentinels }: DescribedAddress): string {
  return isSentinel || sentinels !== undefined ? 'add the key sentinelTls' : 'write rediss://';
}

function withoutTls({ isSentinel, sentinels }: DescribedAddress): string {
  return isSentinel || sentinels !== undefined ? 'correct the key sentinelTls' : 'write redis://';
}
