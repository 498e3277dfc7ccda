// The Spec tab of a run's page, which shows the spec as YAML. Also provides the arguments of a step for the side
// panels.
import { useMemo } from 'react';
import { truncateText } from '#core/base/truncate.ts';
import { exactResultOf } from '#core/resources/workflow/exact-result.ts';
import { stringifyUnmarked } from '#core/resources/workflow/marked-numbers.ts';
import type { Workflow } from '#core/resources/workflow/workflow.ts';
import type { WorkflowStatus } from '#core/resources/workflow/workflow-status.ts';
import { pluralOfRun } from '#core/reports/why/suggested-commands.ts';
import { isSealed } from '#core/resources/sealing/sealed-run.ts';
import { pageHref } from '../address/routes.ts';
import { CopyCommand } from '../parts/copy-command.tsx';
import type { Detail } from '../parts/detail-list.tsx';
import { viewRoleExplanation } from '../text/result-labels.ts';
import { specPartAt, specToYaml } from './spec-text.ts';

const MAX_ARGUMENT_LENGTH = 500;

/** Shows the spec, and the final result. */
export function SpecView({ workflow }: { readonly workflow: Workflow }) {
  const { metadata, spec, status } = workflow;
  const { name, namespace, uid, generation } = metadata;
  const text = useMemo(() => specToYaml(spec), [uid, generation, isSealed(spec)]);
  return (
    <div className="spec">
      <pre tabIndex={0} aria-label="Spec">
        {text}
      </pre>
      <FinalResult status={status ?? {}} />
      <CopyCommand command={`kubectl get ${pluralOfRun(workflow)}.arpeggio.dev ${name} -n ${namespace} -o yaml`} />
      <p className="faint">{viewRoleExplanation}</p>
    </div>
  );
}

/** A result that the status lacks is linked. */
function FinalResult({ status }: { readonly status: WorkflowStatus }) {
  const { state, result, resultTaskId } = status;
  if (result === undefined && (state !== 'Succeeded' || resultTaskId === undefined)) return null;
  return (
    <>
      <h2>Result</h2>
      {result === undefined ? (
        <a href={pageHref('tasks', {}, { id: resultTaskId ?? '' })}>Look up the stored result</a>
      ) : (
        <pre tabIndex={0}>{exactResultOf(status)}</pre>
      )}
    </>
  );
}

/** The arguments that the spec gives a step. They do not include the result of the previous step. */
export function argumentDetails({ spec }: Workflow, path: string): readonly Detail[] {
  const { args, kwargs } = specPartAt(spec, path);
  return [
    ['Args', args === undefined ? undefined : <Value value={args} />],
    ['Kwargs', kwargs === undefined ? undefined : <Value value={kwargs} />],
  ];
}

function Value({ value }: { readonly value: unknown }) {
  const text = stringifyUnmarked(value);
  return <code>{text.length > MAX_ARGUMENT_LENGTH ? `${truncateText(text, MAX_ARGUMENT_LENGTH)}…` : text}</code>;
}
