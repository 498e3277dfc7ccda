import { pino } from 'pino';
import { expect, expectTypeOf, test } from 'vitest';
import { heapBytesOf } from '#core/base/heap-bytes.ts';
import { gitopsOwnerOf } from '#core/resources/gitops-owner.ts';
import type { CronWorkflow } from '#core/resources/schedules/cron-workflow.ts';
import type { WorkflowTemplate } from '#core/resources/templates/workflow-template.ts';
import {
  awaitedTemplatesOf,
  hasDueWaits,
  hasSentCanvas,
  isTrimmed,
  type KeptSpec,
  type TrimmedWorkflow,
} from '#core/resources/trimmed.ts';
import type { Workflow, WorkflowSpec } from '#core/resources/workflow/workflow.ts';
import type { WorkflowStatus } from '#core/resources/workflow/workflow-status.ts';
import { runMetadata, scheduledRunOf } from '#core/runs/schedules/scheduled-run.ts';
import { contenderOf } from '#core/runs/workflow/admission/limit-queue.ts';
import { Reflector } from '#io/kube/reflector.ts';
import { resources } from '#io/kube/resource.ts';
import { WorkflowAdmission } from '#operator/controllers/workflow/workflow-admission.ts';
import { isLive, showsResult, ttlMsOf } from '#operator/controllers/workflow/workflow-settings.ts';
import { WorkflowStatusWriter } from '#operator/controllers/workflow/workflow-status-writer.ts';
import { trimSchedule, trimTemplate, trimWorkflow, trimWorkflowAgain } from '#operator/observed/trim-objects.ts';
import type { Reflectors } from '#operator/observed/reflectors.ts';
import { loadTemplatesWithinLimit, templatesTooLarge } from '#operator/observed/whole-templates.ts';

const text = '€'.padEnd(900_000, 'x');
const many = Object.fromEntries(Array.from({ length: 200 }, (_, at) => [`key-${at}`, '']));
const home = { connection: 'arpeggio', runId: 'a' };
const ended = { state: 'Failed', finishedAt: '2030-01-01T00:00:00Z', home };
const large = { args: [text] };
const idle = { home, state: 'Running', running: 0, startedAt: '2030-01-01T00:00:00Z' };
const delayed = { ...idle, nextDueAt: '2030-01-01T01:00:00Z' };

function workflowWith({ metadata, spec, status }: Partial<Record<'metadata' | 'spec' | 'status', object>>): Workflow {
  const identity = { name: 'import', namespace: 'shop', uid: 'uid', resourceVersion: '1', generation: 1 };
  return { metadata: { ...identity, ...metadata }, spec: { task: 'count', ...spec }, status } as Workflow;
}

test.for(
  Object.entries({
    'an argument': { spec: large },
    'the name of an argument': { spec: { kwargs: { [text]: 1 } } },
    'a parameter': { spec: { template: { name: 'a', parameters: { text } } } },
    'template steps': { spec: { chain: Object.keys(many).map((name) => ({ template: { name } })) } },
    'a sent canvas': { spec: { celeryCanvas: text }, status: ended },
    'a wait for a signal': { spec: large, status: { home, state: 'WaitingForSignal' } },
    'a wait without Redis': { spec: large, status: { home, state: 'ConnectionNotReady', waitingFor: [many] } },
    'a distant timer': { spec: large, status: delayed },
    'a suspension without Redis': {
      spec: { ...large, suspend: true },
      status: { ...idle, state: 'ConnectionNotReady' },
    },
    'a resume that waits for memory': { spec: large, status: { ...idle, state: 'Suspended' } },
    annotations: { metadata: { annotations: { ...many, note: text, 'arpeggio.dev/ran': text } } },
    labels: { metadata: { labels: many } },
    owners: { metadata: { finalizers: [text], ownerReferences: [{ kind: 'CronWorkflow', name: text }] } },
    status: { status: { ...ended, result: text, conditions: [{ type: 'Succeeded', message: text }] } },
    causes: {
      status: {
        conditions: [
          { type: 'Succeeded', message: '', causes: [{ reason: 'RouteConflict', queues: Object.keys(many) }] },
        ],
      },
    },
  }),
)(
  'the operator caches only a few fields of a large Workflow that is not running, even if its size comes from %s',
  ([, parts]) => {
    const cached = trimWorkflow(workflowWith(parts));
    expect(JSON.stringify(cached).length).toBeLessThan(1_500);
    expect(trimWorkflowAgain(cached as TrimmedWorkflow)).toEqual(cached);
  },
);

test('small Workflows and running Workflows are cached in full', () => {
  const cases = [
    { status: ended },
    { status: delayed },
    { spec: large, status: idle },
    { spec: large, status: { ...idle, nextDueAt: '2030-01-01T00:01:00Z' } },
    { spec: large, status: { ...idle, state: 'Suspended', running: 1 } },
    { spec: { celeryCanvas: text }, status: delayed },
  ];
  for (const each of cases.map(workflowWith)) expect(trimWorkflow(each)).toBe(each);
});

