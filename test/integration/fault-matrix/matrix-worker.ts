// One worker of a row: its container, its queue and its workload. It also does the two jobs of the operator on which plain
// tasks depend, so that the matrix needs no API server.
import { join } from 'node:path';
import type { RecordMeta } from '#core/runs/worker-driven/run-record.ts';
import { BrokerKeys } from '#io/brokers/broker-keys.ts';
import type { OperatorBroker } from '#io/brokers/operator-broker.ts';
import { openAmqp, type AmqpTransport } from '#io/brokers/rabbitmq/amqp/amqp-transport.ts';
import { republishPending } from '#io/brokers/rabbitmq/republish.ts';
import { operatorBrokerOnRedis } from '#io/brokers/redis/redis-operator-broker.ts';
import { RecordWriter } from '#io/worker-driven-runs/redis/record-writer.ts';
import { forRelease } from '../../support/celery/celery.ts';
import type { TestConnection } from '../../support/connection.ts';
import { brokerAddressOf, type RedisLocation } from '../../support/redis/clients.ts';
import { CLUSTER, Container, POD_UID } from './container.ts';
import { nameOf, type WorkerSpec } from './rows.ts';
import { FIRST_PASSWORD, RESULTS_DB, type Servers } from './servers.ts';
import { AWAY_QUEUE, QUEUE, TASK_SECONDS, Workload, type Mix } from './workload.ts';

export interface RowContext {
  readonly servers: Servers;
  readonly folder: string;
  readonly mix: Mix;
  readonly stack: AsyncDisposableStack;
}

export class MatrixWorker {
  readonly spec: WorkerSpec;
  readonly container: Container;
  readonly workload: Workload;
  readonly #servers: Servers;
  readonly #queues: readonly string[];
  #rabbit: { readonly transport: AmqpTransport; readonly vhost: string } | undefined;

  private constructor(spec: WorkerSpec, { servers, mix, ...context }: RowContext) {
    this.spec = spec;
    this.#servers = servers;
    const queues = servers.hasCluster && spec.kind !== 'native' ? [QUEUE, AWAY_QUEUE] : [QUEUE];
    this.#queues = queues;
    const folder = join(context.folder, nameOf(spec));
    const connection = this.#connection();
    this.container = new Container({ spec, folder, connection, queues, commandPrefix: servers.commandPrefix });
    const keyOf = (id: string): string => `${connection.resultKeyPrefix ?? ''}celery-task-meta-${id}`;
    this.workload = new Workload({
      folder,
      task: spec.kind === 'asyncio' ? 'work_async' : 'work',
      mix,
      publish: (messages, queue) => this.#publish(messages, queue),
      addRecord: spec.kind === 'native' ? undefined : (meta) => this.#addRecord(meta),
      readResults: async (ids) => (await servers.client(RESULTS_DB)).mget(ids.map(keyOf)),
    });
  }

  /** Creates the queue. The container is not started yet. */
  static async open(spec: WorkerSpec, context: RowContext): Promise<MatrixWorker> {
    const { servers, stack } = context;
    const worker = new MatrixWorker(spec, context);
    if (servers.broker === 'RabbitMQ') {
      const address = await servers.addVirtualHost(nameOf(spec));
      const transport = stack.adopt(openAmqp({ address, name: 'test' }), (it) => it.close());
      if (worker.#queues.includes(AWAY_QUEUE)) {
        await servers.part('failingNode').addQueue(QUEUE, 'quorum', address.vhost);
        await servers.part('failingNode').addQueue(AWAY_QUEUE, 'classic', address.vhost);
      } else {
        await transport.prepare({ queue: QUEUE });
      }
      worker.#rabbit = { transport, vhost: address.vhost };
    }
    stack.defer(() => worker.container.stop());
    return worker;
  }

  /** Does nothing for a worker with one queue. */
  async sendToAwayQueue(): Promise<void> {
    if (this.#queues.includes(AWAY_QUEUE)) await this.workload.send(['Plain', 'Plain'], TASK_SECONDS, AWAY_QUEUE);
  }

  updateSecret(password: string): Promise<void> {
    return this.container.updateSecret(this.#connection(password));
  }

  /** Whether a message waits or is unacknowledged. RabbitMQ also counts those that a silent connection holds. */
  async hasMessages(): Promise<boolean> {
    const { taken = [] } = await readDepths(brokerAt(await this.#record()));
    if (taken.some(({ count }) => count > 0)) return true;
    if (this.#rabbit === undefined) return (await (await this.#servers.client()).llen(this.#list())) > 0;
    const { vhost } = this.#rabbit;
    const queues = await Promise.all(
      this.#queues.map((name) => this.#servers.manage('GET', `/queues/${vhost}/${name}`)),
    );
    return queues.some((queue) => (queue as { messages?: number }).messages !== 0);
  }

  /** Requeues what an earlier process of the worker held, and publishes what the worker left in Redis for RabbitMQ. */
  async actAsOperator(): Promise<void> {
    const rabbit = this.#rabbit;
    const hasRestarted = this.container.exits > 0;
    if (this.spec.kind === 'native' || (rabbit === undefined && !hasRestarted)) return;
    const location = await this.#record();
    if (hasRestarted) await retireEarlierProcesses(brokerAt(location));
    if (rabbit) await republishPending({ ...rabbit, client: location.client, keys: new BrokerKeys(location.prefix) });
  }

  /** Where the in-flight record is now. */
  async #record(): Promise<RedisLocation> {
    const db = this.#rabbit ? RESULTS_DB : 0;
    return { client: await this.#servers.client(db), db, prefix: brokerAddressOf(this.#connection()).prefix };
  }

  #list(): string {
    return `${this.#connection().keyPrefix ?? ''}${QUEUE}`;
  }

  #connection(password = FIRST_PASSWORD): TestConnection {
    return forRelease(this.spec.release, this.#servers.connectionOf(nameOf(this.spec), password));
  }

  async #addRecord(meta: RecordMeta): Promise<void> {
    const client = await this.#servers.client(RESULTS_DB);
    const prefix = this.#connection().resultKeyPrefix ?? '';
    const records = new RecordWriter({ client, prefix, indexPrefix: `${prefix}arp:${nameOf(this.spec)}:` }, '');
    const verdict = await records.add({ name: meta.id, meta, message: '' });
    if (verdict !== 'Added') throw new Error(`the record of ${meta.id} was not added: ${verdict}`);
  }

  async #publish(messages: readonly string[], queue: string): Promise<boolean> {
    if (this.#rabbit === undefined) {
      await (await this.#servers.client()).lpush(this.#list(), ...messages);
      return true;
    }
    const outcomes = await this.#rabbit.transport.publish(messages.map((text) => ({ queue, priority: 0, text })));
    return outcomes.every((outcome) => outcome === 'Taken');
  }
}

function brokerAt(location: RedisLocation): OperatorBroker {
  return operatorBrokerOnRedis({ ...location, openSubscriber: () => location.client, cluster: CLUSTER });
}

function readDepths(broker: OperatorBroker): ReturnType<OperatorBroker['readDepths']> {
  return broker.readDepths({ queues: [QUEUE], podUids: [POD_UID] });
}

async function retireEarlierProcesses(broker: OperatorBroker): Promise<void> {
  const { taken = [] } = await readDepths(broker);
  for (const { isOver, incarnation } of taken) if (isOver) await broker.retire(POD_UID, 'Died', incarnation);
}
