// Protects against server-side request forgery (SSRF): a host name from a user's connection Secret must not resolve to
// a special address, such as one of this machine. The check is part of the socket's DNS lookup.
import { lookup as resolve, type LookupAddress, type LookupOptions } from 'node:dns';
import { connect, isIP, type LookupFunction } from 'node:net';
import { connect as connectTls, type ConnectionOptions } from 'node:tls';
import { AbstractConnector, type RedisOptions } from 'ioredis';
import { isSpecialAddress } from '#core/connection/special-address.ts';

/** A host name resolves to an address to which its author may not direct this program. */
export class AddressNotAllowed extends Error {
  override readonly name = 'AddressNotAllowed';
  readonly code = 'EADDRNOTALLOWED';
}

export interface AddressGuard {
  /** Resolves host names. Default: the system's resolver. */
  readonly resolve?: (
    name: string,
    options: LookupOptions & { readonly all: true },
    done: (error: NodeJS.ErrnoException | null, addresses: LookupAddress[]) => void,
  ) => void;
  /** Whether an address is refused. Default: `isSpecialAddress`. */
  readonly isRefused?: (address: string) => boolean;
}

/**
 * Returns a DNS lookup for sockets that filters out refused addresses. The socket connects to exactly the addresses
 * that were checked, which defeats DNS rebinding.
 */
export function guardedLookup({
  resolve: find = resolve,
  isRefused = isSpecialAddress,
}: AddressGuard = {}): LookupFunction {
  return (name, options, done) => {
    find(name, { ...options, all: true }, (error, addresses) => {
      const allowed = error === null ? addresses.filter(({ address }) => !isRefused(address)) : [];
      const [first] = allowed;
      if (error !== null) done(error, []);
      else if (first === undefined) done(refusal(name, addresses), []);
      else if (options.all === true) done(null, allowed);
      else done(null, first.address, first.family);
    });
  };
}

function refusal(name: string, addresses: readonly LookupAddress[]): AddressNotAllowed {
  const found = addresses.map(({ address }) => address).join(', ');
  return new AddressNotAllowed(`${name} resolves to ${found === '' ? 'no address' : found}`);
}

/** Returns an ioredis connector that refuses to connect to special addresses. */
export function guardedConnector(guard: AddressGuard = {}): NonNullable<RedisOptions['Connector']> {
  const { isRefused = isSpecialAddress } = guard;
  const lookup = guardedLookup(guard);
  return class GuardedConnector extends AbstractConnector {
    readonly #options: RedisOptions;

    constructor(options: unknown) {
      const redisOptions = options as RedisOptions & { readonly disconnectTimeout: number };
      super(redisOptions.disconnectTimeout);
      this.#options = redisOptions;
    }

    override connect(): Promise<AbstractConnector['stream']> {
      this.connecting = true;
      const { host = '', port = 6379 } = this.#options;
      const { tls } = this.#options as { readonly tls?: ConnectionOptions };
      if (isIP(host) !== 0 && isRefused(host)) return Promise.reject(refusal(host, [{ address: host, family: 0 }]));
      const target = { host, port, lookup };
      this.stream = tls === undefined ? connect(target) : connectTls({ ...target, ...tls });
      this.stream.once('error', (error: Error) => {
        this.firstError = error;
      });
      return Promise.resolve(this.stream);
    }
  };
}
