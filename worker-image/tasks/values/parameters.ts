// Finds the parameter names of a task's function by scanning its source text, so that Celery's keyword arguments can be
// passed to the parameters of the same names.
import type { TaskFunction } from '../task.ts';
import type { Parameter, TaskOptions } from '../task-options.ts';

/** The parameters of a task's function, including its context. A bound function shows none. */
export function parametersOf(call: TaskFunction, { parameters, bind }: TaskOptions): readonly Parameter[] {
  if (parameters === undefined) return cachedParametersOf(call);
  return [...(bind === true ? [unnamed] : []), ...parameters.map(declaredParameter)];
}

/** How many positional arguments a function can see, without its context. Infinity if its text does not show that. */
export function maxArgumentsOf(call: TaskFunction, { parameters, bind }: TaskOptions): number {
  const own = cachedParametersOf(call);
  const restAt = own.findIndex(({ isRest }) => isRest);
  const visible = Math.max(0, Math.max(own.length, call.length) - (bind === true ? 1 : 0));
  // A wrapper has only a rest parameter, and declares those of the function within it.
  if (parameters !== undefined && restAt <= 0) return Math.max(parameters.length, restAt === 0 ? 0 : visible);
  return restAt !== -1 || hidesParameters(call) ? Infinity : visible;
}

const hiding = new WeakMap<TaskFunction, boolean>();

/** A bound function has no source text, and one that reads `arguments` needs no parameters. */
function hidesParameters(call: TaskFunction): boolean {
  const hides = hiding.get(call) ?? /\[native code\]|\barguments\b/.test(codeOf(call));
  hiding.set(call, hides);
  return hides;
}

