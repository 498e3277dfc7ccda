// Decides what a worker does after a task has ended: which results to store, which callbacks, errbacks, chain steps or
// retries to publish, and what to report to a chord. These are pure functions that mirror Celery's worker;
// `worker-image/runtime/apply-effects.ts` applies the effects.
import { isoOf } from '#core/base/iso-date.ts';
import { nullText, stringifyJson, type JsonText } from '#core/base/json-text.ts';
import { ok, type Result } from '#core/base/result.ts';
import { noResultMarkerIdOf } from '#core/base/task-id.ts';
import type { DecodeError } from '#core/celery/decode-error.ts';
import { celeryException, encodeException } from '#core/celery/results/exception.ts';
import { uniqueHeader } from '#core/celery/headers/merged-call.ts';
import { poisonDeadLetterOf, describePoison } from '#core/celery/poison.ts';
import type { ResultMeta } from '#core/celery/results/result-meta.ts';
import { stepIdOf } from '#core/celery/headers/step-id-header.ts';
import {
  nameWorkerHeader,
  deathsHeader,
  deliveriesHeader,
  lostWithHeader,
  suspectHeader,
  unknownSinceHeader,
  type TaskMessage,
  type TaskMessageDraft,
} from '#core/celery/task-message.ts';
import { applySignature, groupTuple, taskTuple, type AppliedSignature, type ChordHeader } from './apply-signature.ts';
import { errbackDrafts } from './errbacks.ts';
import { failedDeadLetterOf, withErrbacksOf, type DeadLetterCause } from './failed-dead-letter.ts';
import { unreachableTasksOf, type UnreachableTask } from './unreachable-tasks.ts';
import type { EndOutcome, Outcome, Poisonous, RaisedError } from './outcome.ts';
import type { SettleContext } from './settle-context.ts';
import { resultsUnderBothIds } from './client-id-results.ts';

/** The effects of a task's end, in the order in which the worker applies them. */
export interface TaskEffects {
  /** The chords that this task starts, by group. Stored before their headers are published. */
  readonly chords: ReadonlyMap<string, ChordHeader>;
  readonly publish: readonly TaskMessageDraft[];
  readonly store: readonly ResultMeta[];
  /**
   * Results to report to waiting chords: that of the task, or those of later tasks that will never run. They are
   * counted after the results are stored.
   */
  readonly chordParts: readonly ChordPart[];
  /** How the task ended, even if its result is not stored. Undefined for a task that raised `Ignore`. */
  readonly ended: ResultMeta | undefined;
  /** Set if the message becomes a dead letter. */
  readonly deadLetter: DeadLetterCause | undefined;
}

/** The result of one member, for its chord. */
export interface ChordPart {
  readonly taskId: string;
  readonly groupId: string;
  readonly index: number | null;
  readonly status: string;
  readonly resultText: JsonText;
  /** The chord's body: one signature. */
  readonly body: JsonText;
}

/** For a task after which there is nothing to do. */
export const noEffects: TaskEffects = {
  chords: new Map(),
  publish: [],
  store: [],
  chordParts: [],
  ended: undefined,
  deadLetter: undefined,
};

/** Computes the effects of an outcome, following celery/app/trace.py and celery/backends/base.py. */
export function settle(message: TaskMessage, outcome: EndOutcome, context: SettleContext): TaskEffects {
  const effects = effectsOf(message, outcome, context);
  const hasFailed = effects.ended?.status === 'FAILURE' && outcome.kind !== 'Poisonous';
  const deadLetter = hasFailed ? failedDeadLetterOf(message, outcome) : effects.deadLetter;
  const store = resultsUnderBothIds(message, outcome, effects.store);
  return store === effects.store && deadLetter === effects.deadLetter ? effects : { ...effects, store, deadLetter };
}

function effectsOf(message: TaskMessage, outcome: EndOutcome, context: SettleContext): TaskEffects {
  switch (outcome.kind) {
    case 'Succeeded':
      return succeed(message, outcome, context);
    case 'Failed':
      return failTask(message, outcome, context);
    case 'Retried':
      return retry(message, outcome, context);
    case 'Ignored':
      return { ...noEffects, store: [...stateOf(message, outcome, context), ...noResultMarker(message, context)] };
    case 'Revoked':
      return revoke(message, outcome.reason, context);
    case 'NotRegistered':
      return endWith(message, 'FAILURE', celeryError('NotRegistered', message.task), context);
    case 'Lost':
      return failTask(message, lostError(outcome), context);
    case 'TimedOut':
      return failTask(message, celeryError('TimeLimitExceeded', outcome.hardSeconds), context);
    case 'Poisonous':
      return poison(message, outcome, context);
  }
}

