// The dialog that sends a signal to a run with the user's own token, so that Kubernetes names the user as its sender.
import { useState, type SyntheticEvent } from 'react';
import { defined } from '#core/base/defined.ts';
import { jsonIn } from '#core/base/json-fields.ts';
import { shorten } from '#core/base/truncate.ts';
import type { SignalFields } from '#core/resources/queue-contents/signal.ts';
import type { Parameter } from '#core/resources/templates/parameters.ts';
import { runnableSpec } from '#core/resources/templates/template-steps.ts';
import type { Workflow, WorkflowSpec } from '#core/resources/workflow/workflow.ts';
import type { WaitingFor } from '#core/resources/workflow/workflow-status.ts';
import { signalCommand, signalTitleOf } from '#core/reports/why/runs/why-signal.ts';
import { shellQuote } from '#core/reports/why/suggested-commands.ts';
import { valueOfTyped } from '#core/runs/workflow/signals/signal-request.ts';
import { Dialog, actionStatus } from '../../actions/action-buttons.tsx';
import { describeFailedAction } from '../../connection/problem.ts';
import { dataPath, request } from '../../connection/request.ts';
import { missingFrom } from '../../connection/use-remote.ts';
import { CopyCommand } from '../../parts/copy-command.tsx';
import { DataWarnings } from '../../parts/loaded.tsx';
import { ParameterField } from '../../templates/template-form.tsx';
import { ResultSection } from '../logs/attempt-output.tsx';
import { specPartAt, taskPathsBefore } from '../spec-text.ts';
import { useRunTasks } from '../tasks/run-tasks.ts';

const MAX_SHOWN = 3;
const MAX_ITEMS = 5_000;

interface SignalFormProps {
  readonly workflow: Workflow;
  readonly awaited: WaitingFor;
  readonly close: () => void;
}

type Answer = Pick<SignalFields, 'text' | 'fail' | 'note'>;

const noteField: Parameter = { name: 'Note', type: 'string', default: '', description: 'It stays with the run.' };

export function SignalForm({ workflow, awaited, close }: SignalFormProps) {
  const [text, setText] = useState<string>();
  const [note, setNote] = useState('');
  const [problem, setProblem] = useState('');
  const [isBusy, setBusy] = useState(false);
  const valueField = valueFieldOf(workflow, awaited, text ?? '');
  const answer = defined({ text: text === valueField.default ? undefined : text, note: note || undefined });
  const send = (sent: Answer, event?: SyntheticEvent): void => {
    event?.preventDefault();
    setBusy(true);
    postSignal(workflow, awaited, sent)
      .then(() =>
        actionStatus.set({ text: `${sent.fail === undefined ? 'Sent' : 'Rejected'} ${signalTitleOf(awaited)}.` }),
      )
      .then(close, (error: unknown) => setProblem(describeFailedAction(error)))
      .finally(() => setBusy(false));
  };
  const reject = (): void => send({ fail: note || 'rejected in the dashboard', ...defined({ note: answer.note }) });
  return (
    <Dialog title={`Send ${signalTitleOf(awaited)} to ${workflow.metadata.name}`} close={close}>
      <form onSubmit={(event) => send(answer, event)} className="signal-form">
        <ResultBeforeWait workflow={workflow} awaited={awaited} />
        <ParameterField parameter={valueField} text={text} change={setText} />
        <ParameterField parameter={noteField} text={note} change={setNote} />
        {problem === '' ? null : (
          <p className="refused" role="alert">
            {problem}
          </p>
        )}
        <CopyCommand command={commandOf(workflow, awaited, answer)} label="The same in a terminal" />
        <footer>
          <button type="button" onClick={close}>
            Close
          </button>
          <button type="button" className="danger" disabled={isBusy} onClick={reject}>
            Fail the step
          </button>
          <button type="submit" className="main" disabled={isBusy}>
            Send
          </button>
        </footer>
      </form>
    </Dialog>
  );
}

function valueFieldOf({ spec }: Workflow, { path }: WaitingFor, text: string): Parameter {
  const { type, enum: choices } = specPartAt(runnableSpec(spec as WorkflowSpec), path) as Partial<Parameter>;
  const isFree = type === undefined && choices === undefined;
  const optional = isFree ? { default: '', description: `Or any JSON. ${describeReading(text)}` } : {};
  return { name: 'Value', type: type ?? 'string', ...defined({ enum: choices }), ...optional };
}

/** Says how the data API will read the text, because an accepted signal cannot be corrected. */
function describeReading(text: string): string {
  if (text === '') return 'Without a value, the result is null.';
  const json = valueOfTyped(text, undefined);
  const value = jsonIn(json);
  if (value === undefined) return 'This is not valid JSON, and will be refused.';
  return `This will be read as ${typeof value === 'string' ? 'the text' : 'the JSON value'} ${shorten(json, 80)}`;
}

function commandOf({ metadata }: Workflow, awaited: WaitingFor, { text, note }: Answer): string {
  const value = text === undefined ? [] : [...(text.startsWith('-') ? ['--'] : []), text];
  return signalCommand(
    metadata,
    awaited,
    [...(note === undefined ? [] : ['--note', note]), ...value].map(shellQuote).join(' '),
  );
}

/** The uid, item and pass are those that the user saw, so that a page that is out of date approves nothing else. */
async function postSignal({ metadata }: Workflow, { signal, item, pass }: WaitingFor, answer: Answer): Promise<void> {
  const { namespace, name: workflow, uid } = metadata;
  await request(dataPath('signals', namespace), {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify({ workflow, uid, signal, item, pass, ...answer }),
  });
}

interface Props {
  readonly workflow: Workflow;
  readonly awaited: WaitingFor;
}

/** Shows the results of the steps that a wait follows, so that the sender of a signal sees what it is about. */
function ResultBeforeWait(props: Props) {
  const paths = taskPathsBefore(props.workflow.spec, props.awaited.path);
  return (
    <div className="evidence">
      {paths.slice(0, MAX_SHOWN).map((path) => (
        <StepResult key={path} path={path} {...props} />
      ))}
      {paths.length > MAX_SHOWN ? <p className="faint">The Tasks tab has the results of the other steps.</p> : null}
    </div>
  );
}

function StepResult({ workflow, awaited: { item = [] }, path }: Props & { readonly path: string }) {
  const { namespace, name } = workflow.metadata;
  const { value, result } = useRunTasks(
    { namespace, workflow: name, path, limit: item.length === 0 ? 2 : MAX_ITEMS },
    undefined,
  );
  const [task, ...others] = (value?.items ?? []).filter(({ itemPath, member }) =>
    item.every((index, depth) => ((itemPath ?? [member])[depth] ?? index) === index),
  );
  if (task?.taskId === undefined)
    return (
      <DataWarnings
        warnings={missingFrom(result).map((why) => `The result before this step cannot be shown: ${why}`)}
      />
    );
  return (
    <>
      <p className="faint">
        Result of {task.name ?? task.task}
        {others.length === 0 ? '' : ', for its first item. The Tasks tab has the others'}
      </p>
      <ResultSection namespace={namespace} taskId={task.taskId} state={task.state} isWhole={false} />
    </>
  );
}
