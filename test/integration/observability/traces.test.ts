import { delimiter, join } from 'node:path';
import { chain, Client } from 'arpeggio/client';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { OtlpTraces } from '#io/telemetry/otlp-traces.ts';
import type { RunningOperator } from '#operator/operator.ts';
import { runWithOrigin, type TaskContext } from '#worker/tasks/context.ts';
import { REPOSITORY } from '../../../tools/cluster/folders.ts';
import { celeryPython, runPython, startCeleryWorker, withOpenTelemetry } from '../../support/celery/celery.ts';
import { startTestDataApi } from '../../support/data-api.ts';
import { kubectlOf } from '../../support/kubernetes/kubectl.ts';
import { startTestOperator } from '../../support/operator.ts';
import { startTraceCollector, type CollectedSpan, type TraceCollector } from '../../support/servers/trace-collector.ts';
import { openWorkflowLab, type WorkflowLab } from '../../support/workflow-lab.ts';
import type { WorkerProcess } from '../../support/worker-process.ts';

let collector: TraceCollector;
let lab: WorkflowLab;
let operator: RunningOperator;
let worker: WorkerProcess;

beforeAll(async () => {
  // Making it takes long, and an operator would lose its lease meanwhile.
  await celeryPython({ requirements: withOpenTelemetry });
  collector = await startTraceCollector();
  // The exporter reads where the collector is from the environment of its process, as in a pod.
  const env = { OTEL_EXPORTER_OTLP_ENDPOINT: collector.endpoint };
  process.env['OTEL_EXPORTER_OTLP_ENDPOINT'] = collector.endpoint;
  lab = await openWorkflowLab('traces');
  operator = await startTestOperator(lab.chart, { environment: env });
  await lab.space.create('TaskQueue', 'traced', { queueName: 'on-wire' });
  await lab.space.create('WorkerPool', 'traced', { queues: ['traced'], image: 'none', replicas: 0 });
  const tasks = ['test/integration/tasks', 'test/integration/trace-tasks'].map((folder) => join(REPOSITORY, folder));
  worker = await lab.startWorker({ tasks: tasks.join(delimiter), queues: 'on-wire', podUid: 'pod-2', env });
});
afterAll(async () => {
  delete process.env['OTEL_EXPORTER_OTLP_ENDPOINT'];
  await worker.stop('SIGTERM');
  await operator.stop();
  await lab.stop();
  await collector.stop();
});

function attributeOf(span: CollectedSpan | undefined, name: string): string | undefined {
  return span?.attributes.find(({ key }) => key === name)?.value.stringValue;
}

async function withCanvasQueue(queue: string, canvases: object) {
  await lab.space.create('TaskQueue', queue, { canvases });
  await expect.poll(() => lab.brokerKeys.hexists('arp:traffic', queue)).toBe(1);
  return lab.connection;
}

