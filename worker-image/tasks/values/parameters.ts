// Finds the parameter names of a task's function by scanning its source text, so that Celery's keyword arguments can be
// passed to the parameters of the same names.
import type { TaskFunction } from '../task.ts';
import type { TaskOptions } from '../task-options.ts';

/** One parameter of a task's function. */
export interface Parameter {
  /** Undefined for a destructured parameter and for a rest parameter. */
  readonly name: string | undefined;
  readonly isOptional: boolean;
  readonly isRest: boolean;
  /**
   * Whether the parameter may take an object of options. `Surely`: it is destructured as an object, defaults to an
   * object, or is a rest parameter. `Perhaps`: it is a plain name, which says nothing. `Never`: anything else.
   */
  readonly takesOptions: 'Surely' | 'Perhaps' | 'Never';
}

/**
 * The parameters of a task's function, including its context. Undefined if the source text of the function does not
 * show them.
 */
export function parametersOf(call: TaskFunction, { parameters, bind }: TaskOptions): readonly Parameter[] | undefined {
  if (parameters === undefined) return cachedParametersOf(call);
  return [...(bind === true ? [unnamed] : []), ...parameters.map(declaredParameter)];
}

const unnamed: Parameter = { name: undefined, isOptional: true, isRest: false, takesOptions: 'Never' };

/** A parameter that was named in `task({ parameters })`. */
function declaredParameter(name: string): Parameter {
  return name.startsWith('...') ? { ...unnamed, takesOptions: 'Surely' } : { ...unnamed, name };
}

const cache = new WeakMap<TaskFunction, readonly Parameter[] | undefined>();

function cachedParametersOf(call: TaskFunction): readonly Parameter[] | undefined {
  if (!cache.has(call)) cache.set(call, parametersIn(Function.prototype.toString.call(call)));
  return cache.get(call);
}

function parametersIn(functionText: string): readonly Parameter[] | undefined {
  if (opaqueFunctionPattern.test(functionText)) return undefined;
  const parts = splitTopLevel(parameterListOf(functionText), ',');
  return parts.filter((part) => part !== '').map(parseParameter);
}

/**
 * Matches functions whose text does not show their parameters. A bound function has no source text. A wrapper that uses
 * `arguments` takes more than its parameters show.
 */
const opaqueFunctionPattern = /\{\s*\[native code\]\s*\}$|[([,=.]\s*arguments\s*[)\],;[.]/;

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

function parseParameter(text: string): Parameter {
  const [left = '', defaultValue] = splitTopLevel(text, '=');
  const isRest = left.startsWith('...');
  const isOptional = isRest || defaultValue !== undefined;
  if (isRest || left.startsWith('{')) return { name: undefined, isOptional, isRest, takesOptions: 'Surely' };
  if (left.startsWith('[')) return { name: undefined, isOptional, isRest, takesOptions: 'Never' };
  return { name: left, isOptional, isRest, takesOptions: takesOptionsByDefaultValue(defaultValue) };
}

function takesOptionsByDefaultValue(defaultValue = ''): Parameter['takesOptions'] {
  if (defaultValue.startsWith('{')) return 'Surely';
  return plainDefault.test(defaultValue) ? 'Never' : 'Perhaps';
}
