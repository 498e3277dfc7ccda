// Declares the queue of each TaskQueue in brokers such as RabbitMQ, which lose a message that is sent to a missing
// queue, and binds it as its Celery app does. The TaskQueue controller calls it in each reconcile.
import type { TaskQueue } from '#core/resources/task-queue/task-queue.ts';
import { defined } from '#core/base/defined.ts';
import { errorText } from '#core/base/error-text.ts';
import type {
  ConnectionFailure,
  ConnectionRef,
  ConnectionState,
  OpenConnection,
} from '../../connections/connection-state.ts';
import { BrokerUnavailable } from '#io/brokers/broker.ts';
import type { OperatorBroker, QueueDeclaration } from '#io/brokers/operator-broker.ts';
import { poolsNaming } from '../../observed/serving-pools.ts';
import type { ControllerDeps } from '../controller-deps.ts';
import { wireNameOf } from '../../observed/task-queues.ts';

/**
 * How often a queue with mismatched arguments or a refused binding is checked again. It may be deleted and recreated between two depth
 * readings.
 */
export const mismatchRecheckIntervalMs = 30_000;

/** What the last declaration of a queue has shown. */
export interface DeclarationFindings {
  /** How the queue's arguments differ from its TaskQueue. */
  readonly difference?: string | undefined;
  /** Why the broker has refused a binding. */
  readonly bindingRefusal?: string | undefined;
  /** Whether the queue was created again, and only a pod knows its bindings. See `status.lacksBindings`. */
  readonly lacksBindings?: boolean;
}

interface DeclaredQueue extends DeclarationFindings {
  /** The queue declaration, as JSON. Empty if it has to be repeated. */
  readonly declarationJson: string;
  readonly atMs: number;
}

type DeclarerDeps = Pick<ControllerDeps, 'connections' | 'depths' | 'appBindings' | 'reflectors' | 'nowMs'>;

/**
 * Declares each queue once for each connection that is opened, and again if it was deleted, or its TaskQueue or its
 * bindings have changed.
 */
export class QueueDeclarer {
  readonly #declared = new WeakMap<OpenConnection, Map<string, DeclaredQueue>>();

  /**
   * Resolves to the reason why the queue could not be declared. Undefined if it exists, or if the broker needs no
   * declaration.
   */
  async prepare(queue: TaskQueue, deps: DeclarerDeps): Promise<ConnectionFailure | undefined> {
    const state = deps.connections.get(refOf(queue));
    if (state.state !== 'Ready' || state.connection.broker.prepare === undefined) return undefined;
    const declared = this.#declaredOn(state.connection);
    const known = declared.get(queue.metadata.name);
    if (!shouldDeclare(queue, state, deps)) {
      // A broker that restarts keeps a durable queue, but loses a transient exchange with its bindings.
      if (known !== undefined) declared.set(queue.metadata.name, { ...known, declarationJson: '' });
      return undefined;
    }
    if (isCurrent(known, queue, deps)) return undefined;
    try {
      declared.set(queue.metadata.name, await declare(state.connection.broker, queue, known, deps));
      return undefined;
    } catch (error) {
      return failureOf(wireNameOf(queue), error);
    }
  }

  findingsOf(queue: TaskQueue, deps: DeclarerDeps): DeclarationFindings {
    const state = deps.connections.get(refOf(queue));
    const declared = state.state === 'Ready' ? this.#declared.get(state.connection) : undefined;
    const known = declared?.get(queue.metadata.name);
    // A pod for the queue would be needless if its bindings only have not been read yet.
    if (known === undefined || deps.appBindings.get(refOf(queue)) === undefined)
      return { ...known, lacksBindings: queue.status?.lacksBindings === true };
    const found = { ...known, lacksBindings: known.lacksBindings === true && needsPodToBind(queue, deps) };
    declared?.set(queue.metadata.name, found);
    return found;
  }

  #declaredOn(connection: OpenConnection): Map<string, DeclaredQueue> {
    return this.#declared.getOrInsertComputed(connection, () => new Map());
  }
}

async function declare(
  broker: OperatorBroker,
  queue: TaskQueue,
  known: DeclaredQueue | undefined,
  deps: DeclarerDeps,
): Promise<DeclaredQueue> {
  const declaration = declarationOf(queue, deps);
  const hadLacked = (known ?? queue.status)?.lacksBindings === true;
  const lacksBindings = needsPodToBind(queue, deps) && (hadLacked || !(await broker.hasQueue?.(declaration.queue)));
  const difference = await broker.prepare?.(declaration);
  const bindingRefusal = declaration.bindings && (await broker.bind?.(declaration));
  return {
    declarationJson: JSON.stringify(declaration),
    difference,
    bindingRefusal,
    lacksBindings,
    atMs: deps.nowMs(),
  };
}