test("a Workflow is exported as one OpenTelemetry trace that contains its tasks, their workers' spans and its waits", async () => {
  await lab.space.create('Workflow', 'traced', {
    chain: [
      { task: 'square', args: [3], queue: 'traced' },
      { task: 'fail', immutable: true, queue: 'traced', retry: { maxRetries: 1, backoff: '100ms' } },
    ],
  });
  await lab.untilState('traced', 'Failed');
  const traceId = (await lab.uidOf('traced')).replaceAll('-', '');
  const spans = (): readonly CollectedSpan[] => collector.spans.filter((span) => span.traceId === traceId);
  const names = (): string[] =>
    spans()
      .map(({ service, name }) => `${service}: ${name}`)
      .toSorted();
  await expect
    .poll(names)
    .toEqual([
      'arpeggio-operator: send fail',
      'arpeggio-operator: send fail',
      'arpeggio-operator: send square',
      'arpeggio-operator: wait before fail',
      'arpeggio-operator: workflow traced',
      'arpeggio-worker: run fail',
      'arpeggio-worker: run fail',
      'arpeggio-worker: run square',
    ]);
  const byId = new Map(spans().map((span) => [span.spanId, span]));
  expect(byId.size).toBe(8);
  const [top] = spans().filter(({ parentSpanId }) => (parentSpanId ?? '') === '');
  expect(top?.name).toBe('workflow traced');
  for (const span of spans()) {
    const parent = byId.get(span.parentSpanId ?? '');
    const above = span.service === 'arpeggio-worker' ? span.name.replace('run', 'send') : 'workflow traced';
    if (span !== top) expect(parent?.name).toBe(above);
    expect(BigInt(span.endTimeUnixNano)).toBeGreaterThanOrEqual(BigInt(span.startTimeUnixNano));
  }
  // The first attempt is tried again, so only the second one has failed for good. 2: an error.
  const failed = spans().filter(({ status }) => status.code === 2);
  expect(failed.map(({ name }) => name).toSorted()).toEqual(['run fail', 'run fail', 'send fail', 'workflow traced']);
  expect(failed.map((span) => attributeOf(span, 'error.type'))).toEqual(failed.map(() => 'RangeError'));
  expect(spans().filter((span) => attributeOf(span, 'error.type') !== undefined)).toEqual(failed);
  const keys = ['messaging.system', 'messaging.operation.name', 'messaging.destination.name', 'celery.routing_key'];
  const told = (name: string) =>
    keys.map((key) =>
      attributeOf(
        spans().find((span) => span.name === name),
        key,
      ),
    );
  expect(told('send square')).toEqual(['celery', 'send', 'traced', 'on-wire']);
  expect(told('run square')).toEqual(['celery', 'process', 'on-wire', 'on-wire']);
});

test.each([
  { way: 'broker', digit: '1' },
  { way: 'Kubernetes', digit: '2' },
])(
  "the caller's trace id, tracestate and baggage reach the tasks of a canvas that the TypeScript client sends (through: $way)",
  async ({ way, digit }) => {
    const traceId = digit.repeat(32);
    const headers = { traceparent: `00-${traceId}-b7ad6b7169203331-01`, tracestate: 'shop=1', baggage: 'tenant=a' };
    const kubernetes = { kubeconfig: lab.cluster.kubeconfigPath, namespace: 'traces' };
    if (way === 'Kubernetes') {
      const dataApi = await startTestDataApi(lab.cluster, '127.7.1.212');
      onTestFinished(() => dataApi.stop());
    }
    const app = new Client(way === 'broker' ? await withCanvasQueue('workflows', {}) : { kubernetes });
    onTestFinished(() => app.close());
    const square = app.task('square', { queue: 'on-wire' });
    const baggage = app.task('baggage', { queue: 'on-wire' });
    // As a task without an SDK does it.
    const context = () => ({ request: { headers }, batchRequests: [] }) as unknown as TaskContext;
    const result = await runWithOrigin({ context, takeError: () => undefined }, () =>
      chain(square.s(3), baggage.s()).delay(),
    );
    expect(await result.get()).toBe('tenant=a');
    const states = () => collector.spans.filter((span) => span.traceId === traceId).map(({ traceState }) => traceState);
    await expect.poll(states).toEqual(Array.from({ length: 5 }, () => 'shop=1'));
  },
);

test("kubectl describe prints no control character of a task's error", async () => {
  await lab.space.create('Workflow', 'rings', { task: 'ring', queue: 'traced' });
  await lab.untilState('rings', 'Failed');
  const printed = await kubectlOf(lab.cluster)(['describe', 'workflows.arpeggio.dev', 'rings', '-n', 'traces']);
  expect(printed).toContain(String.raw`a\u0007b\u0086c\u202ed`);
  expect(printed).not.toMatch(/[^\n\P{C}]/u);
});

