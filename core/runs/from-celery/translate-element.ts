// Recursively translates a Celery signature (task, chain, group, chord or map) into an element of a canvas. A composite
// passes its arguments and options down to its members, as Celery's `apply_async` does.
import { chunksOf } from '#core/base/chunks.ts';
import { defined } from '#core/base/defined.ts';
import { JsonPart, parseLosslessJson } from '#core/base/json-part.ts';
import type { JsonText } from '#core/base/json-text.ts';
import type { Element, TaskElement } from '#core/runs/canvas/element.ts';
import { tasksIn } from '#core/runs/canvas/traverse-elements.ts';
import { mapLimitNames, mapTask } from './map-task.ts';
import { numberOf } from './options/celery-time.ts';
import { readCompositeLimits } from './options/read-limits.ts';
import { mergedOptions } from './options/message-options.ts';
import { stepTask } from './step-task.ts';
import {
  noHandlers,
  nothingInherited,
  translateTaskSignature,
  type Inherited,
  type SignatureScope,
  type TranslationContext,
} from './translate-task.ts';
import { Untranslatable } from './untranslatable.ts';
import {
  isNonNull,
  noRawFields,
  readSignature,
  signaturesIn,
  type RawFields,
  type WireSignature,
} from './wire-signature.ts';

type Translate = (sig: WireSignature, scope: SignatureScope) => Element;

const translators: ReadonlyMap<string, Translate> = new Map<string, Translate>([
  ['celery.chain', translateChain],
  ['celery.group', translateGroup],
  ['celery.chord', translateChord],
  ['celery.map', translateMap],
  ['celery.starmap', translateMap],
  ['celery.chunks', translateMap],
  [mapTask, translateParallelMap],
]);

/**
 * Translates one signature and everything within it. Throws `Untranslatable`. Depth is not limited here: Celery nests
 * each fan-out of a flat chain into the previous one, and the translation flattens that chain again.
 */
export function translateElement(value: JsonPart | undefined, scope: SignatureScope): Element {
  const sig = readSignature(value, scope.path);
  if (sig.task === stepTask) return translateStep(sig, scope);
  // The caller waits for the whole list under one id, so these stay the single tasks that they are in Celery.
  const element =
    scope.reading.asCelery && /^celery[.](star)?map$/.test(sig.task)
      ? translateTaskSignature({ ...sig, immutable: true }, scope)
      : (translators.get(sig.task) ?? translateTaskSignature)(sig, scope);
  return { ...element, ...translateHandlers(sig.options, scope.path, scope.reading) };
}

/** A member that waits for others gets their results, and not the arguments with which its group is called. */
function translateStep({ kwargs }: WireSignature, scope: SignatureScope): Element {
  const name = kwargs.get('name')?.string;
  const names = signaturesIn(kwargs.get('dependsOn')).map((each) => each.string ?? each.text);
  const dependsOn = names.length === 0 ? undefined : names;
  const element = translateElement(kwargs.get('element'), dependsOn === undefined ? scope : { ...scope, args: [] });
  return { ...element, ...defined({ name, dependsOn }) };
}

/** `link` and `link_error` of a signature, which are lists, or one signature alone. Throws `Untranslatable`. */
export function translateHandlers(
  options: RawFields,
  path: string,
  reading: TranslationContext,
): Pick<Element, 'link' | 'linkError'> {
  const handlersIn = (option: string): readonly Element[] =>
    signaturesIn(options.get(option)).map((each, at) =>
      translateElement(each, { ...nothingInherited, path: `${path}.${option}[${at}]`, reading }),
    );
  return { link: handlersIn('link'), linkError: handlersIn('link_error') };
}

/** Options that identify a signature's result, and so apply to one task at most. */
const resultOptions = ['task_id', 'group_id', 'group_index'];
const uninheritedOptions = [...resultOptions, 'link', 'link_error', 'chord', 'chain', 'parent_id', 'reply_to'];

