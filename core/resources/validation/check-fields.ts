// Validates the leaf fields of a Workflow spec (those that contain no nested elements), such as a task's arguments,
// time limits and retry policy. `parse-workflow-spec.ts` walks the tree and calls these checks for each element.
import type { z } from 'zod';
import { parseDurationMs } from '#core/base/duration.ts';
import { isRawNumber } from '#core/base/json-text.ts';
import { limits } from '#core/base/limits.ts';
import { parseRetryCondition } from '#core/resources/expressions/retry-condition.ts';
import { repeatSchema } from '#core/resources/workflow/repeat.ts';
import { withoutEmptyKeys } from './empty-keys.ts';
import { elementLeaves } from '../workflow/element.ts';
import { limitSchema } from '../workflow/limit.ts';
import { mapLeaves } from '../workflow/map.ts';
import { findNamedResults, nameOfResult, namedResultKey, resultReferenceOf } from '../workflow/named-result.ts';
import { retryDefaults } from '../workflow/retry-defaults.ts';
import { retrySchema } from '../workflow/retry.ts';
import { addProblem, unknownField, type Fields, type SpecWalk } from './spec-walk.ts';
import type { TreePosition } from './tree-position.ts';
import { dataFields, taskFields } from '../workflow/task-fields.ts';
import { usedTemplateSchema } from '../templates/template-reference.ts';
import { runFields } from '../workflow/workflow.ts';
import { cacheSchema } from '../workflow/cache.ts';

/** The schemas of the leaf fields, by name. A field name has the same meaning everywhere in a spec. */
const leafSchemas: Readonly<Record<string, z.ZodType>> = {
  ...repeatSchema.shape,
  ...mapLeaves,
  ...runFields,
  ...elementLeaves,
};

/** The nested fields of those leaf fields that are objects. */
const nestedFields: Readonly<Record<string, object>> = {
  retry: retrySchema.shape,
  cache: cacheSchema.shape,
  limit: limitSchema.shape,
  template: usedTemplateSchema.shape,
};

/** The fields that a task within a handler or `finally` cannot have. */
export const memberFieldNames: readonly string[] = ['cache', ...Object.keys(dataFields)];

/** The fields that can accompany `task`. */
export const taskFieldNames: readonly string[] = [...Object.keys(taskFields), ...memberFieldNames];

/**
 * The syntax of a `$result` reference: no key is empty, and none looks like a list index. An empty step name is
 * reported as an unknown one.
 */
