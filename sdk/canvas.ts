// The client's `Canvas` and `Signature` classes, which correspond to Celery's signatures. A canvas can be composed,
// given callbacks, sent, or exported as a Workflow.
import { randomUUID } from 'node:crypto';
import { arrayOf } from '#core/base/json-span.ts';
import { formatValue } from '#worker/tasks/option-values.ts';
import { AsyncResult } from './async-result.ts';
import {
  checkedCall,
  checkedFinally,
  splitOptions,
  type CallOptions,
  type FinallyOptions,
  type SendOptions,
} from './call-options.ts';
import { encodeArguments, encodeNamed, hasOption, nodeOf, type CanvasNode } from './canvas-node.ts';
import type { ErrbackArguments, FromParents, OutputOf, Step, Takes } from './canvas-types.ts';
import type { Sending, Results } from './transport.ts';
import { workflowOf, yamlOf, type WorkflowObject, type WorkflowOptions } from './workflow-object.ts';

const emptyListResults: Results = {
  read: () => Promise.resolve({ state: 'SUCCESS', valueText: arrayOf([]), children: [] }),
  listen: () => () => undefined,
  revoke: () => Promise.resolve(),
  forget: () => Promise.resolve(),
};

/** The send function of one client. */
export type Sender = (sending: Omit<Sending, 'id'>, id: string | undefined) => Promise<AsyncResult>;

/** An immutable snapshot of a canvas, and the clients from which its tasks come. */
export interface CanvasContents {
  readonly node: CanvasNode;
  readonly senders: ReadonlySet<Sender>;
}

/** A registered symbol, because a program may load both the ES module and the CommonJS one. */
const contentsKey = Symbol.for('arpeggio.canvas');

/**
 * Returns the contents of a canvas. Throws `TypeError` for any other value, and `where` names the argument in that
 * error.
 */
export function contentsOf(canvas: unknown, where: string): CanvasContents {
  const read = (canvas as { readonly [contentsKey]?: () => CanvasContents } | null | undefined)?.[contentsKey];
  if (read !== undefined) return read();
  const isTask = typeof (canvas as { readonly si?: unknown } | null | undefined)?.si === 'function';
  const what = isTask ? 'a task' : canvas instanceof Promise ? 'a promise' : formatValue(canvas);
  throw new TypeError(`${where} is ${what}; give a signature, such as task.s(), or a chain, group, chord or map`);
}

/** The contents of a canvas that is composed of others. */
export function composedContents(node: CanvasNode, parts: readonly CanvasContents[]): CanvasContents {
  return { node, senders: new Set(parts.flatMap(({ senders }) => [...senders])) };
}

/** Sends a canvas with the leading arguments and the options of one call. */
export function sendWith(send: Sender, node: CanvasNode, args: unknown, options: SendOptions): Promise<AsyncResult> {
  if (!Array.isArray(args))
    throw new TypeError(
      `the arguments are ${formatValue(args)}; pass an array as the first argument: applyAsync([], { countdown: ` +
        '10 })',
    );
  const { call, run } = splitOptions(options);
  const { taskId, ...others } = mergedOptions(node.options, call);
  const given: readonly unknown[] = node.immutable ? [] : args;
  // An `undefined` before the signature's own arguments must keep its position.
  const first = encodeArguments(node.args.length === 0 ? given : Array.from(given, (each) => each ?? null));
  const what = withFinally({ ...node, args: [...first, ...node.args], options: others }, options);
  return send({ what, run }, taskId);
}

/** Attaches the `finally` tasks of the options. Throws `TypeError`. */
function withFinally(node: CanvasNode, options: FinallyOptions): CanvasNode {
  const last = (checkedFinally(options).finally ?? []).map((each, at) => {
    const { node: task } = contentsOf(each, `finally[${at}]`);
    const { parts, link, linkError, name, dependsOn, options: own } = task;
    if ((parts ?? name ?? dependsOn ?? own.taskId ?? own.cache) === undefined && link.length + linkError.length === 0)
      return task;
    throw new TypeError(`finally[${at}] must be a single task, without callbacks, name, taskId and cache`);
  });
  return last.length === 0 ? node : { ...node, finally: last };
}

/**
 * An empty group has no client, but its `finally` tasks must still run, so their client is used. Throws `TypeError`.
 */
function senderOfFinally(options: FinallyOptions | null): Sender | undefined {
  const [first] = checkedFinally(options ?? {}).finally ?? [];
  return first === undefined ? undefined : [...contentsOf(first, 'finally[0]').senders][0];
}

function mergedOptions(own: CallOptions, given: CallOptions): CallOptions {
  const headers = given.headers === undefined ? {} : { headers: { ...own.headers, ...given.headers } };
  return { ...own, ...given, ...headers };
}

/**
 * Tasks and the order in which they run. `Input` is the list of arguments that it still needs, and `Output` its result.
 * `set`, `link`, `linkError` and `named` mutate the canvas, as in Celery. A canvas that was composed from it earlier
 * keeps its own copy.
 */
export class Canvas<Input extends unknown[] = [], Output = unknown> {
  declare readonly '~types': Step<Input, Output>['~types'];
  #contents: CanvasContents;

