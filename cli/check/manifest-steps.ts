// Lists every task step in the checked Workflows, WorkflowTemplates and CronWorkflows, with its position in the file.
// `arpeggio check --app` compares these steps with a Celery app.
import { planOf } from '#core/runs/canvas/compile.ts';
import { graphOf, numberedElements } from '#core/runs/canvas/graph-element.ts';
import { normalise } from '#core/runs/canvas/normalise.ts';
import type { Plan, TaskStep } from '#core/runs/canvas/plan.ts';
import { parameterKey } from '#core/runs/templates/fill-parameters.ts';
import { runnableSpec } from '#core/resources/templates/template-steps.ts';
import type { WorkflowSpec } from '#core/resources/workflow/workflow.ts';
import { sampleTimes } from '#core/runs/schedules/validate-schedule.ts';
import { runSpecOf } from '#core/runs/schedules/run-spec.ts';
import { findingOf, type Finding } from '../manifest/finding.ts';
import type { Manifest } from '../manifest/manifest.ts';
import { findNode, parseFieldPath, type YamlNode } from '../manifest/yaml-node.ts';
import type { CheckResult } from './check-manifests.ts';
import type { CheckedSchedule } from './check-schedule.ts';
import { lookupFor, templateOf } from './check-templates.ts';

/** A task step of a run that the files could start, linked to its position in the manifest. */
export interface ManifestStep {
  readonly plan: Plan;
  readonly step: TaskStep;
  readonly spec: WorkflowSpec;
  /** Empty if the object has no namespace. */
  readonly namespace: string;
  /** The fields that come from template parameters, and therefore have only sample values. */
  readonly open: ReadonlySet<ParameterizedField>;
  /** Creates a finding about the step, or about one of its fields, such as `.kwargs`. */
  readonly finding: (report: Pick<Finding, 'severity' | 'message'>, field?: string) => Finding;
}

export type ParameterizedField = 'args' | 'kwargs' | 'over' | 'queue' | 'escalateTo' | 'defaultQueue';

interface ManifestRun {
  readonly spec: WorkflowSpec;
  /** The object that defines the steps. */
  readonly manifest: Manifest;
  readonly namespace: string;
  readonly isSample?: true;
}

/** Returns every task step of these objects. The steps of a template are repeated for each object that uses it. */
export function manifestSteps({ workflows, templates, schedules }: CheckResult): readonly ManifestStep[] {
  const known = templates.map(({ manifest }) => manifest);
  const runs: readonly ManifestRun[] = [
    ...workflows.map(({ manifest, spec, template = manifest }) => ({
      spec,
      manifest: template,
      namespace: manifest.namespace,
    })),
    ...templates.map(({ manifest, sample }) => ({
      spec: sample,
      manifest,
      namespace: manifest.namespace,
      isSample: true as const,
    })),
    ...schedules.flatMap((schedule) => scheduledRun(schedule, known)),
  ];
  return runs.flatMap(stepsOfRun);
}

function scheduledRun({ manifest, spec }: CheckedSchedule, templates: readonly Manifest[]): readonly ManifestRun[] {
  const isCall = spec.workflow['template'] !== undefined;
  const template = isCall ? templateOf({ ...manifest, value: { spec: spec.workflow } }, templates) : undefined;
  const run = runSpecOf(spec, sampleTimes, lookupFor(manifest, templates));
  return run.ok
    ? [{ spec: runnableSpec(run.value), manifest: template ?? manifest, namespace: manifest.namespace }]
    : [];
}

function stepsOfRun(run: ManifestRun): readonly ManifestStep[] {
  const { spec, manifest, namespace } = run;
  const plan = planOf(normalise(spec));
  const elements = numberedElements(graphOf(spec));
  const root = manifest.kind === 'CronWorkflow' ? 'spec.workflow' : 'spec';
  const pathOf = (index: number): string => {
    const { path = 'spec', kind } = elements[index] ?? {};
    return path.replace('spec', root) + (kind === 'map' ? '.map' : '');
  };
  return plan.steps
    .filter((step) => step.kind === 'Task')
    .map((step) => ({
      plan,
      step,
      spec,
      namespace,
      open: run.isSample === true ? parameterizedFields(manifest, pathOf(step.index), pathOf(step.map)) : new Set(),
      finding: (report, field = '') => findingOf(manifest, pathOf(step.index) + field, report),
    }));
}

function parameterizedFields({ root }: Manifest, path: string, mapPath: string): ReadonlySet<ParameterizedField> {
  const paths: readonly (readonly [ParameterizedField, string])[] = [
    ...(['args', 'kwargs', 'queue'] as const).map((field) => [field, `${path}.${field}`] as const),
    ['escalateTo', `${path}.retry.escalateTo`],
    ['defaultQueue', 'spec.defaultQueue'],
    ['over', `${mapPath}.over`],
  ];
  const open = paths.filter(([field, at]) => {
    const { node, isWhole } = findNode(root, parseFieldPath(at));
    const items = field === 'over' && node.kind === 'Sequence' ? node.items : [];
    return isWhole && [node, ...items].some(isParameter);
  });
  return new Set(open.map(([field]) => field));
}

function isParameter(node: YamlNode): boolean {
  return node.kind === 'Mapping' && node.entries.has(parameterKey);
}
