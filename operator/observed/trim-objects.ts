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
import type { WorkflowTemplate } from '#core/resources/templates/workflow-template.ts';
import {
  awaitedTemplatesOf,
  hasDueWaits,
  hasLimit,
  hasSentCanvas,
  keptSpecKeys,
  keptSpecOf,
  keptStatusKeys,
  knownStatusOf,
  type CachedSchedule,
  type CachedTemplate,
  type CachedWorkflow,
  type TrimmedFacts,
  type TrimmedSchedule,
  type TrimmedTemplate,
  type TrimmedWorkflow,
} from '#core/resources/trimmed.ts';
import { parseWorkflowSpec } from '#core/runs/canvas/parse-workflow-spec.ts';
import { gitopsKeys } from '#core/resources/gitops-owner.ts';
import { ranAnnotation, restoreLabel } from '#core/resources/workflow/restored-workflow.ts';
import type { StatusCost } from '#core/resources/workflow/cost.ts';
import { olderReleaseCondition } from '#core/resources/workflow/releases.ts';
import type { Workflow, WorkflowSpec } from '#core/resources/workflow/workflow.ts';
import type { WorkflowStatus } from '#core/resources/workflow/workflow-status.ts';
import { backfillAnnotation, scheduledForAnnotation } from '#core/runs/schedules/scheduled-run.ts';
import { hasStarted, limitOf } from '#core/runs/workflow/admission/limit-queue.ts';
import { canvasAnnotations } from '#core/resources/sent-canvases/canvas-annotations.ts';

/** With the indexes and the state of controllers, an object of this heap size takes less than 8 KB. */
const maxWholeBytes = 4_500;
const maxEntriesBytes = 1_200;
const maxTemplateNames = 4;
/** Measured from the start of the run. With the current time, a restart would keep all overdue runs whole at once. */
const distantTimerMs = 600_000;

const metadataKeys = [
  'name',
  'namespace',
  'uid',
  'resourceVersion',
  'generation',
  'creationTimestamp',
  'deletionTimestamp',
] as const;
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
export function trimWorkflow(workflow: Workflow): CachedWorkflow {
  if (isRunning(workflow)) return workflow;
  const bytes = heapBytesOf(workflow);
  if (bytes <= maxWholeBytes) return workflow;
  const spec = keptSpecOf(workflow);
  return trimWorkflowAgain({
    ...workflow,
    trimmed: {
      ...factsOf(workflow, bytes),
      keptSpec: { ...pick(spec, keptSpecKeys), template: spec.template && { name: spec.template.name } },
      ...(hasSentCanvas(workflow) && { hasSentCanvas: true }),
      ...(hasDueWaits(workflow) && { hasDueWaits: true }),
      ...(isInvalidContender(workflow) && { isInvalid: true }),
    },
  });
}

/** Trims the metadata and the status, which a write replaces with whole ones. */
export function trimWorkflowAgain(workflow: TrimmedWorkflow): TrimmedWorkflow {
  const status = knownStatusOf(workflow);
  return copyOf({ ...headOf(workflow), ...(status && { status: trimStatus(status) }), trimmed: workflow.trimmed });
}

export function trimTemplate(template: WorkflowTemplate): CachedTemplate {
  const bytes = heapBytesOf(template);
  if (bytes <= maxWholeBytes) return template;
  const trimmed = { ...factsOf(template, bytes), ...(hasLimit(template) && { hasLimit: true as const }) };
  return trimTemplateAgain({ ...template, trimmed });
}

export function trimTemplateAgain(template: TrimmedTemplate): TrimmedTemplate {
  const { status, trimmed } = template;
  const conditions = trimConditions(status?.conditions);
  return copyOf({
    ...headOf(template),
    ...(status && { status: { ...pick(status, ['observedGeneration']), ...defined({ conditions }) } }),
    trimmed,
  });
}

