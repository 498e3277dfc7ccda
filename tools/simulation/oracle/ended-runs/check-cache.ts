// Checks the task cache for an ended run. A hit must be the unexpired result of an equal call (invariant P4), and no
// call may be sent while an equal one runs or is cached (P3).
import { groupingOf } from '#core/runs/workflow/state/item-groups.ts';
import { memberSlotOf, slotOf } from '#core/runs/workflow/state/layout.ts';
import { readSlot } from '#core/runs/workflow/state/slots.ts';
import { operatorAffectingFaults } from '../aftermath.ts';
import { cacheUnitsOf, type CacheUnit } from './cache-units.ts';
import { slotAt, type EndedRun } from './ended-run.ts';
import { keyOf, type ExpectedCall, type Reference } from '../reference/expectation.ts';
import { toWireFormat } from './check-arguments.ts';
import type { Execution, SentMessage, WorkflowCase } from '../workflow-case.ts';

/** An execution, and the Workflow to which it belongs. */
interface Source {
  readonly of: WorkflowCase;
  readonly execution: Execution;
}

/**
 * The tolerance for expiry. An entry is written shortly before its success is recorded, and read shortly before a hit
 * is recorded.
 */
const slackMs = 500;

/** The successful executions of a task in all Workflows. Only their results can be in the cache. */
function successesOf(cases: readonly WorkflowCase[], task: string): readonly Source[] {
  return cases.flatMap((of) =>
    of.executions.filter((each) => each.succeeded && each.task === task).map((execution) => ({ of, execution })),
  );
}

export function cacheMsOf({ elements }: WorkflowCase, step: number): number | undefined {
  const element = elements[step];
  return element?.kind === 'task' ? element.cacheMs : undefined;
}

/** Whether a task got its result from the cache. After a fault, its state slot may not say so. */
export function isHit(ended: EndedRun, { step, member }: Pick<SentMessage, 'step' | 'member'>): boolean {
  const slot = cacheMsOf(ended.workflow, step) === undefined ? undefined : slotAt(ended, step, member);
  if (slot?.state !== 'Succeeded') return false;
  const { workflow, stored } = ended;
  // After a fault, the operator may receive the result that was stored for a hit, although the task was sent after all.
  const kept = stored.kept.get(slotOf(workflow.plan, stored.maps, step, member));
  const isOwn = (each: Execution): boolean =>
    each.succeeded && each.step === step && each.member === member && (kept ?? each.text) === each.text;
  return slot.cached === true || !workflow.executions.some(isOwn);
}

/**
 * The executions from which a hit may come. The list of a chunk or batch is reassembled, so `checkHit` checks each
 * item.
 */
export function executionsOfHit(
  { workflow, cases, stored }: EndedRun,
  at: Pick<SentMessage, 'step' | 'member'>,
): readonly Execution[] {
  const { plan } = workflow;
  const step = plan.steps[at.step];
  const bodies = successesOf(cases, step?.kind === 'Task' ? step.task : '').map(({ execution }) => execution);
  const kept = stored.kept.get(slotOf(plan, stored.maps, at.step, at.member));
  const isList = 'chunk' in (plan.steps[step?.map ?? -1] ?? {});
  return isList && typeof kept === 'string' ? bodies.map((each) => ({ ...each, text: kept })) : bodies;
}

/** The item indexes of each member, if the cache has regrouped the items of the map. */
export function sortedChunks({ workflow: { plan }, stored: { maps } }: EndedRun, step: number, member: number) {
  const map = plan.steps[step];
  const grouping = map?.kind === 'Map' ? groupingOf(map, maps.get(slotOf(plan, maps, step, member))) : undefined;
  return grouping && Array.from({ length: grouping.count }, (_, nth) => grouping.itemsOf(nth));
}

function unitsIn({ of, execution }: Source): readonly CacheUnit[] {
  return cacheUnitsOf(of.tasks.get(execution.task), execution, execution.text);
}

