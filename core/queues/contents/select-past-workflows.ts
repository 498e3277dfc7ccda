// Turns the selectors of a list request for PastWorkflows, the history of ended runs, into a filter. Supports a time
// range (`since`, `until`) and a text search (`text`).
import { parseDurationMs } from '#core/base/duration.ts';
import { msOf } from '#core/base/iso-date.ts';
import { fail, ok, type Result } from '#core/base/result.ts';
import { isSelected, type Requirement } from './selector.ts';
import type { PastWorkflow } from './show-past-workflow.ts';

/** A filter for ended runs. */
export interface PastSelection {
  /** The run ended at this time or later, in milliseconds since 1970. */
  readonly sinceMs: number;
  readonly untilMs: number;
  /** The only Workflow whose runs can match. Undefined if there may be several. */
  readonly workflow: string | undefined;
  /** The only template or schedule whose runs can match. Undefined if there may be several. */
  readonly source: string | undefined;
  readonly isWanted: (run: PastWorkflow) => boolean;
}

const timeFields: ReadonlySet<string> = new Set(['since', 'until']);
const selectableFields = [
  'workflow',
  'template',
  'schedule',
  'state',
  'task',
  'queue',
  'text',
  'since',
  'until',
  'metadata.name',
  'metadata.namespace',
];

/** Builds the filter from the selectors of a list request. Fails with a message for the user. */
export function pastSelectionOf(
  labels: readonly Requirement[],
  fields: readonly Requirement[],
  nowMs: number,
): Result<PastSelection, string> {
  const unknown = fields.find(({ key }) => !selectableFields.includes(key));
  if (unknown !== undefined)
    return fail(`cannot select by field ${unknown.key}; the supported fields are ${selectableFields.join(', ')}`);
  const [since, until] = ['since', 'until'].map((key) => parseTime(fields, key, nowMs));
  if (Number.isNaN(since) || Number.isNaN(until))
    return fail('since and until must be a timestamp or a duration before now: since=24h, until=2027-01-31T08:00:00Z');
  return ok({
    workflow: onlyValueOf([...labels, ...fields], 'workflow'),
    source: onlyValueOf(fields, 'template') ?? onlyValueOf(fields, 'schedule'),
    sinceMs: since ?? -Infinity,
    untilMs: until ?? Infinity,
    isWanted: (run) => isSelected(run.metadata.labels, labels) && fields.every((each) => matchesRequirement(run, each)),
  });
}

function onlyValueOf(requirements: readonly Requirement[], field: string): string | undefined {
  const { values = [] } = requirements.find(({ key, operator }) => key === field && operator === 'In') ?? {};
  return values.length === 1 && values[0] !== '' ? values[0] : undefined;
}

/**
 * Parses a time, or a duration before now. Returns NaN if the value is neither, and undefined if no selector sets the
 * field.
 */
function parseTime(fields: readonly Requirement[], key: string, nowMs: number): number | undefined {
  const found = fields.find((each) => each.key === key);
  if (found === undefined) return undefined;
  const [text = ''] = found.operator === 'In' ? found.values : [];
  const agoMs = parseDurationMs(text);
  return agoMs === undefined ? msOf(text) : nowMs - agoMs;
}

/**
 * The text in which the selector `text` searches. Values that are not strings are skipped, because whoever owns the
 * Redis may have written them.
 */
function searchTextOf(run: PastWorkflow): string {
  const { workflow, template, schedule, title, shape, state, message, tasks, queues, metadata } = run;
  const parts: readonly unknown[] = [
    workflow,
    template,
    schedule,
    title,
    shape,
    state,
    message,
    metadata.namespace,
    ...tasks,
    ...queues,
  ];
  return parts
    .filter((part) => typeof part === 'string')
    .join('\n')
    .toLowerCase();
}

/** Whether a run meets a requirement. A run has several tasks and queues, and the requested one must be among them. */
function matchesRequirement(run: PastWorkflow, requirement: Requirement): boolean {
  const { key, operator, values } = requirement;
  if (timeFields.has(key)) return true;
  if (key === 'text')
    return values.some((word) => searchTextOf(run).includes(word.toLowerCase())) === (operator === 'In');
  const names: readonly unknown[] | undefined = { task: run.tasks, queue: run.queues, state: [run.state] }[key];
  const isNamed = (value: string) => names?.some((name) => String(name).toLowerCase() === value.toLowerCase());
  if (names !== undefined) return values.some(isNamed) === (operator === 'In');
  const { metadata, workflow, template = '', schedule = '' } = run;
  const texts = {
    workflow,
    template,
    schedule,
    'metadata.name': metadata.name,
    'metadata.namespace': metadata.namespace,
  };
  return isSelected(texts, [requirement]);
}
