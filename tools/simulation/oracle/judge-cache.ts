import { memberSlotOf, slotOf } from '#core/workflow/state/layout.ts';
import { readSlot } from '#core/workflow/state/slots.ts';
import { hindering } from './aftermath.ts';
import { slotAt, type EndedRun } from './ended-run.ts';
import { keyOf, type ExpectedCall, type Reference } from './expectation.ts';
import { wire } from './judge-arguments.ts';
import type { Execution, Sent, WorkflowCase } from './workflow-case.ts';

/** An execution, and the Workflow that it was for. */
interface Source {
  readonly of: WorkflowCase;
  readonly execution: Execution;
}

/** An entry is written a moment before its success is recorded, and read a moment before a hit is. */
const slackMs = 500;

/** The successes of a task in all Workflows: only they can be in the cache. */
export function successesOf(cases: readonly WorkflowCase[], task: string): readonly Source[] {
  return cases.flatMap((of) =>
    of.executions.filter((each) => each.succeeded && each.task === task).map((execution) => ({ of, execution })),
  );
}

export function cacheMsOf({ elements }: WorkflowCase, step: number): number | undefined {
  const element = elements[step];
  return element?.kind === 'task' ? element.cacheMs : undefined;
}

/** Whether a task succeeded by the cache. After a failure its slot may not say so. */
export function isHit(ended: EndedRun, { step, member }: Pick<Sent, 'step' | 'member'>): boolean {
  const slot = cacheMsOf(ended.workflow, step) === undefined ? undefined : slotAt(ended, step, member);
  if (slot?.state !== 'Succeeded') return false;
  const { workflow, stored } = ended;
  // After a failure, the result that was stored for a hit may be heard although the task was sent after all.
  const kept = stored.kept.get(slotOf(workflow.plan, stored.maps, step, member));
  const isOwn = (each: Execution): boolean =>
    each.succeeded && each.step === step && each.member === member && (kept ?? each.text) === each.text;
  return slot.cached === true || !workflow.executions.some(isOwn);
}

function judgeMarked(ended: EndedRun, call: ExpectedCall): void {
  const { step, member } = call;
  const why = (): string => `${keyOf(step, member)} was taken from the cache and does not say so`;
  const allowed = { CacheAfterFault: wasDisturbed(ended, call) };
  ended.findings.hold('P4', slotAt(ended, step, member)?.cached === true, why, allowed);
}

/** A hit is the result of an equal call (P4). An equal call is not sent while one runs or is in the cache (P3). */
export function judgeCache(ended: EndedRun, { calls }: Reference): void {
  for (const call of calls.values()) {
    if (!isHit(ended, call)) continue;
    judgeMarked(ended, call);
    judgeHit(ended, call);
  }
  if (ended.workflow.noCache) return;
  for (const sent of ended.workflow.sent) judgeMiss(ended, sent);
}

function judgeHit(ended: EndedRun, call: ExpectedCall): void {
  const { workflow, stored, cases, findings, losses } = ended;
  const { step, member, task, args, kwargs, items = [] } = call;
  const name = `${task} (${keyOf(step, member)})`;
  const ttlMs = workflow.noCache ? undefined : cacheMsOf(workflow, step);
  findings.hold('P5', ttlMs !== undefined, () => `${name} was taken from the cache and may not be`);
  const at = slotOf(workflow.plan, stored.maps, step, member);
  const kept = stored.kept.get(at);
  const text = callText({ args: wire(args), kwargs: wire([kwargs])[0]!, chunk: { items: wire(items) } });
  const sources = successesOf(cases, task).filter(
    ({ execution }) => callText(execution) === text && (kept ?? execution.text) === execution.text,
  );
  findings.hold('P4', sources.length > 0, () => `${name} was taken from the cache, and no equal call gave that`, {
    EarlierValues: losses > 0,
    NewRound: stored.head.round > 0,
  });
  const sinceMs = (workflow.endedAtMs.get(at) ?? 0) - (ttlMs ?? 0) - slackMs;
  const isFresh = sources.length === 0 || sources.some((each) => (recordedAtMs(each) ?? Infinity) >= sinceMs);
  findings.hold('P4', isFresh, () => `${name} was taken from an entry that had expired`, {
    CacheAfterFault: wasDisturbed(ended, call) || sources.some((each) => wasEntryDisturbed(ended, each)),
  });
}