  constructor(own: CanvasContents) {
    this.#contents = own;
    Object.defineProperty(this, contentsKey, { value: () => this.#contents });
  }

  /** Sets options. A group passes them to all members, and a chain to its first step. */
  set(options: CallOptions): this {
    return this.change((node) => ({ options: mergedOptions(node.options, checkedCall(options)) }));
  }

  /** Adds a callback: a canvas that is called with the result. */
  link<Callback extends Step>(callback: Callback & Takes<[Output], Callback>): this {
    return this.#addHandler('link', callback);
  }

  /** Adds an errback: a canvas that is called with `(request, exc, traceback)` after a failure. */
  linkError<Errback extends Step>(errback: Errback & Takes<ErrbackArguments, Errback>): this {
    // The operator gives an errback its own id, so a caller would wait for this one forever.
    if (hasOption(contentsOf(errback, 'the argument of linkError').node, 'taskId'))
      throw new TypeError('an errback cannot have a taskId; remove it, and wait for the result of the canvas');
    return this.#addHandler('linkError', errback);
  }

  /** Gives the canvas a name, by which other members of its group can depend on it. */
  named(name: string): this {
    if (typeof name !== 'string')
      throw new TypeError(`the name is ${formatValue(name)}; give a string, such as 'users'`);
    return this.change(() => ({ name }));
  }

  /**
   * Returns a copy that waits for these members of its group. It gets the result of one, or the list of the results of
   * several.
   */
  dependsOn<const Parents extends readonly Step[]>(
    ...parents: Parents & Takes<FromParents<Parents>, Step<Input>>
  ): Canvas<unknown[], Output> {
    const names = parents.map((parent, at) => {
      const { name } = contentsOf(parent, `argument ${at} of dependsOn`).node;
      if (name !== undefined) return name;
      throw new TypeError(`argument ${at} of dependsOn has no name; give it one first: task.s().named('users')`);
    });
    const { node, senders } = this.#contents;
    return new Canvas({ node: { ...node, dependsOn: [...(node.dependsOn ?? []), ...names] }, senders });
  }

  /** A chain of this canvas and the next: Celery's `|`. */
  pipe<Next extends Step>(next: Next & Takes<[Output], Next>): Canvas<Input, OutputOf<Next>> {
    const steps = [this.#contents, contentsOf(next, 'the argument of pipe')];
    return new Canvas(
      composedContents(nodeOf('celery.chain', { parts: { tasks: steps.map(({ node }) => node) } }), steps),
    );
  }

  /** Returns a copy that can be changed independently. */
  clone(): this {
    return new (this.constructor as new (own: CanvasContents) => this)(this.#contents);
  }

  /** Sends the canvas. Resolves when the broker or the API server has accepted it. */
  delay(...args: Input): Promise<AsyncResult<Output>> {
    return this.applyAsync(args);
  }

  /** Like `delay`, with options. */
  async applyAsync(args: Input, options: SendOptions = {}): Promise<AsyncResult<Output>> {
    const { node, senders } = this.#contents;
    if (senders.size > 1)
      throw new TypeError('the canvas has tasks of several clients; choose the one that sends it: client.send(canvas)');
    const [send = senderOfFinally(options) ?? emptyGroupResult] = senders;
    return (await sendWith(send, node, args, options)) as AsyncResult<Output>;
  }

  /** The Workflow that runs this canvas with exactly these values, for any Kubernetes client. */
  toWorkflow(options: WorkflowOptions = {}): WorkflowObject {
    return workflowOf(withFinally(this.#contents.node, options), options);
  }

  /** The Workflow as YAML that people can edit. A comment names each value that YAML cannot represent exactly. */
  toYaml(options: WorkflowOptions = {}): string {
    return yamlOf(withFinally(this.#contents.node, options), options);
  }

  protected change(changed: (node: CanvasNode) => Partial<CanvasNode>): this {
    const { node, senders } = this.#contents;
    this.#contents = { node: { ...node, ...changed(node) }, senders };
    return this;
  }

  #addHandler(kind: 'link' | 'linkError', handler: unknown): this {
    const added = contentsOf(handler, `the argument of ${kind}`);
    const { node } = this.#contents;
    this.#contents = composedContents({ ...node, [kind]: [...node[kind], added.node] }, [this.#contents, added]);
    return this;
  }
}

/** The call of one task. */
export class Signature<Input extends unknown[] = [], Output = unknown> extends Canvas<Input, Output> {
  /** Adds named arguments, such as the keyword arguments of a Python task. */
  kwargs(named: Readonly<Record<string, unknown>>): this {
    return this.change(({ kwargs }) => ({ kwargs: new Map([...kwargs, ...encodeNamed(named)]) }));
  }
}

/**
 * Sends a group without members. As in Celery, nothing is sent, and its result is immediately an empty list. This
 * replaces a client's send function, because an empty group has no task from which it could get a client.
 */
function emptyGroupResult(_sending: unknown, id: string = randomUUID()): Promise<AsyncResult> {
  return Promise.resolve(new AsyncResult(id, () => Promise.resolve(emptyListResults)));
}
