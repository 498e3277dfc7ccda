// The scope in which the reference model interprets an element, the outcome that it gets, and the rules for both.
import { elements } from '#core/base/json-span.ts';
import type { Argument, MapElement, Task } from '../../canvas/canvas.ts';
import type { RecordedEnd, ReferenceState, MapParallelWait } from './expectation.ts';
import type { FailureVerdict } from './failure-limits.ts';

export interface Scope {
  readonly member: number;
  /** The product of the lengths of the enclosing maps. Default 1. */
  readonly stride?: number;
  /** The element's input, or undefined if it has none. */
  readonly input: string | undefined;
  /** Whether the input is an item whose entries are the arguments. */
  readonly unpacks?: boolean;
  /** Set if the input is a chunk of items. */
  readonly items?: readonly string[];
  /** Set if the element is a direct member of one with `maxFailures`. */
  readonly counted?: FailureVerdict | undefined;
  /** Whether an enclosing element has aborted. */
  readonly isStopped?: boolean;
  readonly turns?: readonly MapParallelWait[] | undefined;
  /** The calls that have ended before. Undefined if the element must not run. */
  readonly after: readonly string[] | undefined;
}

export interface Outcome {
  readonly state: ReferenceState;
  /** The input of the next element in a chain. */
  readonly value: string;
  /** The text that represents it in a list of results. */
  readonly listed: string;
  readonly called: readonly string[];
}

export const skipped: Outcome = { state: 'Skipped', value: 'null', listed: 'null', called: [] };

/** One parent gives its value, and several give a list. A parent whose failure is counted gives null. */
export function scopeAfter(parents: readonly Outcome[], { after, ...where }: Scope): Scope {
  const input = parents.length === 1 ? parents[0]!.value : `[${parents.map(({ listed }) => listed).join(', ')}]`;
  const gives = ({ state }: Outcome): boolean => isDone(state) || (state === 'Failed' && where.counted === 'TooMany');
  const isOpen = after !== undefined && parents.every(gives);
  const before = isOpen ? [...after, ...parents.flatMap(({ called }) => called)] : undefined;
  return { ...where, input, unpacks: false, after: before };
}

export function outcomeOfCall(key: string, own: RecordedEnd, isCallable: boolean): Outcome {
  if (!isCallable) return { ...skipped, state: own.state === 'Cancelled' ? 'Cancelled' : 'Failed', called: [key] };
  const state = own.state === 'Lost' ? 'Failed' : own.state === 'Open' ? 'Cancelled' : own.state;
  const value = state === 'Succeeded' ? own.text : 'null';
  return { state, value, listed: value, called: [key] };
}

export function itemsOf({ over }: MapElement, input: string | undefined): readonly string[] | undefined {
  if (over === 'input') return elements(input ?? '');
  return typeof over === 'number' ? Array.from({ length: over }, (_, item) => String(item)) : over;
}

/** The input as arguments. Undefined if it must be unpacked and is not a list. */
export function incomingArgs({ immutable }: Task, { input, unpacks }: Scope): readonly string[] | undefined {
  if (input === undefined || immutable) return [];
  return unpacks === true ? elements(input) : [input];
}

/** A task that cannot be called. Its errback gets a call without arguments. */
export const uncallable = { args: [], kwargs: '{}', isCertain: false, isNever: true } as const;

export const severity: Readonly<Record<ReferenceState, number>> = {
  Succeeded: 0,
  PassedOver: 0,
  Continued: 0,
  Skipped: 1,
  Cancelled: 2,
  Failed: 3,
};

export function isDone(state: ReferenceState): boolean {
  return state === 'Succeeded' || state === 'PassedOver' || state === 'Continued';
}

/** Whether only the body of the task can have caused this end. */
export function hasRun({ state, text }: RecordedEnd): boolean {
  const isEnd = state === 'Succeeded' || state === 'Failed' || state === 'Continued';
  return isEnd && !text.includes('"exc_module":"arpeggio"');
}

export function triggersErrbacks(state: ReferenceState): boolean {
  return state === 'Failed' || state === 'Continued' || state === 'Cancelled';
}

export function stepIn(key: string): number {
  return Number(key.slice(0, key.indexOf('/')));
}

/** Resolves a reference with the latest outcome of its name. */
export function argumentText(argument: Argument, named: ReadonlyMap<string, Outcome>): string {
  if (typeof argument === 'string') return argument;
  const { name, before = '', after = '' } = argument;
  const outcome = named.get(name);
  return `${before}${outcome !== undefined && isDone(outcome.state) ? outcome.value : 'null'}${after}`;
}
