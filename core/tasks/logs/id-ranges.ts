// Computes the ranges of task ids that cover all attempts of a step, or all tasks of a run, to look up their stored
// logs. The engine's task ids sort by run, round (one try of the run), step, member and attempt.
import { decodeTaskId, encodeTaskId, maxAttempt } from '#core/base/task-id.ts';

/** An inclusive range of ids, in lexicographic order. */
export type IdRange = readonly [first: string, last: string];

/** Maximum number of recent rounds whose logs are searched. Each manual retry of a run starts a round. */
const maxRounds = 10;

/**
 * The ranges for all attempts of the step, or map member, with this id. Any other task keeps one id for all attempts.
 */
export function rangesOfStep(id: string): readonly IdRange[] {
  const fields = decodeTaskId(id);
  if (fields === undefined) return [[id, id]];
  return Array.from({ length: Math.min(fields.round + 1, maxRounds) }, (_, back) => {
    const round = fields.round - back;
    return [encodeTaskId({ ...fields, round, attempt: 0 }), encodeTaskId({ ...fields, round, attempt: maxAttempt })];
  });
}

/** The range of all ids that the operator generated for a run. */
export function rangeOfRun(run48: string): IdRange {
  const start = `${run48.slice(0, 8)}-${run48.slice(8)}-8`;
  return [start, `${start}g`];
}

/** The selector of `tasklogs` for all attempts of the steps or tasks that have these ids. */
export function stepSelector(ids: readonly string[]): string {
  const plain = (id: string): string =>
    encodeURIComponent(id.toWellFormed()).replaceAll(/[!'()*~]/g, (sign) => `%${sign.charCodeAt(0).toString(16)}`);
  return `step in (${ids.map(plain).join(',')})`;
}
