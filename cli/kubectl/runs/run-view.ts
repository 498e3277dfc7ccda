// Renders one run for `kubectl arpeggio get` and `watch`: a summary line, the tree of its canvas, and an explanation of
// what it waits for.
import { defined } from '#core/base/defined.ts';
import { formatDuration } from '#core/base/format-duration.ts';
import { plainLine } from '#core/base/plain-text.ts';
import type { ReadResult } from '#core/base/read-result.ts';
import { imageLabelsByPath, mergeImages, releaseWarnings } from '#core/pools/releases/run-images.ts';
import { parseWorkflowSpec } from '#core/runs/canvas/parse-workflow-spec.ts';
import type { WorkflowTaskFields } from '#core/resources/queue-contents/workflow-task.ts';
import type { Workflow } from '#core/resources/workflow/workflow.ts';
import type { WorkflowStatus } from '#core/resources/workflow/workflow-status.ts';
import { flattenWhy } from '#core/reports/why/combine-explanations.ts';
import { whyWorkflow } from '#core/reports/why/runs/why-workflow.ts';
import type { WhyContext, Why } from '#core/reports/why/why.ts';
import { graphOf, type GraphElement } from '#core/runs/canvas/graph-element.ts';
import { describeRun } from '#core/resources/workflow/run-title.ts';
import { markOf } from '../../show/shown-state.ts';
import type { Terminal } from '../../show/terminal.ts';
import { withClusterFlags, type ClusterTarget } from '../suggested-commands.ts';
import { elementStates, type ObservedElements } from './element-states.ts';
import { leavesOf, renderRunTree } from './run-tree.ts';

/** Everything that was read from the cluster about one run. */
export interface RunDetails {
  readonly workflow: Workflow;
  readonly tasks: ReadResult<readonly WorkflowTaskFields[]>;
  readonly around: WhyContext;
  /** The cluster flags that the user typed, so that a suggested command targets the same cluster. */
  readonly destination?: ClusterTarget;
}

export interface RunViewOptions {
  readonly style: Terminal['style'];
  readonly maxLines: number;
  readonly nowMs: number;
}

/** Returns the lines to print. The tree is omitted if the spec is invalid. */
export function renderRunView(
  { workflow, tasks: read, around, destination = { options: {} } }: RunDetails,
  { style, maxLines, nowMs }: RunViewOptions,
): readonly string[] {
  const { metadata, status = {} } = workflow;
  const state = status.state ?? 'Pending';
  const { colour } = markOf(state);
  const { title } = describeRun(workflow);
  const parts = [style(colour, state), ...summaryParts(workflow, nowMs), ...(title === undefined ? [] : [title])];
  const head = [style('bold', metadata.name), ...parts].join('  ');
  const tasks = 'value' in read ? read.value : [];
  const ofTasks = tasks.flatMap(({ step, images = [] }) => images.map((ran) => ({ ...ran, steps: [step] })));
  const images = mergeImages(status.images, ofTasks);
  const why = [
    ...releaseWarnings(status, images).map((warning) => `${style('yellow', 'Warning:')} ${warning}`),
    ...whyLines(withClusterFlags(destination, whyWorkflow(workflow, around)), style),
  ];
  const spec = parseWorkflowSpec(workflow.spec);
  if (!spec.ok) return [head, ...why];
  const graph = graphOf(spec.value);
  const isPartial = read.state !== 'Complete';
  const seen = withImages(elementStates({ graph, status, tasks, nowMs, isPartial }), imageLabelsByPath(graph, images));
  const leaves = leavesOf(graph);
  const below = [
    ...(leaves.every(({ path }) => seen.has(path)) ? [] : unreadLines(read, style)),
    ...(leaves.some((leaf) => lacksCounts(leaf, status, seen)) ? [`${style('yellow', 'Note:')} ${unknownCounts}`] : []),
    ...why,
  ];
  return [head, ...renderRunTree(graph, seen, { style, maxLines: maxLines - below.length - 1, isPartial }), ...below];
}

const unknownCounts = 'the counts of some steps within `each` are unknown, because the status does not list them';

/** A status lists a limited number of stages, and one that was written before 0.12.0 has none. */
function lacksCounts({ path, kind }: GraphElement, { steps }: WorkflowStatus, seen: ObservedElements): boolean {
  const isStage = kind !== 'map' && path.includes('.map.each') && !/\.(link|linkError|finally)\[/.test(path);
  return isStage && steps !== undefined && seen.get(path)?.counts === undefined;
}

function unreadLines(read: RunDetails['tasks'], style: Terminal['style']): readonly string[] {
  if (read.state === 'Complete') return [];
  const cause = read.state === 'Partial' ? read.missing.join('; ') : read.error;
  return [`${style('yellow', 'Note:')} the state of some steps is unknown, because ${plainLine(cause)}`];
}

function withImages(seen: ObservedElements, labels: ReadonlyMap<string, string>): ObservedElements {
  return new Map([...seen].map(([path, each]) => [path, { ...each, ...defined({ image: labels.get(path) }) }]));
}

/** Formats `Why: …` and `Try: …` on separate lines, so that scripts and users find them easily. */
export function whyLines(why: Why, style: Terminal['style']): readonly string[] {
  return flattenWhy(why).flatMap(({ sentence, command }, at) => [
    `${style('bold', at === 0 ? 'Why:' : 'Also:')} ${plainLine(sentence)}`,
    ...(command === undefined ? [] : [`${style('bold', 'Try:')} ${plainLine(command)}`]),
  ]);
}

function summaryParts({ status = {} }: Workflow, nowMs: number): readonly string[] {
  const { progress, detailedProgress, failed = 0, lost, expectedEnd } = status;
  const took = formatRunDuration(status, nowMs);
  return [
    ...(progress === undefined ? [] : [`${detailedProgress ?? progress} tasks`]),
    ...(failed === 0 ? [] : [`${failed} failed`]),
    ...(lost === undefined ? [] : ['Redis lost data of this run']),
    ...(took === undefined ? [] : [took]),
    ...(expectedEnd === undefined || status.finishedAt !== undefined ? [] : [formatTimeRemaining(expectedEnd, nowMs)]),
  ];
}

/** Formats the remaining time, which is estimated from earlier runs with the same steps. */
function formatTimeRemaining(expectedEnd: string, nowMs: number): string {
  const remainingMs = Date.parse(expectedEnd) - nowMs;
  return remainingMs <= 0 ? 'taking longer than usual' : `ends in about ${formatDuration(remainingMs)}`;
}

/** Formats how long the run took, or has taken so far. */
export function formatRunDuration(status: NonNullable<Workflow['status']>, nowMs: number): string | undefined {
  const { startedAt, finishedAt, duration } = status;
  if (startedAt === undefined) return undefined;
  if (finishedAt !== undefined) return duration ?? formatDuration(Date.parse(finishedAt) - Date.parse(startedAt));
  return formatDuration(nowMs - Date.parse(startedAt));
}
