// Extracts the class name, base classes, message, root cause and traceback of a thrown value. It is usually an Error,
// but JavaScript can throw anything.
import { inspect } from 'node:util';
import { truncateText } from '#core/base/truncate.ts';
import { limits } from '#core/base/limits.ts';
import { isError } from './is-error.ts';

/** The class name of a thrown value. An error's own `name` takes precedence. */
export function thrownTypeOf(thrown: unknown): string {
  const [own = ''] = classesOf(thrown);
  const name = isError(thrown) && thrown.name !== 'Error' ? textOf(thrown.name) : own;
  return name === '' || name === 'Object' ? 'Error' : name;
}

/** The names of the base classes of an error, nearest first. */
export function basesOf(thrown: unknown): readonly string[] {
  if (!isError(thrown)) return [];
  const type = thrownTypeOf(thrown);
  return [...new Set(classesOf(thrown))].filter((name) => name !== type && name !== '').slice(0, maxBases);
}

const maxBases = 16;

function classesOf(thrown: unknown): readonly string[] {
  if (typeof thrown !== 'object' || thrown === null) return [];
  const names: string[] = [];
  for (let kind = prototypeOf(thrown); kind !== null && prototypeOf(kind) !== null; kind = prototypeOf(kind)) {
    const { constructor } = kind as { readonly constructor?: { readonly name?: unknown } };
    names.push(typeof constructor?.name === 'string' ? constructor.name : '');
  }
  return names;
}

function prototypeOf(value: object): object | null {
  return Object.getPrototypeOf(value) as object | null;
}

/** The name and the message of an error may be something other than text. */
function textOf(value: unknown): string {
  return String(value);
}

export function messageOf(thrown: unknown): string {
  if (isError(thrown)) return textOf(thrown.message);
  if (typeof thrown === 'string') return thrown;
  return truncateText(inspect(thrown, { breakLength: Infinity, depth: 3 }), limits.shownErrorCharacters);
}

/** The causes of an error: its `cause`, and the errors within an AggregateError. */
function causesOf(thrown: unknown): readonly unknown[] {
  if (!isError(thrown)) return [];
  const { cause, errors } = thrown as Error & { readonly errors?: unknown };
  const aggregated: readonly unknown[] = thrown.name === 'AggregateError' && Array.isArray(errors) ? errors : [];
  return cause === undefined ? aggregated : [...aggregated, cause];
}

/** The root cause of an error: the first cause of its first cause, and so on. Undefined if the error has no cause. */
export function rootCauseOf(thrown: unknown): unknown {
  const seen = new Set([thrown]);
  let last = thrown;
  for (let next = causesOf(last)[0]; next !== undefined && !seen.has(next); next = causesOf(last)[0]) {
    seen.add(next);
    last = next;
  }
  return last === thrown ? undefined : last;
}

/** Maximum number of causes that are shown for one error. An AggregateError may contain thousands. */
const maxCauses = 8;

/** The stacks of an error and of its causes, in Python's order and with Python's separator lines between them. */
export function tracebackOf(thrown: unknown, seen: ReadonlySet<unknown> = new Set()): string {
  const own = (isError(thrown) ? thrown.stack : undefined) ?? `${thrownTypeOf(thrown)}: ${messageOf(thrown)}`;
  const causes = causesOf(thrown).filter((cause) => !seen.has(cause) && cause !== thrown);
  if (causes.length === 0 || seen.size >= maxCauses) return own;
  const within = new Set([...seen, thrown]);
  const causeTracebacks = causes.slice(0, maxCauses).map((cause) => tracebackOf(cause, within));
  return [...causeTracebacks, causes.length === 1 ? becauseOfOne : `${causes.length} ${becauseOfMany}`, own].join(
    '\n\n',
  );
}

const becauseOfOne = 'The above exception was the direct cause of the following exception:';
const becauseOfMany = 'exceptions, the above among them, were the cause of the following exception:';
