// Maps the Celery queue names in a canvas that a client sent, and the routing that the app declares for its tasks, to
// TaskQueues.
import { defaultTaskQueue, taskQueueName, celeryDefaultQueue } from '#core/runs/from-celery/app/task-queue-name.ts';
import type { TaskQueue } from '#core/resources/task-queue/task-queue.ts';
import { matchesGlob } from '#core/queues/routing/glob.ts';
import { wireNameOf } from '../observed/task-queues.ts';

type Options = Readonly<Record<string, unknown>>;

/** The TaskQueues on the connection of a canvas queue, by their Celery queue names. */
export class CeleryQueues {
  readonly #byWireName: ReadonlyMap<string, string>;
  readonly #routes: readonly string[];

  constructor(all: readonly TaskQueue[]) {
    this.#byWireName = new Map(all.map((each) => [wireNameOf(each), each.metadata.name]));
    this.#routes = all.flatMap((each) => each.spec.routes ?? []);
  }

  /** The name of the TaskQueue for a Celery queue. If there is none, the name that it would have. */
  taskQueueOf(queue: string): string | undefined {
    return this.#byWireName.get(queue) ?? taskQueueName(queue);
  }

  /**
   * Converts what the app declares for a task to call options. They have no queue if the routes of the TaskQueues
   * should decide. `routing_key` occurs in stored replies of format 2.
   */
  optionsOf(task: string, { queue, routing_key: routingKey, isDefault, doubt, ...others }: Options): Options {
    const name = queue ?? routingKey;
    const routeWarning =
      typeof doubt === 'string'
        ? {
            routeNote:
              `${task} may be routed to a different queue than Celery would choose, because ${doubt}; name its ` +
              'queue with .set(queue=…)',
          }
        : {};
    const options = { ...others, ...routeWarning };
    if (typeof name !== 'string') return options;
    const taskQueue = this.#byWireName.get(name);
    if (
      isDefault === true &&
      (taskQueue === defaultTaskQueue || this.#routes.some((route) => matchesGlob(route, task)))
    )
      return options;
    if (taskQueue !== undefined) return { ...options, queue: name };
    if (isDefault === true && name === celeryDefaultQueue) return options;
    const routeNote =
      `the app routes ${task} to the queue ${name}, which has no TaskQueue, so the task is routed by spec.routes ` +
      'of the TaskQueues instead; create a TaskQueue with this queueName';
    return { ...options, routeNote };
  }
}
