// The parts of a simulated world that its actors and checkers share: configuration, virtual time, fault injection, the
// oracle and the fake servers.
import type { ResultPubSub } from './actors/result-pub-sub.ts';
import type { SimulatedOperator } from './actors/simulated-operator.ts';
import type { Actor } from './kernel/actor.ts';
import type { SeededRandom } from './kernel/seeded-random.ts';
import type { Faults } from './kernel/faults.ts';
import type { Timeline } from './kernel/timeline.ts';
import type { Oracle } from './oracle/oracle.ts';
import type { FakeApiServer } from './servers/fake-api-server.ts';
import type { FakeRedis } from './servers/fake-redis.ts';
import type { FakeValues } from './servers/fake-values.ts';
import type { SwarmConfig } from './world-config/swarm-config.ts';

/** The Kubernetes namespace of all objects in a world. */
export const namespace = 'team';

export interface WorldContext {
  /** If `only` is set, only those faults are injected. */
  readonly options: { readonly seed: number; readonly only?: ReadonlySet<string> | undefined };
  readonly swarm: SwarmConfig;
  readonly chance: SeededRandom;
  readonly timeline: Timeline;
  readonly faults: Faults;
  readonly oracle: Oracle;
  readonly api: FakeApiServer;
  readonly apiServer: { readonly actor: Actor; isUp: boolean; incarnation: number };
  /** The Redis of the runs. */
  readonly home: FakeRedis;
  /** The Redis of the queues. Often the same as `home`. */
  readonly broker: FakeRedis;
  readonly values: FakeValues;
  readonly hints: ResultPubSub;
  readonly operators: SimulatedOperator[];
  /** Starts another operator process. */
  addOperator(name: string): SimulatedOperator;
}
