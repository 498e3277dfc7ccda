// Builds, encodes and parses the history record of an ended run: a summary for lists, and details for the view of a
// single run. The operator stores both in Redis, and the data API serves them as a PastWorkflow.
import { truncateText } from '#core/base/truncate.ts';
import { defined } from '#core/base/defined.ts';
import { fieldsOf, jsonIn, objectOf, stringOf, type Fields } from '#core/base/json-fields.ts';
import { parseJson, stringifyJson, type JsonText } from '#core/base/json-text.ts';
import { run48Of } from '#core/base/task-id.ts';
import { routingRepresentativesOf } from '../canvas/routing-representatives.ts';
import type { PastFailure, PastStep, PastWorkflowFields } from '#core/resources/queue-contents/past-workflow.ts';
import { confidentialPartOf, isConfidential } from '#core/resources/sealing/sealed-run.ts';
import { runUidOf } from '#core/resources/sent-canvases/run-uid.ts';
import { storedValueOf, type Parameter } from '#core/resources/templates/parameters.ts';
import { stringifyUnmarked } from '#core/resources/workflow/marked-numbers.ts';
import { isTrimmed, keptSpecOf, type CachedWorkflow } from '#core/resources/trimmed.ts';
import type { WorkflowStatus } from '#core/resources/workflow/workflow-status.ts';
import type { Workflow } from '#core/resources/workflow/workflow.ts';
import { scheduledRunOf, scheduleLabel } from '../schedules/scheduled-run.ts';
import type { RunView } from '../workflow/evaluate/run-view.ts';
import { mapInstancesOf } from '../workflow/state/map-instance.ts';
import { slotOf } from '../workflow/state/layout.ts';
import type { TaskTimes } from '../workflow/status/task-times.ts';
import { stepDurations } from './step-durations.ts';
import { describeRun } from '#core/resources/workflow/run-title.ts';

/**
 * The part of the record that lists show. Stored as JSON, which other versions also read: add fields, but never change
 * their meaning.
 */
export interface PastSummary extends Omit<
  PastWorkflowFields,
  'failures' | 'steps' | 'signals' | 'spec' | 'resultTaskId'
> {
  readonly uid: string;
  /** The run id (`run48`), if it differs from the start of the UID. */
  readonly run?: string;
  /** The labels of the Workflow. */
  readonly labels: Readonly<Record<string, string>>;
}

/** The part of the record that only the view of a single run shows. Stored like the summary. */
export interface PastDetails {
  readonly failures: readonly PastFailure[];
  readonly steps: readonly PastStep[];
  readonly signals?: NonNullable<PastWorkflowFields['signals']>;
  readonly spec?: unknown;
  readonly resultTaskId?: string;
}

/** The state of a run whose Workflow was deleted before it ended. No Workflow ever shows it. */
export const deletedState = 'Deleted';

/** A longer spec is not stored. */
export const maxPastSpecCharacters: number = 32 * 1024;

/** Size limits of a record. `names` applies to the names of tasks and to those of queues. */
const recordLimits = {
  names: 50,
  labels: 20,
  failures: 20,
  messageCharacters: 512,
  specCharacters: maxPastSpecCharacters,
  parameterCharacters: 4 * 1024,
} as const;

/** The spec of a run with more steps is too long to store, so it is not even serialized. */
const maxStepsOfStoredSpec = 2_000;

/** What the engine knows of a run. */
export interface RunFacts {
  readonly view: RunView;
  readonly times: TaskTimes;
  /** Returns the TaskQueue of the task in a state slot, or undefined if there is none. */
  readonly queueOf: (slot: number) => string | undefined;
}

export interface EndedRun {
  readonly workflow: CachedWorkflow;
  /** The final status of the run. */
  readonly status: WorkflowStatus;
  /** Absent if the run never began, or was not loaded when its Workflow was deleted. */
  readonly facts?: RunFacts | undefined;
}

