// Builds the Celery messages for the task attempts that a pass (one decide-and-write cycle of the engine) may publish.
// An attempt whose message cannot be built is failed, or deferred until the results that it needs have been fetched.
import { defined } from '#core/base/defined.ts';
import { limits } from '#core/base/limits.ts';
import { isLoneErrback } from '#core/runs/canvas/members.ts';
import { countsFromDue } from '#core/runs/workflow/evaluate/counts-from-due.ts';
import type { Dispatch, Publish, SlotRecord } from '#core/runs/workflow/state/advance.ts';
import { callOf, type DueCall, type OutcomeOf } from '#core/runs/workflow/publish/call.ts';
import { failedAs } from '#core/runs/workflow/evaluate/element-state.ts';
import type { RunView } from '#core/runs/workflow/evaluate/run-view.ts';
import { encodeFailure, type Failure } from '#core/runs/workflow/state/failure.ts';
import {
  messageFor,
  type MessageForm,
  type RunIdentity,
  type StoredFailure,
} from '#core/runs/workflow/publish/message.ts';
import { joinFor } from '#core/runs/workflow/publish/join.ts';
import { outcomeOf } from '#core/runs/workflow/publish/outcome.ts';
import { readSlot, type Slot } from '#core/runs/workflow/state/slots.ts';
import { missingInputOf, type MissingInput } from '#core/runs/workflow/evaluate/missing-input.ts';
import type { UnfetchedTexts } from '#core/runs/workflow/state/unfetched-texts.ts';
import { failureOfValue } from '#core/runs/workflow/values/value-failure.ts';
import { encodeOutboxEntry } from '#io/brokers/outbox-entry.ts';
import { revokedFailure } from '../client-ids/revoked-ids.ts';
import type { RunClientIds } from '../client-ids/run-client-ids.ts';
import type { WorkReservation } from '../memory/work-reservation.ts';
import type { Outbox } from './outbox.ts';
import type { TaskTelemetry } from './task-telemetry.ts';
import type { DueAttempt } from '../backpressure/due-attempts.ts';
import type { RunSettings } from '../ports/run-settings.ts';
import { arraysOf, valuesAboveOf } from '../ports/values-above.ts';

/** The messages and other changes that result from the granted attempts. */
export interface Publications {
  readonly publishes: readonly Publish[];
  /** Failures of attempts whose message cannot be built, and the due times of handlers that cannot be sent. */
  readonly records: readonly SlotRecord[];
  /** Failures that must be in the result store before the messages are published. */
  readonly prerequisites: readonly StoredFailure[];
  /**
   * The client ids that these messages carry. Old results under them must be removed before the messages are published.
   */
  readonly clientIds: readonly string[];
  /** The attempts that are not published: they failed, must wait, or do not fit into this call. */
  readonly unpublished: ReadonlySet<DueAttempt>;
  /** The state slots of tasks that must run again, because unpublished attempts need their lost results. */
  readonly runAgain: ReadonlySet<number>;
  /** Unpublished attempts that need texts from the store, each with those texts. */
  readonly fetch: ReadonlyMap<DueAttempt, UnfetchedTexts>;
}

/** What is needed of a run to build its messages. */
export interface PublishingRun {
  readonly identity: RunIdentity;
  readonly view: RunView;
  /** Ticks since the run began, on the clock of its Redis. */
  readonly nowTicks: number;
  readonly outbox: Pick<Outbox, 'hasCapacity'>;
  readonly supplies: { readonly work: Pick<WorkReservation, 'covers'> };
  readonly reported: Pick<TaskTelemetry, 'trace'>;
  readonly clientIds: Pick<RunClientIds, 'take' | 'revokeOf'>;
  readonly settings: Pick<RunSettings, 'hidesResults'>;
}

export interface PublicationPorts {
  /** State slots of handlers that have just become due and cannot be sent. Their limit after a cancel needs that time. */
  readonly stranded: readonly number[];
  readonly newTag: () => string;
  /** The clock of the run's Redis. */
  readonly storeClock: { nowMs(): number };
}

