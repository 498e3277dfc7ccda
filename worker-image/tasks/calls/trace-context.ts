// Runs a task's code in the OpenTelemetry context of its message, so that spans which the code creates become children
// of the task's span, and it sees the sender's baggage.
import { createRequire } from 'node:module';
import type * as OpenTelemetry from '@opentelemetry/api';
import { delimiter, join, resolve } from 'node:path';
import {
  baggageHeader,
  decodeTraceparent,
  traceparentHeader,
  type SpanContext,
} from '#core/reports/telemetry/trace.ts';
import type { TaskRequest } from './call.ts';

type Api = typeof OpenTelemetry;

/** Runs the code of a task within the span that its message names. */
export type WithinTrace = <T>(request: Pick<TaskRequest, 'headers'>, run: () => T) => T;

/**
 * Uses the copy of `@opentelemetry/api` that the task modules import, because an API ignores what a newer one has set.
 * If they have none, no context is needed.
 */
export function traceContextFor(tasksPath: string): WithinTrace {
  let api: Api | undefined | 'NotLookedFor' = 'NotLookedFor';
  return (request, run) => {
    const parent = decodeTraceparent(request.headers[traceparentHeader]);
    if (parent === undefined && request.headers[baggageHeader] === undefined) return run();
    if (api === 'NotLookedFor') api = findApi(tasksPath);
    if (api === undefined) return run();
    return api.context.with(contextOf(api, request.headers, parent), run);
  };
}

/** The propagators of the task's SDK read the headers. Without any, the span is still known. */
function contextOf(api: Api, headers: TaskRequest['headers'], parent: SpanContext | undefined): OpenTelemetry.Context {
  const { propagation, trace, TraceFlags, ROOT_CONTEXT } = api;
  const texts = Object.fromEntries(Object.entries(headers).filter(([, value]) => typeof value === 'string'));
  const extracted = propagation.extract(ROOT_CONTEXT, texts);
  if (parent === undefined) return extracted;
  const { traceId, spanId, isSampled } = parent;
  const traceFlags = isSampled ? TraceFlags.SAMPLED : TraceFlags.NONE;
  return trace.setSpanContext(extracted, {
    ...trace.getSpanContext(extracted),
    traceId,
    spanId,
    traceFlags,
    isRemote: true,
  });
}

function findApi(tasksPath: string): Api | undefined {
  const [first = '.'] = tasksPath.split(delimiter);
  try {
    return createRequire(join(resolve(first), 'tasks.js'))('@opentelemetry/api') as Api;
  } catch {
    return undefined;
  }
}
