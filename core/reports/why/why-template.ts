// Implements `kubectl arpeggio why` for a WorkflowTemplate: says whether Workflows can be created from it, or why it is
// invalid.
import type { WorkflowTemplate } from '#core/resources/templates/workflow-template.ts';
import { doctorCommand, editCommand } from './suggested-commands.ts';
import { templateRoot, troubleOf } from './doctor/root-cause.ts';
import { combineSeriousTroubles } from './combine-explanations.ts';
import { conditionOf, type ObjectIdentity, type Trouble, type Why } from './why.ts';

export interface ObservedTemplate extends Pick<WorkflowTemplate, 'status'> {
  readonly metadata: ObjectIdentity;
}

/** The explanation comes from the template's Ready condition. */
export function whyTemplate(template: ObservedTemplate): Why {
  const { metadata } = template;
  if (conditionOf(template, 'Ready') === undefined)
    return {
      sentence: `the operator has not reconciled WorkflowTemplate ${metadata.name} yet`,
      command: doctorCommand(metadata),
    };
  return (
    combineSeriousTroubles(templateTroubles(template)) ?? {
      sentence: `WorkflowTemplate ${metadata.name} is valid, and Workflows can be created from it`,
    }
  );
}

export function templateTroubles(template: ObservedTemplate): readonly Trouble[] {
  const { metadata } = template;
  const ready = conditionOf(template, 'Ready');
  if (ready?.status !== 'False') return [];
  const sentence = `WorkflowTemplate ${metadata.name} is invalid: ${ready.message}`;
  const command = editCommand('workflowtemplates', metadata);
  return [troubleOf({ cause: 'TemplateInvalid', sentence, command }, templateRoot(metadata.name))];
}