function judgeMiss(ended: EndedRun, sent: Sent): void {
  const { workflow, cases, findings } = ended;
  const ttlMs = cacheMsOf(workflow, sent.step);
  const own = ttlMs === undefined ? undefined : workflow.executions.find((each) => isSameAttempt(each, sent));
  if (own === undefined || ttlMs === undefined) return;
  const earlier = successesOf(cases, own.task).find((other) => {
    const sentBefore = other.of.sent.find((each) => isSameAttempt(each, other.execution));
    if (sentBefore === undefined || sentBefore === sent || sentBefore.change > sent.change) return false;
    const untilMs = (recordedAtMs(other) ?? -Infinity) + ttlMs - slackMs;
    return sent.atMs < untilMs && callText(other.execution) === callText(own);
  });
  const why = (): string =>
    `${own.task} (${keyOf(sent.step, sent.member)}) was sent after an equal call of ${earlier?.of.key}`;
  findings.hold('P3', earlier === undefined, why, {
    CacheAfterFault: sent.isHindered || (earlier !== undefined && wasEntryDisturbed(ended, earlier, sent.atMs)),
  });
}

type Message = readonly [of: WorkflowCase, sent: Sent];

/** Whether a cached call has to wait for another one. The arguments of a task that never ran are unknown, and may be equal. */
export function mayWaitFor(waiting: Message, other: Message): boolean {
  const [workflow, { step }] = waiting;
  if (workflow.noCache || cacheMsOf(workflow, step) === undefined || other[1].step !== step) return false;
  const [one, another] = [waiting, other].map(([of, sent]) =>
    of.executions.find((each) => isSameAttempt({ ...each, attempt: sent.attempt }, sent)),
  );
  return one === undefined || another === undefined || callText(one) === callText(another);
}

/** A fault is an excuse at some moment between the first message of a call, if it has one, and its recorded end. */
function wasDisturbed({ workflow, stored, aftermath }: EndedRun, { step, member }: ExpectedCall): boolean {
  const endedAtMs = workflow.endedAtMs.get(slotOf(workflow.plan, stored.maps, step, member)) ?? Infinity;
  const sent = workflow.sent.find((each) => each.step === step && each.member === member);
  return aftermath.touches(hindering, Math.min(sent?.atMs ?? Infinity, endedAtMs), endedAtMs);
}

/** The entry of this success may have been written late or not at all, or Redis has lost data since. */
function wasEntryDisturbed({ aftermath }: EndedRun, source: Source, untilMs = Infinity): boolean {
  const atMs = recordedAtMs(source);
  if (atMs === undefined) return false;
  return aftermath.touches(hindering, atMs, atMs) || source.of.lossesAtMs.some((each) => each > atMs && each < untilMs);
}

/** When this very success was recorded, if the record tells. */
function recordedAtMs({ of, execution }: Source): number | undefined {
  const { plan, stored, endedAtMs } = of;
  if (stored === undefined || stored.head.round > 0) return undefined;
  const at = memberSlotOf(plan, stored.maps, execution);
  if (at === undefined) return undefined;
  const { state, attempt, cached } = readSlot(stored.slots, at);
  return state === 'Succeeded' && attempt === execution.attempt && cached !== true ? endedAtMs.get(at) : undefined;
}

type Attempt = Pick<Sent, 'step' | 'member' | 'round' | 'attempt'>;

function isSameAttempt(one: Attempt, other: Attempt): boolean {
  return (['step', 'member', 'round', 'attempt'] as const).every((key) => one[key] === other[key]);
}

function callText({
  args,
  kwargs,
  chunk,
}: Pick<Execution, 'args' | 'kwargs'> & { readonly chunk?: { readonly items: readonly string[] } }): string {
  return JSON.stringify(chunk === undefined || chunk.items.length === 0 ? [args, kwargs] : [chunk.items]);
}
