// Says what the watch caches keep of Workflows, WorkflowTemplates and CronWorkflows that are not small. Code that needs
// any other field gets the object from `Reflector.whole`.
import { defined } from '#core/base/defined.ts';
import { heapBytesOf } from '#core/base/heap-bytes.ts';
import { parseJson, stringifyJson } from '#core/base/json-text.ts';
import { truncateText } from '#core/base/truncate.ts';
import type { ObjectMetadata } from '#core/resources/object-metadata.ts';
import type { CronWorkflow } from '#core/resources/schedules/cron-workflow.ts';
import { scheduleLimits } from '#core/resources/schedules/schedule-limits.ts';
import { promotedRunAnnotation } from '#core/resources/sent-canvases/stored-canvas-run.ts';
import { templateNamesIn } from '#core/resources/templates/template-steps.ts';
import type { WorkflowTemplate } from '#core/resources/templates/workflow-template.ts';
import { trimmedFactsOf, type TrimmedFacts } from '#core/resources/trimmed.ts';
import { parseWorkflowSpec } from '#core/resources/validation/parse-workflow-spec.ts';
import { gitopsKeys } from '#core/resources/gitops-owner.ts';
import { ranAnnotation, restoreLabel } from '#core/resources/workflow/restored-workflow.ts';
import { olderReleaseCondition } from '#core/resources/workflow/releases.ts';
import { mutableSpecKeys, type Workflow, type WorkflowSpec } from '#core/resources/workflow/workflow.ts';
import type { WorkflowStatus } from '#core/resources/workflow/workflow-status.ts';
import { backfillAnnotation, scheduledForAnnotation } from '#core/schedules/scheduled-run.ts';
import { hasStarted, limitOf } from '#core/workflow/admission/limit-queue.ts';
import { canvasAnnotations } from '#core/resources/sent-canvases/canvas-annotations.ts';

/** With the indexes and the state of controllers, an object of this heap size takes less than 8 KB. */
const maxWholeBytes = 4_500;
const maxEntriesBytes = 1_200;
const maxTemplateNames = 4;
/** Measured from the start of the run. With the current time, a restart would keep all overdue runs whole at once. */
const distantTimerMs = 600_000;

const metadataKeys = 'name namespace uid resourceVersion generation creationTimestamp deletionTimestamp'.split(' ');
const statusKeys = [
  'observedGeneration state blockedBy done total running failed held nextDueAt startedAt finishedAt duration',
  'resultTaskId ticket home run runUid round retried rev lost releases',
].flatMap((line) => line.split(' '));
const labelKeys = [restoreLabel, ...gitopsKeys];
const annotationKeys = [
  ranAnnotation,
  promotedRunAnnotation,
  scheduledForAnnotation,
  backfillAnnotation,
  ...Object.values(canvasAnnotations),
  ...gitopsKeys,
];

/** A Workflow that runs stays whole. Admission limits those, and they must continue without the API server. */
export function trimWorkflow(workflow: Workflow): Workflow {
  const facts = trimmedFactsOf(workflow) ?? (isRunning(workflow) ? undefined : factsOfWorkflow(workflow));
  if (facts === undefined) return workflow;
  const { template, celeryCanvas } = workflow.spec as WorkflowSpec;
  const spec = {
    ...pick(workflow.spec as object, [...mutableSpecKeys, 'limit', 'waitForRelease']),
    ...templateUsesOf(workflow.spec),
    template: template && { name: template.name, resolved: template.resolved && {} },
    celeryCanvas: celeryCanvas && '',
  };
  return trimmed(workflow, facts, { spec, status: workflow.status && trimStatus(workflow.status) });
}

export function trimTemplate(template: WorkflowTemplate): WorkflowTemplate {
  const [bytes, { spec, status }] = [heapBytesOf(template), template];
  if (bytes <= maxWholeBytes) return template;
  const limit = Object.hasOwn(spec as object, 'limit') ? {} : undefined;
  const kept = status && { ...status, parameters: undefined, conditions: trimConditions(status.conditions) };
  return trimmed(template, { bytes }, { spec: { ...templateUsesOf(spec), limit }, status: kept });
}

