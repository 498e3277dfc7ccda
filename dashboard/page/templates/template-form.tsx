// The form that runs a WorkflowTemplate. It has a field for each parameter, validates them, creates a Workflow, and
// navigates to that Workflow's page.
import { useId, useState, type KeyboardEvent, type SyntheticEvent } from 'react';
import { flushSync } from 'react-dom';
import { stringifyJson } from '#core/base/json-text.ts';
import { apiVersion } from '#core/resources/api-group.ts';
import { textOfValue, valueOfText, problemOfValue, type Parameter } from '#core/resources/templates/parameters.ts';
import type { WorkflowTemplate } from '#core/resources/templates/workflow-template.ts';
import { shellQuote } from '#core/reports/why/suggested-commands.ts';
import { actionStatus } from '../actions/action-buttons.tsx';
import { guardAgainstSecondClick } from '../actions/click-guard.ts';
import { showNewRun } from '../actions/workflow-actions.ts';
import { describeFailedAction } from '../connection/problem.ts';
import { listPath, request } from '../connection/request.ts';
import { useMayChange } from '../connection/session.ts';
import { CopyCommand } from '../parts/copy-command.tsx';
import { parametersOf } from './template-accessors.ts';

export function TemplateForm({ template }: { readonly template: WorkflowTemplate }) {
  const parameters = parametersOf(template);
  const [edits, setEdits] = useFieldEdits();
  const [stage, setStage] = useState<'Typing' | 'Tried' | 'Sending'>('Typing');
  const [submitError, setSubmitError] = useState('');
  const mayRun = useMayChange('newWorkflows', template.metadata.namespace);
  const overridden = overriddenParameters(parameters, edits);
  const run = (event: SyntheticEvent): void => {
    event.preventDefault();
    const isValid = parameters.every((each) => validateField(each, edits) === undefined);
    flushSync(() => setStage(isValid ? 'Sending' : 'Tried'));
    // On a long form, the first invalid field may be far above the button.
    event.currentTarget.querySelector<HTMLElement>('[aria-invalid=true]')?.focus();
    if (!isValid) return;
    const values = overridden.map((each) => [each.name, valueOfText(each, edits.get(each.name) ?? '')] as const);
    startRun(template, Object.fromEntries(values)).catch((error: unknown) => {
      setSubmitError(describeFailedAction(error));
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
      <button type="submit" className="main" disabled={!mayRun || stage === 'Sending'}>
        Run
      </button>
      {mayRun ? null : <p className="faint">Your account may not create Workflows in this namespace.</p>}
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
  actionStatus.set({ text: showNewRun(namespace, created.metadata.name) });
  guardAgainstSecondClick();
}

interface ParameterFieldProps {
  readonly parameter: Parameter;
  /** Undefined until a field without a default is edited. */
  readonly text: string | undefined;
  readonly problem?: string | undefined;
  readonly change: (text: string) => void;
}

export function ParameterField({ parameter, text, problem, change }: ParameterFieldProps) {
  const id = useId();
  const { name, type, items, description = '' } = parameter;
  const control = {
    id,
    'aria-invalid': problem !== undefined,
    'aria-describedby': `${id}-about`,
    onChange: (event: { readonly target: { readonly value: string } }) => change(event.target.value),
  };
  return (
    <div className="template-field">
      <label htmlFor={id}>{name}</label>
      <Control parameter={parameter} text={text} control={control} />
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
      {problem !== undefined && text === undefined && isFreeText(parameter) ? (
        <button type="button" onClick={() => change('')}>
          Use an empty text
        </button>
      ) : null}
    </div>
  );
}

/** The value of a select without a choice. The empty text can be a choice, but no spec can contain this character. */
const NO_CHOICE = '\0';

function Control({ parameter, text, control }: Pick<ParameterFieldProps, 'parameter' | 'text'> & { control: object }) {
  const { type } = parameter;
  const choices = parameter.enum ?? (type === 'boolean' ? [true, false] : undefined);
  if (choices !== undefined)
    return (
      <select value={text ?? NO_CHOICE} {...control}>
        {text === undefined ? <option value={NO_CHOICE}>Choose…</option> : null}
        {[...new Set(choices.map(textOfValue))].map((choice) => (
          <option key={choice} value={choice}>
            {choice === '' ? '""' : choice}
          </option>
        ))}
      </select>
    );
  const field = { ...control, value: text ?? '', spellCheck: false, autoComplete: 'off' };
  if (type === 'array' || type === 'object') return <textarea rows={3} {...field} />;
  if (type !== 'string') return <input {...field} />;
  // An input would drop the line breaks of pasted text.
  return <textarea rows={Math.min(field.value.split('\n').length, 12)} onKeyDown={submitSingleLine} {...field} />;
}

/** Enter submits a text of one line, as in an input. Shift+Enter begins a second line. */
function submitSingleLine(event: KeyboardEvent<HTMLTextAreaElement>): void {
  const { value, form } = event.currentTarget;
  if (event.key !== 'Enter' || event.shiftKey || event.nativeEvent.isComposing || value.includes('\n')) return;
  event.preventDefault();
  form?.querySelector<HTMLElement>('[type=submit]')?.click();
}

/** The text of each field that the user has edited, by parameter name. */
type FieldEdits = ReadonlyMap<string, string>;

/** The browser's history entry keeps the edits, so that Back restores them and a new visit begins with the defaults. */
function useFieldEdits(): readonly [FieldEdits, (edits: FieldEdits) => void] {
  const [edits, setEdits] = useState(() =>
    history.state instanceof Map ? (history.state as FieldEdits) : new Map<string, string>(),
  );
  const change = (next: FieldEdits): void => {
    setEdits(next);
    history.replaceState(next, '');
  };
  return [edits, change];
}

/** The text of a field. A field that the user has not edited shows the default. */
function fieldTextOf({ name, default: defaultValue }: Parameter, edits: FieldEdits): string | undefined {
  return edits.get(name) ?? (defaultValue === undefined ? undefined : textOfValue(defaultValue));
}

/** The parameters whose field differs from the default. */
function overriddenParameters(parameters: readonly Parameter[], edits: FieldEdits): readonly Parameter[] {
  return parameters.filter((each) => fieldTextOf(each, edits) !== fieldTextOf(each, new Map()));
}

function isFreeText({ type, enum: choices }: Parameter): boolean {
  return type === 'string' && choices === undefined;
}

function validateField(parameter: Parameter, edits: FieldEdits): string | undefined {
  const text = fieldTextOf(parameter, edits);
  const isBlank =
    text === '' && parameter.default === undefined && parameter.enum === undefined && !isFreeText(parameter);
  if (text === undefined || isBlank) return 'needs a value';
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
  const values = overridden.map((each) => ` -p ${shellQuote(`${each.name}=${edits.get(each.name) ?? ''}`)}`);
  return `kubectl arpeggio submit template/${name} -n ${namespace}${values.join('')}`;
}
