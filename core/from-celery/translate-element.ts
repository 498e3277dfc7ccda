// Recursively translates a Celery signature (task, chain, group, chord or map) into an element of a canvas. A composite
// passes its arguments and options down to its members, as Celery's `apply_async` does.
import { defined } from '#core/base/defined.ts';
import { JsonPart } from '#core/base/json-part.ts';
import type { Element } from '#core/canvas/element.ts';
import { tasksIn } from '#core/canvas/inner-elements.ts';
import { mapBounds, mapTask } from './map-task.ts';
import { readBounds } from './read-bounds.ts';
import { mergedOptions } from './sent-message.ts';
import { stepTask } from './step-task.ts';
import { translateMap } from './translate-map.ts';
import { bare, nothingInherited, translateCall, type Inherited, type SignatureScope, type Reading } from './translate-task.ts';
import { Untranslatable } from './untranslatable.ts';
import { isNonNull, noParts, readSignature, signaturesIn, type Parts, type WireSignature } from './wire-signature.ts';

type Translate = (found: WireSignature, scope: SignatureScope) => Element;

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
  const found = readSignature(value, scope.path);
  if (found.task === stepTask) return translateStep(found, scope);
  // The caller waits for the whole list under one id, so these stay the single tasks that they are in Celery.
  const element =
    scope.reading.asCelery && /^celery[.](star)?map$/.test(found.task)
      ? translateCall({ ...found, immutable: true }, scope)
      : (translators.get(found.task) ?? translateCall)(found, scope);
  return { ...element, ...translateHandlers(found.options, scope.path, scope.reading) };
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
  options: Parts,
  path: string,
  reading: Reading,
): Pick<Element, 'link' | 'linkError'> {
  const handlersIn = (option: string): readonly Element[] =>
    signaturesIn(options.get(option)).map((each, at) =>
      translateElement(each, { ...nothingInherited, path: `${path}.${option}[${at}]`, reading }),
    );
  return { link: handlersIn('link'), linkError: handlersIn('link_error') };
}

/** Options that identify a signature's result, and so apply to one task at most. */
const ofResult = ['task_id', 'group_id', 'group_index'];
const notPassed = [...ofResult, 'link', 'link_error', 'chord', 'chain', 'parent_id', 'reply_to'];

function without(options: Parts, names: readonly string[]): Parts {
  return new Map([...options].filter(([name]) => !names.includes(name)));
}

/** What a composite passes on to its members: `apply_async` merges its own arguments and options into theirs. */
function passedOn({ args, kwargs, options, immutable }: WireSignature, inherited: Inherited): Inherited {
  return {
    args: immutable ? args : [...inherited.args, ...args],
    kwargs: new Map([...(kwargs.get('kwargs')?.fields() ?? []), ...inherited.kwargs]),
    options: mergedOptions(without(options, notPassed), inherited.options),
    ofLast: new Map([...inherited.ofLast, ...[...options].filter(([name, own]) => ofResult.includes(name) && !own.isNull)]),
  };
}

/** Only the first step gets the options of a chain. */
function translateChain(found: WireSignature, scope: SignatureScope): Element {
  const { path, reading } = scope;
  const inherited = passedOn(found, scope);
  const steps = signaturesIn(found.kwargs.get('tasks')).map((each, at, all) =>
    translateElement(each, {
      ...(at === 0 ? inherited : nothingInherited),
      ofLast: at === all.length - 1 ? inherited.ofLast : noParts,
      path: `${path}.tasks[${at}]`,
      reading,
    }),
  );
  return { kind: 'Chain', members: steps.flatMap(stepsOf), ...bare };
}

/** Flattens a chain or chord within a chain into its steps, unless it has handlers, a name or `dependsOn`. */
export function stepsOf(element: Element): readonly Element[] {
  if (element.link.length + element.linkError.length > 0 || isNamedOrWaits(element)) return [element];
  if (element.kind === 'Chain') return element.members;
  if (element.kind !== 'Chord') return [element];
  const { header, body, maxFailures } = element;
  return [{ kind: 'Group', members: header, ...defined({ maxFailures }), ...bare }, ...stepsOf(body)];
}

