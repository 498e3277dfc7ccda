// Maps Celery's positional and keyword arguments onto the parameters of a JavaScript function.
import type { Parameter } from './parameters.ts';

type Named = Readonly<Record<string, unknown>>;

/**
 * Puts keyword arguments at the positions of the parameters with the same names. Names without a parameter are passed
 * together as one object, if the function takes an object of options. If it takes none, this throws TypeError, as
 * Python does. There is one exception: if all parameters are given by position, the keyword arguments follow as one
 * more argument, which the function does not notice. Mocks of tasks in tests need that.
 */
export function bindArguments(args: readonly unknown[], named: Named, parameters: readonly Parameter[]): unknown[] {
  const bound = [...args];
  const others: [string, unknown][] = [];
  for (const [name, value] of Object.entries(named)) {
    const at = parameters.findIndex((parameter) => parameter.name === name);
    if (at >= args.length) bound[at] = value;
    else others.push([name, value]);
  }
  if (others.length === 0) return bound;
  const names = others.map(([name]) => name);
  const isFirst = others.length === Object.keys(named).length;
  if (isFirst && hasAll(parameters, args.length, names)) return [...args, named];
  const likely = isFirst ? likelyOptionsIndexOf(parameters, args.length, names) : undefined;
  const at = optionsIndexOf(parameters, args.length) ?? likely;
  if (at === undefined || at in bound) throw new TypeError(describeMismatch(names, parameters, args.length));
  bound[at] = Object.fromEntries(others);
  return bound;
}

/** Whether every parameter is given by its position, and none of these names is a parameter. */
function hasAll(parameters: readonly Parameter[], positionalCount: number, names: readonly string[]): boolean {
  return (
    positionalCount >= parameters.length && parameters.every(({ name }) => name === undefined || !names.includes(name))
  );
}

/** The next parameter if it surely takes options, otherwise the last one if that does. */
function optionsIndexOf(parameters: readonly Parameter[], positionalCount: number): number | undefined {
  const last = parameters.length - 1;
  if (parameters[positionalCount]?.takesOptions === 'Surely') return positionalCount;
  if (parameters[last]?.takesOptions !== 'Surely') return undefined;
  return parameters[last].isRest ? Math.max(last, positionalCount) : last;
}

/** The next parameter, if it may take options and no other argument is missing. */
function likelyOptionsIndexOf(
  parameters: readonly Parameter[],
  positionalCount: number,
  names: readonly string[],
): number | undefined {
  const isLast = parameters.slice(positionalCount + 1).every(({ isOptional }) => isOptional);
  const isTaken = parameters.some(({ name }) => name !== undefined && names.includes(name));
  return parameters[positionalCount]?.takesOptions === 'Perhaps' && isLast && !isTaken ? positionalCount : undefined;
}

function describeMismatch(names: readonly string[], parameters: readonly Parameter[], positionalCount: number): string {
  const twice = parameters.slice(0, positionalCount).find(({ name }) => name !== undefined && names.includes(name));
  if (twice !== undefined) return `the argument ${twice.name} is given twice: by position and by name`;
  const parameterNames = parameters.flatMap(({ name }) => name ?? []);
  const list =
    parameterNames.length === 0
      ? 'the task has no named parameters'
      : `the parameters are ${parameterNames.join(', ')}`;
  return (
    `no parameter is called ${names.join(' or ')}; ${list} (for minified or wrapped code, declare them with ` +
    'task({ parameters }))'
  );
}
