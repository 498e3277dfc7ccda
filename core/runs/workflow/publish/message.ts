// Builds the Celery task message that the engine publishes for a due step, and derives the task ids of a run's
// attempts. An encoded id contains the run, its round (one try of the run), and the step, member and attempt, so that a
// result can be traced back to the stored state of its task.
import { isoOf } from '#core/base/iso-date.ts';
import { entries } from '#core/base/json-span.ts';
import { stringifyJson, type JsonText } from '#core/base/json-text.ts';
import { encodeTaskId, type TaskId } from '#core/base/task-id.ts';
import { isLoneErrback } from '#core/runs/canvas/members.ts';
import { sentMessageOf, type Plan, type TaskStep, type Argument } from '#core/runs/canvas/plan.ts';
import { hasBinaryStep } from '#core/runs/canvas/read-values.ts';
import { celeryPriority } from '#core/celery/celery-priority.ts';
import { encodeTaskMessage } from '#core/celery/encode-task-message.ts';
import type { Arrays } from '#core/celery/values/inline-value.ts';
import type { Join } from '#core/celery/values/join-header.ts';
import { hasReference, withMarkedValues } from '#core/celery/values/large-value.ts';
import { encodeStepIdHeader, mayRetryHeader, stepIdHeader } from '#core/celery/headers/step-id-header.ts';
import { argsReprOf, kwargsReprOf } from '#core/celery/headers/shown-arguments.ts';
import type { TaskMessageDraft } from '#core/celery/task-message.ts';
import { binaryHeader } from '#core/celery/values/binary-value.ts';
import { streamHeader } from '#core/celery/values/streamed-arguments.ts';
import type { Call, DueCall } from './call.ts';
import type { TraceHeaders } from '#core/reports/telemetry/trace.ts';
import { carriedErrback, listText, plainErrback, type Errback } from './errback-message.ts';
import { expiresAtMs } from './expiry.ts';
import { followsHeaderOf } from './follows-header.ts';
import { clientIdOf } from './client-id.ts';
import { senderOf, sentRootIdOf } from './lineage.ts';
import { headersOf } from './headers.ts';
import type { RunView } from '../evaluate/run-view.ts';
import { isEngineFailure, type Failure } from '../state/failure.ts';
import { slotOf } from '../state/layout.ts';
import { hasEnded, readSlot, tickMs, type Slot, type SlotState } from '../state/slots.ts';
import type { StepMember } from '../state/expanded-map.ts';
import { clusterStartOf } from '../state/run-state.ts';

/**
 * A placeholder for a `$result` reference. It is unambiguous, because no JSON from a user has a tab outside its
 * strings.
 */
const resultPlaceholder = '[\t]';

/** Identifies a run in the ids and headers of its messages. */
export interface RunIdentity {
  readonly uid: string;
  readonly run48: string;
  readonly round: number;
  /** When rounds 1, 2, … began, in ticks. */
  readonly roundsAt: readonly number[];
}

/** How messages are built for one queue. */
export interface MessageForm {
  /** The queue's name in the broker. */
  readonly queue: string;
  /**
   * Whether unmodified Celery workers may take from the queue. If so, errbacks are sent inside a carrier
   * (`core/celery/carrier.ts`).
   */
  readonly carriesErrbacks: boolean;
  /** A longer result goes to the value store, and is passed by reference. If absent, every result is passed inline. */
  readonly valuesAbove?: number;
  /** Set if a Celery worker encodes the arrays in the result. */
  readonly arrays?: Arrays;
  /** The result becomes part of a list, and goes to the value store if that list is too long. */
  readonly join?: Join;
  /** Maximum size in a header of the ids of what follows a task. If absent, they are left out. */
  readonly maxChildrenBytes?: number;
  /** Provides the trace context of an attempt within the trace of the run. Absent if tracing is off. */
  readonly trace?: { headersOf(id: TaskId): TraceHeaders };
}

