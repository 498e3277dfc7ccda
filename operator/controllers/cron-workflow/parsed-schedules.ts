import type { CronWorkflow } from '#core/resources/schedules/cron-workflow.ts';
import { summariseProblems } from '#core/resources/validation/spec-problem.ts';
import { findTemplates, type TemplateLookup } from '#core/resources/templates/template-lookup.ts';
import { awaitsTemplates } from '#core/resources/templates/template-steps.ts';
import type { ScheduleFacts } from '#core/schedules/schedule-decision.ts';
import { validateSchedule, sampleTimes } from '#core/schedules/validate-schedule.ts';
import { runSpecOf } from '#core/schedules/run-spec.ts';
import { keyOf } from '#io/kube/object.ts';
import type { ScheduleDeps } from './schedule-deps.ts';

export interface ParsedCronWorkflow extends Pick<ScheduleFacts, 'reading' | 'obstacle'> {
  readonly templates: TemplateLookup;
}

/**
 * A cache of parsed CronWorkflows. It validates the spec of each, and its WorkflowTemplates, once for each generation
 * of these.
 */
export class ParsedSchedules {
  readonly #templates: ScheduleDeps['reflectors']['workflowTemplates'];
  readonly #cache = new Map<string, ParsedCronWorkflow & { readonly version: string }>();

  constructor({ reflectors }: ScheduleDeps) {
    this.#templates = reflectors.workflowTemplates;
  }

  of(schedule: CronWorkflow): ParsedCronWorkflow {
    const { metadata, spec } = schedule;
    const { found } = findTemplates(spec.workflow, (name) => this.#templates.get(`${metadata.namespace}/${name}`));
    const version = [schedule, ...found].map((each) => `${each.metadata.uid} ${each.metadata.generation}`).join(' ');
    const cached = this.#cache.get(keyOf(schedule));
    if (cached?.version === version) return cached;
    const reading = validateSchedule(spec);
    const templates: TemplateLookup = (name) => found.find((each) => each.metadata.name === name);
    const mayFail = reading.problems.length === 0 && awaitsTemplates(spec.workflow);
    const read = {
      version,
      reading,
      templates,
      obstacle: mayFail ? this.#findTemplateProblem(schedule, templates) : undefined,
    };
    this.#cache.set(keyOf(schedule), read);
    return read;
  }

  forget(key: string): void {
    this.#cache.delete(key);
  }

  #findTemplateProblem({ metadata, spec }: CronWorkflow, templates: TemplateLookup): ParsedCronWorkflow['obstacle'] {
    const sample = runSpecOf(spec, sampleTimes, templates);
    if (sample.ok) return undefined;
    const message = this.#templates.unavailable(metadata.namespace) ?? summariseProblems(sample.error);
    return { reason: 'TemplateNotReady', message };
  }
}
