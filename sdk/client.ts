// The `Client` class of `arpeggio/client`, which corresponds to a Celery app on the sending side. It creates typed
// handles for tasks, and sends through the broker or the Kubernetes API.
import { randomUUID } from 'node:crypto';
import type { ContextManager, TextMapPropagator } from '@opentelemetry/api';
import { defined } from '#core/base/defined.ts';
import { parseKeepingNumbers } from '#core/base/python-json.ts';
import { isClientHeader } from '#core/celery/headers/client-headers.ts';
import { problemOfTextIn } from '#core/resources/workflow/unstorable-text.ts';
import { traceHeadersOf, traceparentHeader } from '#core/reports/telemetry/trace.ts';
import { encodeValue } from '#worker/tasks/values/encode-value.ts';
import { exportedFunctionsOf } from '#worker/tasks/exported-functions.ts';
import { formatValue } from '#worker/tasks/option-values.ts';
import { runningTaskHeaders } from '#worker/tasks/running-task-headers.ts';
import { taskMetadataOf } from '#worker/tasks/task.ts';
import { AsyncResult } from './async-result.ts';
import { checkedCall, checkedRun, type CallOptions, type RunOptions, type SendOptions } from './call-options.ts';
import { contentsOf, sendWith, type Sender } from './canvas.ts';
import { isSingleTask } from './canvas-node.ts';
import type { OutputOf, Step, Takes } from './canvas-types.ts';
import type { ClientOptions } from './client-options.ts';
import { RemoteTask, type AnyFunction, type RemoteTaskOf, type RemoteTasks } from './remote-task.ts';
import { sendSignal, type SignalOptions } from './send-signal.ts';
import type { SignalReceipt, Transport } from './transport.ts';

/**
 * Every copy of `@opentelemetry/api` finds the program's SDK under this global. A copy in our bundle would ignore an
 * SDK that was registered through an older one.
 */
const key = Symbol.for('opentelemetry.js.api.1');
const shared = globalThis as { [key]?: { context?: ContextManager; propagation?: TextMapPropagator } };

/** The default options for every call of a task. They exclude `taskId`, which identifies a single call. */
type TaskDefaults = Omit<CallOptions, 'taskId'>;

/**
 * Starts tasks and canvases, and reads their results. It connects lazily, so it can be created at the top level of a
 * module. One client is enough for a whole process.
 */
export class Client {
  readonly #options: ClientOptions | undefined;
  readonly #pendingSends = new Set<Promise<unknown>>();
  #transport: Promise<Transport> | undefined;
  #isClosed = false;

  /** A client without options only builds canvases, for `toYaml` and for tests. */
  constructor(options?: ClientOptions) {
    this.#options = options;
  }

