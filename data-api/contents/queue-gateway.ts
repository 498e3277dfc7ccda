// The data API's access to queues. It reads TaskQueues from Kubernetes and opens their broker connections, with the
// same checks as the operator. It hides namespaces that are not served or are being deleted.
import { errorText } from '#core/base/error-text.ts';
import type { Log } from '#core/base/log.ts';
import { fail, ok, type Result } from '#core/base/result.ts';
import { defaultConnectionName, type TaskQueue } from '#core/resources/task-queue/task-queue.ts';
import { reportedOutageOf } from '#core/reports/why/queues/unavailable-queue.ts';
import { BrokerUnavailable } from '#io/brokers/broker.ts';
import type { QueueContents } from '#io/brokers/queue-contents.ts';
import type { KubeClient } from '#io/kube/client.ts';
import { isKubeError } from '#io/kube/kube-error.ts';
import { resources } from '#io/kube/resource.ts';
import { readObject } from '#io/kube/verbs.ts';
import type { ConnectionRegistry } from '#operator/connections/connection-registry.ts';
import {
  connectionKeyOf,
  queueRefusalOf,
  type ConnectionRef,
  type OpenConnection,
} from '#operator/connections/connection-state.ts';
import { mayBeTerminating } from '#operator/observed/namespace-deletion.ts';
import { listTaskQueues } from './listed-task-queues.ts';

/** A TaskQueue whose connection is open. */
export interface OpenQueue {
  readonly namespace: string;
  /** The name of the TaskQueue. */
  readonly name: string;
  /** The queue's name in the broker. */
  readonly wireName: string;
  readonly connection: OpenConnection;
  readonly contents: QueueContents;
}

export interface QueueGatewayOptions {
  readonly client: KubeClient;
  readonly connections: ConnectionRegistry;
  /** The namespaces that are served. Empty: all. */
  readonly watchNamespaces: readonly string[];
  /** The groups of namespaces that may share one database. */
  readonly sharedConnections: readonly (readonly string[])[];
  readonly log: Log;
}

/** The timeout for opening a connection. The API server waits only a minute for a response. */
const OPEN_TIMEOUT_MS = 15_000;

/** The number of queues that are opened concurrently, because an unresponsive connection takes long to fail. */
const OPEN_CONCURRENCY = 20;

/** Finds TaskQueues and opens their connections. */
export class QueueGateway {
  readonly #options: QueueGatewayOptions;

  constructor(options: QueueGatewayOptions) {
    this.#options = options;
  }

