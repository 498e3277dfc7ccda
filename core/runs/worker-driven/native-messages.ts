// Builds the first messages of a worker-driven run (a small canvas whose workers send each next step) in Celery's
// native form, with the remaining steps embedded in `chain` and `chord`. Each step has the ids and headers that the
// engine would give its first attempt, so the engine can take the run over at any point.
import { defined } from '#core/base/defined.ts';
import { isoOf } from '#core/base/iso-date.ts';
import { arrayOf, objectOf, quote } from '#core/base/json-span.ts';
import { stringifyJson, type JsonText } from '#core/base/json-text.ts';
import type { TaskId } from '#core/base/task-id.ts';
import type { Canvas, TaskElement } from '#core/runs/canvas/element.ts';
import { elementsIn } from '#core/runs/canvas/traverse-elements.ts';
import { celeryPriority } from '#core/celery/celery-priority.ts';
import { mergeClientHeaders } from '#core/celery/headers/client-headers.ts';
import { argsReprOf, kwargsReprOf } from '#core/celery/headers/shown-arguments.ts';
import { decodeString, encodeSignature, signature, type Signature } from '#core/celery/signature.ts';
import { encodeStepIdHeader, stepIdHeader } from '#core/celery/headers/step-id-header.ts';
import { keyHeader, type TaskMessageDraft } from '#core/celery/task-message.ts';
import { applyWithChain, type ChordHeader } from '#core/tasks/execution/apply-signature.ts';
import { appendListOptions } from '#core/tasks/execution/composite-signatures.ts';
import type { TraceHeaders } from '#core/reports/telemetry/trace.ts';
import type { Driver } from './choose-driver.ts';
import { encodedIdOf, type RecordedStep, type RecordMeta } from './run-record.ts';
import type { PlannedTask, Stage, StageTask } from './stages.ts';
import { canvasHeader, encodeCanvasHeader, preparedOption } from './step-claim.ts';

export interface RunStart extends Omit<Extract<Driver, { driver: 'Workers' }>, 'driver'> {
  readonly canvas: Canvas;
  readonly uid: string;
  /** Whether the sender reads the result under the id of the canvas. */
  readonly readsResult: boolean;
  /** The client ids of the tasks for which the app stores no result. */
  readonly ignoredResults?: readonly string[];
  readonly servesHighestFirst: boolean;
  readonly nowMs: number;
  /** A fresh UUID at every call. */
  readonly newId: () => string;
  readonly origin: string;
  /** Provides the trace headers for each step of the run. Absent: the tasks get the sender's headers. */
  readonly trace?: { headersOf(id: TaskId): TraceHeaders } | undefined;
}

export interface NativeRun extends Pick<RecordMeta, 'steps' | 'resultBy'> {
  /** One for each task of the first stage, in its order. */
  readonly drafts: readonly TaskMessageDraft[];
  /** If the run starts with a chord, its size must be stored before the drafts are published. */
  readonly chords: ReadonlyMap<string, ChordHeader>;
}

export function nativeRunOf(start: RunStart): NativeRun {
  const { canvas, stages, nowMs, newId, origin, readsResult } = start;
  const [first = signature(''), ...rest] = signaturesOf(start);
  const parent = { ...sender, rootId: rootIdOf(start) };
  const context = { nowMs, newId, origin, arityOf: () => undefined };
  const applied = applyWithChain(first, rest.toReversed().map(encodeSignature), { parent, args: [], context });
  if (!applied.ok) throw new Error(`the canvas cannot be encoded as Celery messages: ${applied.error.message}`);
  const drafts = applied.value.drafts.map((draft, at) => {
    const task = stages[0]?.tasks[at]?.task;
    const parentId = task?.sent?.parentId ?? canvas.sent?.parentId ?? null;
    const argsrepr = argsReprOf(draft.argsText, task?.args.length ?? 0);
    return { argsrepr, kwargsrepr: kwargsReprOf(draft.kwargsText), ...draft, parentId };
  });
  // If the canvas ends with a group, no worker sees the list of its results, so the operator stores it.
  const resultBy = stages.at(-1)?.isGroup === true ? 'Operator' : 'Workers';
  return { drafts, chords: applied.value.chords, steps: stepsOf(start), ...(readsResult ? { resultBy } : {}) };
}

