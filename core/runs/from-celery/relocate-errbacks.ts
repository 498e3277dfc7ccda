// Moves the errbacks of a canvas from where the Celery client that sent it attaches them to where the engine must call
// them. Celery keeps those of a chord on the tasks of its body, and also calls them when the header fails. The engine
// never calls the errback of a skipped step, so the header gets copies.
import { defined } from '#core/base/defined.ts';
import type { Element } from '#core/runs/canvas/element.ts';
import { elementsIn, withMembers } from '#core/runs/canvas/traverse-elements.ts';
import { maxHandlers } from '#core/resources/workflow/element.ts';
import { distinctErrbacks, ErrbackCopyLimit, errbackMatcher, withErrbacks } from './errback-lists.ts';
import { chordBodyIn, errbacksOfBody, type ErrbackPlacement } from './chord-body-errbacks.ts';
import { noHandlers } from './translate-task.ts';

/** Runs before groups are collapsed, so a map here is a single Celery task. Throws `Untranslatable`. */
export function relocateErrbacks(root: Element, { asCelery }: Pick<ErrbackPlacement, 'asCelery'>): Element {
  return elementsIn(root).some(hasHandlers) ? relocate(root, { asCelery, copies: new ErrbackCopyLimit() }) : root;
}

function relocate(element: Element, placement: ErrbackPlacement): Element {
  const moved = placement.asCelery ? pushDownToTasks(element, [], placement) : hoistToComposites(element);
  return withRelocatedHandlers(withHeaderCopies(moved, placement), placement);
}

function hasHandlers({ link, linkError }: Element): boolean {
  return link.length + linkError.length > 0;
}

/**
 * Moves all errbacks down to tasks, as Celery does when it sends a canvas. Those of a chord do not apply to its header.
 */
function pushDownToTasks(element: Element, inherited: readonly Element[], placement: ErrbackPlacement): Element {
  placement.copies.count(inherited);
  const errbacks = distinctErrbacks([...element.linkError, ...inherited]);
  // Celery calls every errback in the task's own list, even duplicates.
  const more = errbacks.slice(distinctErrbacks(element.linkError).length);
  if (!('members' in element) && element.kind !== 'Chord')
    return withErrbacks(element, [...element.linkError, ...more]);
  const down = (member: Element, isHeader = false): Element =>
    pushDownToTasks(member, isHeader ? [] : errbacks, placement);
  if (element.kind === 'Chord')
    return {
      ...element,
      header: element.header.map((each) => down(each, true)),
      body: down(element.body),
      linkError: [],
    };
  const headersUpTo = element.kind === 'Chain' ? element.members.length - 1 : 0;
  const members = element.members.map((each, at) => down(each, at < headersUpTo && each.kind === 'Group'));
  return { ...element, members, linkError: [] };
}

/** Gives a chord the errbacks of its body, and removes the copies that the client made within an element. */
function hoistToComposites(element: Element): Element {
  const within = withMembers(element, hoistToComposites);
  const hoisted =
    within.kind === 'Chord'
      ? { ...within, body: withErrbacks(within.body, []), linkError: [...within.linkError, ...within.body.linkError] }
      : within;
  return hoisted.linkError.length === 0 ? hoisted : withoutCopiesWithin(hoisted, errbackMatcher(hoisted.linkError));
}

type IsCopy = (errback: Element) => boolean;

function withoutCopies(element: Element, isCopy: IsCopy): Element {
  const remaining = element.linkError.filter((errback) => !isCopy(errback));
  return withErrbacks(element, remaining);
}

/** A task in a header keeps its copy: only `task_allow_error_cb_on_chord_header`, or the user, puts one there. */
function withoutCopiesWithin(element: Element, isCopy: IsCopy): Element {
  const without = (member: Element): Element => withoutCopiesWithin(withoutCopies(member, isCopy), isCopy);
  if (element.kind !== 'Chord') return withMembers(element, without);
  const header = element.header.map((member) => (member.kind === 'Chord' ? without(member) : member));
  return { ...element, header, body: without(element.body) };
}

/**
 * A chord whose header gets errbacks becomes a chain of header and body, because a header is not an element and cannot
 * have any.
 */
function withHeaderCopies(element: Element, placement: ErrbackPlacement): Element {
  const copiesOf = (body: Element | undefined): readonly Element[] =>
    body === undefined ? [] : errbacksOfBody(body, placement);
  const inner = (member: Element): Element => withHeaderCopies(member, placement);
  if (element.kind === 'Chain') {
    const members = element.members.map((step, at, steps) =>
      withCopiesAtEnd(inner(step), () => copiesOf(chordBodyIn(steps.slice(at + 1)))),
    );
    return { ...element, members };
  }
  const copies = element.kind === 'Chord' ? copiesOf(element.body) : [];
  if (element.kind !== 'Chord' || copies.length === 0) return withMembers(element, inner);
  const { header, body, maxFailures, ...common } = element;
  const group = withCopiesAtEnd(
    inner({ kind: 'Group', members: header, ...defined({ maxFailures }), ...noHandlers }),
    () => copies,
  );
  return { ...common, kind: 'Chain', members: [group, inner(body)] };
}

/** If a step ends with a group, adds the errbacks to that group, because it is the header of the next step. */
function withCopiesAtEnd(step: Element, copiesOf: () => readonly Element[]): Element {
  if (step.kind === 'Chord') return { ...step, body: withCopiesAtEnd(step.body, copiesOf) };
  if (step.kind === 'Chain')
    return withMembers(step, (each) => (each === step.members.at(-1) ? withCopiesAtEnd(each, copiesOf) : each));
  const copies = step.kind === 'Group' ? copiesOf() : [];
  if (copies.length === 0) return step;
  const isCopy = errbackMatcher(copies);
  const header = withMembers(step, (member) => withoutInnerCopies(member, isCopy));
  return withErrbacks(header, [...step.linkError, ...copies]);
}

/** When an inner chord fails, the outer header fails too. An errback of both is called only for the outer one. */
function withoutInnerCopies(element: Element, isCopy: IsCopy): Element {
  const within = withMembers(element, (member) => withoutInnerCopies(member, isCopy));
  return within.kind === 'Group' || within.kind === 'Chord' ? withoutCopies(within, isCopy) : within;
}

/**
 * Flattens a handler that is a plain group into its members, as long as a spec can list that many. Also relocates the
 * errbacks within handlers.
 */
function withRelocatedHandlers(element: Element, placement: ErrbackPlacement): Element {
  const within = withMembers(element, (member) => withRelocatedHandlers(member, placement));
  if (!hasHandlers(within)) return within;
  const all = (handlers: readonly Element[]): readonly Element[] => {
    const members = handlers.flatMap(ungrouped).map((handler) => relocate(handler, placement));
    return members.length <= maxHandlers ? members : [{ kind: 'Group', members, ...noHandlers }];
  };
  const errbacks = placement.asCelery ? within.linkError : distinctErrbacks(within.linkError);
  return { ...within, link: all(distinctErrbacks(within.link)), linkError: all(errbacks) };
}

function ungrouped(handler: Element): readonly Element[] {
  const isBare = handler.kind === 'Group' && !hasHandlers(handler) && handler.maxFailures === undefined;
  return isBare ? handler.members.flatMap(ungrouped) : [handler];
}
