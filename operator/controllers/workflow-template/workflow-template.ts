// The WorkflowTemplate controller. It validates each template, and writes the `Ready` condition and the parameter names
// to its status.
import { truncateText } from '#core/base/truncate.ts';
import { summariseProblems } from '#core/resources/validation/spec-problem.ts';
import { problemsOfSteps } from '#core/runs/templates/expand-steps.ts';
import { missingTemplate } from '#core/resources/templates/template-lookup.ts';
import { parseTemplate } from '#core/runs/templates/parse-template.ts';
import { awaitedTemplatesOf } from '#core/resources/trimmed.ts';
import type { WorkflowTemplate } from '#core/resources/templates/workflow-template.ts';
import { keyOf, nameOf } from '#io/kube/object.ts';
import { resources } from '#io/kube/resource.ts';
import { buildConditions, formatConditionTime, type Verdict } from '../../conditions/condition-list.ts';
import type { Requeue } from '../../control/controller.ts';
import { GroupWaker } from '../../control/group-waker.ts';
import { StatusWriter } from '../../control/status-writer.ts';
import type { ControllerDeps, ControllerSetup } from '../controller-deps.ts';
import { loadCachedTemplates, type LoadedTemplates } from '../../observed/whole-templates.ts';

const maxMessageLength = 4_000;

/** Creates the controller. The status is only informative: each run validates its template again. */
export function createWorkflowTemplateController(deps: ControllerDeps): ControllerSetup {
  const { client, timers, nowMs } = deps;
  const reflector = deps.reflectors.workflowTemplates;
  const writer = new StatusWriter({ client, resource: resources.workflowTemplates, reflector, quietMs: 200, timers });
  const validate = async (template: WorkflowTemplate): Promise<Requeue | undefined> => {
    const used = await loadCachedTemplates(template.metadata.namespace, template.spec, deps);
    return writer.write(template, statusOf(template, used, nowMs()));
  };
  const reconcile = async (key: string): Promise<Requeue | undefined> => {
    const template = reflector.get(key);
    if (template !== undefined) return reflector.whole.use(template, client, validate);
    writer.forget(key);
    return undefined;
  };
  let unsubscribe = (): void => undefined;
  return {
    controller: { name: 'workflow-template', reconcile },
    concurrency: 2,
    wire: (running) => {
      const users = new GroupWaker((namespace) => {
        const templates = reflector.group(namespace);
        for (const each of templates) if (awaitedTemplatesOf(each) !== undefined) running.enqueue(keyOf(each));
        return templates.length;
      }, timers);
      const stop = reflector.subscribe(({ key, object, previous }) => {
        running.enqueue(key);
        if (object?.metadata.generation !== previous?.metadata.generation) users.wake(nameOf(key).namespace);
      });
      unsubscribe = () => {
        stop();
        users.close();
      };
    },
    close: () => {
      unsubscribe();
      return Promise.resolve();
    },
  };
}

function verdictOf(
  { metadata }: WorkflowTemplate,
  parsed: ReturnType<typeof parseTemplate>,
  used: LoadedTemplates,
): Omit<Verdict, 'type'> {
  if (!used.ok) return { status: 'False', reason: 'Invalid', message: used.error };
  const { lookup, missing } = used.value;
  if (parsed.ok && missing !== undefined)
    return { status: 'False', reason: 'TemplateNotFound', message: missingTemplate(missing) };
  const problems = parsed.ok ? problemsOfSteps(metadata.name, parsed.value, lookup) : parsed.error;
  if (problems.length > 0)
    return { status: 'False', reason: 'Invalid', message: truncateText(summariseProblems(problems), maxMessageLength) };
  const message =
    parsed.ok && parsed.value.needsInput
      ? 'the template is valid as a step; it reads the previous result, so it cannot be run by itself'
      : 'the template is valid, and Workflows can be created from it';
  return { status: 'True', reason: 'Valid', message };
}

function statusOf(template: WorkflowTemplate, used: LoadedTemplates, nowMs: number) {
  const { generation } = template.metadata;
  const { status } = template;
  const parsed = parseTemplate(template.spec);
  const verdict = verdictOf(template, parsed, used);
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