export function isNamedOrWaits({ name, dependsOn }: Element): boolean {
  return name !== undefined || dependsOn !== undefined;
}

function translateGroup(found: WireSignature, scope: SignatureScope): Element {
  const { path, reading } = scope;
  const inherited = passedOn(found, scope);
  const within = { ...inherited, path: `${path}.tasks`, reading };
  const members = translateMembers(found.kwargs.get('tasks'), inherited.ofLast.get('task_id'), within);
  return { kind: 'Group', members, ...readBounds(found), ...bare };
}

/** As in Celery, an empty chain is dropped: it would add a `None` to the results. */
function translateMembers(
  value: JsonPart | undefined,
  groupId: JsonPart | undefined,
  scope: SignatureScope,
): readonly Element[] {
  const members: Element[] = [];
  for (const [at, each] of signaturesIn(value).entries()) {
    const ofLast = isNonNull(groupId) ? groupPositionOptions(groupId, members.length) : noParts;
    const member = translateElement(each, { ...scope, ofLast, path: `${scope.path}[${at}]` });
    if (member.kind !== 'Chain' || member.members.length > 0) members.push(member);
  }
  return members;
}

function groupPositionOptions(groupId: JsonPart, index: number): Parts {
  return new Map([
    ['group_id', groupId],
    ['group_index', JsonPart.of(String(index))],
  ]);
}

function translateChord(found: WireSignature, scope: SignatureScope): Element {
  const { path, reading } = scope;
  const body = found.kwargs.get('body');
  if (!isNonNull(body))
    throw new Untranslatable(path, 'is a chord without a body; give it one, or send its header as a group');
  const inherited = passedOn(found, scope);
  const { members, options } = headerOf(found.kwargs.get('header'));
  const header = translateMembers(members, options.get('task_id'), {
    ...{ ...inherited, path: `${path}.header`, reading },
    options: mergedOptions(without(options, notPassed), inherited.options),
  });
  const inner = translateElement(body, {
    ...{ ...nothingInherited, path: `${path}.body`, reading },
    options: without(inherited.options, ['countdown', 'eta']),
    ofLast: inherited.ofLast,
  });
  return { kind: 'Chord', header, body: inner, ...readBounds(found), ...bare };
}

/** The header is a list, or a group with options of its own. */
function headerOf(value: JsonPart | undefined): { readonly members: JsonPart | undefined; readonly options: Parts } {
  if (value?.fields()?.get('task')?.string !== 'celery.group') return { members: value, options: noParts };
  const { kwargs, options } = readSignature(value, 'header');
  return { members: kwargs.get('tasks'), options };
}

/**
 * Translates `arpeggio.map`. Without its own items it iterates over the argument of the call, or else over the result
 * of the previous step.
 */
function translateParallelMap(found: WireSignature, scope: SignatureScope): Element {
  const { path, reading } = scope;
  const { args, options } = passedOn(found, scope);
  const list = found.kwargs.get('it') ?? args[0];
  const items = list?.items()?.map(({ text }) => text);
  if (list !== undefined && items === undefined) throw new Untranslatable(`${path}.it`, 'is no list');
  const each = translateElement(found.kwargs.get('each'), { ...nothingInherited, options, path: `${path}.each`, reading });
  if (isNonNull(found.options.get('task_id')) || tasksIn(each).some(({ sent }) => sent?.id !== undefined))
    throw new Untranslatable(path, 'is a map with a task id, which all of its items would share; remove the id');
  const over = items === undefined ? ({ from: 'Input' } as const) : ({ from: 'List', items } as const);
  return {
    kind: 'Map',
    each,
    over,
    unpack: false,
    ...readBounds(found, mapBounds),
    ...bare,
  };
}