interface Context extends Omit<PublishingRun, 'supplies' | 'outbox'>, Pick<PublicationPorts, 'newTag'> {
  readonly nowMs: number;
  readonly outcome: OutcomeOf;
  /**
   * Whether the memory budget allows building messages of this many characters now. If not, the run is woken when it
   * does.
   */
  readonly covers: (length: number) => boolean;
}

/** Builds the messages of these attempts, as many as fit into one call of the script that advances the run. */
export function publicationsOf(
  run: PublishingRun,
  attempts: readonly DueAttempt[],
  { stranded, newTag, storeClock }: PublicationPorts,
): Publications {
  const { identity, view, nowTicks, outbox, supplies, reported, clientIds } = run;
  const context: Context = {
    identity,
    view,
    nowTicks,
    newTag,
    reported,
    clientIds,
    settings: run.settings,
    nowMs: storeClock.nowMs(),
    outcome: (element) => outcomeOf(identity, view, element),
    covers: (length) => supplies.work.covers(length),
  };
  const made = {
    publishes: [] as Publish[],
    records: stranded.map((at) => dueSince(context, at)),
    prerequisites: [] as StoredFailure[],
    clientIds: [] as string[],
    unpublished: new Set<DueAttempt>(),
    runAgain: new Set<number>(),
    fetch: new Map<DueAttempt, UnfetchedTexts>(),
  };
  let length = 0;
  let isFull = false;
  for (const attempt of attempts) {
    const built: Built | 'Later' =
      isFull || !mayPublish(outbox, attempt) ? 'Later' : publicationOf(context, attempt, length);
    if (typeof built === 'object' && 'publish' in built) {
      addPublished(made, built);
      length += lengthOf(built.publish);
      continue;
    }
    made.unpublished.add(attempt);
    if (typeof built === 'object') addUnpublished(made, attempt, built);
    isFull ||= built === 'Full' || made.fetch.size >= maxPendingFetches;
  }
  return made;
}

function addPublished(
  made: { readonly publishes: Publish[]; readonly prerequisites: StoredFailure[]; readonly clientIds: string[] },
  { publish, prerequisite, clientId }: Published,
): void {
  made.publishes.push(publish);
  if (prerequisite !== undefined) made.prerequisites.push(prerequisite);
  if (clientId !== undefined) made.clientIds.push(clientId);
}

interface Lacking {
  readonly records: SlotRecord[];
  readonly runAgain: Set<number>;
  readonly fetch: Map<DueAttempt, UnfetchedTexts>;
}

function addUnpublished({ records, runAgain, fetch }: Lacking, attempt: DueAttempt, lack: Failed | MissingInput): void {
  if ('runAgain' in lack) runAgain.add(lack.runAgain);
  else if ('fetch' in lack) fetch.set(attempt, lack.fetch);
  else records.push(lack);
}

/** Whether the message may be published now. The outbox accepts only as much as other brokers can soon take. */
function mayPublish(outbox: PublishingRun['outbox'], { route }: DueAttempt): boolean {
  return route.sentBy === 'Store' || outbox.hasCapacity;
}

/** Maximum number of attempts that may wait for texts at a time. The others are considered once these are published. */
const maxPendingFetches = 200;

/** Characters of a call's arguments. This is nearly their size in bytes, because most texts are ASCII. */
function lengthOfCall(due: DueCall): number {
  const calls = due.form === 'Plain' ? [due.call] : [due.own, due.failed.call];
  return calls.reduce((sum, { args, kwargs }) => args.reduce((all, text) => all + text.length, sum + kwargs.length), 0);
}

/** Characters of a message. This is nearly its size in bytes, because most messages are ASCII. */
function lengthOf({ dispatch }: Publish): number {
  return dispatch.by === 'Store' ? dispatch.message.length : dispatch.entry.length;
}

function dueSince({ view: { state }, nowTicks: atTicks }: Context, at: number): SlotRecord {
  return { at, slot: { ...readSlot(state.slots, at), state: 'Scheduled', atTicks } };
}

