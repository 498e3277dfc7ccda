// Serves the RunningTask resource of the data API: `kubectl get runningtask ID` shows the arguments of a running task,
// and deleting it revokes the task.
import { attemptName, type BegunAttempt } from '#core/tasks/attempts/aggregate/recorded-attempt.ts';
import type { TrackedWorker } from '#core/tasks/attempts/aggregate/track-worker.ts';
import { taskObject } from '#core/tasks/attempts/show/task-object.ts';
import { defined } from '#core/base/defined.ts';
import type { ApiObject } from '#core/queues/contents/api-object.ts';
import { messageFactsOf } from '#core/queues/contents/message-facts.ts';
import type { Column } from '#core/queues/contents/table.ts';
import { toOpenApiSchema } from '#core/resources/crd/open-api-schema.ts';
import { runningTaskSchema, type RunningTaskFields } from '#core/resources/queue-contents/running-task.ts';
import type { OperatorBroker } from '#io/brokers/operator-broker.ts';
import type { EntryFinderDeps } from '../contents/find-entry.ts';
import type { ObjectRef, Page, ServedResource } from '../contents/served-resource.ts';
import { argumentsInDetail } from '../contents/shown-arguments.ts';
import { ApiFailure } from '../serving/api-failure.ts';
import { foundOrUnavailable, type AttemptGateway } from './attempt-gateway.ts';

type RunningTask = ApiObject<'RunningTask'> & RunningTaskFields;

interface Found {
  readonly attempt: BegunAttempt;
  readonly worker: TrackedWorker;
}

const columns: readonly Column<RunningTask>[] = [
  { name: 'Task', description: 'The name of the task.', cell: ({ task }) => task },
  { name: 'Pod', description: 'The pod that is running the task.', cell: ({ pod }) => pod },
  { name: 'Args', description: 'The positional arguments.', cell: ({ args }) => args },
  { name: 'Kwargs', description: 'The keyword arguments.', cell: ({ kwargs }) => kwargs },
];

/**
 * Separate from TaskAttempt, so that the right to read attempts does not reveal arguments. Finds only tasks in the
 * namespace's own attempt record, even if namespaces share a broker.
 */
export class RunningTasks implements ServedResource<RunningTask> {
  readonly kind = 'RunningTask';
  readonly plural = 'runningtasks';
  readonly singular = 'runningtask';
  readonly shortNames = [];
  /** There is no list, because `taskattempts` lists running tasks. */
  readonly verbs = ['get', 'delete'] as const;
  readonly schema = toOpenApiSchema(runningTaskSchema);
  readonly columns = columns;
  readonly #records: AttemptGateway;
  readonly #finder: EntryFinderDeps;

  constructor(records: AttemptGateway, finder: EntryFinderDeps) {
    this.#records = records;
    this.#finder = finder;
  }

  list(): Promise<Page<RunningTask>> {
    return Promise.resolve({ items: [], warnings: [] });
  }

  async get(ref: ObjectRef): Promise<RunningTask | undefined> {
    const found = await this.#find(ref);
    if (found === undefined) return undefined;
    const { attempt, worker } = found;
    const text = await (await this.#brokerOf(ref.namespace, found)).records.heldMessage(worker.podUid, attempt.id);
    const facts = text === undefined ? undefined : messageFactsOf({ text, isCut: false }, argumentsInDetail);
    return {
      ...taskObject('RunningTask', ref.namespace, ref.name),
      task: attempt.task,
      taskId: attempt.id,
      pod: worker.at.pod,
      ...defined({ args: facts?.args, kwargs: facts?.kwargs }),
    };
  }

  async remove(ref: ObjectRef): Promise<boolean> {
    const found = await this.#find(ref);
    if (found === undefined) return false;
    await (await this.#brokerOf(ref.namespace, found)).revoke(new Set([found.attempt.id]));
    this.#finder.gone.add(ref);
    return true;
  }

  async #find(ref: ObjectRef): Promise<Found | undefined> {
    if (this.#finder.gone.has(ref)) return undefined;
    const found: Found[] = [];
    const visited = await this.#records.visit({ namespace: ref.namespace }, async ({ kept }) => {
      for (const worker of (await kept.read('workers')).values()) {
        const attempt = worker.running.find((each) => each.id === ref.name || attemptName(each) === ref.name);
        if (attempt !== undefined) found.push({ attempt, worker });
      }
      return undefined;
    });
    return foundOrUnavailable(found[0], visited);
  }

  /**
   * Connections with different brokers may share the Redis of the attempt record, so the task's queue determines the
   * broker.
   */
  async #brokerOf(namespace: string, { attempt: { queue } }: Found): Promise<OperatorBroker> {
    const { gateway } = this.#finder;
    const taskQueue = (await gateway.list(namespace)).find(({ metadata }) => metadata.name === queue);
    if (taskQueue === undefined)
      throw new ApiFailure(
        'Invalid',
        `the task's queue ${queue} has no TaskQueue, so its broker is not known; use Celery's inspect or revoke`,
      );
    const opened = await gateway.open(taskQueue);
    if (!opened.ok) throw new ApiFailure('ServiceUnavailable', opened.error);
    return opened.value.connection.broker;
  }
}