export function pastSummary({ workflow, status, facts }: EndedRun): PastSummary {
  const { name, labels = {} } = workflow.metadata;
  const { state = '', finishedAt = '', startedAt, duration, total = 0, done = 0, failed = 0, conditions = [] } = status;
  const [{ message } = { message: '' }] = conditions;
  return {
    uid: runUidOf(workflow),
    workflow: name,
    ...defined({
      template: stringOf(fieldsOf(keptSpecOf(workflow).template)['name']),
      schedule: labels[scheduleLabel],
      scheduledFor: scheduledTimeOf(workflow),
    }),
    ...defined({ title: describeRun({ metadata: workflow.metadata }).title, shape: status.shape }),
    ...confidentialityOf(workflow),
    state,
    message: truncateText(message, recordLimits.messageCharacters),
    ...defined({ startedAt, duration, run: status.run === run48Of(runUidOf(workflow)) ? undefined : status.run }),
    finishedAt,
    total,
    done,
    failed,
    ...tasksAndQueuesOf(status, facts),
    labels: Object.fromEntries(Object.entries(labels).slice(0, recordLimits.labels)),
  };
}

function scheduledTimeOf(workflow: CachedWorkflow): string | undefined {
  return scheduledRunOf(workflow)?.time;
}

function confidentialityOf(workflow: CachedWorkflow): Pick<PastSummary, 'confidential'> {
  return isConfidential(workflow) ? { confidential: confidentialPartOf(keptSpecOf(workflow)) } : {};
}

/**
 * The fields of a summary by which runs are compared. `declared` gives parameters their defaults and types. If the
 * parameters are too long, the longest are only named.
 */
export function pastValues(
  { workflow, status }: EndedRun,
  declared: readonly Parameter[],
): Pick<PastSummary, 'parameters' | 'omittedParameters' | 'result' | 'resultJson' | 'images'> {
  // A trimmed Workflow lacks its values, and the defaults would pass for them.
  const all = isTrimmed(workflow) ? [] : parameterValuesOf(workflow, declared);
  const sizes = all.map((entry) => [entry[0], jsonLengthOf(entry)] as const).sort(([, a], [, b]) => a - b);
  let free: number = recordLimits.parameterCharacters;
  const omitted = new Set(sizes.filter(([, size]) => (free -= size) < 0).map(([name]) => name));
  const omittedParameters = [...omitted].slice(0, recordLimits.names).map((name) => truncateText(name, 63));
  return {
    ...(all.length > 0 && { parameters: Object.fromEntries(all.filter(([name]) => !omitted.has(name))) }),
    ...(omitted.size > 0 && { omittedParameters }),
    // Readers replace the images with those of the run's cost, which has the last steps too, while Redis keeps that.
    ...defined({ result: status.result, resultJson: status.resultJson, images: status.images }),
  };
}

/** The values as tasks get them. One that contains NaN or Infinity keeps its marks, because JSON lacks those. */
function parameterValuesOf(
  workflow: Workflow,
  declared: readonly Parameter[],
): readonly (readonly [string, unknown])[] {
  const given = new Map(Object.entries(objectOf(templateOf(workflow)['parameters']) ?? {}));
  const values = new Map(declared.map((each) => [each.name, storedValueOf(each, given.get(each.name))]));
  return [...values, ...[...given].filter(([name]) => !values.has(name))]
    .filter(([, value]) => (value ?? null) !== null)
    .map(([name, value]) => [
      name,
      jsonLengthOf(value) > recordLimits.parameterCharacters
        ? value
        : (jsonIn(stringifyUnmarked(value), parseJson) ?? value),
    ]);
}

/** Infinite for a value that is nested too deeply to be written, which the API server accepts. */
function jsonLengthOf(value: unknown): number {
  try {
    return stringifyJson(value).length;
  } catch {
    return Infinity;
  }
}

/** The spec of an invalid Workflow may have anything here. */
function templateOf({ spec }: Workflow): Fields {
  return fieldsOf(fieldsOf(spec)['template']);
}

