// Splits the command of a container into simple commands, also within `sh -c`. It runs nothing, and leaves in place what
// only a shell could expand.
import { isCredential } from './credentials.ts';

export interface Variable {
  /** Undefined if it is not known. */
  readonly value: string | undefined;
  /** Absent if the container itself has the value. */
  readonly from?: { readonly kind: 'Secret' | 'ConfigMap'; readonly name: string; readonly key: string };
}

/** The environment of a container, by name. */
export type Variables = ReadonlyMap<string, Variable>;

/** A comment, a redirection, a separator or a word. */
const token =
  /#.*|(?:\d?[<>]+&?|&>+) *[^\s;&|]+|(?<end>[;&|\n()]+)|(?<word>(?:'[^']*'|"(?:\\[^]|[^"\\])*"|\$\([^)]*\)+|\$\{[^}]*\}|`[^`]*`|\\.|[^\s;&|<>()'"\\])+)/g;
const wordPart = /'([^']*)'|"((?:\\[^]|[^"\\])*)"|\\(.)|([^'"\\]+)/g;

export const assignment: RegExp = /^([A-Za-z_]\w*)=(.*)$/s;

/** A few assignments can double a text again and again, and a variable can hold a command that runs itself. */
const maxExpandedLength = 16_384;
const maxNestedShells = 8;
const maxCommands = 256;

/** The variables of a script. Once it has expanded too much text, their values count as unknown. */
class Scope extends Map<string, Variable> {
  #expandedLength = 0;

  expand(name: string): string | undefined {
    this.#expandedLength += this.get(name)?.value?.length ?? 0;
    return this.#expandedLength > maxExpandedLength ? undefined : printableValueOf(name, this);
  }

  /** Whether `$@` may still be replaced by these parameters. */
  admits(parameters: readonly string[]): boolean {
    if (this.#expandedLength <= maxExpandedLength) this.#expandedLength += parameters.join(' ').length;
    return this.#expandedLength <= maxExpandedLength;
  }
}

/** A script with too many commands stays whole. */
export function simpleCommandsOf(words: readonly string[], variables: Variables): readonly (readonly string[])[] {
  const scope = new Scope(variables);
  const expanded = words.map((word) =>
    word.replaceAll(/\$\$|\$\((\w+)\)/g, (all, name?: string) =>
      name === undefined ? '$' : (scope.expand(name) ?? all),
    ),
  );
  const commands = splitShell(expanded, scope, 0);
  return commands.length > maxCommands ? [expanded] : commands;
}

/** A value that may be printed: it is known, and no credential. Of a Secret, only the worker's options are. */
export function printableValueOf(name: string, variables: Variables): string | undefined {
  const { value, from } = variables.get(name) ?? {};
  if (
    from?.kind === 'Secret' &&
    !/(QUEUES?|CONCURRENCY|AUTOSCALE|MULTIPLIER|PER_CHILD|POOL|BEAT|APP|LEVEL)$/.test(name)
  )
    return undefined;
  return value === undefined || isCredential(name, value) ? undefined : value;
}

function splitShell(words: readonly string[], scope: Scope, depth: number): readonly (readonly string[])[] {
  const shell = words.findIndex((word) => /(^|\/)(ba|da|a|z)?sh$/.test(word));
  const flag = words.findIndex((word, at) => at > shell && /^-[a-z]*c[a-z]*$/.test(word));
  const script = words.slice(flag + 1).find((word) => !word.startsWith('-'));
  // In `bash start.sh -c 4`, the option belongs to the file.
  const runsFile = words.some(
    (word, at) => at > shell && at < flag && !/^[-+]/.test(word) && !/^[-+]\w*o$/i.test(words[at - 1] ?? ''),
  );
  if (shell < 0 || flag < 0 || script === undefined || runsFile || depth >= maxNestedShells) return [words];
  const parameters = words.slice(words.indexOf(script) + 2);
  const commands = splitScript(script, parameters, scope).flatMap((each) => splitShell(each, scope, depth + 1));
  return [words.slice(0, shell), ...commands].filter(({ length }) => length > 0);
}

function splitScript(script: string, parameters: readonly string[], scope: Scope): readonly (readonly string[])[] {
  const commands: string[][] = [[]];
  for (const { groups = {} } of script.replaceAll('\\\n', '').matchAll(token)) {
    const { end, word } = groups;
    if (end !== undefined) commands.push([]);
    if (word === undefined) continue;
    const fields = /^"?\$@"?$/.test(word) && scope.admits(parameters) ? parameters : expandWord(word, scope);
    const [, name, value] = assignment.exec(fields.join(' ')) ?? [];
    if (name !== undefined) scope.set(name, { value });
    commands.at(-1)?.push(...fields);
  }
  return commands;
}

/** The value of an unquoted variable may be several words, or none. */
function expandWord(word: string, scope: Scope): readonly string[] {
  const expand = (text: string): string =>
    text.replaceAll(
      /\$(\w+)|\$\{(\w+)(?::?[-=]([^}]*))?\}/g,
      (all, plain?: string, braced?: string, fallback?: string) => {
        const name = plain ?? braced ?? '';
        const isEmpty = !scope.has(name) || scope.get(name)?.value === '';
        return (isEmpty ? fallback : undefined) ?? scope.expand(name) ?? all;
      },
    );
  const text = [...word.matchAll(wordPart)]
    .map(
      ([, single, double, escaped, bare = '']) =>
        single ?? escaped ?? expand(double?.replaceAll(/\\(["\\])/g, '$1') ?? bare),
    )
    .join('');
  return /^\$[\w{]/.test(word) ? text.split(/\s+/).filter(Boolean) : [text];
}