const resultReferencePattern = /^[^.[]*(\.[^.[]+)*$/;

export interface CheckContext {
  readonly walk: SpecWalk;
  readonly spot: TreePosition;
}

/** Checks the fields named by `keys` against their schemas. Absent fields are valid. */
export function checkLeaves(fields: Fields, path: string, { walk, keys }: Keys): void {
  for (const key of keys) if (fields[key] !== undefined) checkLeaf(key, fields[key], { path, walk });
}

interface Keys {
  readonly walk: SpecWalk;
  readonly keys: readonly string[];
}

/** Checks `task` and the fields that accompany it. */
export function checkTask(fields: Fields, path: string, { walk, spot }: CheckContext): void {
  checkLeaves(fields, path, { walk, keys: ['task', ...taskFieldNames] });
  checkTimes(fields, path, walk);
  walk.hasBinary ||= fields['binary'] === true;
  const { kwargs } = fields;
  if (typeof kwargs === 'object' && kwargs !== null && Object.hasOwn(kwargs, namedResultKey))
    addProblem(
      walk,
      `${path}.kwargs`,
      'cannot itself be {"$result": …}; use {"$result": …} as the value of a keyword argument',
    );
  for (const key of ['args', 'kwargs']) collectResultReferences(fields[key], `${path}.${key}`, { walk, spot });
}

function checkLeaf(
  key: string,
  value: unknown,
  { path, walk }: { readonly path: string; readonly walk: SpecWalk },
): void {
  const [issue] =
    leafSchemas[key]?.safeParse(rawNumberToNaN(key in nestedFields ? withoutEmptyKeys(value) : value)).error?.issues ??
    [];
  if (issue === undefined) return;
  // Keys inside arguments are the user's data, which messages must not repeat.
  const within = key === 'kwargs' ? [] : issue.path;
  const inner = within.map((part) => (typeof part === 'number' ? `[${part}]` : `.${String(part)}`)).join('');
  if (issue.code !== 'unrecognized_keys') {
    addProblem(walk, `${path}.${key}${inner}`, issue.message);
    return;
  }
  const [unknown = ''] = issue.keys;
  addProblem(
    walk,
    `${path}.${key}.${unknown.slice(0, 64)}`,
    unknownField(unknown, Object.keys(nestedFields[key] ?? {})),
  );
}

/**
 * Replaces a `RawNumber`, which the schemas would treat as an object, with NaN. It is never a plain integer, so the
 * schemas must reject it.
 */
function rawNumberToNaN(value: unknown): unknown {
  return isRawNumber(value) ? Number.NaN : value;
}

/** Checks combinations of fields that exclude each other. */
function checkTimes(fields: Fields, path: string, walk: SpecWalk): void {
  const { countdown, eta, timeLimit, softTimeLimit, retry } = fields;
  if (countdown !== undefined && eta !== undefined)
    addProblem(walk, path, 'has both countdown and eta; set only one of them');
  const hardMs = msOf(timeLimit);
  const softMs = msOf(softTimeLimit);
  if (hardMs !== undefined && softMs !== undefined && softMs >= hardMs)
    addProblem(
      walk,
      `${path}.softTimeLimit`,
      'must be less than timeLimit; otherwise the task is killed before its soft time limit is reached',
    );
  checkRetry(retry, `${path}.retry`, walk);
}

/** Checks what the schema of a retry policy cannot. */
export function checkRetry(retry: unknown, path: string, walk: SpecWalk): void {
  checkEmptyKeys(retry, path, walk);
  const policy = withoutEmptyKeys(retry ?? {}) as Fields;
  checkBackoff(policy, `${path}.backoff`, walk);
  checkRetryWhen(policy, `${path}.when`, walk);
}

/** Rejects unknown keys whose value is null, which are removed before the schema sees them. */
function checkEmptyKeys(retry: unknown, path: string, walk: SpecWalk): void {
  const known = Object.keys(retrySchema.shape);
  for (const [key, value] of Object.entries(retry ?? {}))
    if (value === null && !known.includes(key))
      addProblem(walk, `${path}.${key.slice(0, 64)}`, unknownField(key, known));
}

function checkRetryWhen({ when }: Fields, path: string, walk: SpecWalk): void {
  // The schema already reports an empty or too long condition.
  if (typeof when !== 'string' || when === '' || when.length > limits.conditionCharacters) return;
  const parsed = parseRetryCondition(when);
  if (!parsed.ok) addProblem(walk, path, parsed.error);
}

function checkBackoff({ backoff, maxBackoff }: Fields, path: string, walk: SpecWalk): void {
  const maxMs = maxBackoff === undefined ? retryDefaults.maxBackoffMs : msOf(maxBackoff);
  if ((msOf(backoff) ?? 0) > (maxMs ?? Infinity))
    addProblem(walk, path, 'is greater than maxBackoff, which defaults to 10m; increase maxBackoff as well');
}

/** Returns undefined for text that is not a duration; its schema reports that. */
function msOf(text: unknown): number | undefined {
  return typeof text === 'string' ? parseDurationMs(text) : undefined;
}

/** Collects references to the steps whose results a value uses. */
export function collectResultReferences(value: unknown, path: string, { walk, spot }: CheckContext): void {
  for (const holder of findNamedResults(value)) {
    const name = nameOfResult(holder);
    if (name === undefined)
      addProblem(
        walk,
        path,
        'contains an invalid {"$result": …}; its value must be the name of a step, and the object must have no ' +
          'other keys',
      );
    else if (!resultReferencePattern.test(name))
      addProblem(
        walk,
        path,
        `has the invalid $result reference ${JSON.stringify(name.slice(0, 127))}; write name, or name.key for ` +
          'a field of an object',
      );
    else walk.references.push({ name: resultReferenceOf(name).name, path, spot });
  }
}
