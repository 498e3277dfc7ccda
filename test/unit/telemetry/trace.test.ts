import { AsyncLocalStorage } from 'node:async_hooks';
import { context, propagation, ROOT_CONTEXT, trace, type Context, type ContextManager } from '@opentelemetry/api';
import { CompositePropagator, W3CBaggagePropagator, W3CTraceContextPropagator } from '@opentelemetry/core';
import { afterAll, describe, expect, test } from 'vitest';
import { encodeTaskId } from '#core/base/task-id.ts';
import {
  decodeTraceparent,
  runSpanId,
  taskSpanId,
  traceAnnotationsOf,
  traceIdOf,
  traceRatioOf,
} from '#core/reports/telemetry/trace.ts';
import { traceHeadersForCall } from '../../../sdk/client.ts';
import { traceContextFor } from '#worker/tasks/calls/trace-context.ts';

const traceId = '0af7651916cd43dd8448eb211c80319c';
const traceparent = `00-${traceId}-b7ad6b7169203331-01`;

describe('OpenTelemetry trace and span ids', () => {
  test('are derived from the UID of the Workflow and from the ids of its tasks', () => {
    const uid = '0af76519-16cd-43dd-8448-eb211c80319c';
    expect(traceIdOf(uid)).toBe(traceId);
    expect(traceIdOf('uid-1')).toBeUndefined();
    const ids = [0, 1, 2].flatMap((round) =>
      [0, 1, 63].flatMap((step) =>
        [0, 1].map((attempt) =>
          encodeTaskId({ run48: '0af7651916cd', round, step, member: 7, attempt, kind: 'Message' }),
        ),
      ),
    );
    const spans = [...ids.map(taskSpanId), runSpanId('0af7651916cd', 0), runSpanId('0af7651916cd', 1)];
    expect(new Set(spans).size).toBe(20);
    for (const span of spans) expect(span).toMatch(/^[0-9a-f]{16}$/);
  });

  test.each([
    { text: traceparent, isValid: true },
    { text: `${traceparent.replace(/^00/, '01')}-more`, isValid: true },
    { text: traceparent.replace(/^00/, 'ff'), isValid: false },
    { text: traceparent.replace(traceId, '0'.repeat(32)), isValid: false },
    { text: traceparent.toUpperCase(), isValid: false },
    { text: 7, isValid: false },
    { text: undefined, isValid: false },
  ])('are read from a `traceparent` header only if it is valid ($text: $isValid)', ({ text, isValid }) => {
    const read = { traceId, spanId: 'b7ad6b7169203331', isSampled: true };
    expect(decodeTraceparent(text)).toEqual(isValid ? read : undefined);
  });

  test.each([
    { env: {}, ratio: undefined },
    { env: { OTEL_EXPORTER_OTLP_ENDPOINT: '' }, ratio: undefined },
    { env: { OTEL_EXPORTER_OTLP_ENDPOINT: 'a' }, ratio: 1 },
    { env: { OTEL_EXPORTER_OTLP_TRACES_ENDPOINT: 'a', OTEL_SDK_DISABLED: 'true' }, ratio: undefined },
    { env: { OTEL_EXPORTER_OTLP_ENDPOINT: 'a', OTEL_TRACES_SAMPLER: 'always_off' }, ratio: 0 },
    {
      env: {
        OTEL_EXPORTER_OTLP_ENDPOINT: 'a',
        OTEL_TRACES_SAMPLER: 'parentbased_traceidratio',
        OTEL_TRACES_SAMPLER_ARG: '0.25',
      },
      ratio: 0.25,
    },
  ])('are sampled according to the OpenTelemetry variables: $env', ({ env, ratio }) => {
    expect(traceRatioOf(env)).toBe(ratio);
  });
});

describe('with OpenTelemetry, the code of a task', () => {
  const store = new AsyncLocalStorage<Context>();
  const manager: ContextManager = {
    active: () => store.getStore() ?? ROOT_CONTEXT,
    with: (active, run, self, ...args) => store.run(active, () => run.apply(self, args)),
    bind: (_active, target) => target,
    enable: () => manager,
    disable: () => manager,
  };
  afterAll(() => {
    context.disable();
    propagation.disable();
  });

  test("runs within the span of its message, as seen through the task module's own OpenTelemetry API", async () => {
    context.setGlobalContextManager(manager);
    const within = traceContextFor(import.meta.dirname);
    const active = async (): Promise<string | undefined> => {
      await Promise.resolve();
      return trace.getActiveSpan()?.spanContext().spanId;
    };
    expect(await within({ headers: { traceparent } }, active)).toBe('b7ad6b7169203331');
    expect(await within({ headers: {} }, active)).toBeUndefined();
    expect(await traceContextFor('/')({ headers: { traceparent } }, active)).toBeUndefined();
  });

  test('sees `tracestate` and `baggage`, and passes them on to the tasks that it sends', () => {
    context.setGlobalContextManager(manager);
    const propagators = [new W3CTraceContextPropagator(), new W3CBaggagePropagator()];
    propagation.setGlobalPropagator(new CompositePropagator({ propagators }));
    const within = traceContextFor(import.meta.dirname);
    const headers = { traceparent, tracestate: 'shop=1', baggage: 'tenant=a' };
    expect(within({ headers }, traceHeadersForCall)).toEqual(headers);
    expect(within({ headers: { baggage: 'tenant=a' } }, traceHeadersForCall)).toEqual({ baggage: 'tenant=a' });
    expect(within({ headers: { traceparent, baggage: 7 } }, traceHeadersForCall)).toEqual({ traceparent });
    const other = { traceparent: traceparent.replace('0af', '1af') };
    expect(within({ headers }, () => traceHeadersForCall(other))).toEqual(other);
    expect(traceHeadersForCall()).toEqual({});
  });
});

test("only valid trace headers of a message are copied to the Workflow's annotations", () => {
  const namesOf = (headers: Readonly<Record<string, unknown>>) =>
    Object.keys(traceAnnotationsOf((name) => headers[name]));
  expect(namesOf({ traceparent, tracestate: 'a=\x07', baggage: 'a'.repeat(9_000) })).toEqual([
    'arpeggio.dev/traceparent',
  ]);
  expect(namesOf({ traceparent: 'none', tracestate: 'a=1' })).toEqual([]);
});
