// The client's internal representation of a canvas, and its serialization to the JSON of a Celery signature.
import { arrayOf, objectOf } from '#core/base/json-span.ts';
import { stringifyJson, type JsonText } from '#core/base/json-text.ts';
import { celeryPriority } from '#core/celery/celery-priority.ts';
import { mapLimitNames } from '#core/runs/from-celery/map-task.ts';
import { stepTask } from '#core/runs/from-celery/step-task.ts';
import { cacheOption } from '#core/runs/from-celery/options/cache-option.ts';
import { retryOption } from '#core/runs/from-celery/options/retry-option.ts';
import { EncodeError, encodeValue } from '#worker/tasks/values/encode-value.ts';
import { lossOf } from '#worker/tasks/values/hidden-contents.ts';
import type { CallOptions } from './call-options.ts';

/** A canvas as immutable plain data. Arguments are already JSON text, so the caller may reuse its objects. */
export interface CanvasNode {
  /** The name of a task, or Celery's name of a composite, such as `celery.chain`. */
  readonly task: string;
  /** Present for a composite: the nested canvases in its `kwargs`. */
  readonly parts?: Readonly<Record<string, CanvasNode | readonly CanvasNode[]>>;
  readonly args: readonly JsonText[];
  readonly kwargs: ReadonlyMap<string, JsonText>;
  readonly immutable: boolean;
  readonly options: CallOptions;
  readonly link: readonly CanvasNode[];
  readonly linkError: readonly CanvasNode[];
  readonly name?: string;
  /** The names of the members of its group that it waits for. */
  readonly dependsOn?: readonly string[];
  /** Set only on the root of a canvas that is being sent. Never empty. */
  readonly finally?: readonly CanvasNode[];
}

export function nodeOf(task: string, fields: Partial<CanvasNode> = {}): CanvasNode {
  return { task, args: [], kwargs: new Map(), immutable: false, options: {}, link: [], linkError: [], ...fields };
}

/** A trailing `undefined` is left out, so that the parameter gets its default and not null. Throws `EncodeError`. */
export function encodeArguments(args: readonly unknown[]): readonly JsonText[] {
  return Array.from(args.slice(0, args.findLastIndex((each) => each !== undefined) + 1), (each) => encodeValue(each));
}

/** Encodes each defined property as JSON. Throws `EncodeError`. */
export function encodeNamed(values: object): Map<string, JsonText> {
  const loss = lossOf(values);
  if (loss !== undefined) throw new EncodeError(`the keyword arguments or headers are ${loss}`);
  const texts = new Map<string, JsonText>();
  for (const name of Object.keys(values)) {
    const value: unknown = Reflect.get(values, name);
    if (value !== undefined) texts.set(name, encodeValue(value));
  }
  return texts;
}

/** Whether this is one call of one task, without callbacks and retries. */
export function isSingleTask({ parts, link, linkError, dependsOn, finally: last, options }: CanvasNode): boolean {
  return (parts ?? dependsOn ?? last ?? options.retry) === undefined && link.length + linkError.length === 0;
}

/** Whether the node, or one nested in it, has this option with a value for which `predicate` is true. */
export function hasOption<Name extends keyof CallOptions>(
  node: CanvasNode,
  name: Name,
  predicate: (value: NonNullable<CallOptions[Name]>) => boolean = () => true,
): boolean {
  const inner = [...Object.values(node.parts ?? {}).flat(), ...node.link, ...node.linkError, ...(node.finally ?? [])];
  const value = node.options[name];
  return (value !== undefined && predicate(value)) || inner.some((each) => hasOption(each, name, predicate));
}

/** The priority as it is written in a message. RabbitMQ serves the highest number first, and Redis the lowest. */
export function wirePriority(priority: number | undefined, servesHighestFirst: boolean): number {
  return servesHighestFirst ? (priority ?? 0) : celeryPriority(priority);
}

/** The node as Celery serialises a signature, which is what `arpeggio.run` reads. */
export function signatureText(node: CanvasNode, servesHighestFirst: boolean): JsonText {
  const { name, dependsOn } = node;
  const element = unnamedText(node, servesHighestFirst);
  if (name === undefined && dependsOn === undefined && !hasMapLimits(node)) return element;
  const kwargs = new Map([...encodeNamed({ name, dependsOn }), ['element', element]]);
  return unnamedText(nodeOf(stepTask, { parts: {}, kwargs }), servesHighestFirst);
}

/** The keyword argument `finally` of `arpeggio.run`. */
export function finallyText(node: CanvasNode, servesHighestFirst: boolean): JsonText | undefined {
  return node.finally && arrayOf(node.finally.map((each) => signatureText(each, servesHighestFirst)));
}

function hasMapLimits({ parts, kwargs }: CanvasNode): boolean {
  return parts !== undefined && mapLimitNames.some((name) => kwargs.has(name));
}

function unnamedText(node: CanvasNode, servesHighestFirst: boolean): JsonText {
  const { task, parts, args, kwargs, immutable, link, linkError } = node;
  const textOf = (part: CanvasNode | readonly CanvasNode[]): JsonText =>
    'task' in part ? signatureText(part, servesHighestFirst) : arrayOf(part.map(textOf));
  const named = new Map(kwargs);
  for (const [name, part] of Object.entries(parts ?? {})) named.set(name, textOf(part));
  const options = optionTexts(node.options, servesHighestFirst);
  if (link.length > 0) options.set('link', textOf(link));
  if (linkError.length > 0) options.set('link_error', textOf(linkError));
  const kind = parts === undefined ? '' : `,"subtask_type":${stringifyJson(task.replace('celery.', ''))}`;
  const call = `"task":${stringifyJson(task)},"args":${arrayOf(args)},"kwargs":${objectOf(named)}`;
  return `{${call},"options":${objectOf(options)}${immutable ? ',"immutable":true' : ''}${kind}}` as JsonText;
}

function optionTexts(options: CallOptions, servesHighestFirst: boolean): Map<string, JsonText> {
  const { queue, priority, countdown, eta, expires, headers } = options;
  return encodeNamed({
    queue,
    countdown,
    headers,
    eta: eta?.toISOString(),
    priority: priority === undefined ? undefined : wirePriority(priority, servesHighestFirst),
    expires: expires instanceof Date ? expires.toISOString() : expires,
    time_limit: options.timeLimit,
    soft_time_limit: options.softTimeLimit,
    task_id: options.taskId,
    [cacheOption]: options.cache,
    [retryOption]: options.retry,
  });
}
