// Turns the label and field selectors of a list request for task attempts, failures, summaries or workers into a
// filter. Besides plain fields it supports a time range (`since`, `until`) and a text search (`text`).
import { parseDurationMs } from '#core/base/duration.ts';
import { msOf } from '#core/base/iso-date.ts';
import { fail, ok, type Result } from '#core/base/result.ts';
import { isSelected, type Requirement } from '#core/queues/contents/selector.ts';
import { attemptStates } from '#core/resources/queue-contents/task-attempt.ts';

type Texts = Readonly<Record<string, string>>;

/** The filter that the selectors of a list request describe. */
export interface TaskSelection {
  /** Undefined if no selector sets it. */
  readonly sinceMs: number | undefined;
  readonly untilMs: number | undefined;
  /** The fields that the selectors mention. */
  readonly keys: readonly string[];
  /** Returns the values to which the selectors restrict a field, or undefined if it may have others. */
  readonly valuesOf: (field: string) => readonly string[] | undefined;
  /** Whether `field` may have this value. */
  readonly allows: (field: string, value: string) => boolean;
  /** Whether an object matches. `searched` is the text in which the selector `text` searches. */
  readonly isWanted: (fields: Texts, searched?: string) => boolean;
}

/**
 * Builds the filter. Label and field selectors mean the same here. `known` are the selectable fields of the kind. Fails
 * with a message for the user.
 */
export function taskSelectionOf(
  requirements: readonly Requirement[],
  known: readonly string[],
  nowMs: number,
): Result<TaskSelection, string> {
  const keys = [...known, 'metadata.name', 'metadata.namespace'];
  const all = requirements.map((each) => ({ ...each, values: each.values.map(decoded) }));
  const unknown = all.find(({ key }) => !keys.includes(key));
  if (unknown !== undefined)
    return fail(`cannot select by field ${unknown.key}; the supported fields are ${keys.join(', ')}`);
  const requirementsOn = (key: string): readonly Requirement[] => all.filter((each) => each.key === key);
  const state = requirementsOn('state')
    .flatMap(({ values }) => values)
    .find((value) => !attemptStates.some((each) => each === value));
  if (state !== undefined) return fail(`there is no state "${state}"; the states are ${attemptStates.join(', ')}`);
  const [sinceMs, untilMs] = ['since', 'until'].map((key) => parseTime(requirementsOn(key)[0], nowMs));
  if (Number.isNaN(sinceMs) || Number.isNaN(untilMs))
    return fail(
      'since and until must be a timestamp or a duration before now: since=10m, since=48h, ' +
        'until=2027-01-31T08:00:00Z',
    );
  const plain = all.filter(({ key }) => !['since', 'until', 'text'].includes(key));
  const words = requirementsOn('text');
  return ok({
    sinceMs,
    untilMs,
    keys: all.map(({ key }) => key),
    valuesOf: (field) => requirementsOn(field).find(({ operator }) => operator === 'In')?.values,
    allows: (field, value) => isSelected({ [field]: value }, requirementsOn(field)),
    isWanted: (fields, searched = '') =>
      isSelected(fields, plain) && words.every((each) => matchesText(searched, each)),
  });
}

function matchesText(searched: string, { operator, values }: Requirement): boolean {
  return values.some((word) => searched.toLowerCase().includes(word.toLowerCase())) === (operator === 'In');
}

/** Parses a time, or a duration before now. Returns NaN if the value is neither. */
function parseTime(requirement: Requirement | undefined, nowMs: number): number | undefined {
  if (requirement === undefined) return undefined;
  const [text = ''] = requirement.operator === 'In' ? requirement.values : [];
  const agoMs = parseDurationMs(text);
  return agoMs === undefined ? msOf(text) : nowMs - agoMs;
}

function decoded(value: string): string {
  try {
    return decodeURIComponent(value);
  } catch {
    return value;
  }
}
