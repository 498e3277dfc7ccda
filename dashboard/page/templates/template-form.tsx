// The form that runs a WorkflowTemplate. It has a field for each parameter, validates them, creates a Workflow, and
// navigates to that Workflow's page.
import { useId, useState, type SyntheticEvent } from 'react';
import { stringifyJson } from '#core/base/json-text.ts';
import { apiVersion } from '#core/resources/api-group.ts';
import { textOfValue, valueOfText, problemOfValue, type Parameter } from '#core/resources/templates/parameters.ts';
import type { WorkflowTemplate } from '#core/resources/templates/workflow-template.ts';
import { pageHref } from '../address/routes.ts';
import { asProblem } from '../connection/problem.ts';
import { listPath, request } from '../connection/request.ts';
import { CopyCommand } from '../parts/copy-command.tsx';
import { parametersOf } from './template-accessors.ts';

export function TemplateForm({ template }: { readonly template: WorkflowTemplate }) {
  const parameters = parametersOf(template);
  const [edits, setEdits] = useState<FieldEdits>(new Map());
  const [stage, setStage] = useState<'Typing' | 'Tried' | 'Sending'>('Typing');
  const [submitError, setSubmitError] = useState('');
  const overridden = overriddenParameters(parameters, edits);
  const run = (event: SyntheticEvent): void => {
    event.preventDefault();
    const isValid = parameters.every((each) => validateField(each, edits) === undefined);
    setStage(isValid ? 'Sending' : 'Tried');
    if (!isValid) return;
    const values = overridden.map((each) => [each.name, valueOfText(each, fieldTextOf(each, edits))] as const);
    startRun(template, Object.fromEntries(values)).catch((error: unknown) => {
      setSubmitError(asProblem(error).message);
      setStage('Tried');
    });
  };
  return (
    <form onSubmit={run} className="template-form" aria-label="Parameters" noValidate>
      {parameters.map((parameter) => (
        <ParameterField
          key={parameter.name}
          parameter={parameter}
          text={fieldTextOf(parameter, edits)}
          problem={stage === 'Typing' ? undefined : validateField(parameter, edits)}
          change={(text) => setEdits(new Map([...edits, [parameter.name, text]]))}
        />
      ))}
      {submitError === '' ? null : (
        <p className="refused" role="alert">
          {submitError}
        </p>
      )}
      <button type="submit" className="main" disabled={stage === 'Sending'}>
        Run
      </button>
      <CopyCommand command={submitCommand(template.metadata, overridden, edits)} label="The same in a terminal" />
    </form>
  );
}

async function startRun({ metadata: { namespace, name } }: WorkflowTemplate, parameters: object): Promise<void> {
  const metadata = { generateName: `${name}-` };
  const response = await request(listPath('workflows', namespace), {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: stringifyJson({ apiVersion, kind: 'Workflow', metadata, spec: { template: { name, parameters } } }),
  });
  const created = (await response.json()) as { readonly metadata: { readonly name: string } };
  location.hash = pageHref('workflow', { namespace, name: created.metadata.name });
}

interface ParameterFieldProps {
  readonly parameter: Parameter;
  readonly text: string;
  readonly problem?: string | undefined;
  readonly change: (text: string) => void;
}

export function ParameterField({ parameter, text, problem, change }: ParameterFieldProps) {
  const id = useId();
  const { name, type, items, description = '' } = parameter;
  const control = {
    id,
    value: text,
    'aria-invalid': problem !== undefined,
    'aria-describedby': `${id}-about`,
    onChange: (event: { readonly target: { readonly value: string } }) => change(event.target.value),
  };
  return (
    <div className="template-field">
      <label htmlFor={id}>{name}</label>
      <Control parameter={parameter} control={control} />
      <p id={`${id}-about`} className="faint">
        {items === undefined ? type : `${type} of ${items}`}
        {parameter.default === undefined ? ', required' : ''}
        {description === '' ? '' : ` · ${description}`}
      </p>
      {problem === undefined ? null : (
        <p className="refused" role="alert">
          {name} {problem}
        </p>
      )}
    </div>
  );
}

function Control({ parameter, control }: { readonly parameter: Parameter; readonly control: object }) {
  const { type, default: defaultValue } = parameter;
  const choices = parameter.enum ?? (type === 'boolean' ? [true, false] : undefined);
  if (choices !== undefined)
    return (
      <select {...control}>
        {defaultValue === undefined ? <option value="">Choose…</option> : null}
        {[...new Set(choices.map(textOfValue))].map((choice) => (
          <option key={choice} value={choice}>
            {choice}
          </option>
        ))}
      </select>
    );
  // Use a textarea for a multi-line default, because an input would drop its line breaks.
  const isLong =
    type === 'array' || type === 'object' || (typeof defaultValue === 'string' && defaultValue.includes('\n'));
  return isLong ? <textarea rows={3} spellCheck={false} {...control} /> : <input autoComplete="off" {...control} />;
}

/** The text of each field that the user has edited, by parameter name. */
type FieldEdits = ReadonlyMap<string, string>;

/** The text of a field. A field that the user has not edited shows the default. */
function fieldTextOf({ name, default: defaultValue }: Parameter, edits: FieldEdits): string {
  return edits.get(name) ?? (defaultValue === undefined ? '' : textOfValue(defaultValue));
}

/** The parameters whose field differs from the default. */
function overriddenParameters(parameters: readonly Parameter[], edits: FieldEdits): readonly Parameter[] {
  return parameters.filter((each) => fieldTextOf(each, edits) !== fieldTextOf(each, new Map()));
}

function validateField(parameter: Parameter, edits: FieldEdits): string | undefined {
  const text = fieldTextOf(parameter, edits);
  if (text === '' && parameter.default === undefined) return 'needs a value';
  const value = valueOfText(parameter, text);
  const isJson = parameter.type === 'array' || parameter.type === 'object';
  if (isJson && value === text) return `must be JSON, such as ${parameter.type === 'array' ? '[1, "a"]' : '{"a": 1}'}`;
  return problemOfValue(parameter, value);
}

/** The shell command that starts the same run. */
function submitCommand(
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
