import { expect, test } from 'vitest';
import type { TaskQueue } from '#core/resources/task-queue/task-queue.ts';
import { WorkflowController, type WorkflowControllerDeps } from '#operator/controllers/workflow/workflow.ts';
import { CanvasBursts } from '#operator/observed/canvas-bursts.ts';
import { CanvasIntake } from '#operator/canvas-intake/canvas-intake.ts';
import type { CanvasPorts } from '#operator/canvas-intake/canvas-ports.ts';
import { emptyRunCounts } from '#operator/canvas-intake/canvas-queue-capacity.ts';
import { CanvasRunCounts } from '#operator/canvas-intake/canvas-run-counts.ts';
import { readCanvas } from '#operator/canvas-intake/read-canvas.ts';
import { canvasParseContext, runMessage, sig, workflowOf } from '../../../support/runs/sent-canvas.ts';

/** The intake of one canvas queue, and the controller of a new Workflow from that queue. */
function operatorWith(canvases: object, otherQueue: object = {}) {
  const { queue: plain } = canvasParseContext;
  const queue: TaskQueue = { ...plain, spec: { ...plain.spec, canvases } };
  const workflow = workflowOf(readCanvas(runMessage(sig('a')), canvasParseContext));
  const clock = { ms: 0 };
  const starting = new Error('the Workflow is starting');
  const reserved: TaskQueue[] = [];
  const nothing = () => undefined;
  const deps = {
    timers: { nowMs: () => clock.ms },
    config: {},
    leadership: { isCertain: () => true },
    canvasBursts: new CanvasBursts(),
    canvasQueueLimits: new Map(),
    depths: new Map(),
    sealKeys: {},
    reflectors: { workflows: { get: () => workflow }, taskQueues: { group: () => [queue, { spec: otherQueue }] } },
    engines: { engines: () => [], find: nothing, rememberedRun: nothing },
    canvasRuns: { workflowAt: () => workflow, has: () => true, reserveQuota: (each: TaskQueue) => reserved.push(each) },
    deletedNamespaces: { isTerminating: () => false },
    runLimits: { isReplaced: () => false },
    admission: {
      waitingOutlineOf: () => {
        throw starting;
      },
    },
  } as unknown as WorkflowControllerDeps;
  const intake = new CanvasIntake(deps, new CanvasRunCounts(deps), nothing);
  /** Resolves to the number of messages that one pass reads. */
  const read = async (waiting: number, { live = 0, isDeferred = false, text = '' } = {}): Promise<number> => {
    let length = 0;
    const oldest = (_: string, most: number) => {
      length = Math.min(waiting, most);
      return Array.from({ length }, () => ({
        text,
        deadLetter: () => Promise.resolve(),
        remove: () => Promise.resolve(),
      }));
    };
    const readWith = () =>
      isDeferred
        ? undefined
        : { reading: { reading: { ...readCanvas(text, canvasParseContext), send: undefined }, undeclared: [] } };
    const ports = {
      canvases: { oldest, count: () => waiting - length },
      taskOptions: { readWith },
      reader: { forget: nothing },
    } as unknown as CanvasPorts;
    await intake.pass(
      queue,
      { objects: { ...emptyRunCounts(), live }, objectless: emptyRunCounts(), owesRecords: false },
      ports,
    );
    return length;
  };
  const reconcile = () =>
    new WorkflowController(deps).reconcile('key').catch((error: unknown) => (error === starting ? 'Starts' : error));
  return { clock, read, reconcile, reserved };
}

test('when Celery clients send a burst of canvases, their Workflows start only after the operator has read the whole burst from the queue', async () => {
  const { read, reconcile } = operatorWith({});
  for (const waiting of [1_200, 3]) {
    await read(waiting);
    expect(await reconcile()).toEqual({ requeueAfterMs: 100 });
  }
  await read(0);
  expect(await reconcile()).toBe('Starts');
});

test('a permanent backlog of canvases in a queue delays the start of their Workflows for only the first two seconds', async () => {
  const { clock, read, reconcile } = operatorWith({});
  await read(1_200);
  clock.ms = 2_000;
  await read(1_200);
  expect(await reconcile()).toBe('Starts');
});

test('Workflows start without waiting for the operator to read a whole burst of canvases if their namespace has a queue with per-key limits', async () => {
  const { read, reconcile } = operatorWith({}, { perKey: { key: 'kwargs.tenant', maxInFlight: 1 } });
  await read(1_200);
  expect(await reconcile()).toBe('Starts');
});

test("Workflows start without waiting for the operator to read a whole burst of canvases if one of the burst's messages cannot be processed yet", async () => {
  const { read, reconcile } = operatorWith({});
  await read(1_200, { isDeferred: true });
  await read(1_200);
  expect(await reconcile()).toBe('Starts');
});

test.each([
  [15, {}],
  [1_200, { maxRunning: 500 }],
  [1_200, { workflowAfter: '10s' }],
])(
  'Workflows start while a burst of canvases is still being read if the burst is small or the queue sets `maxRunning` or `workflowAfter`: %i canvases, settings %j',
  async (waiting, canvases) => {
    const { read, reconcile } = operatorWith(canvases);
    await read(waiting);
    expect(await reconcile()).toBe('Starts');
  },
);

test('the operator reads no more canvases from a queue in one batch than the limit on running Workflows still has room for', async () => {
  const { read } = operatorWith({});
  expect([await read(1_200), await read(1_200, { live: 90 })]).toEqual([16, 10]);
});

test.each([
  { when: 'the backlog fills the quota', waiting: 100, may: 'may' },
  { when: 'it fills what is left of the quota', waiting: 40, live: 60, may: 'may' },
  { when: 'the quota is enough for one more', waiting: 99, may: 'may not' },
  { when: 'the canvases of the batch were rejected', waiting: 100, text: '', may: 'may not' },
  { when: 'the queue has `maxRunning`', waiting: 100, canvases: { maxRunning: 50 }, may: 'may not' },
  { when: 'the order of calls matters', waiting: 100, other: { perKey: { key: 'kwargs.a' } }, may: 'may not' },
])(
  'after a batch of new Workflows, clients $may bypass the operator if $when',
  async ({ waiting, live = 0, text = runMessage(sig('a')), canvases = {}, other, may }) => {
    const { read, reserved } = operatorWith(canvases, other);
    await read(waiting, { live, text });
    expect(reserved).toHaveLength(may === 'may' ? 1 : 0);
  },
);
