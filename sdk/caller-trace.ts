// Propagates the caller's OpenTelemetry trace context into the headers of the tasks that the client sends.
import type { ContextManager, TextMapPropagator } from '@opentelemetry/api';
import { isClientHeader } from '#core/celery/headers/client-headers.ts';
import { traceHeadersOf, traceparentHeader } from '#core/telemetry/trace.ts';
import { runningTaskHeaders } from '#worker/tasks/running-task-headers.ts';

type Headers = Readonly<Record<string, unknown>>;

/**
 * Every copy of `@opentelemetry/api` finds the program's SDK under this global. A copy in our bundle would ignore an
 * SDK that was registered through an older one.
 */
const key = Symbol.for('opentelemetry.js.api.1');
const shared = globalThis as { [key]?: { context?: ContextManager; propagation?: TextMapPropagator } };

/**
 * Returns the trace headers of a call. They come from its own headers, or else from the caller's active span, or else
 * from the task that makes the call.
 */
export function traceHeadersForCall(given: Headers = {}): Headers {
  if (traceparentHeader in given) return traceHeadersOf((name) => given[name]);
  const active = activeHeaders();
  if (traceparentHeader in active) return active;
  const taskHeaders = runningTaskHeaders();
  return taskHeaders === undefined ? active : { ...traceHeadersOf((name) => taskHeaders[name]), ...active };
}

function activeHeaders(): Headers {
  const { context, propagation } = shared[key] ?? {};
  const headers: Record<string, string> = {};
  const set = (_carrier: unknown, name: string, value: string): void => {
    if (isClientHeader(name)) headers[name] = value;
  };
  if (context !== undefined) propagation?.inject(context.active(), headers, { set });
  return headers;
}