function rootIdOf({ canvas, stages, uid }: RunStart): string {
  const sent = stages[0]?.tasks[0]?.task.sent;
  return sent?.rootId ?? canvas.sent?.rootId ?? sent?.id ?? encodedIdOf(uid, 0);
}

const sender = {
  id: '',
  stamps: '{}' as JsonText,
  stampedHeaders: 'null' as JsonText,
  headers: new Map<string, JsonText>(),
  routingKey: '',
  replyTo: '',
};

function stepsOf({ stages, queues, ignoredResults = [] }: RunStart): readonly RecordedStep[] {
  const stepOf = ({ index, task }: PlannedTask, needs: readonly number[]): RecordedStep => {
    const { sent, expires, timeLimitMs, countdownMs = 0 } = task;
    const expiresMs = expires !== undefined && 'afterMs' in expires ? countdownMs + expires.afterMs : undefined;
    const ignoresResult = ignoredResults.includes(sent?.id ?? '') || undefined;
    const optional = defined({ id: sent?.id, ignoresResult, expiresMs, timeLimitMs });
    return { step: index, queue: queues.get(task) ?? '', needs, ...optional };
  };
  return stages.flatMap(({ tasks }, at) => {
    const needs = stages[at - 1]?.tasks.map(({ index }) => index) ?? [];
    return tasks.flatMap((each) => [
      stepOf(each, needs),
      ...each.callbacks.map((callback) => ({ ...stepOf(callback, [each.index]), isCallback: true as const })),
    ]);
  });
}

/** One signature for each task, for each chord, and for a last group. */
function signaturesOf(start: RunStart): readonly Signature[] {
  const { stages } = start;
  const resultFields = resultFieldsOf(start);
  const memberOf = (each: StageTask): Signature => memberSignature(each, resultFields(each), start);
  return stages.flatMap((stage, at) => {
    const [next] = stages[at + 1]?.tasks ?? [];
    if (stage.isGroup) return [groupSignature(stage, stage.tasks.map(memberOf), next && memberOf(next), start)];
    return stages[at - 1]?.isGroup === true ? [] : stage.tasks.map(memberOf);
  });
}

type ResultFields = Omit<Parameters<typeof encodeCanvasHeader>[0], 'uid'>;

function resultFieldsOf({ canvas, stages, uid, readsResult }: RunStart): (task: StageTask) => ResultFields {
  const resultId = canvas.sent?.id;
  if (!readsResult || resultId === undefined) return () => ({});
  const hasErrbacks =
    canvas.sent?.asCelery !== true && elementsIn(canvas.root).some((each) => each.linkError.length > 0);
  const common = { resultId, ...(hasErrbacks ? { defersFailure: true as const } : {}) };
  const last = stages.at(-1)?.isGroup === false ? stages.at(-1)?.tasks[0] : undefined;
  const children = stages.flatMap(({ tasks }) =>
    tasks.map(({ index, task }) => task.sent?.id ?? encodedIdOf(uid, index)),
  );
  return (task) => (task === last ? { ...common, children } : common);
}

function groupSignature(stage: Stage, members: readonly Signature[], body: Signature | undefined, start: RunStart) {
  const id = decodeString(stage.tasks[0]?.task.sent?.headers?.['group']) ?? start.newId();
  const options = new Map([['task_id', stringifyJson(id)]]);
  const kwargsText = `{"tasks":${arrayOf(members.map(encodeSignature))}}` as JsonText;
  const group = signature('celery.group', { subtaskType: 'group', kwargsText, options });
  if (body === undefined) return group;
  const parts = `{"header":${encodeSignature(group)},"body":${encodeSignature(body)},"kwargs":{}}` as JsonText;
  return signature('celery.chord', { subtaskType: 'chord', kwargsText: parts, options });
}

