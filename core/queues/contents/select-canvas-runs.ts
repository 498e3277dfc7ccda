// Turns the selectors of a list request for CanvasRuns (runs without a Workflow object) into a filter, and determines
// which of the lists in Redis can contain matches, so that the data API reads only those.
import { fail, ok, type Result } from '#core/base/result.ts';
import { isSelected, type Requirement } from './selector.ts';
import type { CanvasRun } from './show-canvas-run.ts';
import { describeRun, searchTermsOf } from '#core/resources/workflow/run-title.ts';

/** The lists in which Redis stores CanvasRuns. `Failed` has all ended runs that did not succeed. */
export const canvasRunListNames = ['Live', 'Failed', 'Succeeded'] as const;
export type CanvasRunListName = (typeof canvasRunListNames)[number];

/**
 * Field selectors for the same three lists. A client that reads them separately sees failures even among thousands of
 * successes.
 */
export const canvasRunListSelectors = ['ended=false', 'ended=true,state!=Succeeded', 'state=Succeeded'] as const;

export interface CanvasRunSelection {
  /** The lists that may contain matching runs. */
  readonly shelves: readonly CanvasRunListName[];
  /** Whether no worker-driven run can match. Skipping them matters, because there may be a hundred thousand. */
  readonly skipsWorkerDriven: boolean;
  /**
   * The part of an id that is searched for, in lower case. In a worker-driven run it can occur only in the name, the
   * id or the title.
   */
  readonly workerDrivenWith: string | undefined;
  /** The name of the only run that can match, if the selectors give one. */
  readonly name: string | undefined;
  readonly isWanted: (run: CanvasRun) => boolean;
}

const selectableFields = ['state', 'ended', 'queue', 'text', 'metadata.name', 'metadata.namespace'];

/** The states of a worker-driven run. In every other state, the engine drives the run or it has ended. */
const workerDrivenStates = ['Running', 'Finalizing'];

/** Matches the start of an id: hexadecimal digits that are neither a word nor a date. */
const startOfId = /^(canvas-)?(?=.*\d)[\da-f]{6}[-\da-f]*$/;

/** Builds the filter from the selectors of a list request. Fails with a message for the user. */
export function canvasRunSelectionOf(
  labels: readonly Requirement[],
  fields: readonly Requirement[],
): Result<CanvasRunSelection, string> {
  const unknown = fields.find(({ key }) => !selectableFields.includes(key));
  if (unknown !== undefined)
    return fail(`cannot select by field ${unknown.key}; the supported fields are ${selectableFields.join(', ')}`);
  const ends = fields.filter(({ key }) => key === 'ended');
  const invalid = ends.flatMap(({ values }) => values).find((value) => value !== 'true' && value !== 'false');
  if (invalid !== undefined) return fail(`ended is "${invalid}"; give true or false`);
  const states = fields.filter(({ key }) => key === 'state');
  const isOnlySuccess = states.some(({ operator, values }) => operator === 'In' && values.join() === 'Succeeded');
  // A run stays in the list `Live` until its client has been notified of its end.
  const mayHave: Readonly<Record<CanvasRunListName, boolean>> = {
    Live: true,
    Failed: isSelected({ ended: 'true' }, ends) && !isOnlySuccess,
    Succeeded: isSelected({ ended: 'true', state: 'Succeeded' }, [...ends, ...states]),
  };
  return ok({
    shelves: canvasRunListNames.filter((list) => mayHave[list]),
    skipsWorkerDriven: !workerDrivenStates.some((state) => isSelected({ ended: 'false', state }, [...ends, ...states])),
    workerDrivenWith: fields
      .flatMap(({ key, operator, values }) =>
        key === 'text' && operator === 'In' && values.length === 1 ? values : [],
      )
      .map((word) => word.toLowerCase())
      .find((word) => startOfId.test(word)),
    name: fields.find(
      ({ key, operator, values }) => key === 'metadata.name' && operator === 'In' && values.length === 1,
    )?.values[0],
    isWanted: (run) => isSelected(run.metadata.labels, labels) && fields.every((each) => matchesRequirement(run, each)),
  });
}

function matchesRequirement(run: CanvasRun, requirement: Requirement): boolean {
  const { key, operator, values } = requirement;
  if (key === 'text')
    return values.some((word) => searchTextOf(run).includes(word.toLowerCase())) === (operator === 'In');
  const { metadata, queue, status: { state = 'Pending', finishedAt } = {} } = run;
  const names = { 'metadata.name': metadata.name, 'metadata.namespace': metadata.namespace };
  return isSelected({ ...names, queue, state, ended: String(finishedAt !== undefined) }, [requirement]);
}

/** The text in which the selector `text` searches. */
function searchTextOf(run: CanvasRun): string {
  const {
    metadata: { name, namespace },
    taskId,
    queue,
    status = {},
  } = run;
  const { state = 'Pending', step, conditions = [] } = status;
  return [name, namespace, taskId, `queue=${queue}`, `state=${state}`, step, conditions[0]?.message]
    .concat(searchTermsOf(describeRun(run)))
    .join('\n')
    .toLowerCase();
}
