// Removes an app's values from the parts of a run that the role `view` can read: the spec, the annotations and the
// status. A sealed Workflow runs only if it still shows exactly what `redactSpec` returns, so any change to that output
// needs a new prefix in `sealed-run.ts`.
import { isRawNumber, plainNumber } from '#core/base/json-text.ts';
import { notShown } from '#core/base/plain-text.ts';
import { checksumOf, checksumOfSteps } from '../templates/template-reference.ts';
import { isFields } from '../templates/template-steps.ts';
import type { Fields } from '../validation/spec-walk.ts';
import type { WorkflowSpec } from '../workflow/workflow.ts';

/** The annotations that hold headers of the client's message. `traceparent` holds only ids. */
const headerAnnotations: ReadonlySet<string> = new Set(
  ['celery-stamps', 'celery-headers', 'tracestate', 'baggage'].map((name) => `arpeggio.dev/${name}`),
);

type Annotations = Readonly<Record<string, string>>;

export function splitAnnotations(all: Annotations = {}): { readonly shown: Annotations; readonly hidden: Annotations } {
  const { shown = [], hidden = [] } = Object.groupBy(Object.entries(all), ([key]) =>
    headerAnnotations.has(key) ? 'hidden' : 'shown',
  );
  return { shown: Object.fromEntries(shown), hidden: Object.fromEntries(hidden) };
}

/** Splits a status or a past run. */
export function splitResult<T extends object>(all: T): { readonly shown: T; readonly hidden: Fields } {
  const { shown = [], hidden = [] } = Object.groupBy(Object.entries(all), ([key]) =>
    key === 'result' || key === 'resultJson' ? 'hidden' : 'shown',
  );
  return { shown: Object.fromEntries(shown) as T, hidden: Object.fromEntries(hidden) };
}

/** Returns a valid spec with the same steps and options, but without arguments, items and parameter values. */
export function redactSpec({ celeryCanvas: _canvas, ...spec }: Fields): Fields {
  const redacted = redact(spec) as WorkflowSpec & Fields;
  const { template, expanded } = redacted;
  // The original checksums would let a reader test guesses of a value.
  const resolved = template?.resolved && { ...template.resolved, checksum: checksumOf(template) };
  const root = resolved ? { ...redacted, template: { ...template, resolved } } : redacted;
  return expanded ? { ...root, expanded: { ...expanded, checksum: checksumOfSteps(root, expanded.steps) } } : root;
}

/** Only the replaced fields hold free-form objects, so every key that this visits belongs to the schema. */
function redact(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(redact);
  if (!isFields(value) || isRawNumber(value)) return value;
  const fields = Object.entries(value).flatMap(([key, field]) => Object.entries(redactField(key, field, value)));
  return Object.fromEntries(fields);
}

function redactField(key: string, value: unknown, parent: Fields): Fields {
  switch (key) {
    case 'args':
    case 'kwargs':
      return { args: [notShown] };
    case 'parameters':
      return { parameters: Object.fromEntries(Object.keys(value ?? {}).map((name) => [name, notShown])) };
    case 'when':
    case 'until':
      // A template's parameters are copied into its conditions as `dyn(VALUE)`.
      return { [key]: String(value).includes('dyn(') ? `"${notShown}" != ""` : value };
    default:
      return redactItems(key, value, parent) ?? { [key]: redact(value) };
  }
}

/** A map shows only the number of its items. Undefined for a field that says nothing about them. */
function redactItems(key: string, value: unknown, { over }: Fields): Fields | undefined {
  if (key === 'over') return Array.isArray(value) ? { range: value.length } : { over: value };
  if (key === 'unpack' && Array.isArray(over)) return {};
  return key === 'range' && isFields(value) && !isRawNumber(value) ? { range: lengthOfRange(value) } : undefined;
}

function lengthOfRange(range: Fields): number {
  const { start = 0, stop = 0, step = 1 } = range as Readonly<Record<string, number>>;
  const length = (plainNumber(stop) - plainNumber(start)) / plainNumber(step);
  return Math.max(0, Math.ceil(length));
}
