// Renders the canvas of a run as a text tree with the state, progress and error of each element, for `kubectl arpeggio
// get` and `watch`.
import { formatDuration } from '#core/base/format-duration.ts';
import { plainLine } from '#core/base/plain-text.ts';
import { formatElementRow, type GraphElement } from '#core/runs/canvas/graph-element.ts';
import { describePass } from '#core/runs/workflow/status/describe-pass.ts';
import { describeCacheUse } from '#core/tasks/cache/describe-cache-use.ts';
import { fittingRows, type TreeRow } from '../../graph/tree-rows.ts';
import { markOf } from '../../show/shown-state.ts';
import type { Terminal } from '../../show/terminal.ts';
import { handlerRoles, hadNoMembers, type ObservedElement, type ObservedElements } from './element-states.ts';

const passedOver = 'an enclosing step was skipped (PassedOver)';

const abortExplanations = [
  ['TooManyFailures', 'more members failed than maxFailures allows'],
  ['ResultTooLarge', 'the results of the enclosing step were already too large'],
] as const;

export interface RunTreeOptions {
  readonly style: Terminal['style'];
  /** Maximum number of lines. Wide groups are collapsed until the tree fits. */
  readonly maxLines: number;
  /** Whether some tasks were not read. Default: no. */
  readonly isPartial?: boolean;
}

const maxLabelWidth = 56;
const urgency: Readonly<Record<string, number>> = {
  Failed: 4,
  Lost: 4,
  Rejected: 4,
  Revoked: 4,
  WaitingForSignal: 3,
  Running: 3,
  Retrying: 3,
  Queued: 2,
  Held: 1,
};

/** Returns the lines of the tree. */
export function renderRunTree(
  graph: GraphElement,
  seen: ObservedElements,
  { style, maxLines, isPartial }: RunTreeOptions,
): readonly string[] {
  const rows = fittingRows(graph, maxLines, ({ path }) => urgency[seen.get(path)?.state ?? ''] ?? 0);
  const labels = rows.map(labelOf);
  const width = Math.min(maxLabelWidth, Math.max(...labels.map(({ length }) => length)));
  const slow = isPartial === true ? undefined : slowest(graph, seen);
  const causes = skipCauses(graph, seen);
  return rows.map((row, at) => {
    const { lead, element } = row;
    const label = labels[at] ?? '';
    if (element === undefined) return style('dim', `${label}  ${formatStateCounts(row.others ?? [], seen)}`);
    const shown = seen.get(element.path);
    const { mark, colour } = markOf(shown?.state ?? '');
    const text = `${style('dim', lead)}${style(colour, shown === undefined ? ' ' : mark)} ${label.slice(lead.length + 2)}`;
    const state = shown === undefined ? '' : style(colour, shown.state);
    const more = shown === undefined ? [] : detailsOf(shown, causes.get(element.path));
    const details = [state, ...more, ...(element.path === slow ? ['(slowest)'] : [])].join('  ');
    return `${text}${' '.repeat(Math.max(0, width - label.length))}  ${details}`.trimEnd();
  });
}

function labelOf({ lead, element, hidden = 0 }: TreeRow): string {
  return element === undefined
    ? `${lead}… ${hidden} more`
    : `${lead}  ${formatElementRow({ ...element, details: [] })}`;
}

/** Returns the details that are printed after the name of the state. */
function detailsOf(shown: ObservedElement, skipCause: string | undefined): readonly string[] {
  const { progress, attempt = 0, spentMs, error, lastError } = shown;
  const errorLabel = shown.state === 'Succeeded' ? 'an earlier attempt failed' : 'last error';
  const texts = [
    progress,
    shown.counts,
    ...unsuccessfulCountsOf(shown),
    attempt === 0 ? undefined : `attempt ${attempt + 1}`,
    spentMs === undefined ? undefined : formatDuration(spentMs),
    describePass(shown),
    describeCacheUse(shown),
    shown.image,
    shown.note ?? explanationOf(shown, skipCause),
    error ?? (lastError === undefined ? undefined : `${errorLabel}: ${lastError}`),
  ];
  return texts.flatMap((text) => (text ? plainLine(text) : []));
}

function explanationOf(shown: ObservedElement, skipCause: string | undefined): string | undefined {
  if (shown.state === 'Skipped') return skipCause;
  return shown.waitsFor === undefined ? stateExplanations[shown.state]?.(shown) : undefined;
}