/** A function's text without the comments, strings and property names in which `arguments` is only a word. */
function codeOf(call: TaskFunction): string {
  const code = Array.from(tokensOf(Function.prototype.toString.call(call)), ({ text }) =>
    /^["'`]./s.test(text) ? (text.match(/\$\{[^}]*/g) ?? []).join(' ') : text,
  );
  return code.join('').replaceAll(/(?<!\.)\.arguments|[{,]\s*arguments\s*:/g, '');
}

const unnamed: Parameter = { name: undefined, isOptional: true, isRest: false, takesOptions: 'Never' };

/** A parameter that was named in `task({ parameters })`. */
function declaredParameter(name: string): Parameter {
  return name.startsWith('...') ? { ...unnamed, takesOptions: 'Surely' } : { ...unnamed, name };
}

const cache = new WeakMap<TaskFunction, readonly Parameter[]>();

function cachedParametersOf(call: TaskFunction): readonly Parameter[] {
  const parameters = cache.get(call) ?? parametersIn(Function.prototype.toString.call(call));
  cache.set(call, parameters);
  return parameters;
}

/** For targets before ES2017, tsc and esbuild move the parameters of an async function to a generator inside it. */
const asyncWrapper =
  /^[^{}=]*(?:\{\s*return|=>)\s*(?:\w+\.)?__(?:awaiter|async)\([\w ]+, (?:arguments|\[[^\]]*\]), (?:void 0, )?(?=function\*)/;

function parametersIn(functionText: string): readonly Parameter[] {
  const text = functionText.replace(asyncWrapper, '');
  const parts = splitTopLevel(parameterListOf(text), ',');
  return parts.filter((part) => part !== '').map((part) => parseParameter(part, text));
}

/** A comment, a string, an arrow, or any other character. */
const tokens = /\/\*[^]*?\*\/|\/\/.*|"(?:\\[^]|[^"\\])*"|'(?:\\[^]|[^'\\])*'|`(?:\\[^]|[^`\\])*`|=>|[^]/g;

interface Token {
  readonly text: string;
  /** The number of brackets around the token. A bracket is not within itself. */
  readonly depth: number;
}

function* tokensOf(text: string): Generator<Token> {
  let depth = 0;
  for (const [token] of text.matchAll(tokens)) {
    if (token.startsWith('/*') || token.startsWith('//')) continue;
    if (')]}'.includes(token)) depth -= 1;
    yield { text: token, depth };
    if ('([{'.includes(token)) depth += 1;
  }
}

/**
 * The text of the parameter list of a function, a method or an arrow function. Loading a complete parser would cost
 * every thread more time than most tasks take.
 */
function parameterListOf(functionText: string): string {
  let list: string | undefined;
  let head = '';
  for (const { text, depth } of tokensOf(functionText)) {
    if (depth > 0 && list !== undefined) list += text;
    else if (list !== undefined) return list;
    else if (depth === 0 && text === '=>') return head.replace(/^async\s/, '');
    else if (depth === 0 && text === '(') list = '';
    else head += text;
  }
  return '';
}

/** Splits a text at every `separator` that is not within brackets. */
function splitTopLevel(text: string, separator: string): readonly string[] {
  const parts: string[] = [];
  let part = '';
  for (const token of tokensOf(text)) {
    if (token.depth > 0 || token.text !== separator) part += token.text;
    else {
      parts.push(part.trim());
      part = '';
    }
  }
  return [...parts, part.trim()];
}

/** A default value that is not an object: text, a number, a list, true or false. */
const plainDefault = /^(?:["'`\d[-]|true\b|false\b)/;

/** The usual names of an object of options. Types are gone at run time, so a name is often the only sign of one. */
const optionsName = /(?:opt(?:ion)?s|param(?:eter)?s|args|config|cfg|settings|props|payload|input|data)$/i;

function parseParameter(text: string, functionText: string): Parameter {
  const [left = '', defaultValue] = splitTopLevel(text, '=');
  if (left.startsWith('...')) return restParameter(left.slice('...'.length).trim(), functionText);
  const positional = { ...unnamed, isOptional: defaultValue !== undefined };
  if (left.startsWith('{')) return { ...positional, takesOptions: 'Surely', keys: destructuredKeysOf(left) };
  if (left.startsWith('[')) return positional;
  const named = { ...positional, name: left };
  if (defaultValue?.startsWith('{') === true) return { ...named, takesOptions: 'Surely' };
  if (plainDefault.test(defaultValue ?? '')) return named;
  return { ...named, takesOptions: 'Perhaps', keys: propertiesReadFrom(left, functionText) };
}

/** A wrapper passes its rest parameter on to a function whose parameters are unknown, so it takes no options. */
function restParameter(name: string, functionText: string): Parameter {
  const spreads = functionText.match(new RegExp(String.raw`\.\.\.\(?${escaped(name)}[\s,]*\)`, 'g')) ?? [];
  // The first match is the parameter itself.
  const isPassedOn = spreads.length > 1 || /\bapply\(/.test(functionText);
  return { ...unnamed, isRest: true, takesOptions: optionsName.test(name) && !isPassedOn ? 'Surely' : 'Never' };
}

/** Undefined if the pattern has a rest element, or a key that is computed or escaped. */
function destructuredKeysOf(pattern: string): readonly string[] | undefined {
  const properties = splitTopLevel(pattern.slice(1, -1), ',').filter((property) => property !== '');
  const keys = properties.map((property) => splitTopLevel(splitTopLevel(property, '=')[0] ?? '', ':')[0] ?? '');
  if (keys.some((key) => /^\.\.\.|^\[|\\/.test(key))) return undefined;
  return keys.map((key) => key.replace(/^(["'])(.*)\1$/, '$2'));
}

/** A call that takes an object, such as a schema's `parse`. `parseInt`, `JSON.parse` and the like take text. */
const callWithObject = String.raw`(?:(?<!JSON\.|Date\.)[pP]arse(?!Int|Float)|validate|Object\.)\w*\((?:\w+,\s*)?`;

/** Undefined if the parameter is named like options, or is used as a whole object: destructured, spread or validated. */
function propertiesReadFrom(name: string, functionText: string): readonly string[] | undefined {
  const identifier = escaped(name);
  const wholeUse = String.raw`(?:\}\s*=\s*|\.\.\.|${callWithObject})${identifier}(?![\w$.])`;
  if (optionsName.test(name) || new RegExp(wholeUse).test(functionText)) return undefined;
  const read = String.raw`(?<![\w$.])${identifier}\s*(?:\??\.|(?:\?\.)?\[["'])([\w$\x80-\uffff]+)`;
  return Array.from(functionText.matchAll(new RegExp(read, 'g')), ([, property = '']) => property);
}

function escaped(text: string): string {
  return text.replaceAll(/\W/g, '\\$&');
}
