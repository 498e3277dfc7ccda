// Generates the TaskQueue specs for the queues of an existing Celery app, with their routes and RabbitMQ arguments.
import { stringifyJson } from '#core/base/json-text.ts';
import { taskQueueSpecSchema } from '#core/resources/task-queue/task-queue.ts';
import type { AppQueue } from './app-queues.ts';
import { numberOf } from '../options/celery-time.ts';
import { defaultTaskQueue, taskQueueName } from './task-queue-name.ts';
import { excerpt, type Fields } from '../wire-signature.ts';

/** A queue of an app, with the names or globs of the tasks that go there. */
export interface RoutedAppQueue extends Pick<AppQueue, 'name' | 'arguments'> {
  readonly routes: readonly string[];
}

/** A generated TaskQueue. */
export interface TranslatedQueue {
  readonly name: string;
  readonly spec: Fields;
}

/** `leftOut` is called with a warning for each value that a TaskQueue cannot express. */
export function taskQueuesOfApp(
  queues: readonly RoutedAppQueue[],
  { defaultQueue, leftOut }: { readonly defaultQueue: string; readonly leftOut: (warning: string) => void },
): readonly TranslatedQueue[] {
  const taken = new Set([defaultTaskQueue]);
  return queues.flatMap((queue) => {
    const preferred = taskQueueName(queue.name, defaultQueue);
    if (preferred === undefined || !isAccepted({ queueName: queue.name })) {
      leftOut(`the queue ${excerpt(queue.name)} has a name that is not valid for a TaskQueue; rename it`);
      return [];
    }
    const name = queue.name === defaultQueue ? preferred : uniqueName(preferred, taken);
    const spec = {
      ...(name === queue.name ? {} : { queueName: queue.name }),
      ...argumentFieldsOf(queue, leftOut),
      ...routesOf(queue, leftOut),
    };
    return [{ name, spec }];
  });
}

/**
 * Adds a number if the name is taken: `high_priority` and `high-priority` are different queues, but map to the same
 * name.
 */
function uniqueName(preferred: string, taken: Set<string>): string {
  let name = preferred;
  for (let number = 2; taken.has(name); number += 1) name = `${preferred}-${number}`;
  taken.add(name);
  return name;
}

function isAccepted(spec: Fields): boolean {
  return taskQueueSpecSchema.safeParse(spec).success;
}

function routesOf({ name, routes }: RoutedAppQueue, leftOut: (warning: string) => void): Fields {
  const accepted = [...new Set(routes)].filter((route) => {
    if (isAccepted({ routes: [route] })) return true;
    leftOut(`the route ${excerpt(route)} of the queue ${excerpt(name)} is not valid in the routes of a TaskQueue`);
    return false;
  });
  if (accepted.length === 0) return {};
  if (isAccepted({ routes: accepted })) return { routes: accepted };
  leftOut(
    `the queue ${excerpt(name)} has ${accepted.length} routes, which are too many for a TaskQueue; use glob ` +
      'patterns',
  );
  return {};
}

function argumentFieldsOf(queue: RoutedAppQueue, leftOut: (warning: string) => void): Fields {
  const fields: Record<string, unknown> = {};
  for (const [name, value] of Object.entries(queue.arguments)) {
    const field = fieldOf(name, value, fields);
    if (isAccepted({ ...fields, ...field })) Object.assign(fields, field);
    else
      leftOut(
        `the queue ${excerpt(queue.name)} has the argument ${excerpt(name)}: ${excerpt(stringifyJson(value))}, ` +
          'which a TaskQueue does not support; on RabbitMQ, let the app create the queue before you apply this',
      );
  }
  return fields;
}

function fieldOf(name: string, value: unknown, { queueArguments = {} }: Fields): Fields {
  if (name === 'x-queue-type') return { queueType: value };
  if (name === 'x-max-priority') return { maxPriority: numberOf(value) ?? value };
  const plain = typeof value === 'string' ? value : (numberOf(value) ?? value);
  return { queueArguments: { ...(queueArguments as Fields), [name]: plain } };
}