function checkHitIsMarked(ended: EndedRun, call: ExpectedCall): void {
  const { step, member } = call;
  const why = (): string => `${keyOf(step, member)} was taken from the cache and does not say so`;
  const allowed = { CacheAfterFault: wasDisturbed(ended, call) };
  ended.findings.assert('P4', slotAt(ended, step, member)?.cached === true, why, allowed);
}

/** Checks all hits and misses of the run. Chunks and batches are checked item by item. */
export function checkCache(ended: EndedRun, { calls }: Reference): void {
  for (const call of calls.values()) {
    if (!isHit(ended, call)) continue;
    checkHitIsMarked(ended, call);
    checkHit(ended, call);
  }
  if (ended.workflow.noCache) return;
  for (const sent of ended.workflow.sent) checkMiss(ended, sent, calls.get(keyOf(sent.step, sent.member)));
}

function checkHit(ended: EndedRun, call: ExpectedCall): void {
  const { workflow, stored, findings } = ended;
  const { step, member, task, args, kwargs, items = [] } = call;
  const why = (): string => `${task} (${keyOf(step, member)}) was taken from the cache and may not be`;
  findings.assert('P5', !workflow.noCache, why);
  const kept = stored.kept.get(slotOf(workflow.plan, stored.maps, step, member)) as string | undefined;
  const called = {
    args: toWireFormat(args),
    kwargs: toWireFormat([kwargs])[0]!,
    chunk: { items: toWireFormat(items) },
  };
  for (const unit of cacheUnitsOf(workflow.tasks.get(task), called, kept)) checkUnit(ended, call, unit);
}

function checkUnit(ended: EndedRun, call: ExpectedCall, unit: CacheUnit): void {
  const { workflow, stored, cases, findings, losses } = ended;
  const { step, member, task } = call;
  const name = `${task} (${keyOf(step, member)})`;
  const isEqual = (other: CacheUnit): boolean =>
    other.call === unit.call && (unit.result ?? other.result) === other.result;
  const sources = successesOf(cases, task).filter((each) => unitsIn(each).some(isEqual));
  findings.assert('P4', sources.length > 0, () => `${name} was taken from the cache, and no equal call gave that`, {
    EarlierValues: losses > 0,
    NewRound: stored.head.round > 0,
  });
  const endedAtMs = workflow.endedAtMs.get(slotOf(workflow.plan, stored.maps, step, member)) ?? 0;
  const sinceMs = endedAtMs - (cacheMsOf(workflow, step) ?? 0) - slackMs;
  const isFresh = sources.length === 0 || sources.some((each) => (recordedAtMs(each) ?? Infinity) >= sinceMs);
  findings.assert('P4', isFresh, () => `${name} was taken from an entry that had expired`, {
    CacheAfterFault: wasDisturbed(ended, call) || sources.some((each) => wasEntryDisturbed(ended, each)),
  });
}

/**
 * A chunk or batch must not be sent if all its items were already computed, nor contain an item that was cached before
 * its map began.
 */
function checkMiss(ended: EndedRun, sent: SentMessage, call: ExpectedCall | undefined): void {
  const { workflow, cases, findings } = ended;
  const ttlMs = cacheMsOf(workflow, sent.step);
  const own = ttlMs === undefined ? undefined : workflow.executions.find((each) => isSameAttempt(each, sent));
  if (own === undefined || ttlMs === undefined) return;
  const before = successesOf(cases, own.task).filter((other) => {
    const sentBefore = other.of.sent.find((each) => isSameAttempt(each, other.execution));
    return sentBefore?.queue === sent.queue && sentBefore !== sent && sentBefore.change <= sent.change;
  });
  const byUnit = unitsIn({ of: workflow, execution: own }).map((unit) =>
    before.filter((other) => unitsIn(other).some((each) => each.call === unit.call)),
  );
  const isUnexpired = (other: Source): boolean => sent.atMs < (recordedAtMs(other) ?? -Infinity) + ttlMs - slackMs;
  const earlier = byUnit.flatMap((sources) => sources.find(isUnexpired) ?? []);
  const beganMs = call === undefined || sent.round > 0 ? -Infinity : readyAtMs(ended, call);
  // If one entry has expired since, the other items of its batch are sent with it.
  const wasCached =
    byUnit.flat().every(isUnexpired) && earlier.some((other) => (recordedAtMs(other) ?? Infinity) < beganMs);
  const why = (): string =>
    `${own.task} (${keyOf(sent.step, sent.member)}) was sent after an equal call or item of ${earlier[0]?.of.key}`;
  findings.assert('P3', earlier.length < Math.max(1, byUnit.length) && !wasCached, why, {
    CacheAfterFault: sent.isAfterFault || earlier.some((other) => wasEntryDisturbed(ended, other, sent.atMs)),
  });
}

