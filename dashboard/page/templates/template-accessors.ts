// Reads the parameters, the state and the validation error of a WorkflowTemplate, for the dashboard's template pages.
import type { Parameter } from '#core/resources/templates/parameters.ts';
import type { WorkflowTemplate } from '#core/resources/templates/workflow-template.ts';

/**
 * The API server has validated the shape of the parameters. It stores fields that were left empty as null, so those are
 * removed here.
 */
export function parametersOf({ spec }: WorkflowTemplate): readonly Parameter[] {
  const { parameters } = spec as { readonly parameters?: readonly object[] | null };
  return (parameters ?? []).map(
    (each) => Object.fromEntries(Object.entries(each).filter(([, value]) => value !== null)) as Parameter,
  );
}

/** The state of the template's current generation. It is `Pending` until the operator has validated that generation. */
export function templateStateOf(template: WorkflowTemplate): string {
  const { status } = currentReadyCondition(template) ?? {};
  return status === undefined ? 'Pending' : status === 'True' ? 'Ready' : 'Invalid';
}

export function validationErrorOf(template: WorkflowTemplate): string | undefined {
  const ready = currentReadyCondition(template);
  return ready?.status === 'False' ? ready.message : undefined;
}

function currentReadyCondition({ metadata, status }: WorkflowTemplate) {
  const ready = status?.conditions?.find(({ type }) => type === 'Ready');
  return ready?.observedGeneration === metadata.generation ? ready : undefined;
}