function succeed(
  message: TaskMessage,
  { resultText, isReference }: Outcome & { readonly kind: 'Succeeded' },
  context: SettleContext,
): TaskEffects {
  const started = applySuccessors(message, resultText, context);
  if (!started.ok) {
    const error = celeryException(
      'EncodeError',
      `the callbacks or next steps of this task could not be published: ${started.error.message}`,
    );
    return failTask(message, { exception: error, traceback: null }, context);
  }
  const { drafts, children, chords } = started.value;
  const body = { status: 'SUCCESS', resultText, children, traceback: null, isReference };
  const meta = metaOf(message, body, context);
  return {
    chords,
    publish: drafts,
    store: message.ignoreResult === true ? [] : [meta],
    ended: meta,
    chordParts: chordPartsOf(message, 'SUCCESS', resultText),
    deadLetter: undefined,
  };
}

interface Successors {
  readonly drafts: readonly TaskMessageDraft[];
  readonly children: readonly JsonText[];
  readonly chords: ReadonlyMap<string, ChordHeader>;
}

const noSuccessors: Successors = { drafts: [], children: [], chords: noEffects.chords };

/** Makes the messages of the callbacks, then of the chain's next step. If one is malformed, none is sent. */
function applySuccessors(
  message: TaskMessage,
  first: JsonText,
  context: SettleContext,
): Result<Successors, DecodeError> {
  const { callbacks, chain } = message.embed;
  if (callbacks.length === 0 && chain.length === 0) return ok(noSuccessors);
  const input = { parent: message, args: [first], context };
  const applied: AppliedSignature[] = [];
  const group = context.newId();
  for (const [index, text] of callbacks.entries()) {
    // Several callbacks become one group; a single one does not.
    const groupOptions = [['group_id', stringifyJson(group)] as const, ['group_index', stringifyJson(index)] as const];
    const each = applySignature(text, input, callbacks.length > 1 ? { groupOptions } : {});
    if (!each.ok) return each;
    applied.push(each.value);
  }
  const tuples = applied.map(({ child }) => child);
  const children = callbacks.length > 1 ? [groupTuple(group, tuples)] : tuples;
  const next = chain.at(-1);
  if (next !== undefined) {
    const each = applySignature(next, input, { chain: chain.slice(0, -1) });
    if (!each.ok) return each;
    applied.push(each.value);
    children.push(each.value.child);
  }
  const drafts = applied.flatMap((each) => each.drafts);
  return ok({ drafts, children, chords: new Map(applied.flatMap((each) => [...each.chords])) });
}

/** What to do after a task failed. The tasks of `later` can no longer run. Default: the rest of its chain. */
export function failTask(
  message: TaskMessage,
  raised: RaisedError,
  context: SettleContext,
  later: readonly UnreachableTask[] = message.embed.chain.flatMap(unreachableTasksOf),
): TaskEffects {
  const exceptionText = encodeException(raised.exception);
  const { drafts, children } = errbackDrafts(message, raised, context);
  const failure = metaOf(
    message,
    { status: 'FAILURE', resultText: exceptionText, children, traceback: raised.traceback },
    context,
  );
  const isStored = message.ignoreResult !== true;
  return {
    ...noEffects,
    publish: drafts,
    store: isStored ? [failure, ...later.flatMap((task) => unreachableResultOf(task, failure))] : [],
    ended: failure,
    chordParts: [
      ...chordPartsOf(message, 'FAILURE', exceptionText),
      ...later.flatMap(({ id = context.newId(), awaitedBy }) =>
        awaitedBy === undefined ? [] : [{ ...awaitedBy, taskId: id, status: 'FAILURE', resultText: exceptionText }],
      ),
    ],
  };
}

/** A task that will never run ends with the failure of the one before it. */
function unreachableResultOf({ id }: UnreachableTask, failure: ResultMeta): readonly ResultMeta[] {
  if (id === undefined || id === failure.id) return [];
  return [{ ...failure, id, children: [], groupId: null, parentId: null }];
}