export interface StepMessage {
  readonly message: string;
  readonly carried: boolean;
  /** A failure that must be in the result store before the message is published, because the carrier reads it there. */
  readonly prerequisite?: StoredFailure;
}

/** A FAILURE that the engine has to write to the result store. */
export interface StoredFailure {
  readonly id: TaskId;
  readonly failure: Failure;
}

/** One attempt of one member of a step. */
export interface AttemptRef extends StepMember {
  readonly attempt: number;
}

/** Returns the encoded id of an attempt in the current round. */
export function taskIdOf(run: Pick<RunIdentity, 'run48' | 'round'>, { step, member, attempt }: AttemptRef): TaskId {
  return encodeTaskId({ run48: run.run48, round: run.round, step, member, attempt, kind: 'Message' });
}

/** The id of the attempt that a state slot records. One that ended in an earlier round has the id of that round. */
export function endedTaskId(run: RunIdentity, at: StepMember, slot: Slot): TaskId {
  const round = hasEnded(slot.state) ? roundAt(run, slot.atTicks) : run.round;
  return taskIdOf({ run48: run.run48, round }, { ...at, attempt: slot.attempt });
}

/** Whether the message of the attempt that a state slot records has the client id. */
export function hasClientId(run: RunIdentity, { given, attempt, state, atTicks }: Slot): boolean {
  return given === true && attempt === 0 && (hasEnded(state) ? roundAt(run, atTicks) : run.round) === 0;
}

/**
 * Like `endedTaskId`, but returns the id that the attempt has in the broker and in logs, unless that is too long for
 * status.
 */
export function displayedTaskIdOf(run: RunIdentity, plan: Plan, at: StepMember, slot: Slot): string {
  const clientId = hasClientId(run, slot) ? clientIdOf(plan, at) : undefined;
  return clientId !== undefined && clientId.length <= 255 ? clientId : endedTaskId(run, at, slot);
}

/** Returns the round that was running at a given time. */
function roundAt({ round, roundsAt }: RunIdentity, ticks: number): number {
  const before = roundsAt.filter((begin) => begin <= ticks).length;
  return Math.min(round, before);
}

/**
 * Returns the id of an attempt's message. An errback in a carrier has the carrier's id, but its result is stored under
 * `taskIdOf`.
 */
export function messageIdOf(
  run: RunIdentity,
  at: StepMember,
  { attempt, carried }: Pick<Slot, 'attempt' | 'carried'>,
): TaskId {
  return carried ? carrierIdOf(run, { ...at, attempt }) : taskIdOf(run, { ...at, attempt });
}

function carrierIdOf(run: RunIdentity, { step, member, attempt }: AttemptRef): TaskId {
  return encodeTaskId({ run48: run.run48, round: run.round, step, member, attempt, kind: 'Carrier' });
}

/** Returns the id under which the engine stores the outcome of the whole run, so that `AsyncResult` finds it. */
export function rootIdOf(run: RunIdentity): TaskId {
  return taskIdOf(run, { step: 0, member: 0, attempt: 0 });
}

/**
 * Returns the id on which callers wait while the run lasts. The first attempt of a root task has the root's id, and
 * stores its failure there. So with a retry policy, callers get the id of a member that does not exist.
 */
export function awaitedIdOf(run: RunIdentity, { steps: [root], sent }: Plan): TaskId {
  const mayRetry = sent === undefined && root?.kind === 'Task' && (root.retry?.maxRetries ?? 0) > 0;
  return mayRetry ? taskIdOf(run, { step: 0, member: 1, attempt: 0 }) : rootIdOf(run);
}

/** A due step for which a message is built. */
export interface DueMessage {
  readonly step: TaskStep;
  readonly member: number;
  readonly call: DueCall;
  /** The current time, by the clock of the run's Redis. */
  readonly nowMs: number;
  /** The client id, if the message is to have it. */
  readonly clientId?: string | undefined;
  /** Whether the message has a client id, and a retry policy may repeat the task. */
  readonly mayRetry?: boolean;
  /** Whether the run has `showResult: false`. */
  readonly hidesResults?: boolean | undefined;
}

