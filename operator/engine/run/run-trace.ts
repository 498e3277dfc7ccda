// Builds the OpenTelemetry trace of one Workflow run: a span for each round (one try of the run), and below it a span
// for each task attempt and each wait. It also provides the `traceparent` header for task messages.
import { defined } from '#core/base/defined.ts';
import type { TaskId } from '#core/base/task-id.ts';
import type { TaskOutcome } from '#core/reports/telemetry/telemetry.ts';
import {
  decodeTraceparent,
  encodeTraceparent,
  runSpanId,
  taskSpanId,
  traceIdOf,
  type SpanContext,
  type TraceHeaders,
  type Tracing,
} from '#core/reports/telemetry/trace.ts';
import type { RunIdentity } from '#core/runs/workflow/publish/message.ts';
import type { RunSettings } from '../ports/run-settings.ts';

export interface TracedTask {
  readonly id: TaskId;
  readonly task: string;
  readonly round: number;
  readonly startMs: number;
  readonly endMs: number;
}

/** How an attempt ended, and where it was sent. */
export interface TracedEnd {
  /** The TaskQueue. */
  readonly queue: string;
  /** The queue's name in the broker, which is the one that workers know. */
  readonly routingKey: string;
  readonly outcome: TaskOutcome;
  readonly errorType?: string | undefined;
}

export interface TracedRound extends Pick<TracedTask, 'startMs' | 'endMs'> {
  readonly errorType?: string | undefined;
}

type TracedSettings = Pick<RunSettings, 'run' | 'trace' | 'origin'>;

/**
 * The span of an attempt lasts from when it was published until it ended. The worker's own span lies within it, so the
 * gap before that is the time in the queue. Waits for a countdown or a retry have spans of their own.
 */
export class RunTrace {
  readonly #traceId: string;
  /** The span of whoever created the Workflow. */
  readonly #parentId: string | undefined;
  readonly #run48: string;
  readonly #tracing: Tracing;
  readonly #isSampled: boolean;
  readonly #headers: TraceHeaders;
  readonly #stableName: string;
  readonly #attributes: Readonly<Record<string, string>>;

  private constructor(
    { traceId, spanId, isSampled }: Omit<SpanContext, 'spanId'> & { readonly spanId?: string },
    { run: { name, namespace }, trace = {}, origin: { schedule, template } = {} }: TracedSettings,
    run48: string,
    tracing: Tracing,
  ) {
    this.#traceId = traceId;
    this.#parentId = spanId;
    this.#run48 = run48;
    this.#tracing = tracing;
    this.#isSampled = isSampled;
    this.#headers = trace;
    this.#stableName = `workflow ${schedule ?? template ?? ''}`.trimEnd();
    this.#attributes = {
      'k8s.namespace.name': namespace,
      'arpeggio.workflow': name,
      ...defined({ 'arpeggio.schedule': schedule, 'arpeggio.template': template }),
    };
  }

  /** Returns undefined when tracing is off. */
  static of(settings: TracedSettings, run48: string, tracing: Tracing | undefined) {
    if (tracing === undefined) return undefined;
    const parent = decodeTraceparent(settings.trace?.traceparent);
    if (parent !== undefined) return new RunTrace(parent, settings, run48, tracing);
    const traceId = traceIdOf(settings.run.uid);
    if (traceId === undefined) return undefined;
    return new RunTrace({ traceId, isSampled: tracing.isSampled(traceId) }, settings, run48, tracing);
  }

  /** The headers with which a worker's span becomes a part of this trace. */
  headersOf(id: TaskId): TraceHeaders {
    const context = { traceId: this.#traceId, spanId: taskSpanId(id), isSampled: this.#isSampled };
    return { ...this.#headers, traceparent: encodeTraceparent(context) };
  }

  addTask({ id, task, round, ...times }: TracedTask, { queue, routingKey, ...end }: TracedEnd): void {
    this.#add({
      kind: 'Producer',
      name: `send ${task}`,
      spanId: taskSpanId(id),
      parentId: runSpanId(this.#run48, round),
      ...times,
      ...end,
      attributes: {
        'messaging.system': 'celery',
        'messaging.operation.name': 'send',
        'messaging.operation.type': 'send',
        'messaging.message.id': id,
        'messaging.destination.name': queue,
        'celery.task_name': task,
        'celery.routing_key': routingKey,
      },
    });
  }

  /** Adds the span of a countdown or backoff that precedes the attempt with this id. */
  addWait({ id, task, round, ...times }: TracedTask): void {
    // The span id is that of the attempt with the last bit flipped.
    const spanId = taskSpanId(id).replace(/.$/, (digit) => (Number.parseInt(digit, 16) ^ 1).toString(16));
    this.#add({
      kind: 'Internal',
      name: `wait before ${task}`,
      spanId,
      parentId: runSpanId(this.#run48, round),
      ...times,
      outcome: 'due',
      attributes: { 'celery.task_name': task },
    });
  }

  addRound({ round }: RunIdentity, state: string, end: TracedRound): void {
    this.#add({
      kind: 'Internal',
      name: `workflow ${this.#attributes['arpeggio.workflow'] ?? ''}`,
      ...end,
      spanId: runSpanId(this.#run48, round),
      parentId: round === 0 ? this.#parentId : runSpanId(this.#run48, 0),
      outcome: state.toLowerCase(),
      stableName: this.#stableName,
      attributes: { 'arpeggio.round': round },
    });
  }

  #add(span: Omit<Parameters<Tracing['add']>[0], 'traceId' | 'isSampled'>): void {
    if (!this.#isSampled) return;
    const attributes = { ...this.#attributes, ...span.attributes };
    this.#tracing.add({
      ...span,
      traceId: this.#traceId,
      traceState: this.#headers.tracestate,
      isSampled: true,
      attributes,
    });
  }
}
