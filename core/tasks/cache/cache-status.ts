// Adds result cache information to the status of a Workflow: the hits of each step, where they came from, and which
// steps are waiting for an equal call in another Workflow.
import { defined } from '#core/base/defined.ts';
import { stepAt, type Plan, itemMapOf } from '#core/runs/canvas/plan.ts';
import type { StepStatus, WorkflowStatus } from '#core/resources/workflow/workflow-status.ts';
import type { RunView } from '#core/runs/workflow/evaluate/run-view.ts';
import { forEachTaskSlot } from '#core/runs/workflow/state/layout.ts';
import { distanceFromCurrentPass } from '#core/runs/workflow/state/passes.ts';
import { TextsLeft } from '#core/runs/workflow/state/unfetched-texts.ts';
import { isCachedAt, isOfOtherImageAt } from '#core/runs/workflow/state/slots.ts';
import { failureOfValue } from '#core/runs/workflow/values/value-failure.ts';
import { itemsOfMember, mapAt } from '#core/runs/workflow/values/value.ts';
import { plainLine } from '#core/base/plain-text.ts';
import { describeOtherImageHits } from './describe-cache-use.ts';
import { usesCache } from './uses-cache.ts';

/** What the operator that drives a run has observed about its cached tasks. The maps are keyed by step index. */
export interface CacheObservations {
  /** The name of the Workflow that produced the latest hit. */
  readonly hitsFrom: ReadonlyMap<number, string>;
  /** The latest image that produced a hit and differs from the images that would have run the task. */
  readonly otherImages: ReadonlyMap<number, string>;
  /** The name of the Workflow that is running the equal call for which the step waits. */
  readonly waitsFor: ReadonlyMap<number, string>;
  /** False while `waitsFor` may be incomplete, because this operator has only just resumed the run. */
  readonly knowsWaits: boolean;
  /** Why a lookup could not hit, if that needs the user. */
  readonly problem?: string | undefined;
}

interface Hits {
  tasks: number;
  ofOtherImage: number;
  /** Number of items in cached chunks and batches. NaN while the length of any of them is unknown. */
  items: number;
}

/** Counts the cache hits of a run, keyed by the step whose status row shows them. */
function hitsOf(view: RunView): ReadonlyMap<number, Hits> {
  const { plan, state } = view;
  const hits = new Map<number, Hits>();
  forEachTaskSlot(plan, state.maps, (step, member, at) => {
    if (!isCachedAt(state.slots, at) || distanceFromCurrentPass(plan, state, { step: step.index, member }) !== 0)
      return;
    for (const row of rowsOf(plan, step.index)) {
      const known = hits.get(row) ?? { tasks: 0, ofOtherImage: 0, items: 0 };
      hits.set(row, known);
      known.tasks += 1;
      if (isOfOtherImageAt(state.slots, at)) known.ofOtherImage += 1;
      if (row === step.map) known.items += itemsOf(view, row, member);
    }
  });
  return hits;
}

function itemsOf({ plan, state }: RunView, index: number, member: number): number {
  const map = mapAt(plan, index);
  try {
    return map.chunk === undefined ? 0 : itemsOfMember(plan, state, map, member);
  } catch (error) {
    if (error instanceof TextsLeft || failureOfValue(error) !== undefined) return NaN;
    throw error;
  }
}

/** The cache fields of a status row. `before` is the existing row, with what earlier operators observed. */
function hitFields(hits: Hits, source: HitSource, before: Partial<StepStatus> = {}) {
  const items = Number.isNaN(hits.items) ? before.cachedItems : hits.items;
  const image = (source.otherImage ?? before.otherImage)?.slice(0, imageCharacters);
  return defined({
    cached: hits.tasks,
    cachedFrom: source.cachedFrom ?? before.cachedFrom,
    cachedItems: items === 0 ? undefined : items,
    ...(hits.ofOtherImage === 0 ? {} : { cachedByOtherImage: hits.ofOtherImage, otherImage: image }),
  });
}

interface HitSource {
  readonly cachedFrom: string | undefined;
  readonly otherImage: string | undefined;
}

const imageCharacters = 512;

/** Workflow states whose condition message includes task counts. */
const statesWithTaskCounts: ReadonlySet<string | undefined> = new Set(['Running', 'Succeeded']);

