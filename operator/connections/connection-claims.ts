// Keeps two namespaces from using the same Redis database and key prefix by accident. The first namespace to open a
// connection stores a claim in Redis. Others are refused, unless `sharedConnections` allows them or the claim was
// abandoned by a deleted namespace.
import type { Redis } from 'ioredis';
import { serverText, type RedisAddress } from '#core/connection/redis-address.ts';
import { abandonedBy, claimDatabase, claimKey, endClaim, reportClaim, type Claimant } from '#io/redis/claim.ts';
import type { ConnectionFailure } from './connection-state.ts';

/** Whether two namespaces may use one database and prefix together. */
export type MaySharePredicate = (one: string, other: string) => boolean;

/** Returns a predicate that is true if both namespaces are in one of the groups. */
export function mayShareIn(groups: readonly (readonly string[])[]): MaySharePredicate {
  return (one, other) => groups.some((group) => group.includes(one) && group.includes(other));
}

/** Whether the namespace with this name and UID no longer exists in this cluster. False if unknown. */
export type IsGonePredicate = (namespace: string, uid: string) => Promise<boolean>;

export interface ClaimRules {
  readonly mayShare: MaySharePredicate;
  readonly isGone: IsGonePredicate;
}

interface Place {
  readonly redis: Redis;
  readonly address: RedisAddress;
  readonly prefix: string;
}

/** Claims a database and prefix for a namespace. Returns a failure if they belong to another namespace. */
export async function claimPlace(
  namespace: string,
  place: Place,
  rules: ClaimRules,
): Promise<ConnectionFailure | undefined> {
  const { redis, address, prefix } = place;
  let holder = await claimDatabase(redis, prefix, namespace);
  if (holder === namespace || rules.mayShare(holder, namespace)) return undefined;
  const uid = await abandonedBy(place);
  if (uid !== undefined && (await rules.isGone(holder, uid))) {
    await endClaim(place, holder);
    holder = await claimDatabase(redis, prefix, namespace);
    if (holder === namespace) return undefined;
  }
  const where = `database ${String(address.db)} of ${serverText(address)}${prefix === '' ? '' : ` under the prefix ${prefix}`}`;
  const message = `namespace ${holder} already uses ${where}: choose another database or prefix, or let an administrator list both namespaces in sharedConnections; if ${holder} is gone for good, delete the key ${claimKey(prefix)} there`;
  return { reason: 'ConnectionTaken', message };
}

/** The databases and prefixes that an open connection has claimed. */
export class ConnectionClaims {
  readonly #places: readonly Pick<Place, 'redis' | 'prefix'>[];
  readonly #claimant: Claimant;

  constructor(places: readonly Pick<Place, 'redis' | 'prefix'>[], claimant: Claimant) {
    this.#places = places;
    this.#claimant = claimant;
  }

  /** Refreshes the claims. A claim that has not been refreshed for a day can be taken over. */
  async report(): Promise<void> {
    for (const place of this.#places) await reportClaim(place, this.#claimant);
  }

  /** Releases the claims, so that other namespaces can use the databases and prefixes. */
  async end(): Promise<void> {
    for (const place of this.#places) await endClaim(place, this.#claimant.namespace);
  }
}
