// Maps Celery's positional and keyword arguments onto the parameters of a JavaScript function.
import type { Parameter } from '../task-options.ts';

type Named = Readonly<Record<string, unknown>>;

/**
 * Puts keyword arguments at the positions of the parameters with the same names. Names without a parameter are passed
 * together as one object, if the function takes an object of options with these keys. Otherwise this throws TypeError,
 * as Python does.
 */
export function bindArguments(args: readonly unknown[], named: Named, parameters: readonly Parameter[]): unknown[] {
  const bound = [...args];
  const others: [string, unknown][] = [];
  for (const [name, value] of Object.entries(named)) {
    const at = parameters.findIndex((parameter) => parameter.name === name);
    if (at === -1) others.push([name, value]);
    else if (at >= args.length) bound[at] = value;
    else throw new TypeError(`the argument ${name} is given twice: by position and by name`);
  }
  if (others.length === 0) return bound;
  const names = others.map(([name]) => name);
  const areAllOptions = others.length === Object.keys(named).length;
  const likely = areAllOptions ? likelyOptionsIndexOf(parameters, args.length, names) : undefined;
  const at = optionsIndexOf(parameters, args.length, names) ?? likely;
  if (at === undefined || at in bound) throw new TypeError(describeMismatch(names, parameters, args.length));
  bound[at] = Object.fromEntries(others);
  return bound;
}

/**
 * Throws TypeError, as Python does, if the function would drop one of the call's own arguments. Those come last, after
 * one input such as the previous result, or after the three of an errback. A message does not say where they begin, so
 * a function may always ignore a single argument.
 */
export function refuseSurplus(task: string, args: readonly unknown[], maxArguments: number): void {
  if (args.length <= Math.max(1, maxArguments) || isErrbackInput(args)) return;
  throw new TypeError(
    `${task} takes ${maxArguments} positional argument${maxArguments === 1 ? '' : 's'} but ${args.length} were given; add parameters, ` +
      'or set immutable: true if the first is a result that the task does not need',
  );
}

/** `(request, exc, traceback)` */
function isErrbackInput(args: readonly unknown[]): boolean {
  const [request] = args;
  return args.length === 3 && typeof request === 'object' && request !== null && 'root_id' in request;
}

/** The next parameter if it surely takes these options, otherwise the last one if that does. */
function optionsIndexOf(
  parameters: readonly Parameter[],
  positionalCount: number,
  names: readonly string[],
): number | undefined {
  const takesAll = (parameter: Parameter | undefined): boolean =>
    parameter?.takesOptions === 'Surely' && names.every((name) => parameter.keys?.includes(name) ?? true);
  const last = parameters.length - 1;
  if (takesAll(parameters[positionalCount])) return positionalCount;
  if (!takesAll(parameters[last])) return undefined;
  return parameters[last]?.isRest === true ? Math.max(last, positionalCount) : last;
}

/** The next parameter, if it may take these options and no other argument is missing. */
function likelyOptionsIndexOf(
  parameters: readonly Parameter[],
  positionalCount: number,
  names: readonly string[],
): number | undefined {
  const [next, ...later] = parameters.slice(positionalCount);
  if (next?.takesOptions !== 'Perhaps' || !later.every(({ isOptional }) => isOptional)) return undefined;
  return names.some((name) => next.keys?.includes(name) ?? true) ? positionalCount : undefined;
}

function describeMismatch(names: readonly string[], parameters: readonly Parameter[], positionalCount: number): string {
  const options = parameters.slice(positionalCount).findLast(({ takesOptions }) => takesOptions === 'Surely');
  const known = [...parameters.flatMap(({ name }) => name ?? []), ...(options?.keys ?? [])];
  const unknown = names.filter((name) => !known.includes(name));
  const list = known.length === 0 ? 'the task has no named parameters' : `the parameters are ${known.join(', ')}`;
  return (
    `no parameter is called ${(unknown.length > 0 ? unknown : names).join(' or ')}; ${list} (for minified, bound or wrapped code, declare them ` +
    "with task({ parameters }), where '...options' takes all other names)"
  );
}
