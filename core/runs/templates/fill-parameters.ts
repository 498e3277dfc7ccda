// Substitutes values for the `{$parameter: name}` placeholders in the spec of a WorkflowTemplate.
import { isRawNumber } from '#core/base/json-text.ts';
import { payloadKeys } from '#core/resources/validation/empty-keys.ts';
import { withParameterValues } from '#core/resources/templates/condition-parameters.ts';

/** The key that marks a placeholder. */
export const parameterKey = '$parameter';

/** One occurrence of `{$parameter: …}` in a spec, or of `parameters.NAME` in a condition. */
export interface ParameterUse {
  /** The parameter's name. Undefined if the object contains anything else. */
  readonly name: string | undefined;
  /** The path of the field. It does not descend into arguments, whose keys are the user's data. */
  readonly path: string;
  /** The field whose entire value is the placeholder. Undefined inside `args`, `kwargs` and `over`. */
  readonly field: string | undefined;
  /** The use is `parameters.NAME` within the condition that `field` holds, and may have any type. */
  readonly isInCondition?: true;
}

const conditionFields: ReadonlySet<string | undefined> = new Set(['when', 'until']);

type ValueOf = (use: ParameterUse) => unknown;
type FieldLocation = Omit<ParameterUse, 'name'>;

/**
 * Returns the spec with each placeholder replaced. Substituted values are not searched again. Throws RangeError for a
 * spec that is nested deeper than the stack allows.
 */
export function fillParameters(spec: unknown, valueOf: ValueOf): unknown {
  return fill(spec, { path: 'spec', field: 'spec' }, valueOf);
}

function fill(value: unknown, location: FieldLocation, valueOf: ValueOf): unknown {
  if (typeof value === 'string' && conditionFields.has(location.field))
    return withParameterValues(value, (name) => valueOf({ ...location, name, isInCondition: true }));
  if (typeof value !== 'object' || value === null || isRawNumber(value)) return value;
  if (Array.isArray(value)) return value.map((item, index) => fill(item, childLocation(location, index), valueOf));
  const entries = Object.entries(value);
  if (!Object.hasOwn(value, parameterKey))
    return Object.fromEntries(entries.map(([key, item]) => [key, fill(item, childLocation(location, key), valueOf)]));
  return fillPlaceholder(value, location, valueOf);
}

function fillPlaceholder(placeholder: object, location: FieldLocation, valueOf: ValueOf): unknown {
  const name: unknown = Reflect.get(placeholder, parameterKey);
  const isAlone = Object.keys(placeholder).length === 1;
  const filled = valueOf({ ...location, name: typeof name === 'string' && isAlone ? name : undefined });
  // A condition is CEL, which spells both booleans as JSON does.
  return location.field === 'when' && typeof filled === 'boolean' ? String(filled) : filled;
}

function childLocation({ path, field }: FieldLocation, key: string | number): FieldLocation {
  if (field === undefined || payloadKeys.has(field)) return { path, field: undefined };
  return typeof key === 'number'
    ? { path: `${path}[${key}]`, field: `${field}[]` }
    : { path: `${path}.${key}`, field: key };
}
