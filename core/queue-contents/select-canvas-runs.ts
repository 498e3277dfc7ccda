import { fail, ok, type Result } from '../base/result.ts';
import { isSelected, type Requirement } from './selector.ts';
import type { CanvasRun } from './show-canvas-run.ts';

/** Redis keeps runs without a Workflow in these lists. `Failed` has every end but success. */
export const runShelves = ['Live', 'Failed', 'Succeeded'] as const;
export type RunShelf = (typeof runShelves)[number];

/** Field selectors for the same three lists. Read one by one, thousands of successes hide no failure. */
export const canvasRunParts = ['ended=false', 'ended=true,state!=Succeeded', 'state=Succeeded'] as const;

export interface CanvasRunSelection {
  /** The lists in which wanted runs may be. */
  readonly shelves: readonly RunShelf[];
  /** Whether no small run can be wanted. There may be a hundred thousand. */
  readonly skipsSmall: boolean;
  /** A piece of an id that is searched for, in lower case. A small run can have that only in its name or id. */
  readonly smallWith: string | undefined;
  /** The name of the only run that can be wanted, if there is one. */
  readonly name: string | undefined;
  readonly isWanted: (run: CanvasRun) => boolean;
}

const known = ['state', 'ended', 'queue', 'text', 'metadata.name', 'metadata.namespace'];

/** In every other state, the engine has the run or it has ended. */
const smallStates = ['Running', 'Finalizing'];

/** Hex digits that are neither a word nor a date. */
const startOfId = /^(canvas-)?(?=.*\d)[\da-f]{6}[-\da-f]*$/;

/** Reads the selectors of a list. Fails with a sentence. */
export function canvasRunSelectionOf(
  labels: readonly Requirement[],
  fields: readonly Requirement[],
): Result<CanvasRunSelection, string> {
  const unknown = fields.find(({ key }) => !known.includes(key));
  if (unknown !== undefined) return fail(`there is no field ${unknown.key} to select by: ${known.join(', ')}`);
  const ends = fields.filter(({ key }) => key === 'ended');
  const odd = ends.flatMap(({ values }) => values).find((value) => value !== 'true' && value !== 'false');
  if (odd !== undefined) return fail(`ended is "${odd}"; give true or false`);
  const states = fields.filter(({ key }) => key === 'state');
  const isOnlySuccess = states.some(({ operator, values }) => operator === 'In' && values.join() === 'Succeeded');
  // A run is among the live ones until its client has been told of its end.
  const mayHave: Readonly<Record<RunShelf, boolean>> = {
    Live: true,
    Failed: isSelected({ ended: 'true' }, ends) && !isOnlySuccess,
    Succeeded: isSelected({ ended: 'true', state: 'Succeeded' }, [...ends, ...states]),
  };
  return ok({
    shelves: runShelves.filter((shelf) => mayHave[shelf]),
    skipsSmall: !smallStates.some((state) => isSelected({ ended: 'false', state }, [...ends, ...states])),
    smallWith: fields
      .flatMap(({ key, operator, values }) =>
        key === 'text' && operator === 'In' && values.length === 1 ? values : [],
      )
      .map((word) => word.toLowerCase())
      .find((word) => startOfId.test(word)),
    name: fields.find(
      ({ key, operator, values }) => key === 'metadata.name' && operator === 'In' && values.length === 1,
    )?.values[0],
    isWanted: (run) => isSelected(run.metadata.labels, labels) && fields.every((each) => holds(run, each)),
  });
}

function holds(run: CanvasRun, requirement: Requirement): boolean {
  const { key, operator, values } = requirement;
  if (key === 'text') return values.some((word) => textOf(run).includes(word.toLowerCase())) === (operator === 'In');
  const { metadata, queue, status: { state = 'Pending', finishedAt } = {} } = run;
  const names = { 'metadata.name': metadata.name, 'metadata.namespace': metadata.namespace };
  return isSelected({ ...names, queue, state, ended: String(finishedAt !== undefined) }, [requirement]);
}

/** What `text` searches. */
function textOf({ metadata: { name, namespace }, taskId, queue, status = {} }: CanvasRun): string {
  const { state = 'Pending', step, conditions = [] } = status;
  return [name, namespace, taskId, `queue=${queue}`, `state=${state}`, step, conditions[0]?.message]
    .join('\n')
    .toLowerCase();
}
