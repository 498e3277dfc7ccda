// Builds the message headers for a task with `stream` (receive lists item by item) or `binary` (return bytes and arrays
// in binary), and detects messages that old workers cannot handle.
import { entries } from '#core/base/json-span.ts';
import { stringifyJson, type JsonText } from '#core/base/json-text.ts';
import type { Argument, Plan, TaskStep } from '#core/canvas/plan.ts';
import { hasBinaryStep } from '#core/canvas/read-values.ts';
import { binaryHeader } from '#core/celery/values/binary-value.ts';
import { hasReference } from '#core/celery/values/large-value.ts';
import { streamHeader } from '#core/celery/values/streamed-arguments.ts';
import type { Call } from './call.ts';

/** Returns no headers for a task that has neither option. */
export function valueHeadersOf(plan: Plan, step: TaskStep, call: Call): readonly (readonly [string, JsonText])[] {
  const headers: [string, JsonText][] = [];
  const map = plan.steps[step.parent];
  const isList = map?.kind === 'Map' && map.chunk !== undefined && map.each === step.index;
  if (step.binary === true) headers.push([binaryHeader, stringifyJson({ isList })]);
  if (step.stream === true) headers.push([streamHeader, stringifyJson(streamedArguments(plan, step, call))]);
  return headers;
}

/** Whether workers of 0.3.0 would ignore these headers, or might read a binary value as text. */
export function needsNewWorker(plan: Plan, step: TaskStep, { args, kwargs }: Call): boolean {
  if (step.stream === true || step.binary === true) return true;
  return hasBinaryStep(plan) && [kwargs, ...args].some(hasReference);
}

/**
 * A placeholder for a `$result` reference. It is unambiguous, because no JSON from a user has a tab outside its
 * strings.
 */
const resultPlaceholder = '[\t]';

/**
 * Returns the positions and names of the streamed arguments: the input, unless it is unpacked, and each argument that
 * consists of one `$result`.
 */
function streamedArguments(plan: Plan, step: TaskStep, call: Call): readonly (number | string)[] {
  const { input, args, kwargs, immutable, byMember } = step;
  const map = input.from === 'Item' ? plan.steps[input.map] : undefined;
  const hasInput = !immutable && input.from !== 'Nothing' && !(map?.kind === 'Map' && map.unpack);
  const firstOwn = call.args.length - args.length;
  const named = [...(entries(withPlaceholders(kwargs)) ?? [])];
  return [
    ...(hasInput && (byMember !== undefined || firstOwn > 0) ? [0] : []),
    ...args.flatMap((argument, at) => (withPlaceholders(argument) === resultPlaceholder ? [firstOwn + at] : [])),
    ...named.flatMap(([name, text]) => (text === resultPlaceholder ? [name] : [])),
  ];
}

function withPlaceholders(argument: Argument): string {
  if (typeof argument === 'string') return '{}';
  return argument.map((part) => (typeof part === 'string' ? part : resultPlaceholder)).join('');
}