export function runIdOfSummary({ uid, run }: PastSummary): string {
  return typeof run === 'string' ? run : run48Of(uid);
}

export function pastDetails({ workflow, status, facts }: EndedRun): PastDetails {
  const spec = isTrimmed(workflow) ? undefined : workflow.spec;
  const isShort = (facts?.view.plan.steps.length ?? 0) <= maxStepsOfStoredSpec;
  const keepsSpec = spec !== undefined && isShort && jsonLengthOf(spec) <= recordLimits.specCharacters;
  const failures = (status.failures ?? []).slice(0, recordLimits.failures);
  return {
    failures: failures.map(
      ({ path, name, task, member, item, items, itemPath, taskId, type, message, pool, worker }) => {
        return { path, type, ...defined({ name, task, member, item, items, itemPath, taskId, message, pool, worker }) };
      },
    ),
    steps: facts === undefined ? [] : stepDurations(facts.view, facts.times),
    ...defined({ signals: status.signals }),
    ...defined({ resultTaskId: status.state === 'Succeeded' ? status.resultTaskId : undefined }),
    ...(keepsSpec && { spec }),
  };
}

/**
 * Collects the task names of a run and the queues that they were sent to. Among tasks that are routed alike, only the
 * first is looked up.
 */
function tasksAndQueuesOf(status: WorkflowStatus, facts: RunFacts | undefined): Pick<PastSummary, 'tasks' | 'queues'> {
  if (facts === undefined) return { tasks: status.tasks ?? [], queues: [] };
  const { view, queueOf } = facts;
  const { plan, state } = view;
  const tasks = new Set<string>();
  const queues = new Set<string>();
  const firsts = routingRepresentativesOf(plan);
  for (const step of plan.steps) {
    if (step.kind !== 'Task' || firsts[step.index] !== step.index) continue;
    tasks.add(step.task);
    const member =
      step.map === -1 ? 0 : mapInstancesOf(plan, state.maps, step.map).find(({ count }) => count > 0)?.first;
    const queue = member === undefined ? undefined : queueOf(slotOf(plan, state.maps, step.index, member));
    if (queue !== undefined) queues.add(queue);
  }
  return { tasks: [...tasks].slice(0, recordLimits.names), queues: [...queues].slice(0, recordLimits.names) };
}

/** Parses a stored summary. Returns undefined if this version cannot read it. */
export function parseSummary(text: string): PastSummary | undefined {
  const summary = fieldsOf(jsonIn(text, parseJson));
  const { uid, workflow } = summary;
  if (typeof uid !== 'string' || typeof workflow !== 'string') return undefined;
  return { ...summary, ...validFields(summary, emptySummary), uid, workflow };
}

const emptySummary = {
  state: '',
  message: '',
  finishedAt: '',
  total: 0,
  done: 0,
  failed: 0,
  tasks: [],
  queues: [],
  labels: {},
};
const emptyDetails = { failures: [], steps: [] };

export function parseDetails(text: string): PastDetails {
  const details = fieldsOf(jsonIn(text, parseJson));
  return { ...details, ...validFields(details, emptyDetails) };
}

/**
 * Returns the fields of `empty`, each with the stored value if that has the right type, and with the default otherwise.
 * A list across all namespaces must not fail because the Redis of one namespace contains malformed data.
 */
function validFields<Empty extends Fields>(read: Fields, empty: Empty): Empty {
  const isValid = ([key, like]: readonly [string, unknown]): boolean =>
    typeof read[key] === typeof like && read[key] !== null && Array.isArray(read[key]) === Array.isArray(like);
  const valid = Object.entries(empty).map((field) => [field[0], isValid(field) ? read[field[0]] : field[1]]);
  return Object.fromEntries(valid) as Empty;
}

export function encodePastRunPart(part: PastSummary | PastDetails): JsonText {
  return stringifyJson(part);
}