/** Publishes the message again for a retry, with the same id and everything that it carries. */
function retry(message: TaskMessage, outcome: Outcome & { kind: 'Retried' }, context: SettleContext): TaskEffects {
  const { maxRetries, afterSeconds } = outcome;
  if (maxRetries !== null && message.retries >= maxRetries) {
    const text = `Can't retry ${message.task}[${message.id}]: all ${maxRetries} retries are used`;
    return failTask(message, outcome.isBare ? celeryError('MaxRetriesExceededError', text) : outcome, context);
  }
  const headers = new Map(message.headers);
  for (const name of [deliveriesHeader, deathsHeader, lostWithHeader, suspectHeader, unknownSinceHeader, uniqueHeader])
    headers.delete(name);
  const draft: TaskMessageDraft = {
    ...message,
    headers,
    parentId: message.parentId ?? message.id,
    retries: message.retries + 1,
    eta: afterSeconds > 0 ? isoOf(context.nowMs + afterSeconds * 1_000) : null,
    queue: message.routingKey,
    deliveryTag: context.newId(),
    origin: context.origin,
  };
  const resultText = encodeException(outcome.exception);
  const body = { status: 'RETRY', resultText, children: [taskTuple(message.id)], traceback: outcome.traceback };
  const meta = { ...metaOf(message, body, context), dateDone: null };
  return { ...noEffects, publish: [draft], store: message.ignoreResult === true ? [] : [meta], ended: meta };
}

function stateOf(message: TaskMessage, { state }: Outcome & { kind: 'Ignored' }, context: SettleContext): ResultMeta[] {
  return state === undefined ? [] : [{ ...metaOf(message, state, context), dateDone: null }];
}

/**
 * As in Celery, nothing is stored under the id of an ignored task. A marker under a derived id notifies the engine that
 * it ended.
 */
function noResultMarker(message: TaskMessage, { nowMs }: SettleContext): ResultMeta[] {
  const markerId = noResultMarkerIdOf(stepIdOf(message));
  if (markerId === undefined) return [];
  return [{ id: markerId, status: 'IGNORED', resultText: nullText, dateDone: isoOf(nowMs) }];
}

/** As in Celery, no errback is called. But the chord gets the failure, so that its body does not wait forever. */
function revoke(message: TaskMessage, reason: string, context: SettleContext): TaskEffects {
  const raised = celeryError('TaskRevokedError', reason);
  const resultText = encodeException(raised.exception);
  return {
    ...endWith(message, 'REVOKED', raised, context),
    chordParts: chordPartsOf(message, 'REVOKED', resultText),
  };
}

function poison(message: TaskMessage, outcome: Poisonous, context: SettleContext): TaskEffects {
  const raised = celeryError('PoisonMessage', describePoison(outcome));
  const cause = poisonDeadLetterOf(outcome);
  return { ...failTask(message, raised, context), deadLetter: cause && withErrbacksOf(message, cause) };
}

/** One of Celery's own exceptions, without a traceback. */
export function celeryError(type: Parameters<typeof celeryException>[0], ...args: readonly unknown[]): RaisedError {
  return { exception: celeryException(type, ...args), traceback: null };
}

function lostError({ message, forbiddenBy }: Outcome & { readonly kind: 'Lost' }): RaisedError {
  const exception = celeryException('WorkerLostError', message);
  return { exception: forbiddenBy === undefined ? exception : { ...exception, forbiddenBy }, traceback: null };
}

/** The task ends in this state, and nothing follows. */
function endWith(message: TaskMessage, status: string, raised: RaisedError, context: SettleContext): TaskEffects {
  const resultText = encodeException(raised.exception);
  const meta = metaOf(message, { status, resultText, children: [], traceback: raised.traceback }, context);
  return { ...noEffects, store: [meta], ended: meta };
}

type MetaBody = Pick<ResultMeta, 'status' | 'resultText' | 'children' | 'traceback' | 'isReference'>;

function metaOf(message: TaskMessage, body: MetaBody, context: SettleContext): ResultMeta {
  const { id, group: groupId, parentId } = message;
  const { status, resultText, children = [], traceback = null, isReference } = body;
  // A success names its worker only on request, because most results are successes and would all grow.
  const worker = status === 'SUCCESS' && !message.headers.has(nameWorkerHeader) ? undefined : context.origin;
  const dateDone = isoOf(context.nowMs);
  return { id, status, resultText, children, traceback, isReference, dateDone, groupId, parentId, worker };
}

function chordPartsOf(message: TaskMessage, status: string, resultText: JsonText): readonly ChordPart[] {
  const { id: taskId, embed, group, groupIndex } = message;
  if (embed.chord === undefined || group === null) return [];
  return [{ taskId, groupId: group, index: groupIndex, status, resultText, body: embed.chord }];
}