type Failed = SlotRecord & Required<Pick<SlotRecord, 'keep'>>;
/** `Full`: the message does not fit into this call. */
type Built = Failed | MissingInput | Published | 'Full';
interface Published {
  readonly publish: Publish;
  readonly prerequisite: StoredFailure | undefined;
  readonly clientId: string | undefined;
}

function publicationOf(context: Context, attempt: DueAttempt, before: number): Built {
  const { view, outcome, nowTicks } = context;
  const { at, step, member } = attempt;
  const { state } = view;
  const current = readSlot(state.slots, at);
  const keepsDue = current.state === 'Scheduled' && countsFromDue(step);
  const slot = { ...current, atTicks: keepsDue ? current.atTicks : nowTicks };
  if (context.clientIds.revokeOf({ step: step.index, member }) !== undefined)
    return { at, slot: { ...slot, state: 'Cancelled' }, keep: encodeFailure(revokedFailure) };
  const called = tryBuildCall(view, () => callOf(view, step, member, outcome));
  if ('runAgain' in called || 'fetch' in called) return called;
  if ('failure' in called) {
    return { at, slot: { ...slot, state: failedAs(step) }, keep: encodeFailure(called.failure) };
  }
  const length = before + lengthOfCall(called.call);
  // A single message that is larger goes in a call of its own.
  if ((before > 0 && length > limits.publishedBytesPerCall) || !context.covers(length)) return 'Full';
  return publishedAs(context, attempt, { call: called.call, slot });
}

function publishedAs(
  context: Context,
  attempt: DueAttempt,
  { call, slot }: { readonly call: DueCall; readonly slot: Slot },
): Published {
  const { identity, view, nowMs } = context;
  const { at, step, member, route } = attempt;
  // A carrier is not the errback's own message.
  const clientId = route.carriesErrbacks && isLoneErrback(step) ? undefined : context.clientIds.take(attempt);
  const { trace } = context.reported;
  const form = { ...formFor(view, attempt), deliveryTag: context.newTag(), ...defined({ trace }) };
  const mayRetry = clientId !== undefined && ((step.retry ?? route.retry)?.maxRetries ?? 0) > 0;
  const due = { step, member, call, nowMs, clientId, mayRetry, hidesResults: context.settings.hidesResults };
  const { message, carried, prerequisite } = messageFor(identity, view, due, form);
  const publish: Publish = {
    at,
    slot: { ...slot, state: 'Published', carried, ...(clientId === undefined ? {} : { given: true }) },
    dispatch: dispatchTo(attempt, message),
    isCleanUp: step.role !== 'Member',
  };
  return { publish, prerequisite, clientId };
}

/** The outbox may lead to RabbitMQ, where all headers share one frame of 128 KiB. Chain and callbacks each get this much. */
const childrenBytes = { Store: 1024 * 1024, Outbox: 32 * 1024 } as const;

function formFor(view: RunView, { step, member, route }: DueAttempt): MessageForm {
  const { queue, carriesErrbacks } = route;
  const valuesAbove = valuesAboveOf(view, step, route);
  const maxChildrenBytes = childrenBytes[route.sentBy];
  const arrays = carriesErrbacks ? arraysOf(view, step) : undefined;
  const join = joinFor(view, step, member);
  return { queue, carriesErrbacks, maxChildrenBytes, ...defined({ valuesAbove, arrays, join }) };
}

function tryBuildCall(
  { plan, state }: RunView,
  build: () => DueCall,
): MissingInput | { readonly call: DueCall } | { readonly failure: Failure } {
  try {
    return { call: build() };
  } catch (error) {
    const lack = missingInputOf(plan, state, error);
    if (lack !== undefined) return lack;
    const failure = failureOfValue(error);
    if (failure === undefined) throw error;
    return { failure };
  }
}

function dispatchTo({ route, step, goesFirst }: DueAttempt, message: string): Dispatch {
  const { broker, queue, carriesErrbacks: isForCelery, sentBy } = route;
  const destination = { broker, queue, priority: step.sent?.priority ?? step.priority, isForCelery };
  if (sentBy === 'Store') return { by: 'Store', destination, message, ...defined({ goesFirst }) };
  return { by: 'Outbox', entry: encodeOutboxEntry(destination, message) };
}
