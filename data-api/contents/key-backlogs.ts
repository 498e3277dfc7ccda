// Serves the KeyBacklog resource of the data API (`kubectl get keybacklogs`): the backlog of a keyed queue (a TaskQueue
// with `perKey` or `unique`), with the values of its busiest keys.
import { keyBacklogColumns, type KeyBacklog } from '#core/queues/contents/show-backlog.ts';
import { isKeyed } from '#core/queues/contents/waiting/expected-wait.ts';
import { toOpenApiSchema } from '#core/resources/crd/open-api-schema.ts';
import { keyBacklogSchema } from '#core/resources/queue-contents/backlog.ts';
import type { TaskQueue } from '#core/resources/task-queue/task-queue.ts';
import { countBacklog, countKeys, openOrFail, selectedQueues } from './backlogs.ts';
import type { OpenQueue, QueueGateway } from './queue-gateway.ts';
import type { ObjectRef, Page, Selection, ServedResource } from './served-resource.ts';

/** Separate from Backlog, because keys are user data and Kubernetes grants rights by kind. */
export class KeyBacklogs implements ServedResource<KeyBacklog> {
  readonly kind = 'KeyBacklog';
  readonly plural = 'keybacklogs';
  readonly singular = 'keybacklog';
  readonly shortNames = [];
  readonly verbs = ['get', 'list'] as const;
  readonly schema = toOpenApiSchema(keyBacklogSchema);
  readonly columns = keyBacklogColumns;
  readonly #gateway: QueueGateway;

  constructor(gateway: QueueGateway) {
    this.#gateway = gateway;
  }

  async list(selection: Selection): Promise<Page<KeyBacklog>> {
    const items: KeyBacklog[] = [];
    const warnings: string[] = [];
    const wanted = (await selectedQueues(this.#gateway, selection)).filter(isKeyed);
    await this.#gateway.visit(wanted, warnings, async (queue, taskQueue) => {
      items.push(await count(taskQueue, queue));
      return false;
    });
    return { items, warnings };
  }

  async get({ namespace, name }: ObjectRef): Promise<KeyBacklog | undefined> {
    const taskQueue = await this.#gateway.find(namespace, name);
    return taskQueue && count(taskQueue, await openOrFail(this.#gateway, taskQueue));
  }
}

async function count(taskQueue: TaskQueue, queue: OpenQueue): Promise<KeyBacklog> {
  const keys = await countKeys(taskQueue, queue, { withNames: true });
  return { ...(await countBacklog(taskQueue, queue)), ...keys, kind: 'KeyBacklog' };
}
