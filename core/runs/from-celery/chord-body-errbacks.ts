// Finds the errbacks that Celery calls when a chord's header fails and its body therefore cannot run. The translation
// of a canvas that a Celery client sent copies them to the header.
import { defined } from '#core/base/defined.ts';
import type { JsonText } from '#core/base/json-text.ts';
import type { Element, TaskElement } from '#core/runs/canvas/element.ts';
import { withMembers } from '#core/runs/canvas/traverse-elements.ts';
import { distinctErrbacks, errbackMatcher, type ErrbackCopyLimit } from './errback-lists.ts';

export interface ErrbackPlacement {
  /** True: an errback is called once for each task that has it. False: once for the element that it was attached to. */
  readonly asCelery: boolean;
  readonly copies: ErrbackCopyLimit;
}

/** An errback, and the part of the body that it is attached to. */
interface BodyErrback {
  readonly errback: Element;
  readonly of: Element;
  readonly isInGroup: boolean;
}

/**
 * Follows `chord_error_from_stack` of celery/backends/base.py, 5.7.0. With `asCelery`, each member of a group counts,
 * and each errback receives its own task of the body as the failed request.
 */
export function errbacksOfBody(body: Element, { asCelery, copies }: ErrbackPlacement): readonly Element[] {
  const found = foundIn(body, false, copies);
  if (!asCelery) return distinctErrbacks(found.map(({ errback }) => errback));
  return found.map((each) => {
    const withCall = withBodyCall(each);
    copies.count([], JSON.stringify(withCall).length);
    return withCall;
  });
}

/**
 * Of the steps after a header, the one that acts as the body and has the errbacks. Groups before it are headers
 * themselves.
 */
export function chordBodyIn(steps: readonly Element[]): Element | undefined {
  return steps.find(({ kind }) => kind !== 'Group') ?? steps.at(-1);
}

/** The cost of visiting one element, in copied characters. */
const visitCostCharacters = 20;

function foundIn(element: Element, isInGroup: boolean, copies: ErrbackCopyLimit): readonly BodyErrback[] {
  copies.count(element.linkError, visitCostCharacters);
  const direct = element.linkError.map((errback) => ({ errback, of: element, isInGroup }));
  switch (element.kind) {
    case 'Chord':
      return [...direct, ...foundIn(element.body, isInGroup, copies)];
    case 'Group':
      return [...direct, ...element.members.flatMap((member) => foundIn(member, true, copies))];
    case 'Chain':
      return [...direct, ...foundInChain(element.members, isInGroup, copies)];
    default:
      return direct;
  }
}

/** The first step of a chain is the body. In a group, only the errbacks of the whole chain count: every step has them. */
function foundInChain(steps: readonly Element[], isInGroup: boolean, copies: ErrbackCopyLimit): readonly BodyErrback[] {
  const first = chordBodyIn(steps);
  const last = steps.at(-1);
  if (first === undefined || last === undefined) return [];
  const ofFirst = foundIn(first, isInGroup, copies);
  if (!isInGroup || first === last) return ofFirst;
  const isOfFirst = errbackMatcher(ofFirst.map(({ errback }) => errback));
  return foundIn(last, true, copies).filter(({ errback }) => isOfFirst(errback));
}

/**
 * Makes an errback receive the body's task as the failed call. The arguments of a sent canvas never refer to results,
 * so each is plain JSON text.
 */
function withBodyCall({ errback, of, isInGroup }: BodyErrback): Element {
  if (of.kind !== 'Task') return errback;
  const call = { task: of.task, args: of.args as readonly JsonText[], kwargs: of.kwargs as JsonText };
  const inPlaceOf = { ...defined({ id: of.sent?.id }), ...call, asChordError: !isInGroup };
  return withFirstTasks(errback, (task) => ({ ...task, sent: { ...task.sent, inPlaceOf } }));
}

/** Applies `change` to the first tasks of an element: those that get its input. */
function withFirstTasks(element: Element, change: (task: TaskElement) => Element): Element {
  const inner = (member: Element): Element => withFirstTasks(member, change);
  switch (element.kind) {
    case 'Task':
      return change(element);
    case 'Chain':
      return { ...element, members: element.members.map((member, at) => (at === 0 ? inner(member) : member)) };
    case 'Group':
      return withMembers(element, inner);
    case 'Chord':
      return { ...element, header: element.header.map(inner) };
    default:
      return element;
  }
}
