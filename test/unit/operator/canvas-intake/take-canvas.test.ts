import { expect, test } from 'vitest';
import type { Workflow } from '#core/resources/workflow/workflow.ts';
import type { WaitingMessage } from '#io/brokers/canvas-broker.ts';
import { MemoryResultStore } from '#io/results/memory/memory-result-store.ts';
import { CanvasRunCounts } from '#operator/canvas-intake/canvas-run-counts.ts';
import { capacityOf } from '#operator/canvas-intake/canvas-queue-capacity.ts';
import { largeBytesOf } from '#operator/canvas-intake/canvas-workflow.ts';
import { readCanvas, type ParsedCanvas } from '#operator/canvas-intake/read-canvas.ts';
import { takeCanvases, type IntakeContext } from '#operator/canvas-intake/take-canvas.ts';
import type { ControllerDeps } from '#operator/controllers/controller-deps.ts';
import { canvasParseContext, group, runMessage, sig, workflowOf } from '../../../support/runs/sent-canvas.ts';
import { emptyCanvasRunRegistry } from '../../../support/fixtures/empty-canvas-runs.ts';
import { SealKeys } from '#io/sealing/seal-keys.ts';

const sealing = {
  sealKeys: new SealKeys(() => Promise.resolve([Buffer.from('key')]), Date.now),
};

const { queue } = canvasParseContext;
const mib = 2 ** 20;

/** Takes messages that read as given, and returns what became of them. */
async function taking(readings: readonly ParsedCanvas[], text = '') {
  const events: object[] = [];
  const logged: object[] = [];
  const remaining: ParsedCanvas[] = [...readings];
  const deps = {
    ...sealing,
    events: { recordEvent: (event: object) => events.push(event) },
    log: { warn: (fields: object, msg: string) => logged.push({ ...fields, msg }) },
    nowMs: () => 0,
    canvasRuns: { has: () => false, hasRunNamed: () => Promise.resolve(false) },
    reflectors: { workflows: { expected: { add: () => undefined } } },
    client: { call: () => Promise.resolve('{"metadata": {}}') },
  };
  const intake = {
    deps,
    remaining: { workflows: 100, isEngineFull: false },
    storedNames: new Set(),
    createAttempts: new Set(),
    storeAttempts: new Set(),
    recordedWarnings: new Set(),
    connection: { ref: {} },
    results: new MemoryResultStore(),
    reader: { forget: () => undefined },
    taskOptions: { readWith: () => Promise.resolve({ reading: { reading: remaining.shift(), undeclared: [] } }) },
  } as unknown as IntakeContext;
  const message: WaitingMessage = { text, remove: () => Promise.resolve(), deadLetter: () => Promise.resolve() };
  const taken = await takeCanvases(
    queue,
    readings.map(() => message),
    intake,
  );
  return { taken, events, logged };
}

function sized(bytes: number): Workflow {
  const workflow = workflowOf(readCanvas(runMessage(sig('a')), canvasParseContext));
  const annotations = { ...workflow.metadata.annotations, 'arpeggio.dev/celery-canvas-bytes': String(bytes) };
  return { ...workflow, metadata: { ...workflow.metadata, annotations } };
}

test('an invalid canvas that is sent twice is logged both times, but produces only one Kubernetes Event', async () => {
  const refused = readCanvas(runMessage(sig('a', [], { options: { countdown: 'soon' } })), canvasParseContext);
  const { taken, events, logged } = await taking([refused, refused]);
  expect(taken).toEqual(['Rejected', 'Rejected']);
  expect(logged).toMatchObject([{ taskId: 'sent' }, { taskId: 'sent' }]);
  expect(events).toMatchObject([{ reason: 'CanvasRefused', message: expect.stringContaining('countdown') as string }]);
});

test('a malformed signal message for a Workflow is logged as a rejected signal, and produces no Event about a rejected canvas', async () => {
  const text = runMessage(sig('a')).replace('arpeggio.run', 'arpeggio.signal');
  expect(await taking([readCanvas(text, canvasParseContext)], text)).toMatchObject({
    taken: ['Rejected'],
    events: [],
    logged: [{ msg: 'a signal was refused', why: expect.stringContaining('write [run, name]') as string }],
  });
});

test("if the API call that creates a canvas's Workflow gets no answer, the operator repeats it, even if the limit on Workflows has since been reached", async () => {
  const created: unknown[] = [];
  const added: unknown[] = [];
  const call = (request: unknown) => Promise.reject(new Error(`no answer to call ${created.push(request)}`));
  const deps = {
    ...sealing,
    nowMs: () => 0,
    client: { call },
    canvasRuns: {
      has: () => false,
      hasRunNamed: () => Promise.resolve(false),
      add: (_: unknown, run: unknown) => added.push(run),
    },
    reflectors: { workflows: { get: () => undefined, expected: { list: () => [] } } },
  };
  const reading = readCanvas(runMessage(sig('a')), canvasParseContext);
  const intake = {
    deps,
    storedNames: new Set(),
    createAttempts: new Set(),
    storeAttempts: new Set(),
    recordedWarnings: new Set(),
    results: new MemoryResultStore(),
    reader: { forget: () => undefined },
    taskOptions: { readWith: () => Promise.resolve({ reading: { reading, undeclared: [] } }) },
  };
  const message: WaitingMessage = { text: '', remove: () => Promise.resolve(), deadLetter: () => Promise.resolve() };
  for (const workflows of [1, 0]) {
    const pass = takeCanvases(queue, [message], {
      ...intake,
      remaining: { workflows, isEngineFull: false },
    } as unknown as IntakeContext);
    await expect(pass).rejects.toThrow('no answer');
  }
  expect([created.length, added]).toEqual([2, []]);
});

test('the limit on the total size of canvases counts the size of the resulting Workflow, even if the Celery message is much smaller', () => {
  const members = Array.from({ length: 15 }, () => sig('a'));
  const text = runMessage({ ...group(members), args: ['x'.repeat(100_000)] });
  expect(largeBytesOf(workflowOf(readCanvas(text, canvasParseContext)))).toBeGreaterThan(1_500_000);
  expect(largeBytesOf(workflowOf(readCanvas(runMessage(group(members)), canvasParseContext)))).toBe(0);
});

test('of three canvases of 30 MiB in one batch, the operator accepts two and postpones the third', async () => {
  const large: ParsedCanvas = { is: 'Workflow', id: 'sent', wanted: sized(30 * mib), warnings: [], tasks: [] };
  expect((await taking([large, large, large])).taken).toEqual(['Stored', 'Stored', 'Deferred']);
});

test.each([
  { count: 2, room: { bound: undefined, workflows: 98 } },
  { count: 3, room: { bound: 'TooManyBytes', workflows: 0, engineRuns: 0, runs: Infinity } },
])(
  'a queue accepts no more canvases once its running ones are too large in total: with $count running canvases of 45 MiB, it accepts $room.workflows more',
  async ({ count, room }) => {
    const all = Array.from({ length: count }, () => sized(45 * mib));
    const workflows = {
      list: () => all,
      group: () => all,
      listUncached: () => Promise.resolve([]),
      expected: { list: () => [] },
    };
    const deps = {
      reflectors: { workflows },
      canvasRuns: emptyCanvasRunRegistry(),
      term: AbortSignal.abort(),
    } as unknown as ControllerDeps;
    expect(capacityOf(queue, await new CanvasRunCounts(deps).of(queue), 'Any')).toMatchObject(room);
  },
);
