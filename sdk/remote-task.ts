// The client's typed handle for a task that runs on workers. Like a Celery task object, it has `delay`, `applyAsync`,
// `s`, `si`, `map`, `starmap` and `chunks`.
import type { TaskContext } from '#worker/tasks/context.ts';
import { formatValue } from '#worker/tasks/option-values.ts';
import type { Batched } from '#worker/tasks/task.ts';
import type { AsyncResult } from './async-result.ts';
import type { CallOptions, SendOptions } from './call-options.ts';
import { Canvas, Signature, type CanvasContents, type Sender } from './canvas.ts';
import { encodeArguments, encodeNamed, nodeOf, type CanvasNode } from './canvas-node.ts';
import type { LastArguments, Missing, Received } from './canvas-types.ts';
import { listOf } from './composites.ts';

export type AnyFunction = (...args: never) => unknown;

/** Removes the context parameter, which a task with `bind` gets from the worker. */
type WithoutContext<Params extends unknown[]> = Params extends [infer First, ...infer Rest]
  ? unknown extends First
    ? Params
    : [First] extends [TaskContext]
      ? Rest
      : Params
  : Params;

type WithOneItem<Params extends unknown[]> = Params extends [readonly (infer Item)[], ...infer Rest]
  ? [item: Item, ...Rest]
  : Params;

/** An error in the list fails its call. Without a list, each call gets null. */
type OneResult<Results> = Results extends ArrayLike<infer Result> ? Exclude<Result, Error> : Results;

/** The task that calls a function of this type. */
export type RemoteTaskOf<Call> = Call extends (...args: infer Params) => infer Result
  ? Call extends Batched
    ? RemoteTask<WithOneItem<WithoutContext<Params>>, Received<OneResult<Awaited<Result>>>, Batched>
    : RemoteTask<WithoutContext<Params>, Received<Awaited<Result>>>
  : never;

/** The tasks of a module, by the names of its exports. */
export type RemoteTasks<Module> = {
  readonly [Name in keyof Module as Module[Name] extends AnyFunction ? Name : never]: RemoteTaskOf<Module[Name]>;
};

/** A task that is defined on the workers, in TypeScript or in Python. `Mark` is `Batched` for one with `batchSize`. */
export class RemoteTask<Params extends unknown[] = unknown[], Result = unknown, Mark = unknown> {
  /** The task's name in messages. */
  readonly name: string;
  readonly #options: CallOptions;
  readonly #senders: ReadonlySet<Sender>;

  constructor(name: string, options: CallOptions, send: Sender) {
    this.name = name;
    this.#options = options;
    this.#senders = new Set([send]);
  }

  /** A signature with the last arguments of the task. The previous step, or `delay`, supplies the first ones. */
  s<Own extends LastArguments<Params>>(...args: Own): Signature<Missing<Params, Own>, Result> & Mark {
    const signature = new Signature<Missing<Params, Own>, Result>(
      this.#contents(this.name, { args: encodeArguments(args) }),
    );
    return signature as typeof signature & Mark;
  }

  /** An immutable signature with all arguments. It ignores the result of the previous step. */
  si(...args: Params): Signature<unknown[], Result> {
    return new Signature(this.#contents(this.name, { args: encodeArguments(args), immutable: true }));
  }

  /** Sends the task. Resolves when the broker or the API server has accepted it. */
  delay(...args: Params): Promise<AsyncResult<Result>> {
    return this.applyAsync(args);
  }

  /** Like `delay`, with options. */
  applyAsync(args: Params, options?: SendOptions): Promise<AsyncResult<Result>> {
    return new Signature<Params, Result>(this.#contents(this.name, {})).applyAsync(args, options);
  }

  /** One worker calls the task for each item sequentially, as in Celery. The function `map` runs items in parallel. */
  map(items: Iterable<[Params[0]] extends Params ? Params[0] : never>): Canvas<unknown[], Result[]> {
    return this.#overItems('celery.map', { it: listOf(items) });
  }

  /** Like `map`, but each item is a list of arguments. */
  starmap(items: Iterable<Readonly<Params>>): Canvas<unknown[], Result[]> {
    return this.#overItems('celery.starmap', { it: listOf(items) });
  }

  /** A group of starmaps with `size` items each. */
  chunks(items: Iterable<Readonly<Params>>, size: number): Canvas<unknown[], Result[][]> {
    if (!Number.isInteger(size) || size < 1)
      throw new TypeError(`the size of chunks is ${formatValue(size)}; give a whole number, at least 1`);
    return this.#overItems('celery.chunks', { it: listOf(items), n: size });
  }

  #overItems<Output>(task: string, named: object): Canvas<unknown[], Output> {
    return new Canvas(this.#contents(task, { parts: { task: nodeOf(this.name) }, kwargs: encodeNamed(named) }));
  }

  #contents(task: string, fields: Partial<CanvasNode>): CanvasContents {
    return { node: nodeOf(task, { options: this.#options, ...fields }), senders: this.#senders };
  }
}