/** The counts of failed and cancelled members, which the progress of a map includes. */
function unsuccessfulCountsOf({ failed, cancelled }: ObservedElement): readonly string[] {
  return Object.entries({ failed, cancelled }).flatMap(([word, count]) =>
    count === undefined ? [] : `${count} ${word}`,
  );
}

const inPod = ({ worker }: ObservedElement): string | undefined =>
  worker === undefined ? undefined : `in pod ${worker}`;

/** Explains each state to a user who sees it for the first time. */
const stateExplanations: Readonly<Record<string, (shown: ObservedElement) => string | undefined>> = {
  Queued: ({ queue }) => `waiting for a worker${queue === undefined ? '' : ` in queue ${queue}`}`,
  Held: () => 'ready to run, but not yet sent to its queue',
  Scheduled: ({ dueAt }) => (dueAt === undefined ? undefined : `due at ${dueAt}`),
  Running: inPod,
  Retrying: inPod,
  Failed: inPod,
  Lost: inPod,
  PassedOver: () => 'its condition was false, or an earlier task ended the chain',
};

/** Summarises the states of collapsed elements, as in `188 Succeeded, 4 Waiting`. */
function formatStateCounts(elements: readonly GraphElement[], seen: ObservedElements): string {
  const states = Map.groupBy(elements, ({ path }) => seen.get(path)?.state ?? 'unknown');
  return [...states].map(([state, { length }]) => `${length} ${state}`).join(', ');
}

/**
 * Returns the path of the task or map that took longest, if the durations of at least two are known. A map of unknown
 * duration may well be the slowest, so then nothing is. Nor is a stage, because its time includes the wait for others.
 */
function slowest(graph: GraphElement, seen: ObservedElements): string | undefined {
  const leaves = leavesOf(graph).flatMap(({ path }) => {
    const { spentMs } = seen.get(path) ?? {};
    return spentMs === undefined ? [] : [{ path, spentMs }];
  });
  const isUntimedMap = ({ path, kind }: GraphElement): boolean =>
    kind === 'map' && /^[1-9]/.test(seen.get(path)?.progress ?? '') && seen.get(path)?.spentMs === undefined;
  const isStage = ({ path }: GraphElement): boolean => seen.get(path)?.counts !== undefined;
  if (leaves.length < 2 || leavesOf(graph).some((leaf) => isUntimedMap(leaf) || isStage(leaf))) return undefined;
  return leaves.reduce((longest, each) => (each.spentMs > longest.spentMs ? each : longest)).path;
}

export function leavesOf(element: GraphElement): readonly GraphElement[] {
  return element.children.length === 0 ? [element] : element.children.flatMap(leavesOf);
}

/**
 * Maps the path of each element to the explanation that is shown if its state is `Skipped`: a dependency failed, a
 * condition was false, a map had no items, and so on.
 */
function skipCauses(graph: GraphElement, seen: ObservedElements): ReadonlyMap<string, string> {
  const causes = new Map<string, string>();
  const visit = (element: GraphElement, cause: string): void => {
    causes.set(element.path, cause);
    for (const child of element.children) visit(child, causeWithin(element, child, seen) ?? cause);
  };
  visit(graph, causeInRun(seen));
  return causes;
}

/**
 * The default explanation. The status has no row for a chain, group or chord that was passed over, so that is the only
 * possible cause if nothing failed.
 */
function causeInRun(seen: ObservedElements): string {
  const states = new Set([...seen.values()].map(({ state }) => state));
  if (states.has('Cancelled')) return 'a step that it depends on failed or was cancelled';
  return ['Failed', 'Lost', 'Continued'].some((state) => states.has(state))
    ? 'a step that it depends on failed'
    : passedOver;
}

/** Returns undefined if the child inherits the explanation of its parent. */
function causeWithin({ path }: GraphElement, { role }: GraphElement, seen: ObservedElements): string | undefined {
  const parent = seen.get(path);
  if (handlerRoles.has(role)) return 'this handler was not triggered';
  if (parent === undefined || parent.state === 'Skipped') return undefined;
  if (parent.state === 'PassedOver') return passedOver;
  const abort = abortExplanations.find(([type]) => parent.error?.startsWith(type) === true);
  if (abort !== undefined) return abort[1];
  return role === 'each' && hadNoMembers(parent) ? 'the enclosing map had no items' : undefined;
}