test('with the option for stable span names, a Workflow\'s span is named "workflow", without the Workflow\'s own name', async () => {
  const traces = new OtlpTraces({ service: 'stable', about: {}, ratio: 1, hasStableNames: true, log: console });
  onTestFinished(() => traces.close());
  const span = { traceId: '3'.repeat(32), isSampled: true, kind: 'Internal', startMs: 1, endMs: 2 } as const;
  const rest = { outcome: 'succeeded', attributes: {} };
  traces.add({ ...span, ...rest, spanId: '1'.repeat(16), name: 'workflow canvas-7', stableName: 'workflow' });
  traces.add({ ...span, ...rest, spanId: '2'.repeat(16), name: 'send add' });
  const names = () => collector.spans.filter(({ service }) => service === 'stable').map(({ name }) => name);
  await expect.poll(names).toEqual(['workflow', 'send add']);
});

test('a Workflow that names a parent trace has its spans in that trace', async () => {
  const traceId = '0af7651916cd43dd8448eb211c80319c';
  const annotations = { 'arpeggio.dev/traceparent': `00-${traceId}-b7ad6b7169203331-01` };
  for (const name of ['one', 'other'])
    await lab.cluster.api.expect('POST', '/apis/arpeggio.dev/v1alpha1/namespaces/traces/workflows', {
      apiVersion: 'arpeggio.dev/v1alpha1',
      kind: 'Workflow',
      metadata: { name, annotations },
      spec: { task: 'square', args: [3], queue: 'traced' },
    });
  const spans = (): readonly CollectedSpan[] => collector.spans.filter((span) => span.traceId === traceId);
  await expect.poll(() => spans().length).toBe(6);
  const tops = spans().filter(({ parentSpanId }) => parentSpanId === 'b7ad6b7169203331');
  expect(tops.map(({ name }) => name).toSorted()).toEqual(['workflow one', 'workflow other']);
  expect(new Set(spans().map(({ spanId }) => spanId)).size).toBe(6);
});

test('a Celery worker with OpenTelemetry instrumentation continues the trace of the Workflow', async () => {
  const app = new URL('../celery/traced.py', import.meta.url).pathname;
  const options = { app, connection: lab.connection, requirements: withOpenTelemetry };
  await lab.space.create('TaskQueue', 'python', {});
  const celery = await startCeleryWorker({ ...options, queues: ['python'], concurrency: 1 });
  await lab.space.create('Workflow', 'in-python', { task: 'place_in_trace', queue: 'python' });
  const { result } = await lab.untilState('in-python', 'Succeeded');
  await celery.stop(0);
  const sent = (): CollectedSpan | undefined => collector.spans.find(({ name }) => name === 'send place_in_trace');
  await expect.poll(sent).toBeDefined();
  expect(result).toEqual([sent()?.traceId, sent()?.spanId]);
});

test.each([
  { queue: 'with-objects', canvases: {} },
  { queue: 'without-objects', canvases: { workflowAfter: '1h' } },
])(
  "the caller's trace continues through a canvas that the arpeggio_celery package sends (queue $queue)",
  async ({ queue, canvases }) => {
    await withCanvasQueue(queue, canvases);
    const app = new URL('../celery/traced.py', import.meta.url).pathname;
    const env = { PYTHONPATH: join(REPOSITORY, 'python'), PYTHONDONTWRITEBYTECODE: '1' };
    const printed = await runPython(
      { app, connection: lab.connection, requirements: withOpenTelemetry, env },
      `import arpeggio_celery, traced
traced.begin()
arpeggio_celery.install(app, queue='${queue}', fallback=False)
square = app.signature('square', queue='on-wire')
with traced.trace.get_tracer('shop').start_as_current_span('upload') as span:
    result = (square.clone((3,)) | square)()
print(format(span.context.trace_id, '032x'), arpeggio_celery.workflow_name(result))`,
    );
    const [traceId, name] = printed.split(' ');
    const names = (): string[] => collector.spans.filter((span) => span.traceId === traceId).map((span) => span.name);
    await expect
      .poll(() => names().toSorted())
      .toEqual(['run square', 'run square', 'send square', 'send square', `workflow ${name}`]);
  },
);
