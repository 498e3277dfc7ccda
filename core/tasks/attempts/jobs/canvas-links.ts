// The format in which a worker reports a task's place in a native canvas: one that Celery's own workers drive, without
// a run. It has task names and ids, never arguments. `python/arpeggio_launcher/attempts/canvas_links.py` writes it.
import { fieldsOf } from '#core/base/json-fields.ts';
import { truncateText } from '#core/base/truncate.ts';

/** A task, a chain, a group, or the number of signatures that are left out at this place. */
export type Outline =
  | readonly [task: string, id: string]
  | { readonly chain: readonly Outline[] }
  | { readonly group: readonly Outline[] }
  | number;

export interface CanvasLinks {
  /** What Celery sends after the task, in order: the rest of its chain, and the bodies of its chords. */
  readonly next?: readonly Outline[];
  /** The ids of the groups that the task and those steps belong to. The task's own group comes first. */
  readonly groups?: readonly string[];
  /** The `root_id` of the message, unless that is the task itself or its parent. */
  readonly rootId?: string;
  /** Whether the task is acknowledged before it runs, so that it does not run again if its worker is lost. */
  readonly isAckedEarly?: true;
}

/**
 * Each step of a chain reports the steps after it, so without a limit a long chain would fill the task history. The
 * last element of each list is outlined regardless.
 */
export const outlineLimits = { steps: 50, inList: 20, groups: 8 } as const;

/** Leaves room for those last elements. */
const maxParsedElements = 4 * outlineLimits.steps;
const maxNameLength = 253;

/** Skips invalid parts and enforces the limits, because whoever owns the Redis may have written anything. */
export function parseCanvasLinks(value: unknown): CanvasLinks {
  const { next, groups, rootId, isAckedEarly } = fieldsOf(value);
  const links: { -readonly [Key in keyof CanvasLinks]: CanvasLinks[Key] } = {};
  if (Array.isArray(next)) links.next = parseOutlines(next, { remaining: maxParsedElements });
  if (Array.isArray(groups)) links.groups = groups.slice(0, outlineLimits.groups).filter(isText).map(nameOf);
  if (isText(rootId)) links.rootId = nameOf(rootId);
  if (isAckedEarly === true) links.isAckedEarly = true;
  return links;
}

function parseOutlines(list: readonly unknown[], budget: { remaining: number }): readonly Outline[] {
  const outlines: Outline[] = [];
  for (const value of list) {
    budget.remaining -= 1;
    if (budget.remaining < 0) break;
    outlines.push(parseOutline(value, budget));
  }
  return outlines;
}

function parseOutline(value: unknown, budget: { remaining: number }): Outline {
  const { 0: task, 1: id, chain, group } = fieldsOf(value);
  if (isText(task) && isText(id)) return [nameOf(task), nameOf(id)];
  if (Array.isArray(chain)) return { chain: parseOutlines(chain, budget) };
  if (Array.isArray(group)) return { group: parseOutlines(group, budget) };
  return Number.isSafeInteger(value) && Number(value) > 0 ? Number(value) : 1;
}

const isText = (value: unknown): value is string => typeof value === 'string' && value !== '';
const nameOf = (text: string): string => truncateText(text, maxNameLength).toWellFormed();

/** The tasks of the outlines, and the numbers of the signatures that they leave out. */
export function leavesOf(outlines: readonly Outline[] = []): readonly (readonly [task: string, id: string] | number)[] {
  return outlines.flatMap((outline) => {
    if (typeof outline === 'number' || 'length' in outline) return [outline];
    return leavesOf('chain' in outline ? outline.chain : outline.group);
  });
}
