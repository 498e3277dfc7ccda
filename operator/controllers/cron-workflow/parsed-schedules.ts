import type { CronWorkflow } from '#core/resources/schedules/cron-workflow.ts';
import { summariseProblems } from '#core/resources/validation/spec-problem.ts';
import { findTemplates, noTemplates, type TemplateLookup } from '#core/resources/templates/template-lookup.ts';
import { awaitsTemplates } from '#core/resources/templates/template-steps.ts';
import type { ScheduleFacts } from '#core/runs/schedules/schedule-decision.ts';
import { validateSchedule, sampleTimes } from '#core/runs/schedules/validate-schedule.ts';
import { runSpecOf, templateCausesOf } from '#core/runs/schedules/run-spec.ts';
import { keyOf, type KubeObject } from '#io/kube/object.ts';
import type { ScheduleDeps } from './schedule-deps.ts';
import { loadCachedTemplates } from '../../observed/whole-templates.ts';

export interface ParsedCronWorkflow extends Pick<ScheduleFacts, 'reading' | 'obstacle'> {
  readonly templates: TemplateLookup;
}

/**
 * A cache of parsed CronWorkflows. It validates the spec of each, and its WorkflowTemplates, once for each generation
 * of these.
 */
export class ParsedSchedules {
  readonly #deps: ScheduleDeps;
  /** It has no templates, which may be large. */
  readonly #cache = new Map<string, Omit<ParsedCronWorkflow, 'templates'> & { readonly version: string }>();

  constructor(deps: ScheduleDeps) {
    this.#deps = deps;
  }

  /** Throws `KubeError`. */
  async of(schedule: CronWorkflow): Promise<ParsedCronWorkflow> {
    const { metadata, spec } = schedule;
    const used = await loadCachedTemplates(metadata.namespace, spec.workflow, this.#deps);
    if (!used.ok) {
      const obstacle = {
        reason: 'TemplateNotReady' as const,
        message: used.error,
        causes: [{ reason: 'InvalidCall' }],
      };
      return { reading: validateSchedule(spec), templates: noTemplates, obstacle };
    }
    const templates = used.value.lookup;
    const found: readonly KubeObject[] = findTemplates(spec.workflow, templates).found;
    const version = [schedule, ...found].map((each) => `${each.metadata.uid} ${each.metadata.generation}`).join(' ');
    const cached = this.#cache.get(keyOf(schedule));
    if (cached?.version === version) return { ...cached, templates };
    const reading = validateSchedule(spec);
    const mayFail = reading.problems.length === 0 && awaitsTemplates(spec.workflow);
    const obstacle = mayFail ? this.#findTemplateProblem(schedule, templates) : undefined;
    // A message that quotes a part of a long text would retain all of it.
    const problems = structuredClone(reading.problems);
    const read = { version, reading: { ...reading, problems }, obstacle: structuredClone(obstacle) };
    this.#cache.set(keyOf(schedule), read);
    return { ...read, templates };
  }

  forget(key: string): void {
    this.#cache.delete(key);
  }

  #findTemplateProblem({ metadata, spec }: CronWorkflow, templates: TemplateLookup): ParsedCronWorkflow['obstacle'] {
    const sample = runSpecOf(spec, sampleTimes, templates);
    if (sample.ok) return undefined;
    const message =
      this.#deps.reflectors.workflowTemplates.unavailable(metadata.namespace) ?? summariseProblems(sample.error);
    return { reason: 'TemplateNotReady', message, causes: templateCausesOf(spec, templates) };
  }
}