/** The complete message of a due step. `deliveryTag` is unique for each publication. */
export function messageFor(
  run: RunIdentity,
  view: Pick<RunView, 'plan' | 'state'>,
  due: DueMessage,
  form: MessageForm & { readonly deliveryTag: string },
): StepMessage {
  const { step, member, call } = due;
  const { attempt } = readSlot(view.state.slots, slotOf(view.plan, view.state.maps, step.index, member));
  const own: AttemptRef = { step: step.index, member, attempt };
  const common = commonFieldsOf(run, view, due, form);
  if (call.form === 'Plain')
    return plain(taskIdOf(run, own), call.call, withReprs(view.plan, due, call.call, common), due.clientId);
  const { failed } = call;
  const slot = readSlot(view.state.slots, slotOf(view.plan, view.state.maps, failed.step, failed.member));
  const failedId = endedTaskId(run, failed, slot);
  const ids = { failedId: clientIdOf(view.plan, failed) ?? failedId, rootId: common.rootId ?? rootIdOf(run) };
  const errback = { plan: view.plan, step, member, own: call.own, failed, ...ids };
  // A carrier cannot report how its errback ended, so an errback that other steps wait for is sent as a plain task.
  if (!form.carriesErrbacks || !isLoneErrback(step)) {
    const { headers = [], ...call } = plainErrback(errback, { isForCelery: form.carriesErrbacks });
    const marked = { ...common, headers: new Map([...(common.headers ?? []), ...headers]) };
    return plain(taskIdOf(run, own), call, marked, due.clientId);
  }
  if (staysStored(slot, failed.failure) && !mayHaveExpired(view, slot, due.nowMs))
    return carried(run, { errback, own, storedId: failedId }, common);
  const id = carrierIdOf(run, { ...failed, attempt: slot.attempt });
  return { ...carried(run, { errback, own, storedId: id }, common), prerequisite: { id, failure: failed.failure } };
}

function commonFieldsOf(
  run: RunIdentity,
  { plan, state }: Pick<RunView, 'plan' | 'state'>,
  due: DueMessage,
  form: MessageForm & { readonly deliveryTag: string },
): CommonFields {
  const { step, member, nowMs } = due;
  const { timeLimitMs, softTimeLimitMs, priority } = step;
  const slot = readSlot(state.slots, slotOf(plan, state.maps, step.index, member));
  const dueAfterMs = slot.state === 'Scheduled' ? slot.atTicks * tickMs : nowMs - state.begunAtMs;
  const expiryMs = expiresAtMs(step, clusterStartOf(state) + dueAfterMs);
  return {
    queue: form.queue,
    deliveryTag: form.deliveryTag,
    rootId:
      (plan.sent === undefined ? undefined : sentRootIdOf({ plan, state }, { step: step.index, member })) ??
      rootIdOf(run),
    parentId: parentOf(run, { plan, state }, step, member),
    ...headersOf({ uid: run.uid, plan }, due, {
      slot,
      valuesAbove: form.valuesAbove,
      arrays: due.call.form === 'Plain' ? form.arrays : undefined,
      join: form.join,
      more: [
        ...mayRetryHeaderOf(due),
        ...(form.carriesErrbacks ? followsHeaderOf(plan, due, form.maxChildrenBytes) : []),
        ...(due.call.form === 'Plain' ? valueHeadersOf(plan, step, due.call.call) : []),
      ],
      trace: form.trace?.headersOf(taskIdOf(run, { step: step.index, member, attempt: slot.attempt })),
    }),
    isNew: needsNewWorker(plan, step, due.call.form === 'Plain' ? due.call.call : due.call.own),
    priority: celeryPriority(priority),
    timelimit: [secondsOf(timeLimitMs), secondsOf(softTimeLimitMs)],
    ...(expiryMs === undefined ? {} : { expires: isoOf(expiryMs) }),
  };
}

