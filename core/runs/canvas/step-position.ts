// Describes where a step is in a sent canvas, such as `step 2, 3rd member`. Its author wrote code and never saw the
// spec, so a path such as `spec.chain[1].chord.header[2]` means nothing to them.
import type { Plan } from './plan.ts';

/**
 * Translates a path in the spec. Returns an empty string for the only step of a canvas, and undefined if the path
 * itself should be shown.
 */
export type PositionOf = (path: string) => string | undefined;

export const noPositions: PositionOf = () => undefined;

export function positionsInPlan(plan: Plan): PositionOf {
  return plan.sent === undefined ? noPositions : positionsAmong(() => plan.steps.map(({ path }) => path));
}

/** `listPaths` returns the paths of all elements. It is called on first use, because most runs never show a position. */
export function positionsAmong(listPaths: () => readonly string[]): PositionOf {
  let paths: ReadonlySet<string> | undefined;
  return (path) => {
    paths ??= new Set(listPaths());
    // The task of a map has a path of its own in a plan, but not in a spec.
    const elementPath = path.replace(/\.map$/, '');
    return paths.has(elementPath) ? describePosition(elementPath, paths) : undefined;
  };
}

/** Returns the text for a table cell or a label. */
export function positionOrPath(path: string, positionOf: PositionOf): string {
  const position = positionOf(path);
  return position === '' ? 'step 1' : (position ?? path);
}

/** Returns the subject of a sentence about a task. The path of a Workflow's only task is `spec`, which names no step. */
export function nameTaskAt(path: string, positionOf: PositionOf): string {
  return path === 'spec' ? 'the task' : positionOrPath(path, positionOf);
}

const segmentPattern = /\.(chord\.header|chord\.body|map\.each|\w+)(?:\[(\d+)\])?/g;

const handlerNouns: Readonly<Record<string, string>> = { link: 'callback', linkError: 'errback', finally: 'clean-up' };

function describePosition(path: string, paths: ReadonlySet<string>): string {
  const parts: string[] = [];
  // The innermost sequence of steps: its path, and the index in it that the segments so far select.
  let sequence = 'spec';
  let step: number | undefined;
  const endSequence = (): void => {
    if (step !== undefined && countSteps(sequence, paths) > 1) parts.push(`step ${step + 1}`);
    step = undefined;
  };
  for (const { 0: segment, 1: field = '', 2: digits = '0', index: start } of path.matchAll(segmentPattern)) {
    const index = Number(digits);
    const stepsBefore = countStepsBefore(path.slice(0, start), { field, index }, paths);
    if (stepsBefore !== undefined) step = (step ?? 0) + stepsBefore;
    if (field === 'chain' || field === 'chord.body') continue;
    endSequence();
    parts.push(describeBranch(field, index));
    sequence = path.slice(0, start + segment.length);
  }
  endSequence();
  return parts.join(', ');
}

/** Returns how many steps of a chain or chord precede its child. Undefined for other children. */
function countStepsBefore(
  parent: string,
  { field, index }: { readonly field: string; readonly index: number },
  paths: ReadonlySet<string>,
): number | undefined {
  if (field === 'chord.header') return 0;
  if (field === 'chord.body') return 1;
  if (field !== 'chain') return undefined;
  let count = 0;
  for (let at = 0; at < index; at += 1) count += countSteps(`${parent}.chain[${at}]`, paths);
  return count;
}

/** A chord counts as its header and its body, because Celery turns `group(…) | task` into one. */
function countSteps(path: string, paths: ReadonlySet<string>): number {
  if (paths.has(`${path}.chord.body`)) return 1 + countSteps(`${path}.chord.body`, paths);
  let count = 0;
  for (let at = 0; paths.has(`${path}.chain[${at}]`); at += 1) count += countSteps(`${path}.chain[${at}]`, paths);
  return Math.max(1, count);
}

function describeBranch(field: string, index: number): string {
  if (field === 'map.each') return 'each item';
  const handler = handlerNouns[field];
  return handler !== undefined && index === 0 ? handler : `${ordinalOf(index + 1)} ${handler ?? 'member'}`;
}

function ordinalOf(count: number): string {
  const isTeen = Math.floor(count / 10) % 10 === 1;
  return `${count}${(isTeen ? undefined : ['th', 'st', 'nd', 'rd'][count % 10]) ?? 'th'}`;
}
