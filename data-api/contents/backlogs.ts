// Serves the Backlog resource of the data API (`kubectl get backlogs`): how many messages wait in each TaskQueue,
// counted in the broker on request. Deleting a Backlog purges the queue, and a patch prepares it for
// the uninstall (`leave-queue.ts`).
import { defined } from '#core/base/defined.ts';
import { isSelected } from '#core/queues/contents/selector.ts';
import {
  backlogColumns,
  showBacklog,
  showStrayBacklog,
  strayLabel,
  strayQueuesNamedBy,
  type Backlog,
} from '#core/queues/contents/show-backlog.ts';
import { busiestKeys } from '#core/queues/contents/waiting/busiest-keys.ts';
import { isKeyed } from '#core/queues/contents/waiting/expected-wait.ts';
import { toOpenApiSchema } from '#core/resources/crd/open-api-schema.ts';
import { backlogSchema, type BacklogFields } from '#core/resources/queue-contents/backlog.ts';
import type { TaskQueue } from '#core/resources/task-queue/task-queue.ts';
import { reportedOutageOf } from '#core/reports/why/queues/unavailable-queue.ts';
import { BrokerUnavailable } from '#io/brokers/broker.ts';
import type { KubeClient } from '#io/kube/client.ts';
import type { ParkedCount } from '#io/brokers/queue-contents.ts';
import { ApiFailure } from '../serving/api-failure.ts';
import { findStrayQueues } from '../waiting/stray-queues.ts';
import { leaveQueue } from './leave-queue.ts';
import type { OpenQueue, QueueGateway } from './queue-gateway.ts';
import type { ObjectRef, Page, Selection, ServedResource } from './served-resource.ts';

/**
 * Maximum number of messages that are counted by task name. The dashboard polls backlogs, and this many take under a
 * tenth of a second.
 */
const MAX_COUNTED = 20_000;

/** A list has only totals. A single Backlog also has counts by task name and by key. */
export class Backlogs implements ServedResource<Backlog> {
  readonly kind = 'Backlog';
  readonly plural = 'backlogs';
  readonly singular = 'backlog';
  readonly shortNames = [];
  readonly verbs = ['get', 'list', 'patch', 'delete', 'deletecollection'] as const;
  readonly schema = toOpenApiSchema(backlogSchema);
  readonly columns = backlogColumns;
  readonly #client: KubeClient;
  readonly #gateway: QueueGateway;

  constructor(client: KubeClient, gateway: QueueGateway) {
    this.#client = client;
    this.#gateway = gateway;
  }

  async list({ namespace, labels, fields }: Selection): Promise<Page<Backlog>> {
    const items: Backlog[] = [];
    const warnings: string[] = [];
    if (labels.some(({ key, operator }) => key === strayLabel && ['Exists', 'In'].includes(operator))) {
      const taskQueues = await this.#gateway.list(namespace);
      const strays = await findStrayQueues(this.#gateway, taskQueues, warnings, strayQueuesNamedBy(fields));
      const isWanted = ({ metadata: { name, namespace: home, labels: own } }: Backlog): boolean =>
        isSelected(own, labels) && isSelected({ 'metadata.name': name, 'metadata.namespace': home }, fields);
      const all = strays.map((each) => showStrayBacklog(each.namespace, each.name, each.stray));
      return { items: all.filter(isWanted), warnings };
    }
    const wanted = await selectedQueues(this.#gateway, { namespace, labels, fields });
    await this.#gateway.visit(wanted, warnings, async (queue, taskQueue) => {
      items.push(await countBacklog(taskQueue, queue));
      return false;
    });
    return { items, warnings };
  }