/** The earliest moment at which the map of a call can have begun. */
function readyAtMs({ workflow, stored }: EndedRun, { after }: ExpectedCall): number {
  const ends = after.map((key) => {
    const [step = 0, member = 0] = key.split('/').map(Number);
    return workflow.endedAtMs.get(slotOf(workflow.plan, stored.maps, step, member)) ?? -Infinity;
  });
  return Math.max(workflow.begunAtMs, ...ends);
}

type Message = readonly [of: WorkflowCase, sent: SentMessage];

/**
 * Whether a cached call may have to wait for another one. The arguments of a task that never ran are unknown, and may
 * be equal.
 */
export function mayWaitFor(waiting: Message, other: Message): boolean {
  const [workflow, { step, queue }] = waiting;
  if (workflow.noCache || cacheMsOf(workflow, step) === undefined) return false;
  if (other[1].step !== step || other[1].queue !== queue) return false;
  const [one, another] = [waiting, other].map(([of, sent]) => {
    const execution = of.executions.find((each) => isSameAttempt({ ...each, attempt: sent.attempt }, sent));
    return execution && unitsIn({ of, execution }).map(({ call }) => call);
  });
  return one === undefined || another === undefined || one.some((call) => another.includes(call));
}

/**
 * Whether the aftermath of a fault overlaps the time from the first message of a call, if it has one, to its recorded
 * end.
 */
function wasDisturbed({ workflow, stored, aftermath }: EndedRun, { step, member }: ExpectedCall): boolean {
  const endedAtMs = workflow.endedAtMs.get(slotOf(workflow.plan, stored.maps, step, member)) ?? Infinity;
  const sent = workflow.sent.find((each) => each.step === step && each.member === member);
  return aftermath.overlaps(operatorAffectingFaults, Math.min(sent?.atMs ?? Infinity, endedAtMs), endedAtMs);
}

/** Whether the entry of this success may have been written late or not at all, or Redis has lost data since. */
function wasEntryDisturbed({ aftermath }: EndedRun, source: Source, untilMs = Infinity): boolean {
  const atMs = recordedAtMs(source);
  if (atMs === undefined) return false;
  return (
    aftermath.overlaps(operatorAffectingFaults, atMs, atMs) ||
    source.of.lossesAtMs.some((each) => each > atMs && each < untilMs)
  );
}

/** When the success of this execution was recorded, if that is known. */
function recordedAtMs({ of, execution }: Source): number | undefined {
  const { plan, stored, endedAtMs } = of;
  if (stored === undefined || stored.head.round > 0) return undefined;
  const at = memberSlotOf(plan, stored.maps, execution);
  if (at === undefined) return undefined;
  const { state, attempt, cached } = readSlot(stored.slots, at);
  return state === 'Succeeded' && attempt === execution.attempt && cached !== true ? endedAtMs.get(at) : undefined;
}

type Attempt = Pick<SentMessage, 'step' | 'member' | 'round' | 'attempt'>;

function isSameAttempt(one: Attempt, other: Attempt): boolean {
  return (['step', 'member', 'round', 'attempt'] as const).every((key) => one[key] === other[key]);
}
