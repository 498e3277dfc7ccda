// The logic of the form that runs a WorkflowTemplate: the text of each parameter's field, its validation, and the
// equivalent `kubectl arpeggio submit` command.
import { problemOfValue, textOfValue, valueOfText, type Parameter } from '#core/resources/templates/parameters.ts';

/** The text of each field that the user has edited, by parameter name. */
export type Typed = ReadonlyMap<string, string>;

/** The text of a field. A field that the user has not edited shows the default. */
export function shownText({ name, default: standard }: Parameter, typed: Typed): string {
  return typed.get(name) ?? (standard === undefined ? '' : textOfValue(standard));
}

/** The parameters whose field differs from the default. */
export function overriddenParameters(parameters: readonly Parameter[], typed: Typed): readonly Parameter[] {
  return parameters.filter((each) => shownText(each, typed) !== shownText(each, new Map()));
}

export function problemOfField(parameter: Parameter, typed: Typed): string | undefined {
  const text = shownText(parameter, typed);
  if (text === '' && parameter.default === undefined) return 'needs a value';
  const value = valueOfText(parameter, text);
  const isJson = parameter.type === 'array' || parameter.type === 'object';
  if (isJson && value === text) return `must be JSON, such as ${parameter.type === 'array' ? '[1, "a"]' : '{"a": 1}'}`;
  return problemOfValue(parameter, value);
}

/** The shell command that starts the same run. */
export function submitCommand(
  { name, namespace }: { readonly name: string; readonly namespace: string },
  overridden: readonly Parameter[],
  typed: Typed,
): string {
  const values = overridden.map((each) => ` -p ${shellWord(`${each.name}=${shownText(each, typed)}`)}`);
  return `kubectl arpeggio submit template/${name} -n ${namespace}${values.join('')}`;
}

function shellWord(text: string): string {
  return /^[\w=.,:/@+-]+$/.test(text) ? text : `'${text.replaceAll("'", String.raw`'\''`)}'`;
}
