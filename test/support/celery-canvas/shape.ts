// Predicates on the structure of a test canvas. `native-defects.ts` uses them to recognize the canvases that trigger a
// known bug of Celery.
import { elementsOf, membersOf, type Canvas, type CanvasGroup } from './canvas.ts';
import { referenceOutcome } from './reference.ts';

/** A header and what follows it: a chord, or a group with a step after it. */
export interface Join {
  readonly header: readonly Canvas[];
  readonly body: Canvas;
  /** Whether the body contains a join itself, or becomes the header of one with the next step. */
  readonly joinsAgain: boolean;
}

export function isGroup(element: Canvas | undefined): element is CanvasGroup {
  return element !== undefined && 'group' in element;
}

export function isEmptyGroup(element: Canvas | undefined): boolean {
  return isGroup(element) && element.group.length === 0;
}

/** Whether an element fails. This does not depend on its position, because no test task depends on its input. */
export function fails(element: Canvas): boolean {
  return referenceOutcome(element).state === 'Failed';
}

/** The element that produces the result: the last step of a chain, or the body of a chord. */
export function endOf(element: Canvas): Canvas {
  if ('chain' in element) return endOf(element.chain.at(-1)!);
  if ('chord' in element) return endOf(element.chord.body);
  return element;
}

/** The steps of a chain, with nested chains flattened; for any other element, the element itself. */
export function stepsOf(element: Canvas): readonly Canvas[] {
  return 'chain' in element ? element.chain.flatMap(stepsOf) : [element];
}

/** The joins of an element, without the joins within its members. */
export function joinsOf(element: Canvas): readonly Join[] {
  const steps = stepsOf(element);
  return steps.flatMap((step, i) => {
    const next = steps[i + 1];
    const joins: Join[] = [];
    if ('chord' in step) {
      const { header, body } = step.chord;
      const joinsNext = next !== undefined && isGroup(endOf(body));
      joins.push({ header, body, joinsAgain: joinsOf(body).length > 0 || joinsNext });
    }
    const end = endOf(step);
    if (isGroup(end) && next !== undefined) {
      const joinsNext = isGroup(endOf(next)) && steps.length > i + 2;
      joins.push({ header: end.group, body: next, joinsAgain: joinsOf(next).length > 0 || joinsNext });
    }
    return joins;
  });
}

/** Whether the element fails because of a header. */
export function failsInHeader(element: Canvas): boolean {
  const failsDirectly = joinsOf(element).some(({ header }) => header.some(fails));
  return failsDirectly || membersOf(element).filter(fails).some(failsInHeader);
}

/** The number of failed members of groups and headers within the element. */
export function failedMembers(element: Canvas): number {
  const directMembers = (each: Canvas): readonly Canvas[] =>
    isGroup(each) ? each.group : 'chord' in each ? each.chord.header : [];
  return elementsOf(element).flatMap(directMembers).filter(fails).length;
}

export function hasLink({ link = [] }: Canvas): boolean {
  return link.length > 0;
}

export function hasErrback({ linkError = [] }: Canvas): boolean {
  return linkError.length > 0;
}

/** Visits the elements of a canvas that run: nothing after a failure, and no body after a header that failed. */
export function visitReached(element: Canvas, visit: (element: Canvas, isStep: boolean) => void, isStep = false): void {
  visit(element, isStep);
  if ('chain' in element) {
    for (const step of element.chain) {
      visitReached(step, visit, true);
      if (fails(step)) return;
    }
  } else if ('chord' in element) {
    const { header, body } = element.chord;
    for (const member of header) visitReached(member, visit);
    if (!header.some(fails)) visitReached(body, visit);
  } else for (const member of membersOf(element)) visitReached(member, visit);
}
