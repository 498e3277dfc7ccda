// Helpers that traverse and transform the tree of a canvas without mutating it.
import type { Element, TaskElement } from './element.ts';

/** The element with each member and each handler replaced. */
export function withChildren(element: Element, change: (inner: Element) => Element): Element {
  const changed = withMembers(element, change);
  if (element.link.length + element.linkError.length === 0) return changed;
  return { ...changed, link: element.link.map(change), linkError: element.linkError.map(change) };
}

/** The element with each member replaced. */
export function withMembers(element: Element, change: (inner: Element) => Element): Element {
  switch (element.kind) {
    case 'Task':
    case 'Wait':
    case 'LoopTest':
      return element;
    case 'Chord':
      return { ...element, header: element.header.map(change), body: change(element.body) };
    case 'Map':
      return { ...element, each: change(element.each) };
    default:
      return { ...element, members: element.members.map(change) };
  }
}

/** The element with each task replaced, in the order of the plan. */
export function withTasks(element: Element, change: (task: TaskElement) => TaskElement): Element {
  return withChildren(element.kind === 'Task' ? change(element) : element, (inner) => withTasks(inner, change));
}

/** An element and all its descendants, in the order of the plan. */
export function elementsIn(element: Element, found: Element[] = []): readonly Element[] {
  found.push(element);
  for (const inner of membersOf(element)) elementsIn(inner, found);
  if (element.finally !== undefined) found.push(...element.finally);
  for (const handler of element.link) elementsIn(handler, found);
  for (const handler of element.linkError) elementsIn(handler, found);
  return found;
}

function membersOf(element: Element): readonly Element[] {
  switch (element.kind) {
    case 'Task':
    case 'Wait':
    case 'LoopTest':
      return [];
    case 'Chord':
      return [...element.header, element.body];
    case 'Map':
      return element.loop === undefined ? [element.each] : [element.each, element.loop.test];
    default:
      return element.members;
  }
}

export function tasksIn(element: Element): readonly TaskElement[] {
  return elementsIn(element).filter((each) => each.kind === 'Task');
}
