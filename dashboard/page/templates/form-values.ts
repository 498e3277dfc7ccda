// The logic of the form that runs a WorkflowTemplate: the text of each parameter's field, its validation, and the
// equivalent `kubectl arpeggio submit` command.
import { problemOfValue, textOfValue, valueOfText, type Parameter } from '#core/resources/templates/parameters.ts';

/** The text of each field that the user has edited, by parameter name. */
export type FieldEdits = ReadonlyMap<string, string>;

/** The text of a field. A field that the user has not edited shows the default. */
export function fieldTextOf({ name, default: defaultValue }: Parameter, edits: FieldEdits): string {
  return edits.get(name) ?? (defaultValue === undefined ? '' : textOfValue(defaultValue));
}

/** The parameters whose field differs from the default. */
export function overriddenParameters(parameters: readonly Parameter[], edits: FieldEdits): readonly Parameter[] {
  return parameters.filter((each) => fieldTextOf(each, edits) !== fieldTextOf(each, new Map()));
}

export function validateField(parameter: Parameter, edits: FieldEdits): string | undefined {
  const text = fieldTextOf(parameter, edits);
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
  edits: FieldEdits,
): string {
  const values = overridden.map((each) => ` -p ${shellQuote(`${each.name}=${fieldTextOf(each, edits)}`)}`);
  return `kubectl arpeggio submit template/${name} -n ${namespace}${values.join('')}`;
}

function shellQuote(text: string): string {
  return /^[\w=.,:/@+-]+$/.test(text) ? text : `'${text.replaceAll("'", String.raw`'\''`)}'`;
}
