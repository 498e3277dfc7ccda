import type { CronWorkflow } from '#core/resources/schedules/cron-workflow.ts';
import { summariseProblems } from '#core/resources/validation/spec-problem.ts';
import { unresolvedTemplateOf } from '#core/resources/templates/template-reference.ts';
import type { WorkflowTemplate } from '#core/resources/templates/workflow-template.ts';
import type { ScheduleFacts } from '#core/schedules/schedule-decision.ts';
import { validateSchedule, sampleTimes } from '#core/schedules/validate-schedule.ts';
import { runSpecOf } from '#core/schedules/run-spec.ts';
import { keyOf } from '#io/kube/object.ts';
import type { ScheduleDeps } from './schedule-deps.ts';

export interface ParsedCronWorkflow extends Pick<ScheduleFacts, 'reading' | 'obstacle'> {
  readonly template: WorkflowTemplate | undefined;
}

/**
 * A cache of parsed CronWorkflows. It validates the spec of each, and its WorkflowTemplate, once for each generation of
 * the two.
 */
export class ParsedSchedules {
  readonly #templates: ScheduleDeps['reflectors']['workflowTemplates'];
  readonly #cache = new Map<string, ParsedCronWorkflow & { readonly version: string }>();

  constructor({ reflectors }: ScheduleDeps) {
    this.#templates = reflectors.workflowTemplates;
  }

  of(schedule: CronWorkflow): ParsedCronWorkflow {
    const { metadata, spec } = schedule;
    const name: unknown = unresolvedTemplateOf(spec.workflow)?.name;
    const template = typeof name === 'string' ? this.#templates.get(`${metadata.namespace}/${name}`) : undefined;
    const version = [metadata, template?.metadata].map((each) => `${each?.uid} ${each?.generation}`).join(' ');
    const cached = this.#cache.get(keyOf(schedule));
    if (cached?.version === version) return cached;
    const reading = validateSchedule(spec);
    const obstacle =
      name === undefined || reading.problems.length > 0 ? undefined : this.#findTemplateProblem(schedule, template);
    const read = { version, reading, template, obstacle };
    this.#cache.set(keyOf(schedule), read);
    return read;
  }

  forget(key: string): void {
    this.#cache.delete(key);
  }

  #findTemplateProblem(
    { metadata, spec }: CronWorkflow,
    template: WorkflowTemplate | undefined,
  ): ParsedCronWorkflow['obstacle'] {
    const sample = runSpecOf(spec, sampleTimes, template);
    if (sample.ok) return undefined;
    const message = this.#templates.unavailable(metadata.namespace) ?? summariseProblems(sample.error);
    return { reason: 'TemplateNotReady', message };
  }
}
