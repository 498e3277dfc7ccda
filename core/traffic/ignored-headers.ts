/*
 * The headers that deduplication (`unique`) ignores when it compares calls. Any other header belongs to the application
 * and may select a tenant, so calls that differ in it never share an outcome
 * (`io/brokers/keyed-queues/application-headers.lua`).
 */

/** Celery's message protocol, and the fields of its request that applications copy into the headers of other tasks. */
export const protocolHeaders: readonly string[] =
  `lang task id shadow eta expires group group_index retries timelimit root_id parent_id argsrepr kwargsrepr
  origin ignore_result replaced_task_nesting stamped_headers compression redelivered periodic_task_name meth chord chain
  callbacks errbacks reply_to delivery_info hostname time_limit soft_time_limit`.split(/\s+/);

const rabbitMq = 'x-death x-first-death-* x-last-death-* x-delivery-count x-acquired-count x-delay';

const tracing = `traceparent tracestate baggage b3 x-b3-* sentry-* x-datadog-* uber-trace-id ot-tracer-* x-amzn-trace-id
  x-cloud-trace-context newrelic x-newrelic-* elasticapm elastic-apm-traceparent x-instana-* x-dynatrace sw8*`;

const requestIds = `request-id x-request-id correlation-id x-correlation-id celery-parent-id __django_structlog__`;

/** Matching ignores case and treats `-` as `_`. A final `*` matches any suffix. */
export const ignoredHeaders: readonly string[] = ['arpeggio_* x-arpeggio-*', rabbitMq, tracing, requestIds]
  .join(' ')
  .split(/\s+/)
  .map((name) => name.replaceAll('-', '_'));
