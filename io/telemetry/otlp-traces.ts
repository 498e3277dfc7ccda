// Exports finished spans to an OpenTelemetry collector. Tracing is best effort: if the collector is slow or down, spans
// are dropped.
import { SpanKind, SpanStatusCode, TraceFlags, type SpanContext } from '@opentelemetry/api';
import { getStringFromEnv, setGlobalErrorHandler, TraceState, type InstrumentationScope } from '@opentelemetry/core';
import { OTLPTraceExporter as JsonExporter } from '@opentelemetry/exporter-trace-otlp-http';
import { OTLPTraceExporter as ProtobufExporter } from '@opentelemetry/exporter-trace-otlp-proto';
import {
  detectResources,
  resourceAttributesEnvDetector,
  serviceNameEnvDetector,
  resourceFromAttributes,
  type Resource,
} from '@opentelemetry/resources';
import { BatchSpanProcessor, type ReadableSpan } from '@opentelemetry/sdk-trace';
import type { Log } from '#core/base/log.ts';
import { isWithinRatio, type EndedSpan, type Tracing } from '#core/reports/telemetry/trace.ts';

/** Maximum number of spans that wait to be sent, about 10 MB. Further ones are dropped. */
const MAX_QUEUED_SPANS = 10_000;
/** An unresponsive collector must not delay the shutdown of the program. */
const SHUTDOWN_TIMEOUT_MS = 2_000;
/** Minimum time between two warnings about a failing collector. */
const WARN_INTERVAL_MS = 600_000;

export interface OtlpTracesOptions {
  /** The name of the program in traces. */
  readonly service: string;
  /** Resource attributes of the program, such as its pod. */
  readonly about: Readonly<Record<string, string>>;
  /** The sampling ratio, from 0 to 1. */
  readonly ratio: number;
  /** Whether spans get names that do not differ from run to run. Default: false. */
  readonly hasStableNames?: boolean | undefined;
  readonly log: Pick<Log, 'warn'>;
}

/**
 * Sends spans in batches by OTLP over HTTP. OpenTelemetry's libraries read its standard environment variables: the
 * collector's endpoint, headers and protocol, and further resource attributes.
 */
export class OtlpTraces implements Tracing {
  readonly #processor: BatchSpanProcessor;
  readonly #resource: Resource;
  readonly #ratio: number;
  readonly #hasStableNames: boolean;

  constructor({ service, about, ratio, hasStableNames = false, log }: OtlpTracesOptions) {
    this.#hasStableNames = hasStableNames;
    this.#ratio = ratio;
    this.#resource = resourceFromAttributes({ 'service.name': service, ...about }).merge(
      detectResources({ detectors: [resourceAttributesEnvDetector, serviceNameEnvDetector] }),
    );
    let warnedAtMs = -Infinity;
    setGlobalErrorHandler((error) => {
      if (performance.now() - warnedAtMs < WARN_INTERVAL_MS) return;
      warnedAtMs = performance.now();
      log.warn(
        { err: error },
        'traces could not be exported to the OpenTelemetry collector and are dropped; nothing else is affected',
      );
    });
    this.#processor = new BatchSpanProcessor({ exporter: exporterFor(log), maxQueueSize: MAX_QUEUED_SPANS });
  }

  isSampled(traceId: string): boolean {
    return isWithinRatio(traceId, this.#ratio);
  }

  add(span: EndedSpan): void {
    const name = this.#hasStableNames ? (span.stableName ?? span.name) : span.name;
    this.#processor.onEnd(readableSpan({ ...span, name }, this.#resource));
  }

  /** Flushes the queued spans, with a timeout. */
  async close(): Promise<void> {
    const timeout = Promise.withResolvers<undefined>();
    const timer = setTimeout(() => timeout.resolve(undefined), SHUTDOWN_TIMEOUT_MS);
    await Promise.race([this.#processor.shutdown().catch(() => undefined), timeout.promise]);
    clearTimeout(timer);
  }
}

function exporterFor(log: OtlpTracesOptions['log']): JsonExporter | ProtobufExporter {
  const names = ['OTEL_EXPORTER_OTLP_TRACES_PROTOCOL', 'OTEL_EXPORTER_OTLP_PROTOCOL'];
  const variable = names.find((name) => getStringFromEnv(name) !== undefined);
  const protocol = variable === undefined ? 'http/json' : getStringFromEnv(variable)?.trim().toLowerCase();
  if (protocol === 'http/json') return new JsonExporter();
  if (protocol !== 'http/protobuf')
    log.warn(
      { variable, protocol },
      'the configured OTLP protocol is not supported, so traces are sent with http/protobuf; use the ' +
        "collector's HTTP port, usually 4318",
    );
  return new ProtobufExporter();
}

const kinds = { Internal: SpanKind.INTERNAL, Producer: SpanKind.PRODUCER, Consumer: SpanKind.CONSUMER } as const;
const scope: InstrumentationScope = { name: 'arpeggio' };

function readableSpan(span: EndedSpan, resource: Resource): ReadableSpan {
  const { traceId, spanId, parentId, kind, name, startMs, endMs, outcome, errorType, attributes } = span;
  const state = span.traceState === undefined ? {} : { traceState: new TraceState(span.traceState) };
  const contextOf = (id: string): SpanContext => ({ traceId, spanId: id, traceFlags: TraceFlags.SAMPLED, ...state });
  return {
    name,
    kind: kinds[kind],
    resource,
    instrumentationScope: scope,
    ended: true,
    spanContext: () => contextOf(spanId),
    ...(parentId === undefined ? {} : { parentSpanContext: contextOf(parentId) }),
    startTime: hrTime(startMs),
    endTime: hrTime(endMs),
    duration: hrTime(Math.max(0, endMs - startMs)),
    status: errorType === undefined ? { code: SpanStatusCode.UNSET } : { code: SpanStatusCode.ERROR, message: outcome },
    attributes: {
      ...attributes,
      'arpeggio.outcome': outcome,
      ...(errorType === undefined ? {} : { 'error.type': errorType }),
    },
    links: [],
    events: [],
    droppedAttributesCount: 0,
    droppedEventsCount: 0,
    droppedLinksCount: 0,
  };
}

/** Seconds and nanoseconds. */
function hrTime(ms: number): [number, number] {
  const seconds = Math.floor(ms / 1_000);
  return [seconds, Math.round((ms - seconds * 1_000) * 1_000_000)];
}
