// The rule by which deduplication (`unique`) and the result cache compare the headers of calls. A header that is not
// listed here belongs to the application and may select a tenant, so calls that differ in it never share a result.
// `application-headers.ts` applies these lists in TypeScript, and `io/brokers/keyed-queues/application-headers.lua` in
// Redis.

/** Celery's message protocol, and the fields of its request that applications copy into the headers of other tasks. */
export const protocolHeaders: readonly string[] =
  `lang task id shadow eta expires group group_index retries timelimit root_id parent_id argsrepr kwargsrepr
  origin ignore_result replaced_task_nesting stamped_headers compression redelivered periodic_task_name meth chord chain
  callbacks errbacks reply_to delivery_info hostname time_limit soft_time_limit`.split(/\s+/);

/**
 * Headers whose value is an object of further headers. Celery keeps an app's stamps in `stamps`, and some libraries
 * repeat their headers in `headers`. Inside them, a name such as `group` belongs to the application.
 */
export const nestingHeaders: readonly string[] = ['stamps', 'headers'];

/**
 * Headers in which the application's context travels together with that of one request. Each member counts as a header
 * named `HEADER.MEMBER`. The value is an object, or a list in the format of W3C Baggage.
 */
export const contextHeaders: readonly string[] = ['baggage', '__django_structlog__'];

const rabbitMq = 'x-death x-first-death-* x-last-death-* x-delivery-count x-acquired-count x-delay';

const tracing = `traceparent tracestate b3 x-b3-* sentry-* x-datadog-* uber-trace-id ot-tracer-* x-amzn-trace-id
  x-cloud-trace-context newrelic x-newrelic-* elasticapm elastic-apm-traceparent x-instana-* x-dynatrace sw8*`;

const requestIds = 'request-id x-request-id correlation-id x-correlation-id celery-parent-id';

/**
 * What Sentry, Datadog and django-structlog add to a context by themselves. Their `user.id`, `account.id` and `user_id`
 * are compared, because a result may depend on them. OpenTelemetry, New Relic and Elastic add no members.
 */
const requestContext = `baggage.sentry-* baggage.llmobs.* baggage.session.id baggage.request-id baggage.correlation-id
  __django_structlog__.request_id __django_structlog__.correlation_id __django_structlog__.ip
  __django_structlog__.task_id __django_structlog__.parent_task_id
  __django_structlog__.command_id __django_structlog__.parent_command_id`;

/** Matching ignores case and treats `-` as `_`. A final `*` matches any suffix. */
export const ignoredHeaders: readonly string[] = [
  'arpeggio_* x-arpeggio-*',
  rabbitMq,
  tracing,
  requestIds,
  requestContext,
]
  .join(' ')
  .split(/\s+/)
  .map((name) => name.replaceAll('-', '_'));
