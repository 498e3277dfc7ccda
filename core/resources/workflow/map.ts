// The schemas of the fields of a `map` element in a Workflow's spec. A map runs a task for every item of a list or of a
// range.
import { z } from 'zod';
import { limits } from '#core/base/limits.ts';
import { taskName } from '../scalar-schemas.ts';
import { mapFailuresSchema, describeMaxFailures } from './max-failures.ts';
import { isNamedResult } from './named-result.ts';
import { itemTaskFields } from './task-fields.ts';

const integer = () =>
  z
    .int('must be an integer')
    .min(-(2 ** 53) + 1)
    .max(2 ** 53 - 1);

/**
 * Integers from `start` up to but not including `stop`, like Python's range. The defaults are 0 for `start` and 1 for
 * `step`.
 */
export interface MapRange {
  readonly start?: number;
  readonly stop: number;
  readonly step?: number;
}

/** A plain number is the value of `stop`. */
export const rangeSchema = z.union([
  integer(),
  z.strictObject({ start: integer().exactOptional(), stop: integer(), step: integer().exactOptional() }),
]);

const itemCount = () =>
  z
    .int('must be an integer')
    .min(1, 'must be 1 or more')
    .max(limits.mapItems, `must be at most ${limits.mapItems}`)
    .exactOptional();

/** The fields of a map that contain no element. */
export const mapLeaves = {
  task: taskName()
    .exactOptional()
    .describe(
      'The task to call for every item. Its first argument is the item, followed by `args`. Options such as ' +
        '`args` and `queue` go next to this field.',
    ),
  ...itemTaskFields,
  args: itemTaskFields.args.describe('Positional arguments after the item: any JSON.'),
  over: z
    .unknown()
    .refine((value) => Array.isArray(value) || isNamedResult(value), 'must be a list, or {$result: name}')
    .refine(
      (value) => !Array.isArray(value) || value.length <= limits.mapItems,
      `has more than ${limits.mapItems} entries; let a task return the list instead`,
    )
    .meta({ 'x-kubernetes-preserve-unknown-fields': true, maxItems: limits.mapItems })
    .exactOptional()
    .describe(
      'The items: a list of any JSON, or {$result: name} for the list that an earlier step returned. If ' +
        'neither `over` nor `range` is set, the items are the result of the previous step, which must be a list.',
    ),
  range: z
    .unknown()
    .meta({ 'x-kubernetes-preserve-unknown-fields': true })
    .exactOptional()
    .describe(
      "Integers as items, like Python's range. Write {start, stop, step}, or one number as `stop`. By default, " +
        '`start` is 0 and `step` is 1.',
    ),
  unpack: z
    .boolean('must be true or false')
    .exactOptional()
    .describe("Celery's starmap. If true, every item is a list, and its entries are the arguments."),
  chunk: itemCount().describe(
    'The number of items in one message. One worker runs them one after the other. Needs map.task, and cannot ' +
      'be combined with map.args or map.kwargs.',
  ),
  batch: itemCount().describe(
    'The maximum items per call. The task gets them as one list, and must return a list with one result for ' +
      'each. The map joins these lists. Needs map.task, and cannot be combined with map.chunk or map.unpack.',
  ),
  maxParallel: itemCount().describe(
    'The maximum number of members in progress. A member is an item, a chunk or a batch. The others wait in ' +
      'order, and no pod starts for them. The default is no limit.',
  ),
  maxFailures: mapFailuresSchema().describe(
    `${describeMaxFailures('items, chunks or batches', 'map')} To count items instead of whole chunks or ` +
      'batches, write "100 items" or "2% of items".',
  ),
} as const;