function without(options: RawFields, names: readonly string[]): RawFields {
  return new Map([...options].filter(([name]) => !names.includes(name)));
}

/** What a composite passes on to its members: `apply_async` merges its own arguments and options into theirs. */
function inheritedByMembers({ args, kwargs, options, immutable }: WireSignature, inherited: Inherited): Inherited {
  return {
    args: immutable ? args : [...inherited.args, ...args],
    kwargs: new Map([...(kwargs.get('kwargs')?.fields() ?? []), ...inherited.kwargs]),
    options: mergedOptions(without(options, uninheritedOptions), inherited.options),
    ofLast: new Map([
      ...inherited.ofLast,
      ...[...options].filter(([name, option]) => resultOptions.includes(name) && !option.isNull),
    ]),
  };
}

/** Only the first step gets the options of a chain. */
function translateChain(sig: WireSignature, scope: SignatureScope): Element {
  const { path, reading } = scope;
  const inherited = inheritedByMembers(sig, scope);
  const steps = signaturesIn(sig.kwargs.get('tasks')).map((each, at, all) =>
    translateElement(each, {
      ...(at === 0 ? inherited : nothingInherited),
      ofLast: at === all.length - 1 ? inherited.ofLast : noRawFields,
      path: `${path}.tasks[${at}]`,
      reading,
    }),
  );
  return { kind: 'Chain', members: steps.flatMap(flattenChainStep), ...noHandlers };
}

/** Flattens a chain or chord within a chain into its steps, unless it has handlers, a name or `dependsOn`. */
export function flattenChainStep(element: Element): readonly Element[] {
  if (element.link.length + element.linkError.length > 0 || hasNameOrDependsOn(element)) return [element];
  if (element.kind === 'Chain') return element.members;
  if (element.kind !== 'Chord') return [element];
  const { header, body, maxFailures } = element;
  return [{ kind: 'Group', members: header, ...defined({ maxFailures }), ...noHandlers }, ...flattenChainStep(body)];
}

export function hasNameOrDependsOn({ name, dependsOn }: Element): boolean {
  return name !== undefined || dependsOn !== undefined;
}

function translateGroup(sig: WireSignature, scope: SignatureScope): Element {
  const { path, reading } = scope;
  const inherited = inheritedByMembers(sig, scope);
  const within = { ...inherited, path: `${path}.tasks`, reading };
  const members = translateMembers(sig.kwargs.get('tasks'), inherited.ofLast.get('task_id'), within);
  return { kind: 'Group', members, ...readCompositeLimits(sig), ...noHandlers };
}

/** As in Celery, an empty chain is dropped: it would add a `None` to the results. */
function translateMembers(
  value: JsonPart | undefined,
  groupId: JsonPart | undefined,
  scope: SignatureScope,
): readonly Element[] {
  const members: Element[] = [];
  for (const [at, each] of signaturesIn(value).entries()) {
    const ofLast = isNonNull(groupId) ? groupPositionOptions(groupId, members.length) : noRawFields;
    const member = translateElement(each, { ...scope, ofLast, path: `${scope.path}[${at}]` });
    if (member.kind !== 'Chain' || member.members.length > 0) members.push(member);
  }
  return members;
}

function groupPositionOptions(groupId: JsonPart, index: number): RawFields {
  return new Map([
    ['group_id', groupId],
    ['group_index', JsonPart.of(String(index))],
  ]);
}

function translateChord(sig: WireSignature, scope: SignatureScope): Element {
  const { path, reading } = scope;
  const body = sig.kwargs.get('body');
  if (!isNonNull(body))
    throw new Untranslatable(path, 'is a chord without a body; give it one, or send its header as a group');
  const inherited = inheritedByMembers(sig, scope);
  const { members, options } = headerOf(sig.kwargs.get('header'));
  const header = translateMembers(members, options.get('task_id'), {
    ...inherited,
    path: `${path}.header`,
    reading,
    options: mergedOptions(without(options, uninheritedOptions), inherited.options),
  });
  const inner = translateElement(body, {
    ...nothingInherited,
    path: `${path}.body`,
    reading,
    options: without(inherited.options, ['countdown', 'eta']),
    ofLast: inherited.ofLast,
  });
  return { kind: 'Chord', header, body: inner, ...readCompositeLimits(sig), ...noHandlers };
}