  /**
   * Returns the TaskQueues of a namespace, or of all namespaces, sorted by name. Omits namespaces that are being
   * deleted: Kubernetes deletes whatever an API shows in them, but the data in Redis belongs to whoever runs the Redis.
   */
  async list(namespace: string | undefined): Promise<readonly TaskQueue[]> {
    const { client, watchNamespaces, log } = this.#options;
    const wanted = namespace === undefined && watchNamespaces.length === 0 ? [undefined] : [];
    const named = namespace === undefined ? watchNamespaces : [namespace].filter((each) => this.#isServed(each));
    const lists = await Promise.all([...wanted, ...named].map((each) => listTaskQueues(client, each)));
    const terminating = new Map<string, boolean>();
    const visible: TaskQueue[] = [];
    for (const queue of lists.flat()) {
      const { namespace: home } = queue.metadata;
      if (!terminating.has(home)) terminating.set(home, await mayBeTerminating(client, home, log));
      if (terminating.get(home) === false) visible.push(queue);
    }
    return visible.sort((one, other) => (keyOf(one) < keyOf(other) ? -1 : 1));
  }

  /**
   * Returns the TaskQueues of the namespaces that may share a database with this one, whether served or not. Undefined
   * if they cannot be read.
   */
  async listInSharingNamespaces(namespace: string): Promise<readonly TaskQueue[] | undefined> {
    const { client, sharedConnections } = this.#options;
    const sharers = new Set(sharedConnections.filter((group) => group.includes(namespace)).flat());
    sharers.delete(namespace);
    try {
      return (await Promise.all([...sharers].map((each) => listTaskQueues(client, each)))).flat();
    } catch (error) {
      if (isKubeError(error)) return undefined;
      throw error;
    }
  }

  /** Returns one TaskQueue, or undefined if it does not exist or its namespace is being deleted. */
  async find(namespace: string, name: string): Promise<TaskQueue | undefined> {
    if (!(await this.mayShow(namespace))) return undefined;
    return readObject<TaskQueue>(this.#options.client, resources.taskQueues, { namespace, name });
  }

  /** Whether the namespace is served and is not being deleted. */
  async mayShow(namespace: string): Promise<boolean> {
    const { client, log } = this.#options;
    return this.#isServed(namespace) && !(await mayBeTerminating(client, namespace, log));
  }

  /** Opens the connection of a TaskQueue. Fails with a message that names the queue. */
  async open(queue: TaskQueue): Promise<Result<OpenQueue, string>> {
    const { namespace, name } = queue.metadata;
    const { spec } = queue;
    const ref = { namespace, name: spec.connection };
    const opened = await this.connect(ref);
    if (!opened.ok) return fail(`TaskQueue ${name}: ${opened.error}`);
    const connection = opened.value;
    const wireName = spec.queueName ?? name;
    const refusal =
      connection.queueClaims?.isAccepted(queue) === false ? await findRefusal(connection, wireName) : undefined;
    if (refusal !== undefined) return fail(`TaskQueue ${name}: ${refusal}`);
    const contents = connection.broker.contentsOf(wireName);
    // Queues are opened ahead, so the time limits of several unavailable ones pass at once instead of in turn.
    if (reportedOutageOf(queue) !== undefined) contents.waiting.count().catch(() => undefined);
    return ok({ namespace, name, wireName, connection, contents });
  }

  /**
   * Opens the queues and calls `work` for each in order, until that resolves to true. Skips connections that do not
   * work, and adds a warning for each.
   */
  async visit(
    taskQueues: readonly TaskQueue[],
    warnings: string[],
    work: (queue: OpenQueue, taskQueue: TaskQueue) => Promise<boolean>,
  ): Promise<void> {
    const opening = taskQueues.slice(0, OPEN_CONCURRENCY).map((each) => this.open(each));
    for (const [at, taskQueue] of taskQueues.entries()) {
      const opened = await (opening[at] ?? this.open(taskQueue));
      const ahead = taskQueues[at + OPEN_CONCURRENCY];
      if (ahead !== undefined) opening.push(this.open(ahead));
      try {
        if (!opened.ok) warnings.push(opened.error);
        else if (await work(opened.value, taskQueue)) return;
      } catch (error) {
        if (!(error instanceof BrokerUnavailable)) throw error;
        warnings.push(`TaskQueue ${taskQueue.metadata.name}: ${error.message}`);
      }
    }
  }

  #isServed(namespace: string): boolean {
    const { watchNamespaces } = this.#options;
    return watchNamespaces.length === 0 || watchNamespaces.includes(namespace);
  }

  /** Opens the default connection of a namespace, which outlasts its TaskQueues. Undefined if it has no such Secret. */
  async connectDefault(namespace: string): Promise<Result<OpenConnection, string> | undefined> {
    if (!(await this.mayShow(namespace))) return undefined;
    const ref = { namespace, name: defaultConnectionName };
    const opened = await this.connect(ref);
    const state = this.#options.connections.get(ref);
    const isAbsent = state.state === 'Failed' && ['ConnectionNotFound', 'NotPermitted'].includes(state.failure.reason);
    return isAbsent ? undefined : opened;
  }

  /** Resolves when the connection works or has failed. */
  async connect(ref: ConnectionRef): Promise<Result<OpenConnection, string>> {
    const { connections } = this.#options;
    const key = connectionKeyOf(ref);
    let onChange: () => void = () => undefined;
    let timer: NodeJS.Timeout | undefined = undefined;
    const stop = connections.subscribe((changed) => {
      if (connectionKeyOf(changed) === key) onChange();
    });
    try {
      const endsAtMs = performance.now() + OPEN_TIMEOUT_MS;
      for (;;) {
        const changed = new Promise<void>((resolve) => (onChange = resolve));
        const state = connections.get(ref);
        if (state.state === 'Ready') return ok(state.connection);
        if (state.state === 'Failed') return fail(state.failure.message);
        const remainingMs = endsAtMs - performance.now();
        if (remainingMs <= 0) return fail(`connection ${ref.name} did not open within ${OPEN_TIMEOUT_MS / 1000} s`);
        await Promise.race([changed, new Promise((resolve) => (timer = setTimeout(resolve, remainingMs)))]);
        clearTimeout(timer);
      }
    } finally {
      stop();
    }
  }
}

/** Why a queue that the operator has not accepted must not be opened. Undefined if its key is the namespace's own. */
export async function findRefusal(connection: OpenConnection, wireName: string): Promise<string | undefined> {
  try {
    await connection.queueClaims?.check([wireName]);
    return queueRefusalOf(connection, wireName)?.message;
  } catch (error) {
    return `could not check whether queue ${wireName} belongs to another namespace: ${errorText(error)}`;
  }
}

function keyOf({ metadata: { namespace, name } }: TaskQueue): string {
  return `${namespace}/${name}`;
}
