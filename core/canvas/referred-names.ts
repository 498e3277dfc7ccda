import { parseCondition } from '#core/expressions/condition.ts';
import type { Canvas, Element, MapElement, TaskElement } from './element.ts';
import { elementsIn } from './traverse-elements.ts';

/** The names of all steps whose results arguments, maps or conditions of the canvas use. */
export function referredNames(canvas: Canvas): ReadonlySet<string> {
  const found = new Set<string>();
  for (const element of elementsIn(canvas.root)) collect(element, found);
  for (const task of canvas.finally) collectTask(task, found);
  return found;
}

function collect(element: Element, found: Set<string>): void {
  if (element.when !== undefined) {
    const parsed = parseCondition(element.when);
    if (parsed.ok) for (const name of parsed.value.stepNames) found.add(name);
  }
  if (element.kind === 'Task') collectTask(element, found);
  if (element.kind === 'Map') collectMap(element, found);
}

function collectMap({ over }: MapElement, found: Set<string>): void {
  if (over.from === 'Input' && over.named !== undefined) found.add(over.named.name);
}

function collectTask({ args, kwargs }: TaskElement, found: Set<string>): void {
  for (const text of [...args, kwargs]) {
    if (typeof text === 'string') continue;
    for (const part of text) if (typeof part !== 'string') found.add(part.name);
  }
}