/** The header is a list, or a group with options of its own. */
function headerOf(value: JsonPart | undefined): {
  readonly members: JsonPart | undefined;
  readonly options: RawFields;
} {
  if (value?.fields()?.get('task')?.string !== 'celery.group') return { members: value, options: noRawFields };
  const { kwargs, options } = readSignature(value, 'header');
  return { members: kwargs.get('tasks'), options };
}

/**
 * Translates `arpeggio.map`. Without its own items it iterates over the argument of the call, or else over the result
 * of the previous step.
 */
function translateParallelMap(sig: WireSignature, scope: SignatureScope): Element {
  const { path, reading } = scope;
  const { args, options } = inheritedByMembers(sig, scope);
  const list = sig.kwargs.get('it') ?? args[0];
  const items = list?.items()?.map(({ text }) => text);
  if (list !== undefined && items === undefined) throw new Untranslatable(`${path}.it`, 'is not a list');
  const each = translateElement(sig.kwargs.get('each'), {
    ...nothingInherited,
    options,
    path: `${path}.each`,
    reading,
  });
  if (isNonNull(sig.options.get('task_id')) || tasksIn(each).some(({ sent }) => sent?.id !== undefined))
    throw new Untranslatable(path, 'is a map with a task id, which all of its items would share; remove the id');
  const over = items === undefined ? ({ from: 'Input' } as const) : ({ from: 'List', items } as const);
  return {
    kind: 'Map',
    each,
    over,
    unpack: false,
    ...readCompositeLimits(sig, mapLimitNames),
    ...noHandlers,
  };
}

/**
 * Translates Celery's `task.map(items)`, `task.starmap(items)` and `task.chunks(items, n)` into map elements of a
 * canvas. As in Celery, one worker runs all items of a map sequentially, and `chunks` returns one list for each chunk.
 */
function translateMap(sig: WireSignature, scope: SignatureScope): Element {
  const { path, reading } = scope;
  const items = sig.kwargs.get('it')?.items();
  if (items === undefined) throw new Untranslatable(`${path}.it`, 'is not a list');
  const texts = items.map(({ text }) => text);
  const { task } = readSignature(sig.kwargs.get('task'), `${path}.task`);
  // The options of the map itself say how its message is sent. Those of the task have no effect in Celery.
  const call = { task, args: [], kwargs: noRawFields, options: sig.options, immutable: false };
  const each = translateTaskSignature(call, {
    ...nothingInherited,
    options: scope.options,
    ofLast: scope.ofLast,
    path,
    reading,
  });
  const unpack = sig.task !== 'celery.map';
  if (sig.task !== 'celery.chunks') return mapOf(each, texts, unpack);
  const size = Math.max(1, Math.trunc(numberOf(parseLosslessJson(sig.kwargs.get('n')?.text ?? '1')) ?? 1));
  const members = chunksOf(texts, size).map((chunk) => mapOf(withoutId(each), chunk, unpack));
  return { kind: 'Group', members, ...noHandlers };
}

/** A single item needs no chunk, unless the caller expects the list under an id. */
function mapOf(each: TaskElement, items: readonly JsonText[], unpack: boolean): Element {
  const isChunk = items.length > (each.sent?.id === undefined ? 1 : 0);
  return {
    kind: 'Map',
    each,
    over: { from: 'List', items },
    unpack,
    ...(isChunk ? { chunk: items.length } : {}),
    ...noHandlers,
  };
}

/** The id of `chunks()` belongs to the group, not to its tasks. */
function withoutId(task: TaskElement): TaskElement {
  if (task.sent?.id === undefined) return task;
  const { id: _, ...sent } = task.sent;
  return { ...task, sent };
}
