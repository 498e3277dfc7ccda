// The WorkflowTemplate controller. It validates each template, and writes the `Ready` condition and the parameter names
// to its status.
import { truncateText } from '#core/base/truncate.ts';
import { summariseProblems } from '#core/resources/validation/spec-problem.ts';
import { parseTemplate } from '#core/resources/templates/parse-template.ts';
import type { WorkflowTemplate } from '#core/resources/templates/workflow-template.ts';
import { resources } from '#io/kube/resource.ts';
import { buildConditions, formatConditionTime, type Verdict } from '../../conditions/condition-list.ts';
import type { Requeue } from '../../control/controller.ts';
import { StatusWriter } from '../../control/status-writer.ts';
import type { ControllerDeps, ControllerSetup } from '../controller-deps.ts';

const maxMessageLength = 4_000;

/** Creates the controller. The status is only informative: each run validates its template again. */
export function createWorkflowTemplateController(deps: ControllerDeps): ControllerSetup {
  const { client, timers, nowMs } = deps;
  const reflector = deps.reflectors.workflowTemplates;
  const writer = new StatusWriter({ client, resource: resources.workflowTemplates, reflector, quietMs: 200, timers });
  const reconcile = async (key: string): Promise<Requeue | undefined> => {
    const template = reflector.get(key);
    if (template !== undefined) return writer.write(template, statusOf(template, nowMs()));
    writer.forget(key);
    return undefined;
  };
  let unsubscribe = (): void => undefined;
  return {
    controller: { name: 'workflow-template', reconcile },
    concurrency: 2,
    wire: (running) => {
      unsubscribe = reflector.subscribe(({ key }) => running.enqueue(key));
    },
    close: () => {
      unsubscribe();
      return Promise.resolve();
    },
  };
}

function statusOf({ metadata: { generation }, spec, status }: WorkflowTemplate, nowMs: number) {
  const parsed = parseTemplate(spec);
  const verdict: Omit<Verdict, 'type'> = parsed.ok
    ? { status: 'True', reason: 'Valid', message: 'the template is valid, and Workflows can be created from it' }
    : { status: 'False', reason: 'Invalid', message: truncateText(summariseProblems(parsed.error), maxMessageLength) };
  const names = parsed.ok
    ? parsed.value.parameters.map((each) => (each.default === undefined ? each.name : `[${each.name}]`))
    : [];
  const judgedAt = { generation, now: formatConditionTime(nowMs) };
  return {
    observedGeneration: generation,
    conditions: buildConditions(status?.conditions, [{ type: 'Ready', ...verdict }], judgedAt),
    parameters: names.length === 0 ? undefined : names.join(' '),
  };
}
