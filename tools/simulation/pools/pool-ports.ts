// The interfaces through which a simulated operator reaches the broker in a world in which it scales a pool.
// `PoolWorld` implements them.
import type { TermPorts } from '#operator/term-ports.ts';
import type { OperatorBroker } from '#io/brokers/operator-broker.ts';
import type { Actor } from '../kernel/actor.ts';
import type { Link } from '../kernel/link.ts';
import type { FakeRedis } from '../servers/fake-redis.ts';

/** The broker methods that scaling needs, apart from reading queue depths. */
export type PoolBroker = Pick<OperatorBroker, 'retire' | 'requeueFromUnresponsive' | 'maintainKeyQueues'> & {
  readonly records: Omit<OperatorBroker['records'], 'heldMessage' | 'readBeat' | 'unfinishedDrops' | 'messageKeysOf'>;
};

/** What an operator needs that scales a pool. */
export interface PoolPorts {
  /** Returns the reader of queue depths for one operator, and its poll interval. */
  termPorts(client: Actor, linkTo: (server: FakeRedis) => Link): Pick<TermPorts, 'readDepths' | 'pollIntervalMs'>;
  brokerOver(toBroker: Link): PoolBroker;
}
