// Validates a `map` element of a Workflow spec: the source of its items, the task that it runs for them, and the
// options that exclude each other.
import { isRawNumber } from '#core/base/json-text.ts';
import { limits } from '#core/base/limits.ts';
import { checkLeaves, checkTask, collectResultReferences, taskFieldNames, type CheckContext } from './check-fields.ts';
import { refuseStepFields } from './check-step.ts';
import { withoutEmptyKeys } from './empty-keys.ts';
import { mapLeaves, rangeSchema } from '../workflow/map.ts';
import { findNamedResults, isNamedResult } from '../workflow/named-result.ts';
import { checkKeys, addProblem, type Fields, type SpecWalk } from './spec-walk.ts';

const mapKeys = [...Object.keys(mapLeaves), 'each'];
const itemFieldNames = taskFieldNames.filter((key) => key !== 'immutable');
const excludedByChunk = ['args', 'kwargs'] as const;

/**
 * Checks a map except for its `each`. Returns the number of members if the spec determines it, and undefined if it is
 * known only at run time.
 */
export function checkMap(fields: Fields, path: string, at: CheckContext): number | undefined {
  const { walk } = at;
  const { immutable: _, ...known } = refuseStepFields(fields, path, walk);
  if (Object.hasOwn(fields, 'immutable'))
    addProblem(
      walk,
      `${path}.immutable`,
      'is not allowed in a map, because the task would not receive its item; remove it, or use range to repeat ' +
        'a task',
    );
  checkKeys(known, path, { walk, keys: mapKeys });
  checkLeaves(fields, path, { walk, keys: ['over', 'unpack', 'chunk', 'batch', 'maxParallel'] });
  checkMapFailures(fields, path, walk);
  checkBatch(fields, path, walk);
  checkTaskOrEach(fields, path, at);
  if (isNamedResult(fields['over'])) collectResultReferences(fields['over'], `${path}.over`, at);
  return countItems({ ...fields, chunk: fields['chunk'] ?? fields['batch'] }, path, walk);
}

/** Checks `maxFailures` with the map's own schema, which accepts more forms than that of a group. */
function checkMapFailures({ maxFailures }: Fields, path: string, walk: SpecWalk): void {
  const [issue] =
    (maxFailures === undefined ? undefined : mapLeaves.maxFailures.safeParse(maxFailures).error?.issues) ?? [];
  if (issue !== undefined) addProblem(walk, `${path}.maxFailures`, issue.message);
}

const excludedByBatch = {
  each: 'a batch is one call of one task; replace each with task',
  chunk: 'a batch calls the task once with a list, and a chunk calls it for each item; remove one of them',
  unpack: 'the task gets the items of a batch as one list; remove unpack',
} as const;

function checkBatch(fields: Fields, path: string, walk: SpecWalk): void {
  if (fields['batch'] === undefined) return;
  for (const [key, why] of Object.entries(excludedByBatch))
    if (fields[key] !== undefined && fields[key] !== false)
      addProblem(walk, `${path}.batch`, `cannot be combined with ${key}: ${why}`);
}

/** Checks that the map has exactly one of `task` and `each`, and only fields that go with it. */
function checkTaskOrEach(fields: Fields, path: string, at: CheckContext): void {
  const { walk } = at;
  const { task, each, chunk } = fields;
  if ((task === undefined) === (each === undefined))
    addProblem(walk, path, 'must have exactly one of task (a task name) and each (an element)');
  if (task !== undefined) checkTask(fields, path, at);
  else
    for (const key of ['chunk', ...itemFieldNames])
      if (fields[key] !== undefined)
        addProblem(walk, `${path}.${key}`, 'is valid only in a map with task; set it on the tasks inside each instead');
  if (task !== undefined && chunk !== undefined) checkChunk(fields, path, walk);
}

function checkChunk(fields: Fields, path: string, walk: SpecWalk): void {
  if (fields['stream'] === true)
    addProblem(
      walk,
      `${path}.stream`,
      'cannot be combined with chunk, because the items of a chunk are read together; remove one of them',
    );
  for (const key of excludedByChunk)
    if (fields[key] !== undefined)
      addProblem(
        walk,
        `${path}.${key}`,
        'cannot be combined with chunk, because Celery then passes only the item to the task; remove one of them',
      );
}

function countItems({ over, range, chunk, unpack }: Fields, path: string, walk: SpecWalk): number | undefined {
  if (over !== undefined && range !== undefined)
    addProblem(walk, path, 'has both over and range; set only one of them');
  if (range !== undefined && unpack === true)
    addProblem(
      walk,
      `${path}.unpack`,
      'cannot be combined with range, because an integer is not a list of arguments; remove unpack',
    );
  if (Array.isArray(over)) checkItems(over, path, { walk, unpack });
  const items = Array.isArray(over) ? over.length : countRange(range, `${path}.range`, walk);
  return items === undefined || typeof chunk !== 'number' || !(chunk >= 1) ? items : Math.ceil(items / chunk);
}

interface Items {
  readonly walk: SpecWalk;
  readonly unpack: unknown;
}

function checkItems(over: readonly unknown[], path: string, { walk, unpack }: Items): void {
  const flat = unpack === true ? over.findIndex((item) => !Array.isArray(item)) : -1;
  if (flat !== -1)
    addProblem(walk, `${path}.over[${flat}]`, 'must be a list, because unpack passes each item as a list of arguments');
  if (findNamedResults(over).length > 0)
    addProblem(
      walk,
      `${path}.over`,
      'contains {"$result": …} inside the list; use it instead of the whole list, or in args or kwargs of the ' +
        'task',
    );
}

function countRange(range: unknown, path: string, walk: SpecWalk): number | undefined {
  if (range === undefined) return undefined;
  const parsed = rangeSchema.safeParse(isRawNumber(range) ? Number.NaN : withoutEmptyKeys(range));
  if (!parsed.success) {
    addProblem(
      walk,
      path,
      'must be an integer, or an object with the integers start, stop and step; only stop is required',
    );
    return undefined;
  }
  const { start = 0, stop, step = 1 } = typeof parsed.data === 'number' ? { stop: parsed.data } : parsed.data;
  if (step === 0) {
    addProblem(walk, `${path}.step`, 'is 0, so the range would never end; use a non-zero integer');
    return undefined;
  }
  const items = Math.max(0, Math.ceil((stop - start) / step));
  if (items > limits.mapItems)
    addProblem(
      walk,
      path,
      `produces ${items} items, but the limit is ${limits.mapItems}; split the map, or do more work per item`,
    );
  return Math.min(items, limits.mapItems);
}