function refOf({ metadata, spec }: TaskQueue): ConnectionRef {
  return { namespace: metadata.namespace, name: spec.connection };
}

function declarationOf(queue: TaskQueue, { appBindings }: DeclarerDeps): QueueDeclaration {
  const name = wireNameOf(queue);
  const { queueType: type, maxPriority, queueArguments } = queue.spec;
  const bindings = appBindings.get(refOf(queue))?.get(name) ?? [];
  return {
    queue: name,
    ...defined({ type, maxPriority, arguments: queueArguments, bindings: bindings.length > 0 ? bindings : undefined }),
  };
}

/**
 * Whether a Celery pool has served the queue, has no ready pod now, and has left no report of its bindings. Formats
 * up to 8 have none, and Redis may have lost it. A pool that never had a pod had no bindings to lose.
 */
function needsPodToBind(queue: TaskQueue, { appBindings, reflectors }: DeclarerDeps): boolean {
  if (appBindings.get(refOf(queue))?.has(wireNameOf(queue)) === true) return false;
  const pools = poolsNaming(reflectors, queue.metadata.namespace, [queue.metadata.name]).filter(
    ({ spec, status }) =>
      spec.runtime === 'Celery' && (status?.podStart !== undefined || status?.template?.state === 'Verified'),
  );
  return pools.length > 0 && pools.every(({ status }) => (status?.readyReplicas ?? 0) === 0);
}

/** The warnings of the condition Ready about a queue's bindings. */
export function bindingWarningsOf(queueName: string, found: DeclarationFindings): readonly ConnectionFailure[] {
  const effect = 'RabbitMQ discards the tasks that reach it only through an exchange';
  if (found.bindingRefusal !== undefined) {
    const message =
      `a binding of queue ${queueName} could not be declared (${found.bindingRefusal}); while it is missing, ` +
      `${effect}: create the exchange, or grant the broker user configure and read on it`;
    return [{ reason: 'BindingRefused', message }];
  }
  const message =
    `queue ${queueName} was missing and has been created, but any bindings of its app are missing until a pod of its WorkerPool has ` +
    `started; until then ${effect}`;
  return found.lacksBindings === true ? [{ reason: 'BindingsMissing', message }] : [];
}

/** A request to a silent broker or an unavailable queue would only delay the status that reports it. */
function shouldDeclare(queue: TaskQueue, state: ConnectionState, { depths }: DeclarerDeps): boolean {
  if (depths.get(refOf(queue))?.outages?.has(wireNameOf(queue)) === true) return false;
  const isSilent = state.state === 'Ready' && state.refusal?.failure.reason === 'BrokerUnreachable';
  return !isSilent && !mustStayDeleted(queue);
}

/** Clients send canvases as long as their queue exists, so `kubectl arpeggio leave` deletes it. */
function mustStayDeleted({ spec }: TaskQueue): boolean {
  return spec.leaving === true && spec.canvases !== undefined;
}

function isCurrent(declared: DeclaredQueue | undefined, queue: TaskQueue, deps: DeclarerDeps): boolean {
  const exists = deps.depths.get(refOf(queue))?.waiting.has(wireNameOf(queue)) ?? true;
  if (!exists || declared?.declarationJson !== JSON.stringify(declarationOf(queue, deps))) return false;
  const problem = declared.difference ?? declared.bindingRefusal;
  return problem === undefined || deps.nowMs() - declared.atMs < mismatchRecheckIntervalMs;
}

function failureOf(name: string, error: unknown): ConnectionFailure {
  const why = errorText(error);
  if (error instanceof BrokerUnavailable && error.isOfOneQueue) return { reason: 'QueueUnavailable', message: why };
  if (error instanceof BrokerUnavailable && error.isRefusal && /invalid arg/.test(why)) {
    const message =
      `the queue ${name} could not be declared in the broker: ${why}; correct spec.queueArguments, ` +
      'spec.queueType or spec.maxPriority';
    return { reason: 'BrokerUnreachable', message };
  }
  if (!(error instanceof BrokerUnavailable) || !error.isForbidden)
    return { reason: 'BrokerUnreachable', message: `the queue ${name} cannot be used: ${why}` };
  const message =
    `the queue ${name} could not be declared in the broker: ${why}; grant the broker user the configure ` +
    'permission for the queue, or create the queue yourself and grant read';
  return { reason: 'NotPermitted', message };
}