test('the cached summary of a large Workflow keeps its retry request, concurrency limit, TTL, schedule and GitOps owner', () => {
  const metadata = runMetadata(workflowWith({}) as unknown as CronWorkflow, { time: ended.finishedAt });
  const whole = workflowWith({
    metadata: { ...metadata, labels: { ...many, 'argocd.argoproj.io/instance': 'shop' } },
    spec: { retryFailed: 1, ttlAfterFinished: '1s', limit: { key: 'a' }, template: { name: 't', resolved: {} } },
    status: ended,
  });
  const cached = trimWorkflow(whole);
  expect([isLive(cached), ttlMsOf(cached), gitopsOwnerOf(cached.metadata)]).toEqual([true, 1_000, 'Argo CD']);
  expect(contenderOf(cached)?.limit).toMatchObject({ name: 't', key: 'a' });
  expect(scheduledRunOf(cached)?.schedule.uid).toBe('uid');
});

test("the cached summary of a large Workflow keeps `showResult: false`, so that the Workflow's error messages stay out of the run history", () => {
  expect(showsResult(trimWorkflow(workflowWith({ spec: { ...large, showResult: false } })))).toBe(false);
});

test('the cached summary of a large Workflow still shows that it came from a Celery canvas, that it awaits a signal, and which templates it needs', () => {
  const whole = workflowWith({
    spec: { celeryCanvas: text, template: { name: 'report' } },
    status: { home, state: 'WaitingForSignal', waitingFor: [many] },
  });
  expect(isTrimmed(trimWorkflow(whole))).toBe(true);
  for (const each of [whole, trimWorkflow(whole)])
    expect([hasSentCanvas(each), hasDueWaits(each), awaitedTemplatesOf(each)]).toEqual([true, true, ['report']]);
});

// The type check of `npm run check` judges this test.
test('code that reads a field which the operator drops from its cache does not compile', () => {
  type Cached<Name extends keyof Reflectors> = NonNullable<ReturnType<Reflectors[Name]['get']>>;
  type Status<Name extends 'workflows' | 'workflowTemplates'> = NonNullable<Cached<Name>['status']>;
  expectTypeOf<Cached<'workflows'>>().not.toExtend<Workflow>();
  expectTypeOf<Status<'workflows'>>().not.toExtend<WorkflowStatus>();
  expectTypeOf<KeptSpec>().not.toExtend<WorkflowSpec>();
  expectTypeOf<Status<'workflows'>['state']>().toEqualTypeOf<WorkflowStatus['state']>();
  // @ts-expect-error only `keptSpecOf` reads the spec
  expectTypeOf<Cached<'workflows'>['spec']>();
  // @ts-expect-error the tasks are dropped
  expectTypeOf<KeptSpec['chain']>();
  // @ts-expect-error the steps are dropped
  expectTypeOf<Status<'workflows'>['steps']>();
  // @ts-expect-error the spec is dropped
  expectTypeOf<Cached<'workflowTemplates'>['spec']>();
  // @ts-expect-error the parameters are dropped
  expectTypeOf<Status<'workflowTemplates'>['parameters']>();
  // @ts-expect-error the spec of the runs is dropped
  expectTypeOf<Cached<'cronWorkflows'>['spec']['workflow']>();
});

test('the cached summary of a large Workflow with a concurrency limit still records that its spec is invalid', () => {
  const whole = workflowWith({ spec: { ...large, limit: { name: 'a' }, chain: [] } });
  expect(trimWorkflow(whole)).toMatchObject({ trimmed: { isInvalid: true } });
});

test('the cached summaries of large WorkflowTemplates and CronWorkflows keep the names of the templates that they use', () => {
  const spec = { chain: [{ task: 'count', ...large }, { template: { name: 'report' } }] };
  const template = trimTemplate(workflowWith({ spec }) as unknown as WorkflowTemplate);
  const schedule = trimSchedule({
    ...workflowWith({ spec: { workflow: spec } }),
    kind: 'CronWorkflow',
  } as unknown as CronWorkflow);
  expect(heapBytesOf([template, schedule])).toBeLessThan(2_000);
  expect([template, schedule].flatMap(awaitedTemplatesOf)).toEqual(['report', 'report']);
});

test("a Workflow's spec cannot make the operator load hundreds of large templates", async () => {
  const spec = { chain: Object.keys(many).map((name) => ({ template: { name } })) };
  const loaded = await loadTemplatesWithinLimit(spec, (name) => Promise.resolve({ metadata: { name }, spec: large }));
  expect(loaded).toEqual({ ok: false, error: templatesTooLarge });
});