  /** A handle for the task with this name, such as one written in Python. `Call` is its type as a function. */
  task<Call extends AnyFunction = (...args: unknown[]) => unknown>(
    name: string,
    options: TaskDefaults = {},
  ): RemoteTaskOf<Call> {
    assertNonEmptyString(name, 'the name of the task');
    return new RemoteTask(name, checkedCall(options), this.#send) as RemoteTaskOf<Call>;
  }

  /**
   * Handles for the tasks of a module, as `import * as tasks` provides it. Each has the name that a worker gives it.
   */
  tasks<Module extends object>(module: Module, options: TaskDefaults = {}): RemoteTasks<Module> {
    const found = exportedFunctionsOf({ name: 'tasks', exports: module }).map(({ name: exported, value }) => {
      const { name = exported, priority, ignoreResult } = taskMetadataOf(value).options.at(-1) ?? {};
      return [exported, this.task(name, { ...defined({ priority, ignoreResult }), ...checkedCall(options) })];
    });
    return Object.fromEntries(found) as RemoteTasks<Module>;
  }

  /** Sends a canvas, whichever client its tasks come from. */
  async send<S extends Step>(canvas: S & Takes<[], S>, options: SendOptions = {}): Promise<AsyncResult<OutputOf<S>>> {
    return sendWith(this.#send, contentsOf(canvas, 'the argument of send').node, [], options);
  }

  /** Starts a WorkflowTemplate with these values for its parameters. */
  async submit<Value = unknown>(
    template: string,
    parameters: Readonly<Record<string, unknown>> = {},
    options: RunOptions & Pick<CallOptions, 'taskId'> = {},
  ): Promise<AsyncResult<Value>> {
    assertNonEmptyString(template, 'the name of the template');
    const { taskId, ...run } = options;
    const text = encodeValue(parameters);
    if (!text.startsWith('{')) throw new TypeError(`the parameters are ${formatValue(parameters)}; give an object`);
    const problem = problemOfTextIn(parseKeepingNumbers(text));
    if (problem !== undefined) throw new TypeError(`a parameter ${problem}`);
    const sending = { what: { template, parameters: text }, run: checkedRun(run) };
    return (await this.#send(sending, checkedCall(defined({ taskId })).taskId)) as AsyncResult<Value>;
  }

  /**
   * Gives a value to the step `wait: name` of a run. `run` is the name of a Workflow, or the id of the result that
   * `submit` returned. Rejects with `SignalRefused` if the signal did not count.
   */
  async signal(run: string, name: string, value?: unknown, options: SignalOptions = {}): Promise<SignalReceipt> {
    assertNonEmptyString(run, 'the run');
    assertNonEmptyString(name, 'the name of the signal');
    const sending = sendSignal(this.#open, { run, name, value, options });
    this.#pendingSends.add(sending);
    return sending.finally(() => this.#pendingSends.delete(sending));
  }

  /** The result with this id. As in Celery, an unknown id is `PENDING`. */
  result<Value = unknown>(id: string): AsyncResult<Value> {
    assertNonEmptyString(id, 'the id');
    return new AsyncResult(id, this.#open);
  }

  /** Connects immediately, so that a program with wrong options fails at startup. */
  async connect(): Promise<void> {
    await (await this.#open()).check();
  }

  /** Waits for pending sends, and closes the connections. They keep the process alive until then. */
  async close(): Promise<void> {
    this.#isClosed = true;
    await Promise.allSettled(this.#pendingSends);
    await (await this.#transport?.catch(() => undefined))?.close();
  }

  readonly #send: Sender = async ({ what, run }, taskId) => {
    const id = taskId ?? randomUUID();
    const isIdChosen = taskId !== undefined;
    const trace = traceHeadersForCall('template' in what ? undefined : what.options.headers);
    const sending = this.#open().then((transport) => transport.send({ id, isIdChosen, what, run, trace }));
    this.#pendingSends.add(sending);
    await sending.finally(() => this.#pendingSends.delete(sending));
    return new AsyncResult(id, this.#open, 'task' in what && isSingleTask(what) && what.options.ignoreResult === true);
  };

  readonly #open = (): Promise<Transport> => {
    if (this.#isClosed) return Promise.reject(new Error('the client is closed'));
    return (this.#transport ??= openTransport(this.#options));
  };
}

/** Each transport is loaded only when it is used. Neither opens a connection yet. */
async function openTransport(options: ClientOptions | undefined): Promise<Transport> {
  if (typeof options !== 'object')
    throw new TypeError(
      'the client has no server configured; write new Client({ broker, results }) or new Client({ kubernetes: ' +
        '{} })',
    );
  if (options.kubernetes === undefined) return (await import('./broker/broker-transport.ts')).openBroker(options);
  const other = Object.keys(options).find((name) => name !== 'kubernetes');
  if (other !== undefined)
    throw new TypeError(
      `the client options have both kubernetes and ${other}; configure either the Kubernetes API or a broker`,
    );
  return (await import('./kubernetes/kubernetes-transport.ts')).openKubernetes(options.kubernetes);
}

function assertNonEmptyString(value: unknown, what: string): void {
  if (typeof value !== 'string' || value === '')
    throw new TypeError(`${what} is ${formatValue(value)}; give a non-empty string`);
}

type Headers = Readonly<Record<string, unknown>>;

/**
 * Returns the OpenTelemetry trace headers of a call. They come from its own headers, or else from the caller's active
 * span, or else from the task that makes the call.
 */
export function traceHeadersForCall(given: Headers = {}): Headers {
  if (traceparentHeader in given) return traceHeadersOf((name) => given[name]);
  const active = activeHeaders();
  if (traceparentHeader in active) return active;
  const taskHeaders = runningTaskHeaders();
  return taskHeaders === undefined ? active : { ...traceHeadersOf((name) => taskHeaders[name]), ...active };
}

function activeHeaders(): Headers {
  const { context, propagation } = shared[key] ?? {};
  const headers: Record<string, string> = {};
  const set = (_carrier: unknown, name: string, value: string): void => {
    if (isClientHeader(name)) headers[name] = value;
  };
  if (context !== undefined) propagation?.inject(context.active(), headers, { set });
  return headers;
}
