import { errorText } from '#core/base/error-text.ts';
import { formatDuration } from '#core/base/format-duration.ts';
import { plainLine } from '#core/base/plain-text.ts';
import { taskNotFoundText } from '#core/reports/why/queues/why-unqueued-task.ts';
import type { Workflow } from '#core/resources/workflow/workflow.ts';
import { formatWhyOnOneLine } from '#core/reports/why/combine-explanations.ts';
import { whyWorkflow } from '#core/reports/why/runs/why-workflow.ts';
import type { WhyContext } from '#core/reports/why/why.ts';
import { abbreviateShape } from '#core/runs/canvas/plan-shape.ts';
import { describeRun } from '#core/resources/workflow/run-title.ts';
import type { WaitingFor } from '#core/resources/workflow/workflow-status.ts';
import { signalTitleOf } from '#core/reports/why/runs/why-signal.ts';
import type { KubeObject } from '#io/kube/object.ts';
import { resources, type Resource } from '#io/kube/resource.ts';
import { Unusable } from '../../exit-code.ts';
import { isSet, textOption, type Invocation } from '../invocation.ts';
import { ageOf } from '../fleet/queues.ts';
import { printObjectList, scopeOf, withNamespaceColumn } from '../fleet/list-objects.ts';
import { findWorkflow, listRuns } from '../find-objects.ts';
import { pluginExitCodes } from '../plugin-exit-codes.ts';
import { outputFormatOf, printObjects } from '../print-objects.ts';
import { type Column } from '../table.ts';
import { findJobOrRun, printJob, type Job } from '../tasks/show-job.ts';
import { isPastRun, pastRunOf, pastWorkflows, type PastRun } from './find-past-run.ts';
import { printPastRun } from './past-run.ts';
import { dataResources, readRunDetails } from './read-run.ts';
import { lookUpOneTask } from '../tasks/why-waiting.ts';
import type { Run } from './canvas-runs.ts';
import { renderRunView, formatRunDuration } from './run-view.ts';
import { noRunsText, searchRuns, showShapes } from './search-runs.ts';
import { unsealIfPossible } from './sealed-runs.ts';
import { finishRead, showRead } from '../show-read.ts';

/**
 * The `kubectl arpeggio get` command: shows each named run as a tree, or a table of all runs with what they wait for.
 */
export async function getRuns(call: Invocation): Promise<number> {
  if (isSet(call, 'waiting')) return showWaitingRuns(call);
  const isGrouped = isSet(call, 'byShape');
  if (call.words.length === 0) return isGrouped ? showShapes(call) : showRuns(call);
  if (isGrouped || textOption(call, 'search') !== undefined)
    throw new Unusable(`--search and --by-shape apply to the list of all runs; remove ${call.words.join(' ')}`);
  return showTrees(call);
}

/** The `kubectl arpeggio tree` command, and `get` with names. Without a name it shows the newest run. */
export async function showTrees(call: Invocation): Promise<number> {
  const objects: ShownRun[] = [];
  for (const name of call.words.length === 0 ? ['@latest'] : call.words) objects.push(await findRunOrJob(call, name));
  const printed = await Promise.all(objects.map((each) => forOutputFormat(call, each)));
  if (printObjects(call, resourceOf(objects), { objects: printed, isOne: objects.length === 1 }))
    return pluginExitCodes.Succeeded;
  const { style, isLive } = call.terminal;
  const maxLines = isLive && outputFormatOf(call) !== 'wide' ? call.terminal.size().rows - 2 : Number.POSITIVE_INFINITY;
  for (const [at, object] of objects.entries()) {
    if (at > 0) call.terminal.out('\n');
    if (isJob(object)) printJob(call, object, maxLines - 2);
    else if (isPastRun(object)) printPastRun(call, object);
    else {
      const lines = renderRunView(await readRunDetails(call, object), { style, maxLines, nowMs: Date.now() });
      call.terminal.out(`${lines.join('\n')}\n`);
    }
  }
  return pluginExitCodes.Succeeded;
}

type ShownRun = Job | PastRun | (Workflow & KubeObject);

const isJob = (object: ShownRun): object is Job => object.kind === 'CeleryJob';

/** A tree shows no values, so a sealed run is opened only for a format such as YAML. */
async function forOutputFormat(call: Invocation, run: ShownRun): Promise<ShownRun> {
  const isTree = (outputFormatOf(call) ?? 'wide') === 'wide';
  return isTree || isJob(run) || isPastRun(run) ? run : unsealIfPossible(call.cluster, run);
}

function resourceOf(objects: readonly ShownRun[]): Resource {
  if (objects.every(isJob)) return dataResources.celeryJobs;
  return objects.every(isPastRun) ? pastWorkflows : resources.workflows;
}