test('a new leader resumes only as many large Workflows that wait for a signal as fit into its memory', () => {
  const status = { home, state: 'WaitingForSignal' };
  const runs = Object.keys(many).map((name) => trimWorkflow(workflowWith({ metadata: { name }, spec: large, status })));
  const canvasRuns = { workflowAt: (key: string) => runs.find(({ metadata }) => key === `shop/${metadata.name}`) };
  const deps = { config: { memoryBytes: 256 * 2 ** 20 }, reflectors: { workflows: { size: 200 } }, canvasRuns };
  const admission = new WorkflowAdmission(deps as never, () => undefined);
  const outline = { steps: 1, mapTasks: 0, reservedSlots: 0 } as never;
  const resumed = runs.filter((run) => admission.waitOf(run, outline, { has: () => true }) === undefined);
  expect(resumed).toHaveLength(11);
});

test("the statuses of a namespace's large Workflows are written one at a time, and seconds apart", async () => {
  const paths = [] as string[];
  const response = Promise.withResolvers<string>();
  const call = ({ path }: { path: string }) => {
    paths.push(path.replace(/.*workflows\/(.*)\/status/, '$1'));
    return response.promise;
  };
  const deps = { client: { call }, reflectors: { workflows: { adopt: () => undefined } }, nowMs: () => 0 };
  const writer = new WorkflowStatusWriter(deps as never);
  const first = workflowWith({ metadata: { name: 'first' }, spec: large, status: { observedGeneration: 1 } });
  const others = [
    { metadata: { name: 'second' }, spec: large },
    { metadata: { name: 'neighbour', namespace: 'billing' }, spec: large },
    { metadata: { name: 'small' } },
  ];
  const writes = [first, ...others.map(workflowWith)].map((each) => writer.write(each, {}));
  await expect.poll(() => paths.toSorted()).toEqual(['first', 'neighbour', 'small']);
  response.resolve('{"metadata":{}}');
  await Promise.all(writes);
  expect(writer.sizeDelayMs(first, { awaitsStatus: false })).toBeGreaterThan(5_000);
  expect(writer.sizeDelayMs(first, { awaitsStatus: true })).toBe(0);
});

/** Writes a status through the operator's cache, whose API server replies with the metadata of the whole object. */
async function afterStatusWrite(whole: Workflow, status: WorkflowStatus) {
  const operations: unknown[] = [];
  const call = ({ body }: { body?: string }): Promise<string> => {
    if (body === undefined)
      return Promise.resolve(JSON.stringify({ metadata: { resourceVersion: '1' }, items: [whole] }));
    operations.push(...(JSON.parse(body) as unknown[]));
    return Promise.resolve(JSON.stringify({ metadata: { ...whole.metadata, resourceVersion: '2' } }));
  };
  const trimming = { trim: trimWorkflow, trimAgain: trimWorkflowAgain, cacheBytes: 0 };
  const options = { client: { call, watch: () => [] }, scope: { resource: resources.workflows }, namespaces: [] };
  const workflows = new Reflector<Workflow, TrimmedWorkflow>({
    ...options,
    log: pino({ enabled: false }),
    trimming,
  } as never);
  const stop = new AbortController();
  const running = workflows.run(stop.signal);
  await expect.poll(() => workflows.list().length).toBe(1);
  stop.abort();
  await running;
  const writer = new WorkflowStatusWriter({ client: { call }, reflectors: { workflows }, nowMs: () => 0 } as never);
  await writer.write(workflows.list()[0]!, status);
  return { cached: workflows.list()[0]!, operations };
}

test('the cached summary of a large Workflow stays small after the operator has written its status', async () => {
  const whole = workflowWith({ metadata: { annotations: { note: text } }, status: { state: 'Pending' } });
  const conditions = [{ type: 'Succeeded', status: 'Unknown', message: text }];
  const { cached } = await afterStatusWrite(whole, { state: 'WaitingForLimit', conditions } as WorkflowStatus);
  expect(cached).toMatchObject({ metadata: { resourceVersion: '2' }, status: { state: 'WaitingForLimit' } });
  expect(JSON.stringify(cached).length).toBeLessThan(1_500);
});

test('a large Workflow that ends while it awaits a signal loses status.waitingFor, and keeps its result', async () => {
  const status = { home, state: 'WaitingForSignal', waitingFor: [many], result: 1 };
  const next = { state: 'Failed', finishedAt: ended.finishedAt, rev: 2 } as const;
  const { cached, operations } = await afterStatusWrite(workflowWith({ spec: large, status }), next);
  const removals = operations.filter((each) => (each as { op: string }).op === 'remove');
  expect(removals).toEqual([{ op: 'remove', path: '/status/waitingFor' }]);
  expect([isTrimmed(cached), hasDueWaits(cached)]).toEqual([true, false]);
});