/** Only the steps of a sent canvas show their arguments, and only those that are neither hidden nor large values. */
function withReprs(plan: Plan, { step, hidesResults }: DueMessage, call: Call, common: CommonFields): CommonFields {
  if (plan.sent === undefined) return common;
  const hidesInput = hidesResults === true && step.input.from !== 'Nothing';
  // The items of a map may be among either kind of arguments.
  if (step.map !== -1 && (hidesInput || (common.argsrepr ?? common.kwargsrepr) !== undefined)) return common;
  const showsArgs = !hidesInput && !call.args.some(hasReference);
  return { ...reprsOf(call, showsArgs), ...common };
}

function reprsOf({ args, kwargs }: Call, showsArgs: boolean): Pick<CommonFields, 'argsrepr' | 'kwargsrepr'> {
  return {
    ...(showsArgs ? { argsrepr: argsReprOf(listText(args), args.length) } : {}),
    ...(hasReference(kwargs) ? {} : { kwargsrepr: kwargsReprOf(kwargs) }),
  };
}

function mayRetryHeaderOf({ mayRetry }: DueMessage): readonly (readonly [string, JsonText])[] {
  return mayRetry === true ? [[mayRetryHeader, stringifyJson(true)]] : [];
}

function secondsOf(ms: number | undefined): number | null {
  return ms === undefined ? null : ms / 1_000;
}

/**
 * Whether a worker stored this failure under the task's own id. If the task was lost or never sent, or the engine ended
 * it, there is nothing under that id, or a SUCCESS.
 */
export function isStoredByWorker(state: SlotState, failure: Failure): boolean {
  return (state === 'Failed' || state === 'Continued' || state === 'Cancelled') && !isEngineFailure(failure);
}

/**
 * Whether the failure stays stored under the task's own id. REVOKED may not: when a message was delivered twice, one
 * copy may be revoked and the other may succeed, and SUCCESS replaces REVOKED. And a client may delete
 * what is stored under a client id, with `forget()`.
 */
function staysStored({ state, given }: Slot, failure: Failure): boolean {
  return given !== true && state !== 'Cancelled' && isStoredByWorker(state, failure);
}

/** A little less than the day for which results are stored by default. */
const resultLifetimeMs = 23 * 3_600_000;

/**
 * Whether the result of a task that has ended may have expired. The errback of a group is due only when all its members
 * have ended, and a `wait` among them can outlast any `result_expires`.
 */
function mayHaveExpired({ plan, state }: Pick<RunView, 'plan' | 'state'>, { atTicks }: Slot, nowMs: number): boolean {
  return plan.hasWaits === true || nowMs - (state.begunAtMs + atTicks * tickMs) > resultLifetimeMs;
}

/*
 * A carrier reads the failure from the result store. Where no worker stored it, or where it may be gone, the engine
 * stores it under the carrier id of the failed attempt. The task's own id is unsafe: a SUCCESS there, from a late
 * worker or with a result that was too large, would make the carrier publish the failed task again.
 */

type CommonFields = Omit<TaskMessageDraft, 'id' | 'task' | 'argsText' | 'kwargsText'> & {
  /** Only the worker of a WorkerPool may run the message. */
  readonly isNew: boolean;
};

function plain(id: TaskId, { task, args, kwargs }: Call, common: CommonFields, clientId?: string): StepMessage {
  const draft = { ...common, id: clientId ?? id, task, argsText: listText(args), kwargsText: kwargs };
  if (clientId !== undefined)
    draft.headers = new Map(common.headers).set(stepIdHeader, encodeStepIdHeader(id, clientId));
  return { message: encodeTaskMessage(withMarkedValues(draft, common)), carried: false };
}

interface Carried {
  readonly errback: Errback;
  readonly own: AttemptRef;
  readonly storedId: TaskId;
}