export function trimSchedule(schedule: CronWorkflow): CachedSchedule {
  const { metadata, spec, status } = schedule;
  const bytes = heapBytesOf([metadata, spec]);
  if (bytes <= maxWholeBytes) return schedule;
  const { workflow: _workflow, workflowLabels: _labels, ...kept } = spec;
  return trimScheduleAgain({ ...schedule, spec: kept, trimmed: factsOf(schedule, bytes + heapBytesOf(status)) });
}

/** The status stays whole, because it lists the runs that may start. It grows only with their number. */
export function trimScheduleAgain(schedule: TrimmedSchedule): TrimmedSchedule {
  return copyOf({ ...schedule, ...headOf(schedule) });
}

export function trimStatus(status: WorkflowStatus): WorkflowStatus {
  const conditions = trimConditions(status.conditions);
  return {
    ...pick(status, keptStatusKeys),
    ...defined({ conditions, cost: status.cost && withoutSteps(status.cost) }),
  };
}

function withoutSteps({ steps: _steps, ...totals }: StatusCost): StatusCost {
  return totals;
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

function isInvalidContender(workflow: Workflow): boolean {
  const needsCheck = limitOf(workflow) !== undefined && workflow.status?.home === undefined;
  return needsCheck && !parseWorkflowSpec(workflow.spec).ok;
}

function factsOf(object: Workflow | WorkflowTemplate | CronWorkflow, bytes: number): TrimmedFacts {
  return { bytes, ...defined({ awaitedTemplates: awaitedTemplatesOf(object)?.slice(0, maxTemplateNames) }) };
}

/** A schedule copies this much of the message of a failed run. */
/** Of the causes, controllers need only the first one's reason, and the template that a Workflow waits for. */
function trimConditions(conditions: WorkflowStatus['conditions']): WorkflowStatus['conditions'] {
  return conditions
    ?.filter(({ type }) => type === 'Succeeded' || type === 'Ready' || type === olderReleaseCondition)
    .map(({ causes: [cause] = [], ...each }) => ({
      ...each,
      message: truncateText(each.message, scheduleLimits.failureCharacters),
      ...(cause && { causes: [pick(cause, ['reason', 'template'])] }),
    }));
}

function headOf<T extends TrimmedWorkflow | TrimmedTemplate | TrimmedSchedule>(
  object: T,
): Pick<T, 'apiVersion' | 'kind' | 'metadata'> {
  const { labels, annotations, ownerReferences } = object.metadata;
  const schedule = ownerReferences?.find(({ kind }) => kind === 'CronWorkflow');
  const metadata = {
    ...pick(object.metadata, metadataKeys),
    labels: labels && trimEntries(labels, labelKeys),
    annotations: annotations && trimEntries(annotations, annotationKeys),
    ownerReferences: schedule && [trimEntries(schedule, ['kind', 'name', 'uid'])],
  };
  return { apiVersion: object.apiVersion, kind: object.kind, metadata: metadata as ObjectMetadata };
}

/** The copy drops undefined fields, and the references that V8 keeps from a truncated string to the whole one. */
function copyOf<T extends object>(object: T): T {
  return parseJson(stringifyJson(object)) as T;
}

/** The longest values become empty if not all fit. */
function trimEntries<T extends object>(entries: T, keys: readonly (keyof T)[]): object {
  let freeBytes = maxEntriesBytes;
  const sorted = Object.entries(pick(entries, keys)).sort(
    ([, one], [, other]) => heapBytesOf(one) - heapBytesOf(other),
  );
  return Object.fromEntries(sorted.map(([key, value]) => [key, (freeBytes -= heapBytesOf(value)) < 0 ? '' : value]));
}

function pick<T extends object, K extends keyof T>(object: T, keys: readonly K[]): Pick<T, K> {
  return Object.fromEntries(Object.entries(object).filter(([key]) => keys.includes(key as K))) as Pick<T, K>;
}
