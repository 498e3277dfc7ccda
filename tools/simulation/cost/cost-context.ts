import type { Actor } from '../kernel/actor.ts';
import type { SeededRandom } from '../kernel/seeded-random.ts';
import type { Faults } from '../kernel/faults.ts';
import { Link } from '../kernel/link.ts';
import type { Timeline } from '../kernel/timeline.ts';
import type { FakeApiServer } from '../servers/fake-api-server.ts';
import type { FakeAttemptRedis } from './fake-attempt-redis.ts';

/**
 * What the simulated pods and operators share in a world that tests cost accounting: virtual time, fault injection,
 * random numbers and the fake servers.
 */
export interface CostContext {
  readonly timeline: Timeline;
  readonly faults: Faults;
  readonly chance: SeededRandom;
  readonly api: FakeApiServer;
  readonly redis: FakeAttemptRedis;
}

export const connectionName = 'arpeggio';
export const latencyMs = 4;

/** Opens a connection to the fake Redis that is subject to faults. `witness` is called before and after each call. */
export function linkToRedis(context: CostContext, client: Actor, witness?: () => void): Link {
  const { timeline, faults, chance, redis } = context;
  const failure = (why: string): Error => new LinkFailure(why);
  return new Link({
    timeline,
    faults,
    client,
    server: redis,
    chance: chance.split(client.name),
    latencyMs,
    failure,
    witness,
  });
}

export class LinkFailure extends Error {
  override readonly name = 'LinkFailure';
}