function carried(run: RunIdentity, { errback, own, storedId }: Carried, common: CommonFields): StepMessage {
  const call = carriedErrback(errback, { storedId, handlerId: taskIdOf(run, own), queue: common.queue });
  // A carrier has no `expires`: a worker would report its expiry under an id that nobody reads. The engine withdraws
  // the message in time instead.
  const { expires: _expires, ...rest } = common;
  const draft = { ...rest, id: carrierIdOf(run, own), ...call, ignoreResult: true };
  return { message: encodeTaskMessage(withMarkedValues(draft, common)), carried: true };
}

/**
 * Returns Celery's `parent_id`: the task that provided the input, or for an errback the one that failed. Null if that
 * is not a task.
 */
function parentOf(
  run: RunIdentity,
  { plan, state }: Pick<RunView, 'plan' | 'state'>,
  step: TaskStep,
  member: number,
): string | null {
  if (plan.sent !== undefined) return sentParentOf(run, { plan, state }, { step: step.index, member });
  const source = step.input.from === 'Step' || step.input.from === 'Failure' ? step.input.step : -1;
  if (plan.steps[source]?.kind !== 'Task') return null;
  const at = { step: source, member };
  return endedTaskId(run, at, readSlot(state.slots, slotOf(plan, state.maps, source, member)));
}

function sentParentOf(run: RunIdentity, view: Pick<RunView, 'plan' | 'state'>, at: StepMember): string | null {
  const { plan, state } = view;
  const sender = senderOf(view, at);
  if (sender === undefined) return sentMessageOf(plan, at)?.parentId ?? plan.sent?.parentId ?? null;
  const slot = readSlot(state.slots, slotOf(plan, state.maps, sender.step, sender.member));
  return clientIdOf(plan, sender) ?? endedTaskId(run, sender, slot);
}

/**
 * Builds the headers for a task with `stream` (receive lists item by item) or `binary` (return bytes and arrays in
 * binary). Returns no headers for a task that has neither option.
 */
function valueHeadersOf(plan: Plan, step: TaskStep, call: Call): readonly (readonly [string, JsonText])[] {
  const headers: [string, JsonText][] = [];
  const map = plan.steps[step.parent];
  const isList = map?.kind === 'Map' && map.chunk !== undefined && map.each === step.index;
  if (step.binary === true) headers.push([binaryHeader, stringifyJson({ isList })]);
  if (step.stream === true) headers.push([streamHeader, stringifyJson(streamedArguments(plan, step, call))]);
  return headers;
}

/** Whether a plain Celery worker would ignore these headers, or might read a binary value as text. */
function needsNewWorker(plan: Plan, step: TaskStep, { args, kwargs }: Call): boolean {
  if (step.stream === true || step.binary === true) return true;
  return hasBinaryStep(plan) && [kwargs, ...args].some(hasReference);
}

/**
 * Returns the positions and names of the streamed arguments: the input, unless it is unpacked, and each argument that
 * consists of one `$result`.
 */
function streamedArguments(plan: Plan, step: TaskStep, call: Call): readonly (number | string)[] {
  const { input, args, kwargs, immutable, byMember } = step;
  const map = input.from === 'Item' ? plan.steps[input.map] : undefined;
  const hasInput = !immutable && input.from !== 'Nothing' && !(map?.kind === 'Map' && map.unpack);
  const firstOwn = call.args.length - args.length;
  const named = [...(entries(withPlaceholders(kwargs)) ?? [])];
  return [
    ...(hasInput && (byMember !== undefined || firstOwn > 0) ? [0] : []),
    ...args.flatMap((argument, at) => (withPlaceholders(argument) === resultPlaceholder ? [firstOwn + at] : [])),
    ...named.flatMap(([name, text]) => (text === resultPlaceholder ? [name] : [])),
  ];
}

function withPlaceholders(argument: Argument): string {
  if (typeof argument === 'string') return '{}';
  return argument.map((part) => (typeof part === 'string' ? part : resultPlaceholder)).join('');
}
