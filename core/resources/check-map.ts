// Validates a `map` element of a Workflow spec: the source of its items, the task that it runs for them, and the
// options that exclude each other.
import { isRawNumber } from '#core/base/json-text.ts';
import { limits } from '#core/base/limits.ts';
import { checkLeaves, checkTask, collectResultReferences, taskFieldNames, type CheckContext } from './check-fields.ts';
import { refuseStepFields } from './check-step.ts';
import { withoutEmptyKeys } from './empty-keys.ts';
import { mapLeaves, rangeSchema } from './map.ts';
import { findNamedResults, isNamedResult } from './named-result.ts';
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
      'would take from the task the very item; remove it, or use range to repeat a task',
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
  each: 'a batch is one call of one task; write task in place of each',
  chunk: 'a batch calls the task once with a list, and a chunk calls it for each item; remove either',
  unpack: 'the task gets the items of a batch as one list; remove unpack',
} as const;

function checkBatch(fields: Fields, path: string, walk: SpecWalk): void {
  if (fields['batch'] === undefined) return;
  for (const [key, why] of Object.entries(excludedByBatch))
    if (fields[key] !== undefined && fields[key] !== false)
      addProblem(walk, `${path}.batch`, `cannot go with ${key}: ${why}`);
}

/** Checks that the map has exactly one of `task` and `each`, and only fields that go with it. */
function checkTaskOrEach(fields: Fields, path: string, at: CheckContext): void {
  const { walk } = at;
  const { task, each, chunk } = fields;
  if ((task === undefined) === (each === undefined))
    addProblem(walk, path, 'must have exactly one of task, and each, which is an element');
  if (task !== undefined) checkTask(fields, path, at);
  else
    for (const key of ['chunk', ...itemFieldNames])
      if (fields[key] !== undefined)
        addProblem(walk, `${path}.${key}`, 'goes with task only; give it to the tasks of each');
  if (task !== undefined && chunk !== undefined) checkChunk(fields, path, walk);
}

function checkChunk(fields: Fields, path: string, walk: SpecWalk): void {
  if (fields['stream'] === true)
    addProblem(walk, `${path}.stream`, 'cannot go with chunk, whose items are read together; remove either');
  for (const key of excludedByChunk)
    if (fields[key] !== undefined)
      addProblem(
        walk,
        `${path}.${key}`,
        'cannot go with chunk: Celery then calls the task with the item alone; remove either',
      );
}

function countItems({ over, range, chunk, unpack }: Fields, path: string, walk: SpecWalk): number | undefined {
  if (over !== undefined && range !== undefined)
    addProblem(walk, path, 'has over and range side by side; give one of them');
  if (range !== undefined && unpack === true)
    addProblem(walk, `${path}.unpack`, 'cannot go with range: an integer is no list of arguments; remove it');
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
  if (flat !== -1) addProblem(walk, `${path}.over[${flat}]`, 'is no list, and unpack makes arguments of lists');
  if (findNamedResults(over).length > 0)
    addProblem(
      walk,
      `${path}.over`,
      'holds {"$result": …} within its list; write it in place of the whole list, or in args or kwargs of the task',
    );
}

function countRange(range: unknown, path: string, walk: SpecWalk): number | undefined {
  if (range === undefined) return undefined;
  const parsed = rangeSchema.safeParse(isRawNumber(range) ? Number.NaN : withoutEmptyKeys(range));
  if (!parsed.success) {
    addProblem(walk, path, 'must be an integer, or start, stop and step as integers; only stop has to be there');
    return undefined;
  }
  const { start = 0, stop, step = 1 } = typeof parsed.data === 'number' ? { stop: parsed.data } : parsed.data;
  if (step === 0) {
    addProblem(walk, `${path}.step`, 'is 0, with which no range ends; give another integer');
    return undefined;
  }
  const items = Math.max(0, Math.ceil((stop - start) / step));
  if (items > limits.mapItems)
    addProblem(
      walk,
      path,
      `makes ${items} items; ${limits.mapItems} are allowed, so split it, or let each item stand for more`,
    );
  return Math.min(items, limits.mapItems);
}
