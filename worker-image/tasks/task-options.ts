// The options that users pass to `task()`, and the subset of them that the worker's main thread needs.

/** The class of an error, or its name. */
// oxlint-disable-next-line typescript/no-explicit-any -- the constructor of an error may take anything
export type ErrorKind = (abstract new (...args: any[]) => unknown) | string;

/**
 * The options of `task`. Those that Celery also has behave the same way. Times are in seconds. An option that the
 * sender of a message sets takes precedence.
 */
export interface TaskOptions {
  /** The name on the wire. Default: the name under which the module exports the task. */
  readonly name?: string | undefined;
  /**
   * Run in the worker's main thread, together with other tasks. Use it for `async` functions that mostly wait: a
   * function that computes blocks all others. Default: in a thread of its own.
   */
  readonly inline?: boolean | undefined;
  /**
   * Run in a process instead of a thread. A crash of native code then fails only this task, and a time limit kills it
   * with all its child processes. Default: `ownProcess` of the WorkerPool, and otherwise false.
   */
  readonly ownProcess?: boolean | undefined;
  /** Pass the context as the first argument, before the arguments of the call. */
  readonly bind?: boolean | undefined;
  /**
   * The names of the function's parameters, without the context. Callers need them to pass arguments by name, as Python
   * does. `...options` takes all other names, as one object. Default: the names in the function's source text. Set them
   * if a minifier changes the names, or if another function wraps this one.
   */
  readonly parameters?: readonly string[] | undefined;
  /** How often the task may be retried before it fails. Default 3; null means without limit. */
  readonly maxRetries?: number | null | undefined;
  /** Seconds until a retry, unless `retry` or `retryBackoff` says otherwise. Default 180. */
  readonly defaultRetryDelay?: number | undefined;
  /** Errors after which the task is retried automatically. Subclasses count as well; `[Error]` means every error. */
  readonly autoretryFor?: readonly ErrorKind[] | undefined;
  /** Errors after which the task is not retried, even if `autoretryFor` matches them. */
  readonly dontAutoretryFor?: readonly ErrorKind[] | undefined;
  /** Wait 1, 2, 4, 8, … seconds before the retries of `autoretryFor`; a number multiplies these. Default false. */
  readonly retryBackoff?: boolean | number | undefined;
  /** The longest wait with `retryBackoff`. Default 600. */
  readonly retryBackoffMax?: number | undefined;
  /** Wait a random part of the time that `retryBackoff` gives, so that not all retry at once. Default true. */
  readonly retryJitter?: boolean | undefined;
  /** The hard time limit: after this time the worker kills the task. */
  readonly timeLimit?: number | undefined;
  /** After this time the task's `signal` aborts, and the task can still end in any way. */
  readonly softTimeLimit?: number | undefined;
  /**
   * How often the task may start in each worker: `5/m`, `10/s`, `0.5/h`, or a number of starts per second. Tasks that
   * have to wait occupy no slot.
   */
  readonly rateLimit?: string | number | undefined;
  /** Store neither results nor failures of the task. A Workflow needs its results, so there they are stored. */
  readonly ignoreResult?: boolean | undefined;
  /**
   * How urgent the task is when a worker sends it, as the callback or the next step of another task: 9 is the most
   * urgent. A step of a Workflow has the `priority` that the Workflow gives it.
   */
  readonly priority?: number | undefined;
  /**
   * When to store STARTED: true immediately, false never. Default: the worker's setting. Without one, after a second.
   */
  readonly trackStarted?: boolean | undefined;
  /**
   * The largest batch. The function's first parameter is then a list of items, and it returns a list with a result or an
   * `Error` for each. A caller sends one item, and a free slot takes the calls that wait. The function may see an item twice.
   */
  readonly batchSize?: number | undefined;
  /** How long a call may wait for its batch to fill. Default 0. */
  readonly batchWait?: number | undefined;
  /** The names of the application's headers that may differ within a batch, such as a tenant's. Default: none. */
  readonly batchAcross?: readonly string[] | undefined;
}

/** The options of a task with `batchSize`. */
export interface Batching {
  readonly size: number;
  readonly waitMs: number;
  readonly across: readonly string[];
  /** The name by which a caller may pass its item. */
  readonly itemName: string | undefined;
}

/** One parameter of a task's function. */
export interface Parameter {
  /** Undefined for a destructured parameter and for a rest parameter. */
  readonly name: string | undefined;
  readonly isOptional: boolean;
  readonly isRest: boolean;
  /**
   * Whether the parameter may take an object of options. `Surely`: it is destructured as an object, defaults to an
   * object, or is a rest parameter such as `...args`. `Perhaps`: it is a plain name, whose type is not known. `Never`:
   * anything else.
   */
  readonly takesOptions: 'Surely' | 'Perhaps' | 'Never';
  /**
   * `Surely`: all keys that the parameter destructures. `Perhaps`: the properties that the function reads from it.
   * Undefined if it takes any key.
   */
  readonly keys?: readonly string[] | undefined;
}

/** What the worker needs to know about a task to handle its messages. */
export interface TaskInfo {
  readonly name: string;
  readonly inline: boolean;
  readonly ownProcess?: boolean | undefined;
  /** The number of positional parameters of the function, without the context. */
  readonly arity: number;
  /** The parameters, without the context. Only a thread with `reportsParameters` sets them. */
  readonly parameters?: readonly Parameter[];
  /** How many positional arguments the function can see. It is set together with `parameters`. */
  readonly maxArguments?: number;
  readonly trackStarted: boolean | undefined;
  readonly timeLimit?: number | undefined;
  readonly softTimeLimit?: number | undefined;
  /** In the format of `core/celery/rate-limit.ts`. */
  readonly rateLimit?: string | undefined;
  readonly ignoreResult?: boolean | undefined;
  readonly priority?: number | undefined;
  readonly batching?: Batching | undefined;
  /** The retry options that `inspect registered` can show, by Celery's names and in Python's notation. */
  readonly retries?: Readonly<Record<string, string>>;
}
