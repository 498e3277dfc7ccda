// Creates the OpenTelemetry span for one execution of a task, as a child of the `traceparent` in its message.
import { truncateText } from '#core/base/truncate.ts';
import { stringifyJson } from '#core/base/json-text.ts';
import { limits } from '#core/base/limits.ts';
import type { CeleryExceptionName } from '#core/celery/results/exception.ts';
import { decodeString } from '#core/celery/signature.ts';
import type { TaskMessage } from '#core/celery/task-message.ts';
import type { Outcome } from '#core/tasks/execution/outcome.ts';
import {
  decodeTraceparent,
  encodeTraceparent,
  traceHeadersOf,
  traceparentHeader,
  type SpanContext,
  type Tracing,
} from '#core/reports/telemetry/trace.ts';
import type { WorkerPorts } from '../worker-ports.ts';

/** If the message has no trace context, the span starts a new trace. */
export class TaskSpan {
  /** The message for the task's own code, with this span as the parent of what that code reports. */
  readonly message: TaskMessage;
  readonly #tracing: Tracing;
  readonly #parent: SpanContext | undefined;
  readonly #traceState: string | undefined;
  readonly #context: SpanContext;
  readonly #startMs: number;

  private constructor(message: TaskMessage, tracing: Tracing, { newId, nowMs }: SpanPorts) {
    this.#tracing = tracing;
    const { traceparent, tracestate } = traceHeadersOf((name) => decodeString(message.headers.get(name)));
    this.#parent = decodeTraceparent(traceparent);
    this.#traceState = tracestate;
    const traceId = this.#parent?.traceId ?? newId().replaceAll('-', '');
    const isSampled = this.#parent?.isSampled ?? tracing.isSampled(traceId);
    // The second half of a UUID is random and never zero.
    this.#context = { traceId, spanId: newId().replaceAll('-', '').slice(16), isSampled };
    this.#startMs = nowMs();
    const headers = new Map(message.headers).set(traceparentHeader, stringifyJson(encodeTraceparent(this.#context)));
    this.message = { ...message, headers };
  }

  /** Returns undefined when tracing is disabled. */
  static begin(message: TaskMessage, ports: SpanPorts): TaskSpan | undefined {
    return ports.tracing === undefined ? undefined : new TaskSpan(message, ports.tracing, ports);
  }

  end(outcome: Outcome, endMs: number): void {
    if (!this.#context.isSampled) return;
    const { id, task, routingKey, retries } = this.message;
    this.#tracing.add({
      ...this.#context,
      parentId: this.#parent?.spanId,
      kind: 'Consumer',
      name: `run ${task}`,
      startMs: this.#startMs,
      endMs,
      outcome: outcome.kind.toLowerCase(),
      errorType: errorTypeOf(outcome),
      traceState: this.#traceState,
      attributes: {
        'messaging.message.id': id,
        'messaging.destination.name': routingKey,
        'celery.task_name': task,

        'messaging.system': 'celery',
        'messaging.operation.name': 'process',
        'messaging.operation.type': 'process',
        'celery.retries': retries,
        'celery.routing_key': routingKey,
      },
    });
  }
}

type SpanPorts = Pick<WorkerPorts, 'tracing' | 'newId' | 'nowMs'>;

const errorTypes: Partial<Record<Outcome['kind'], CeleryExceptionName>> = {
  NotRegistered: 'NotRegistered',
  Lost: 'WorkerLostError',
  TimedOut: 'TimeLimitExceeded',
  Poisonous: 'PoisonMessage',
};

function errorTypeOf(outcome: Outcome): string | undefined {
  if (outcome.kind !== 'Failed') return errorTypes[outcome.kind];
  return truncateText(outcome.exception.type, limits.classNameCharacters);
}
