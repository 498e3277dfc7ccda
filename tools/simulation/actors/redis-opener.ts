// Replaces `openConnection` for a simulated operator. It opens fake Redis clients for the broker and the results, which
// disconnect when their simulated server goes down.
import { fail, ok } from '#core/base/result.ts';
import type { OperatorBroker } from '#io/brokers/operator-broker.ts';
import { redisTraits } from '#io/brokers/redis/redis-operator-broker.ts';
import type { OpenConnection } from '#operator/connections/connection-state.ts';
import type { openConnection } from '#operator/connections/open-connection.ts';
import type { Actor } from '../kernel/actor.ts';
import type { Link } from '../kernel/link.ts';
import type { Timeline } from '../kernel/timeline.ts';
import type { FakeRedis } from '../servers/fake-redis.ts';

export interface RedisOpenerOptions {
  readonly timeline: Timeline;
  readonly actor: Actor;
  readonly home: FakeRedis;
  readonly broker: FakeRedis;
  readonly linkTo: (server: FakeRedis) => Link;
  /** Returns the broker methods that this world implements. */
  readonly brokerOver: () => SimulatedBroker;
}

/** The methods of a broker that one world needs. */
export type SimulatedBroker = Partial<Omit<OperatorBroker, 'records'>> & {
  readonly records?: Partial<OperatorBroker['records']>;
};

const commonBrokerMembers: Partial<OperatorBroker> = {
  traits: redisTraits,
  findFailure: () => Promise.resolve(undefined),
  close: () => Promise.resolve(),
};

export class RedisOpener {
  readonly #options: RedisOpenerOptions;
  readonly #clients = new Set<RedisClient>();

  constructor(options: RedisOpenerOptions) {
    this.#options = options;
  }

  /** Works like `openConnection`, except that it never finds a database in use by another owner. */
  readonly open: typeof openConnection = async (ref, { settings, version, cluster }) => {
    const { home, broker: server, brokerOver } = this.#options;
    try {
      const [results, queues] = await Promise.all([this.#connect(home), this.#connect(server)]);
      const servers = { brokerRunId: queues.runId, rulesLocation: queues.runId, resultsRunId: results.runId };
      const broker = brokerOver();
      const records = { unfinishedDrops: () => Promise.resolve([]), ...broker.records };
      const connection = {
        ref,
        settings,
        version,
        namespaceUid: cluster,
        broker: { ...commonBrokerMembers, ...broker, records },
        brokerClient: queues,
        results: Object.defineProperties(results, Object.getOwnPropertyDescriptors(home.record.client())),
      };
      return ok({ ...connection, ...servers } as unknown as OpenConnection);
    } catch {
      return fail({ reason: 'BrokerUnreachable', message: 'broker: there is no answer' });
    }
  };

  /** Called when a Redis goes down. Closes the clients that were connected to it. */
  notifyOutage(): void {
    const { timeline, actor } = this.#options;
    timeline.in(1, actor, 'connection broke', () => {
      for (const client of this.#clients) if (client.status !== 'ready') this.#end(client);
    });
  }

  async #connect(server: FakeRedis): Promise<RedisClient> {
    const link = this.#options.linkTo(server);
    const runId = await link.call('connect', () => server.runId);
    const client = new RedisClient(server, runId, link);
    this.#clients.add(client);
    return client;
  }

  #end(client: RedisClient): void {
    this.#clients.delete(client);
    client.closed();
  }
}

/** The part of a Redis client that the operator's connection manager uses. It never reconnects. */
class RedisClient {
  readonly runId: string;
  readonly options = { db: 0 };
  readonly #server: FakeRedis;
  readonly #link: Link;
  #onClose: (() => void)[] = [];
  #isClosed = false;

  constructor(server: FakeRedis, runId: string, link: Link) {
    this.#server = server;
    this.runId = runId;
    this.#link = link;
  }

  get status(): 'ready' | 'end' {
    return this.#isClosed || !this.#server.isUp || this.#server.runId !== this.runId ? 'end' : 'ready';
  }

  once(_event: 'close', listener: () => void): void {
    this.#onClose.push(listener);
  }

  /** Answers the write probe, which sets a missing key only if it exists, and so changes nothing. */
  async set(): Promise<void> {
    const runId = await this.#link.call('set', () => this.#server.runId);
    if (runId !== this.runId) throw new Error('the connection is broken');
  }

  /** Answers the connection manager's only script, which checks whether a full server has any reserve left. */
  eval(): Promise<number> {
    return this.#link.call('probe the reserve', () => 1).catch(() => 0);
  }

  disconnect(): void {
    this.#isClosed = true;
  }

  closed(): void {
    this.#isClosed = true;
    for (const listener of this.#onClose.splice(0)) listener();
  }
}
