// The context that a running task gets from `current()`: its request, abort signal, log, `retry` and `updateState`. An
// AsyncLocalStorage tracks which task or module any code belongs to, so that uncaught errors and output are attributed
// to it.
import { AsyncLocalStorage } from 'node:async_hooks';
import type { CallHost, LogLevel, TaskRequest } from './calls/call.ts';
import { encodeValue } from './values/encode-value.ts';
import { RetryRequest, unknownRetryOptions, type RetryOptions } from './retry.ts';
import { shareRunningTaskHeaders } from './running-task-headers.ts';
import { shareRunningTaskId } from './running-task-id.ts';
import { sharedState } from './shared-state.ts';
import { stopDeadline } from './stop-notice.ts';

type Log = (message: string, fields?: Readonly<Record<string, unknown>>) => void;

/** What a task can use while it runs. */
export interface TaskContext {
  /** In a run that several calls of a batch share, it has a new id, no key, and only what their requests have in common. */
  readonly request: TaskRequest;
  /** The request of each item of a batch, in order. Outside a batch it has only `request`. */
  readonly batchRequests: readonly TaskRequest[];
  /** Aborts when the task should stop. Pass it to `fetch` and similar functions. */
  readonly signal: AbortSignal;
  /**
   * Undefined until the pod is stopping, and then the time by which the task must end. A long task can save a
   * checkpoint and throw `new Reject('', { requeue: true })`, which uses no retry.
   */
  readonly stopDeadline: () => Date | undefined;
  /** Writes to the worker's log, with the task's name and id. */
  readonly log: Readonly<Record<LogLevel, Log>>;
  /** Ends this run and asks for another one later. Never returns. */
  readonly retry: (options?: RetryOptions) => never;
  /**
   * Stores a custom state, such as `PROGRESS`, with optional details. You need not await it. States are stored in order
   * and never after the result. Of several states in quick succession, perhaps only the last one is stored.
   */
  readonly updateState: (state: string, meta?: unknown) => Promise<void>;
}

type ErrorHandler = (error: unknown) => void;

/**
 * The task whose code runs, or the module that is being loaded. All asynchronous work that this code starts keeps its
 * origin, however long it lasts.
 */
interface CodeOrigin {
  readonly context?: () => TaskContext;
  /** Receives the errors that this code does not catch. */
  readonly takeError: ErrorHandler;
  /** Receives what this code writes to stdout and stderr. */
  readonly takePrint?: CallHost['print'] | undefined;
}

const currentOrigin = sharedState('codeOrigin', () => new AsyncLocalStorage<CodeOrigin>());

/** The request of the task whose code runs now, which may have ended. */
export function currentRequest(): TaskRequest | undefined {
  return currentOrigin.getStore()?.context?.().request;
}

/** A shared run of a batch is no call, so what it sends has no parent. */
function findTaskId(): string | undefined {
  const context = currentOrigin.getStore()?.context?.();
  return context?.batchRequests[0] === context?.request ? context?.request.id : undefined;
}

const findHeaders = (): TaskRequest['headers'] | undefined => currentRequest()?.headers;

/** The context of the task that calls this function, directly or through other functions. Throws outside a task. */
export function current(): TaskContext {
  const context = currentOrigin.getStore()?.context?.();
  if (context === undefined) throw new Error('current() can only be called inside a running task');
  return context;
}

export function runWithOrigin<T>(origin: CodeOrigin, call: () => T): T {
  // Not at import, because a task module may bring a second copy of this file, which runs no tasks.
  shareRunningTaskId(findTaskId);
  shareRunningTaskHeaders(findHeaders);
  return currentOrigin.run(origin, call);
}

/**
 * Returns the function that receives uncaught errors of the code that runs now. Undefined if this code belongs to
 * neither a task nor a task module.
 */
export function currentErrorHandler(): ErrorHandler | undefined {
  return currentOrigin.getStore()?.takeError;
}

/** Returns the function that receives what the code that runs now prints. Undefined outside a task. */
export function currentPrintHandler(): CodeOrigin['takePrint'] {
  return currentOrigin.getStore()?.takePrint;
}

const hostKey = Symbol('host');

/**
 * All contexts share this getter. With a getter of its own, each context would stay in memory, with its task's
 * arguments, until the next full garbage collection.
 */
const signalProperty = {
  enumerable: true,
  get(this: { readonly [hostKey]: CallHost }): AbortSignal {
    return this[hostKey].signal();
  },
};

export function buildContext(request: TaskRequest, batchRequests: readonly TaskRequest[], host: CallHost): TaskContext {
  const log =
    (level: LogLevel): Log =>
    (message, fields = {}) =>
      host.log(level, message, fields);
  const context: Omit<TaskContext, 'signal'> = {
    request,
    batchRequests,
    stopDeadline,
    log: { debug: log('debug'), info: log('info'), warn: log('warn'), error: log('error') },
    retry(options = {}) {
      const unknown = unknownRetryOptions(options);
      if (unknown !== undefined) host.log('warn', unknown, {});
      throw new RetryRequest(options);
    },
    updateState: (state, meta = null) => host.updateState(textOf(state), encodeValue(meta)),
  };
  Object.defineProperty(context, hostKey, { value: host });
  return Object.defineProperty(context, 'signal', signalProperty) as TaskContext;
}

/** Tasks in JavaScript may pass a state that is not a string, which the worker could not store. */
function textOf(state: unknown): string {
  return String(state);
}