async function findRunOrJob(call: Invocation, name: string): Promise<ShownRun> {
  try {
    return await findWorkflow(call, name).catch(pastRunOf);
  } catch (error) {
    if (!(error instanceof Unusable) || name === '@latest') throw error;
    const { job, run, unknown } = await findJobOrRun(call, name);
    if (job !== undefined) return job;
    if (run !== undefined) return findWorkflow(call, run).catch(pastRunOf);
    throw await missingTreeError(call, name, error, unknown);
  }
}

async function missingTreeError(call: Invocation, name: string, error: Unusable, unknown?: string): Promise<Unusable> {
  const task = await lookUpOneTask(call, name, {});
  if (typeof task === 'object')
    return new Unusable(`${plainLine(task.sentence)}; ${unknown ?? 'it belongs to no run or job, so it has no tree'}`);
  const doubt = unknown ?? (task === taskNotFoundText ? undefined : task);
  return doubt === undefined ? error : new Unusable(`${errorText(error)}; ${doubt}`);
}

/** Maximum number of CanvasRuns in the table. There may be thousands per minute. */
const maxCanvasRunsInTable = 500;

/** The newest run comes last, next to the prompt. */
async function showRuns(call: Invocation): Promise<number> {
  const isTable = (outputFormatOf(call) ?? 'wide') === 'wide';
  const { runs, hasMore } = await searchRuns(call, isTable ? maxCanvasRunsInTable : Infinity);
  const cut = `only ${maxCanvasRunsInTable} of the CanvasRuns (runs without a Workflow object) are shown; kubectl get canvasruns lists all`;
  return printObjectList<Workflow & KubeObject>(call, resources.workflows, runs, {
    columnsOf: runColumns,
    cuts: hasMore ? [cut] : [],
    ...(textOption(call, 'search') !== undefined && { none: noRunsText(call) }),
  });
}

export function runColumns(contextIn: (namespace: string) => WhyContext, nowMs: number): readonly Column<Workflow>[] {
  return [
    { title: 'NAME', of: ({ metadata }) => metadata.name },
    { title: 'STATE', of: ({ status }) => status?.state ?? 'Pending' },
    { title: 'DONE', of: ({ status }) => status?.detailedProgress ?? status?.progress },
    { title: 'FAILED', of: ({ status }) => status?.failed },
    { title: 'TOOK', of: ({ status }) => (status === undefined ? undefined : formatRunDuration(status, nowMs)) },
    { title: 'AGE', of: ({ metadata }) => ageOf(metadata.creationTimestamp, nowMs) },
    { title: 'TITLE', of: titleCellOf },
    { title: 'SHAPE', of: (workflow) => describeRun(workflow).shape, isWide: true },
    {
      title: 'WHY',
      of: (workflow) => formatWhyOnOneLine(whyWorkflow(workflow, contextIn(workflow.metadata.namespace))),
    },
  ];
}

/** Leaves space for the column WHY. `-o wide` has the whole shape. */
const maxShapeLengthInTable = 60;

/** A run without a title is shown by its shape. */
function titleCellOf(workflow: Workflow): string {
  const { title, shape = '' } = describeRun(workflow);
  return title ?? abbreviateShape(shape, maxShapeLengthInTable);
}

type Row = Run & { readonly awaited: WaitingFor };

/** `kubectl arpeggio get --waiting`: lists the runs that wait for a signal, with a row for each step that waits. */
async function showWaitingRuns(call: Invocation): Promise<number> {
  const objects = (await readRuns(call)).filter(({ status }) => (status?.waitingFor?.length ?? 0) > 0);
  const rows = objects.flatMap((run) => (run.status?.waitingFor ?? []).map((awaited) => ({ ...run, awaited })));
  return showRead(call, finishRead(call, rows), {
    printFormat: (fields) => printObjects(call, resources.workflows, { objects, ...fields }),
    columns: withNamespaceColumn(columnsAt(Date.now()), isSet(call, 'allNamespaces')),
    none: `no run waits for a signal ${scopeOf(call)}`,
  });
}

async function readRuns(call: Invocation): Promise<readonly Run[]> {
  if (call.words.length > 0) return Promise.all(call.words.map((name) => findWorkflow(call, name)));
  return (await listRuns(call, { maxRuns: Infinity, fieldSelector: 'state=WaitingForSignal' })).runs;
}

function columnsAt(nowMs: number): readonly Column<Row>[] {
  const timeLeftOf = ({ awaited: { expiresAt } }: Row): string | undefined =>
    expiresAt === undefined ? undefined : formatDuration(Math.max(0, Date.parse(expiresAt) - nowMs));
  return [
    { title: 'NAME', of: ({ metadata }) => metadata.name },
    { title: 'SIGNAL', of: ({ awaited }) => signalTitleOf(awaited) },
    { title: 'TYPE', of: ({ awaited }) => awaited.type ?? 'any' },
    { title: 'WAITED', of: ({ awaited }) => ageOf(awaited.since, nowMs) },
    { title: 'FAILS IN', of: timeLeftOf },
  ];
}