/** Adds cache hits and waits to a status. `shown` is the current status, with what earlier operators observed. */
export function withCacheStatus(
  status: WorkflowStatus,
  { view, cache }: { readonly view: RunView; readonly cache?: CacheObservations | undefined },
  shown: WorkflowStatus | undefined,
): WorkflowStatus {
  if (!usesCache(view.plan)) return status;
  const hits = hitsOf(view);
  const byRow = (names: ReadonlyMap<number, string> = new Map()) =>
    new Map([...names].flatMap(([step, name]) => rowsOf(view.plan, step).map((row) => [row, name] as const)));
  const before = new Map(shown?.steps?.map((row) => [row.id, row]));
  const from = byRow(cache?.hitsFrom);
  const images = byRow(cache?.otherImages);
  const waits = byRow(cache?.waitsFor);
  const earlier = unconfirmedWaits(status, shown, cache);
  const waitOf = ({ id, state }: StepStatus) =>
    waits.get(id) ?? earlier.find((row) => row.id === id && row.state === state)?.waitsFor;
  const steps = (status.steps ?? []).map((row) => {
    const rowHits = hits.get(row.id);
    const source = { cachedFrom: from.get(row.id), otherImage: images.get(row.id) };
    return {
      ...row,
      ...(rowHits && hitFields(rowHits, source, before.get(row.id))),
      ...defined({ waitsFor: waitOf(row) }),
    };
  });
  const totals = totalsOf(view.plan, hits);
  const added = statesWithTaskCounts.has(status.state) ? formatCacheSuffix(totals, steps) + formatProblem(cache) : '';
  const conditions = (status.conditions ?? []).map((each) => ({ ...each, message: each.message + added }));
  return { ...status, steps, conditions, ...totals };
}

type Totals = Pick<WorkflowStatus, 'cached' | 'cachedByOtherImage'>;

function totalsOf(plan: Plan, hits: ReadonlyMap<number, Hits>): Totals {
  const outermost = [...hits].flatMap(([row, each]) =>
    itemMapOf(plan, stepAt(plan, row)) === undefined ? [each] : [],
  );
  const sumOf = (field: keyof Hits): number | undefined =>
    outermost.reduce((sum, each) => sum + each[field], 0) || undefined;
  return defined({ cached: sumOf('tasks'), cachedByOtherImage: sumOf('ofOtherImage') });
}

/**
 * The rows of the current status that wait for an equal call. They are kept until this operator knows the waits itself.
 */
function unconfirmedWaits(
  next: WorkflowStatus,
  shown?: WorkflowStatus,
  cache?: CacheObservations,
): readonly StepStatus[] {
  if (cache?.knowsWaits !== false || next.finishedAt !== undefined) return [];
  return shown?.steps?.filter(({ waitsFor }) => waitsFor !== undefined) ?? [];
}

/** The text about the cache that is appended to the condition message, including its separator. */
function formatCacheSuffix({ cached, cachedByOtherImage }: Totals, steps: readonly StepStatus[]): string {
  const waiting = steps.find(({ waitsFor }) => waitsFor !== undefined);
  const image = steps.findLast(({ otherImage }) => otherImage !== undefined)?.otherImage;
  const hits =
    cached === undefined ? '' : `; ${cached} from the cache${describeOtherImageHits(cachedByOtherImage, image)}`;
  if (waiting === undefined) return hits;
  const { name, task, path, waitsFor = '' } = waiting;
  return (
    `${hits}; ${plainLine(name ?? task ?? path)} is waiting for the result of an identical call in Workflow ` + waitsFor
  );
}

function formatProblem(cache: CacheObservations | undefined): string {
  return cache?.problem === undefined ? '' : `; the cache was not used because ${plainLine(cache.problem)}`;
}

/** The status rows that count a step. A task inside a map is counted in the row of every enclosing map. */
function rowsOf(plan: Plan, step: number): readonly number[] {
  const own = stepAt(plan, step);
  const map = itemMapOf(plan, own);
  if (map === undefined) return [step];
  return own.kind === 'Map' ? [step, ...rowsOf(plan, map.index)] : rowsOf(plan, map.index);
}
