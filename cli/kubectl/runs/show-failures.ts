// The `kubectl arpeggio failures` command: prints a table of what failed in a run, with one row for each task or map
// item.
import { truncateText } from '#core/base/truncate.ts';
import { defined } from '#core/base/defined.ts';
import { readResultOf } from '#core/base/read-result.ts';
import type { Workflow } from '#core/resources/workflow/workflow.ts';
import { positionsInSpec } from '#core/runs/canvas/spec-positions.ts';
import { positionOrPath, type PositionOf } from '#core/runs/canvas/step-position.ts';
import { Unusable } from '../../exit-code.ts';
import { failureRows, type FailureRow } from '../../show/failure-rows.ts';
import type { Invocation } from '../invocation.ts';
import { findWorkflow } from '../find-objects.ts';
import { outputFormatOf, printValue } from '../print-objects.ts';
import { type Column } from '../table.ts';
import { hasEnded } from './follow-run.ts';
import { taskPages } from './read-run.ts';
import { finishRead, showRead } from '../show-read.ts';

const failedStates: ReadonlySet<string> = new Set(['Failed', 'Lost', 'Continued']);

const columnsWith = (positionOf: PositionOf): readonly Column<FailureRow>[] => [
  { title: 'STEP', of: ({ path }) => positionOrPath(path, positionOf) },
  { title: 'TASK', of: ({ task }) => task },
  { title: 'ITEM', of: ({ item, itemPath }) => itemPath?.join('.') ?? item },
  { title: 'VALUE', of: ({ value }) => value },
  { title: 'STATE', of: ({ state }) => state },
  { title: 'ERROR', of: ({ errorType, errorMessage }) => [errorType, errorMessage].filter(Boolean).join(': ') },
];

export async function showFailures(call: Invocation): Promise<number> {
  const isWide = outputFormatOf(call) === 'wide';
  const workflow = await findWorkflow(call, call.words[0] ?? '@latest');
  const taskRows = await rowsOfTasks(call, workflow);
  const rows = [...rowsOfElements(workflow), ...taskRows];
  const shown = isWide ? rows : rows.map(withShortValue);
  // The status of a run that has not begun or has ended shows by itself that nothing has failed.
  const isSettled = rows.length === 0 && (workflow.status?.startedAt === undefined || hasEnded(workflow));
  return showRead(call, isSettled ? readResultOf(shown) : finishRead(call, shown), {
    printFormat: () => printValue(call, rows),
    columns: columnsWith(positionsInSpec(workflow.spec)),
    none: `nothing has failed in ${workflow.metadata.name}`,
  });
}

async function rowsOfTasks(call: Invocation, workflow: Workflow): Promise<readonly FailureRow[]> {
  const pages: FailureRow[][] = [];
  let isListed = false;
  for await (const tasks of taskPages(call, workflow, { order: 'FailedFirst' })) {
    const failed = tasks.filter(({ state }) => failedStates.has(state));
    pages.push(failed.flatMap(failureRows));
    isListed ||= tasks.length > 0;
    if (failed.length < tasks.length) break;
  }
  const { metadata, status } = workflow;
  if (isListed || status?.failures?.some(({ task }) => task !== undefined) !== true) return pages.flat();
  throw new Unusable(
    `the data API lists no tasks for ${metadata.name} (Redis keeps them for seven days); the first failures ` +
      `are in the Workflow's status.failures`,
  );
}

/**
 * Takes the failures of composite elements from the status, such as a map that got no list or an element that aborted.
 * The data API lists only tasks.
 */
function rowsOfElements({ status }: Workflow): readonly FailureRow[] {
  return (status?.failures ?? [])
    .filter(({ task }) => task === undefined)
    .map(({ path, item, itemPath, type, message }) => ({
      path,
      ...defined({ item, itemPath, errorType: type, errorMessage: message }),
    }));
}

const maxValueLength = 40;

/** Truncates the item's value, to leave space for the error column. */
function withShortValue(row: FailureRow): FailureRow {
  const { value = '' } = row;
  return value.length <= maxValueLength ? row : { ...row, value: `${truncateText(value, maxValueLength)}…` };
}
