import type { TermPorts } from '#operator/term-ports.ts';
import type { OperatorBroker } from '#io/brokers/operator-broker.ts';
import type { Actor } from '../kernel/actor.ts';
import type { Link } from '../kernel/link.ts';
import type { FakeRedis } from '../servers/fake-redis.ts';

/** What an operator that scales a pool does with its broker, beside reading depths. */
export type PoolBroker = Pick<OperatorBroker, 'retire' | 'requeueFromUnresponsive' | 'maintainKeyQueues'> & {
  readonly records: Omit<OperatorBroker['records'], 'heldMessage' | 'readBeat' | 'unfinishedDrops' | 'messageKeysOf'>;
};

/** What an operator needs that scales a pool. */
export interface PoolPorts {
  /** How one operator reads depths. */
  termPorts(client: Actor, linkTo: (server: FakeRedis) => Link): Pick<TermPorts, 'readDepths' | 'pollIntervalMs'>;
  brokerOver(toBroker: Link): PoolBroker;
}