function memberSignature(member: StageTask, fields: ResultFields, start: RunStart): Signature {
  const link = member.callbacks.map((each) => encodeSignature(stepSignature(each, {}, start)));
  const errbacks = member.errbacks.map((each) =>
    encodeSignature(taskSignature(each, { id: each.sent?.id, headers: new Map() }, start)),
  );
  return appendListOptions(stepSignature(member, fields, start), { link, link_error: errbacks });
}

function stepSignature({ index, task }: PlannedTask, fields: ResultFields, start: RunStart): Signature {
  const { uid, trace } = start;
  const encodedId = encodedIdOf(uid, index);
  const clientId = task.sent?.id;
  // Arpeggio's headers come first, for readers that search the raw text of a message.
  const headers = new Map<string, JsonText>()
    .set(keyHeader, quote(`${uid}/${index}/0`))
    .set(canvasHeader, encodeCanvasHeader({ uid, ...fields }));
  if (clientId !== undefined) headers.set(stepIdHeader, encodeStepIdHeader(encodedId, clientId));
  for (const [name, text] of Object.entries(trace?.headersOf(encodedId) ?? {}))
    if (text !== undefined) headers.set(name, quote(text));
  return taskSignature(task, { id: clientId ?? encodedId, headers, storesResult: true }, start);
}

interface Identity {
  readonly id: string | undefined;
  /** These take precedence over the client's headers, which are added to this map. */
  readonly headers: Map<string, JsonText>;
  readonly storesResult?: true;
}

function taskSignature(task: TaskElement, { id, headers, storesResult }: Identity, start: RunStart): Signature {
  addClientHeaders(headers, task, start.canvas);
  const options = new Map<string, JsonText>();
  if (id !== undefined) options.set('task_id', quote(id));
  for (const [name, value] of Object.entries(deliveryOptionsOf(task, start)))
    if (value !== undefined) options.set(name, typeof value === 'string' ? quote(value) : stringifyJson(value));
  options.set(preparedOption, 'true' as JsonText);
  if (headers.size > 0) options.set('headers', objectOf(headers));
  if (storesResult) options.set('ignore_result', 'false' as JsonText);
  // The arguments of a sent canvas never refer to results, so each is plain JSON text.
  const argsText = arrayOf(task.args as readonly JsonText[]);
  const kwargsText = task.kwargs as JsonText;
  return { task: task.task, argsText, kwargsText, options, subtaskType: null, immutable: task.immutable };
}

function addClientHeaders(headers: Map<string, JsonText>, task: TaskElement, canvas: Canvas): void {
  for (const [name, text] of mergeClientHeaders(canvas.sent?.headers, task.sent?.headers)) {
    // Whoever publishes a group sets these two headers.
    if (!headers.has(name) && name !== 'group' && name !== 'group_index') headers.set(name, text);
  }
}

function deliveryOptionsOf(task: TaskElement, { queues, servesHighestFirst }: RunStart) {
  const { priority, sent, countdownMs, etaMs, expires, timeLimitMs, softTimeLimitMs } = task;
  const secondsOf = (ms: number | undefined): number | undefined => (ms === undefined ? undefined : ms / 1_000);
  // Celery counts `expires` from when the message is sent, and the engine from when the task is due.
  const expiry = expires && ('atMs' in expires ? isoOf(expires.atMs) : secondsOf(expires.afterMs + (countdownMs ?? 0)));
  return {
    queue: queues.get(task),
    priority: servesHighestFirst ? (sent?.priority ?? priority ?? 0) : celeryPriority(priority),
    countdown: secondsOf(countdownMs),
    eta: etaMs === undefined ? undefined : isoOf(etaMs),
    expires: expiry,
    time_limit: secondsOf(timeLimitMs),
    soft_time_limit: secondsOf(softTimeLimitMs),
  };
}