/** The status stays whole, because it lists the runs that may start. It grows only with their number. */
export function trimSchedule(schedule: CronWorkflow): CronWorkflow {
  const { metadata, spec, status } = schedule;
  const bytes = heapBytesOf([metadata, spec]);
  if (bytes <= maxWholeBytes) return schedule;
  const kept = { ...spec, workflowLabels: undefined, workflow: templateUsesOf(spec.workflow) };
  return trimmed(schedule, { bytes: bytes + heapBytesOf(status) }, { spec: kept, status });
}

export function trimStatus(status: WorkflowStatus): WorkflowStatus {
  const { conditions, cost, waitingFor } = status;
  const lists = { conditions: trimConditions(conditions), waitingFor: waitingFor && [] };
  return { ...pick(status, statusKeys), ...defined({ ...lists, cost: cost && { ...cost, steps: [] } }) };
}

/** A run that waits for a signal shows `ConnectionNotReady` while its Redis is down. */
function isRunning(workflow: Workflow): boolean {
  const { state, waitingFor } = workflow.status ?? {};
  const waits = state === 'WaitingForSignal' || (state === 'ConnectionNotReady' && waitingFor !== undefined);
  return hasStarted(workflow) && !waits && !isSuspendedOrDelayed(workflow);
}

/** A sent canvas does not count, because only a loaded run answers for the task ids of its client. */
function isSuspendedOrDelayed({ spec, status = {} }: Workflow): boolean {
  const { suspend, celeryCanvas } = spec as WorkflowSpec;
  const { state, running, nextDueAt = '', startedAt = '' } = status;
  if (running !== 0 || celeryCanvas !== undefined) return false;
  return suspend === true || state === 'Suspended' || Date.parse(nextDueAt) - Date.parse(startedAt) > distantTimerMs;
}

function factsOfWorkflow(workflow: Workflow): TrimmedFacts | undefined {
  const bytes = heapBytesOf(workflow);
  if (bytes <= maxWholeBytes) return undefined;
  const needsCheck = limitOf(workflow) !== undefined && workflow.status?.home === undefined;
  return needsCheck && !parseWorkflowSpec(workflow.spec).ok ? { bytes, isInvalid: true } : { bytes };
}

/** Steps that stand for the first templates that a spec uses, so that `awaitsTemplates` gives the same answer. */
function templateUsesOf(spec: unknown): object {
  const names = templateNamesIn(spec).slice(0, maxTemplateNames);
  return names.length === 0 ? {} : { group: names.map((name) => ({ template: { name } })) };
}

/** A schedule copies this much of the message of a failed run. */
function trimConditions(conditions: WorkflowStatus['conditions']): WorkflowStatus['conditions'] {
  return conditions
    ?.filter(({ type }) => type === 'Succeeded' || type === 'Ready' || type === olderReleaseCondition)
    .map((each) => ({ ...each, message: truncateText(each.message, scheduleLimits.failureCharacters) }));
}

function trimmed<T extends { readonly metadata: ObjectMetadata }>(object: T, facts: TrimmedFacts, parts: object): T {
  const { labels, annotations, ownerReferences } = object.metadata;
  const schedule = ownerReferences?.find(({ kind }) => kind === 'CronWorkflow');
  const metadata = {
    ...pick(object.metadata, metadataKeys),
    labels: labels && trimEntries(labels, labelKeys),
    annotations: annotations && trimEntries(annotations, annotationKeys),
    ownerReferences: schedule && [trimEntries(schedule, ['kind', 'name', 'uid'])],
  };
  // The copy drops undefined fields, and the references that V8 keeps from a truncated string to the whole one.
  return parseJson(stringifyJson({ ...object, ...parts, metadata, trimmed: facts })) as T;
}

/** The longest values become empty if not all fit. */
function trimEntries(entries: object, keys: readonly string[]): object {
  let freeBytes = maxEntriesBytes;
  const sorted = Object.entries(pick(entries, keys)).sort(
    ([, one], [, other]) => heapBytesOf(one) - heapBytesOf(other),
  );
  return Object.fromEntries(sorted.map(([key, value]) => [key, (freeBytes -= heapBytesOf(value)) < 0 ? '' : value]));
}

function pick(object: object, keys: readonly string[]): Record<string, unknown> {
  return Object.fromEntries(Object.entries(object).filter(([key]) => keys.includes(key)));
}
