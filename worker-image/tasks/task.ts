// `task()`, the public function with which users give a task its options, like Celery's `@app.task`. The options are
// attached to the function, where the registry finds them.
import { isMainThread } from 'node:worker_threads';
import { validateTaskOptions } from './check-options.ts';
import type { TaskOptions } from './task-options.ts';

// oxlint-disable-next-line typescript/no-explicit-any -- a task takes whatever its callers send
export type TaskFunction = (...args: any[]) => unknown;

/** Marks the type of a task with `batchSize`, to which a client sends one item. No value has this property. */
export interface Batched {
  readonly '~batched': true;
}

/** A registered symbol, which is the same in every copy of this module: tests may load a second copy. */
const marker = Symbol.for('arpeggio.task');

/** What `task` has recorded about a function: the function itself, and all options that it was given. */
interface TaskMetadata {
  readonly call: TaskFunction;
  readonly options: readonly TaskOptions[];
}

type Marked = TaskFunction & { [marker]?: TaskMetadata };

/**
 * Sets options of a task. Export the function that this returns in place of the original; it is called in the same way:
 * `export const add = task({ name: 'math.add' }, (a, b) => a + b)`. One function may be several tasks. Throws a
 * `TypeError` for options that cannot be used, or warns if the task can do without them.
 */
export function task<F extends TaskFunction>(
  options: TaskOptions & { readonly batchSize: number },
  call: F,
): F & Batched;
export function task<F extends TaskFunction>(options: TaskOptions, call: F): F;
export function task<F extends TaskFunction>(options: TaskOptions, call: F): F {
  if (typeof call !== 'function') throw new TypeError('task takes the options first, then the function: task({}, add)');
  const { call: original } = taskMetadataOf(call);
  // Each thread of a worker loads the module again.
  validateTaskOptions(options, options.name ?? original.name, isMainThread ? console.warn : () => undefined);
  // The original function gets the options too, because the module may export that one.
  const value: TaskMetadata = { call: original, options: [...taskMetadataOf(original).options, options] };
  Reflect.defineProperty(original, marker, { value, configurable: true });
  const metadata: TaskMetadata = { call: original, options: [options] };
  return new Proxy(call, {
    get: (target, key, receiver): unknown => (key === marker ? metadata : Reflect.get(target, key, receiver)),
  });
}

/** What `task` has recorded about a function. A plain function has no options. */
export function taskMetadataOf(call: TaskFunction): TaskMetadata {
  return (call as Marked)[marker] ?? { call, options: [] };
}
