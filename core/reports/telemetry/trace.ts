// Distributed tracing according to OpenTelemetry and W3C Trace Context: span types, trace headers and sampling. A run
// is one trace. All its ids are derived from the Workflow's UID and from task ids, so nothing about a trace is stored,
// and another operator continues the same trace.
import { decodeTaskId, type TaskId } from '#core/base/task-id.ts';

/** Identifies a span within its trace. */

export interface SpanContext {
  /** 32 lower-case hex digits, not all zero. */
  readonly traceId: string;
  /** 16 lower-case hex digits. */
  readonly spanId: string;
  readonly isSampled: boolean;
}

/** A finished span, with its parent in the trace. */
export interface EndedSpan extends SpanContext {
  readonly parentId?: string | undefined;
  /** `Producer`: sends work for another process to do. `Consumer`: does work for its sender. */
  readonly kind: 'Internal' | 'Producer' | 'Consumer';
  readonly name: string;
  /** A low-cardinality name, if `name` may be different each time. */
  readonly stableName?: string | undefined;
  readonly traceState?: string | undefined;
  readonly startMs: number;
  readonly endMs: number;
  /** One word for how it ended. */
  readonly outcome: string;
  /** The class of the error. Undefined unless it has failed. */
  readonly errorType?: string | undefined;
  readonly attributes: Readonly<Record<string, string | number>>;
}

/** The sink for finished spans. */
export interface Tracing {
  /** Whether the spans of a trace are collected. Every process that has the trace id decides the same. */
  isSampled(traceId: string): boolean;
  /** Queues a span for export. Never blocks, and drops the span if too many are queued. */
  add(span: EndedSpan): void;
}

/** The header of a message that says to which span its task belongs. Celery's instrumented workers read it, too. */
export const traceparentHeader = 'traceparent';

/** The headers for vendor-specific trace data and for application data. Both are propagated with `traceparent`. */
export const tracestateHeader = 'tracestate';
export const baggageHeader = 'baggage';

/** The annotations in which a Workflow carries its creator's trace headers. The run then belongs to that trace. */
const traceAnnotations = {
  traceparent: 'arpeggio.dev/traceparent',
  tracestate: 'arpeggio.dev/tracestate',
  baggage: 'arpeggio.dev/baggage',
} as const;

/** The trace headers of whoever requested a run. */
export type TraceHeaders = { readonly [Name in keyof typeof traceAnnotations]?: string | undefined };

/** W3C does not require more baggage than this to be propagated, and a `tracestate` is shorter. */
const maxHeaderLength = 8_192;

/**
 * Returns those of the three headers that are valid and can be propagated. `valueOf` gets the name of a header and the
 * name of its annotation.
 */
export function traceHeadersOf(valueOf: (header: string, annotation: string) => unknown): TraceHeaders {
  const found = Object.entries(traceAnnotations).flatMap(([header, annotation]) => {
    const text = valueOf(header, annotation);
    const isValid = typeof text === 'string' && text.length <= maxHeaderLength && /^[\t -~]+$/.test(text);
    return isValid ? [[header, text] as const] : [];
  });
  const headers: TraceHeaders = Object.fromEntries(found);
  return decodeTraceparent(headers.traceparent) === undefined ? {} : headers;
}

/** The annotations with which a Workflow joins the trace of these headers. */
export function traceAnnotationsOf(valueOf: (header: string) => unknown): Readonly<Record<string, string>> {
  const headers = Object.entries(traceHeadersOf(valueOf)) as [keyof TraceHeaders, string][];
  return Object.fromEntries(headers.map(([name, text]) => [traceAnnotations[name], text]));
}

export function encodeTraceparent({ traceId, spanId, isSampled }: SpanContext): string {
  return `00-${traceId}-${spanId}-${isSampled ? '01' : '00'}`;
}

const traceparentPattern = /^(?!ff)[0-9a-f]{2}-(?!0{32})([0-9a-f]{32})-(?!0{16})([0-9a-f]{16})-([0-9a-f]{2})(?:-|$)/;

/** Returns undefined for an invalid header, in which case the caller starts a new trace. */
export function decodeTraceparent(text: unknown): SpanContext | undefined {
  const [, traceId, spanId, flags = ''] = (typeof text === 'string' ? traceparentPattern.exec(text) : null) ?? [];
  if (traceId === undefined || spanId === undefined) return undefined;
  return { traceId, spanId, isSampled: Number.parseInt(flags, 16) % 2 === 1 };
}

/**
 * Returns the trace id of a run that has no parent trace: the UID of its Workflow without dashes. Undefined if the UID
 * is not a UUID.
 */
export function traceIdOf(uid: string): string | undefined {
  const digits = uid.replaceAll('-', '');
  return /^[0-9a-f]{32}$/.test(digits) && !/^0+$/.test(digits) ? digits : undefined;
}

/** Returns the span id of one round of a run. */
export function runSpanId(run48: string, round: number): string {
  return `${run48}4${round.toString(16).padStart(3, '0')}`;
}

/**
 * Returns the span id of one attempt of a task: the last 64 bits of its task id, which contain step, member and
 * attempt, mixed with run and round. The run is included because several runs may belong to one trace if their creator
 * was traced.
 */
export function taskSpanId(id: TaskId): string {
  const { run48 = '0', round = 0 } = decodeTaskId(id) ?? {};
  const lowBits = BigInt(`0x${id.slice(19).replace('-', '')}`);
  return (lowBits ^ (BigInt(`0x${run48}`) << 16n) ^ (BigInt(round) << 52n)).toString(16).padStart(16, '0');
}

/** Whether a trace is sampled at this ratio. Uses the end of the id, which is random in a UUID. */
export function isWithinRatio(traceId: string, ratio: number): boolean {
  return Number.parseInt(traceId.slice(-8), 16) < ratio * 0x1_0000_0000;
}

/**
 * Returns the sampling ratio from the standard OpenTelemetry environment variables. Undefined if no collector is
 * configured, in which case nothing is traced.
 */
export function traceRatioOf(env: Readonly<Record<string, string | undefined>>): number | undefined {
  const isOff = env['OTEL_SDK_DISABLED'] === 'true' || env['OTEL_TRACES_EXPORTER'] === 'none';
  if (isOff || !endpoints.some((name) => (env[name] ?? '') !== '')) return undefined;
  const sampler = env['OTEL_TRACES_SAMPLER'] ?? '';
  if (sampler.endsWith('always_off')) return 0;
  const ratio = sampler.endsWith('traceidratio') ? Number(env['OTEL_TRACES_SAMPLER_ARG'] ?? 1) : 1;
  return ratio >= 0 && ratio <= 1 ? ratio : 1;
}

const endpoints = ['OTEL_EXPORTER_OTLP_ENDPOINT', 'OTEL_EXPORTER_OTLP_TRACES_ENDPOINT'];
