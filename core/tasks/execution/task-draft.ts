// Builds the message for a single task signature that a worker publishes after another task, such as a callback or the
// next step of a chain. It inherits the root id, stamps, trace context and default queue from that parent, as in
// Celery.
import { isoOf } from '#core/base/iso-date.ts';
import { entries, prepend } from '#core/base/json-span.ts';
import { nullText, type JsonText } from '#core/base/json-text.ts';
import { celeryPriority } from '#core/celery/celery-priority.ts';
import { headerFields } from '#core/celery/headers/client-headers.ts';
import { listOption, stringOption, type Signature } from '#core/celery/signature.ts';
import type { TaskMessage, TaskMessageDraft } from '#core/celery/task-message.ts';
import { preparedOption } from '#core/runs/worker-driven/step-claim.ts';
import { baggageHeader, traceparentHeader, tracestateHeader } from '#core/reports/telemetry/trace.ts';
import type { SettleContext } from './settle-context.ts';

/** What a task passes on to the tasks that it starts. */
export interface SuccessorInput {
  readonly parent: Pick<
    TaskMessage,
    'id' | 'rootId' | 'stamps' | 'stampedHeaders' | 'headers' | 'routingKey' | 'replyTo'
  >;
  /** Prepended to the arguments unless the signature is immutable, such as the parent's result. */
  readonly args: readonly JsonText[];
  readonly context: SettleContext;
}

/** The message for one plain signature. A task without a queue of its own goes to the queue of its parent. */
export function messageDraftOf(
  signature: Signature,
  { parent, args, context }: SuccessorInput,
  chain = listOption(signature, 'chain'),
): TaskMessageDraft {
  const { argsText, kwargsText, immutable, task } = signature;
  const { embed, group, groupIndex } = linksOf(signature, chain);
  const { eta, expires, timelimit, shadow } = timesOf(signature, context);
  const { queue, priority, replyTo } = destinationOf(signature, parent, context);
  // A prepared signature has its own stamps, shadow and reprs among its headers.
  const isPrepared = signature.options.has(preparedOption);
  const headers = headersOf(signature, parent);
  const draft = {
    id: stringOption(signature, 'task_id') ?? context.newId(),
    task,
    argsText: immutable ? argsText : args.reduceRight((rest, each) => prepend(each, rest), argsText),
    kwargsText,
    embed,
    group,
    groupIndex,
    eta,
    expires,
    timelimit,
    shadow,
    rootId: parent.rootId,
    parentId: parent.id,
    ignoreResult: ignoresResult(signature, context),
    stamps: isPrepared ? ('{}' as JsonText) : parent.stamps,
    stampedHeaders: isPrepared ? nullText : parent.stampedHeaders,
    headers,
    queue,
    priority,
    replyTo,
    deliveryTag: context.newId(),
    origin: context.origin,
  };
  return isPrepared ? Object.assign(draft, headerFields(headers, new Map()), { group, groupIndex }) : draft;
}

const traceHeaders = [traceparentHeader, tracestateHeader, baggageHeader];

/** What follows a task belongs to the same trace, unless its signature names another. */
function headersOf(signature: Signature, parent: SuccessorInput['parent']): ReadonlyMap<string, JsonText> {
  const signatureHeaders = entries(presentOption(signature, 'headers') ?? '{}') ?? new Map<string, JsonText>();
  if (signatureHeaders.has(traceparentHeader) || !traceHeaders.some((name) => parent.headers.has(name)))
    return signatureHeaders;
  const inherited = traceHeaders.flatMap((name) => {
    const text = signatureHeaders.has(name) ? undefined : parent.headers.get(name);
    return text === undefined ? [] : [[name, text] as const];
  });
  return inherited.length === 0 ? signatureHeaders : new Map([...signatureHeaders, ...inherited]);
}

function ignoresResult(signature: Signature, { defaultsOf }: SettleContext): boolean {
  const option = presentOption(signature, 'ignore_result');
  return option === undefined ? defaultsOf?.(signature.task)?.ignoreResult === true : option === 'true';
}

function linksOf(
  signature: Signature,
  chain: readonly JsonText[],
): Required<Pick<TaskMessageDraft, 'embed' | 'group' | 'groupIndex'>> {
  return {
    embed: {
      callbacks: listOption(signature, 'link'),
      errbacks: listOption(signature, 'link_error'),
      chain,
      chord: presentOption(signature, 'chord'),
    },
    group: stringOption(signature, 'group_id') ?? null,
    groupIndex: numberOption(signature, 'group_index') ?? null,
  };
}

function destinationOf(
  signature: Signature,
  parent: SuccessorInput['parent'],
  context: SettleContext,
): Required<Pick<TaskMessageDraft, 'queue' | 'priority' | 'replyTo'>> {
  return {
    queue: stringOption(signature, 'queue') ?? stringOption(signature, 'routing_key') ?? parent.routingKey,
    priority: numberOption(signature, 'priority') ?? defaultPriority(signature, context),
    replyTo: stringOption(signature, 'reply_to') ?? parent.replyTo,
  };
}

/** The task's default priority. An explicit null in the signature means none, as in Celery. */
function defaultPriority({ options, task }: Signature, { defaultsOf }: SettleContext): number {
  return celeryPriority(options.has('priority') ? undefined : defaultsOf?.(task)?.priority);
}

type Times = Required<Pick<TaskMessageDraft, 'eta' | 'expires' | 'timelimit' | 'shadow'>>;

function timesOf(signature: Signature, context: SettleContext): Times {
  const countdown = numberOption(signature, 'countdown');
  const expires = numberOption(signature, 'expires');
  const inSeconds = (seconds: number | undefined): string | null =>
    seconds === undefined ? null : isoOf(context.nowMs + seconds * 1_000);
  return {
    eta: stringOption(signature, 'eta') ?? inSeconds(countdown),
    expires: stringOption(signature, 'expires') ?? inSeconds(expires),
    timelimit: [numberOption(signature, 'time_limit') ?? null, numberOption(signature, 'soft_time_limit') ?? null],
    shadow: stringOption(signature, 'shadow') ?? null,
  };
}

function presentOption(signature: Signature, name: string): JsonText | undefined {
  const text = signature.options.get(name);
  return text === 'null' ? undefined : text;
}

export function numberOption(signature: Signature, name: string): number | undefined {
  const text = presentOption(signature, name);
  const value = text === undefined ? Number.NaN : Number(text);
  return Number.isFinite(value) ? value : undefined;
}