  async get(ref: ObjectRef): Promise<Backlog | undefined> {
    const taskQueue = await this.#gateway.find(ref.namespace, ref.name);
    if (taskQueue === undefined) return undefined;
    const queue = await openOrFail(this.#gateway, taskQueue);
    const keys = await countKeys(taskQueue, queue, { withNames: false });
    const notKept = defined({ notKept: (await queue.contents.dead.countNotKept()) || undefined });
    return { ...(await countBacklog(taskQueue, queue)), ...(await countNames(queue)), ...keys, ...notKept };
  }

  /** The TaskQueue must have `spec.leaving`, or a running operator would undo the change. */
  async change(ref: ObjectRef, change: unknown, isDryRun: boolean): Promise<Backlog | undefined> {
    const taskQueue = await this.#gateway.find(ref.namespace, ref.name);
    if (taskQueue === undefined) return undefined;
    if (JSON.stringify(change) !== '{"leave":true}')
      throw new ApiFailure('Invalid', 'a Backlog accepts only the patch {"leave": true}; run kubectl arpeggio leave');
    if (taskQueue.spec.leaving !== true)
      throw new ApiFailure('Conflict', `TaskQueue ${ref.name} does not have spec.leaving; run kubectl arpeggio leave`);
    const queue = await openOrFail(this.#gateway, taskQueue);
    const left = isDryRun ? {} : await leaveQueue(this.#client, taskQueue, queue);
    return { ...(await countBacklog(taskQueue, queue)), ...left };
  }

  async remove(ref: ObjectRef): Promise<boolean> {
    const taskQueue = await this.#gateway.find(ref.namespace, ref.name);
    if (taskQueue === undefined) return false;
    const { contents } = await openOrFail(this.#gateway, taskQueue);
    await contents.waiting.purge();
    return true;
  }
}

export async function selectedQueues(
  gateway: QueueGateway,
  { namespace, labels, fields }: Pick<Selection, 'namespace' | 'labels' | 'fields'>,
): Promise<readonly TaskQueue[]> {
  return (await gateway.list(namespace)).filter(({ metadata }) => {
    const { name, namespace: home } = metadata;
    const isNamed = isSelected({ 'metadata.name': name, 'metadata.namespace': home }, fields);
    return isNamed && isSelected({ ...metadata.labels, queue: name }, labels);
  });
}

export async function openOrFail(gateway: QueueGateway, taskQueue: TaskQueue): Promise<OpenQueue> {
  const opened = await gateway.open(taskQueue);
  if (opened.ok) return opened.value;
  throw new ApiFailure('ServiceUnavailable', opened.error);
}

export async function countKeys(
  { spec }: TaskQueue,
  { contents }: OpenQueue,
  { withNames }: { readonly withNames: boolean },
): Promise<ReturnType<typeof busiestKeys> & Pick<BacklogFields, 'cycles'>> {
  const keys = spec.perKey === undefined ? {} : busiestKeys(await contents.parked.keys(), withNames);
  const cycles = isKeyed({ spec }) ? await contents.parked.cycles() : [];
  return cycles.length === 0 ? keys : { ...keys, cycles: [...cycles] };
}

export async function countBacklog(taskQueue: TaskQueue, queue: OpenQueue): Promise<Backlog> {
  const { contents, wireName } = queue;
  const [inBroker, scheduled, dead, parked] = await Promise.all([
    contents.waiting.count(),
    contents.waiting.countScheduled(),
    contents.dead.count(),
    contents.parked.count(),
  ]);
  // RabbitMQ reports 0 for a queue without a majority, which only the operator finds out.
  const outage = inBroker === 0 ? reportedOutageOf(taskQueue) : undefined;
  if (outage !== undefined) throw new BrokerUnavailable(outage);
  const held = taskQueue.status?.held;
  return showBacklog(taskQueue, {
    queueName: wireName,
    waiting: inBroker + (held ?? 0),
    ...defined({ held }),
    scheduled,
    dead,
    ...(parked && keyedCounts(parked, inBroker, queue)),
  });
}

function keyedCounts(
  { parked, merged, isFull }: ParkedCount,
  inBroker: number,
  { connection }: OpenQueue,
): Pick<BacklogFields, 'parked' | 'merged' | 'beyondMaxParked'> {
  // A broker that can list its waiting messages has them in Redis already, so `maxParked` keeps none out.
  const isAtMaxParked = isFull && !connection.broker.traits.canListWaiting && inBroker > parked;
  return { parked, merged, ...(isAtMaxParked ? { beyondMaxParked: inBroker - parked } : {}) };
}

async function countNames({ contents }: OpenQueue): Promise<Pick<Backlog, 'tasks' | 'counted'>> {
  const search = contents.waiting.search({ matches: () => false });
  const endsAtMs = performance.now() + 2_000;
  let counted = 0;
  while (counted < MAX_COUNTED && performance.now() < endsAtMs) {
    const step = await search.next(1);
    // Only the first stage is counted. The schedule comes after it.
    if (step === undefined || search.position.stage > 0) break;
    counted += step.scanned;
  }
  return counted === 0 ? {} : { tasks: [...search.names.topNames(counted)], counted };
}
