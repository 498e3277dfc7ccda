import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { stringifyJson, type JsonText } from '#core/base/json-text.ts';
import { limits } from '#core/base/limits.ts';
import { encodeTaskId } from '#core/base/task-id.ts';
import { sentMessageOf, type TaskStep } from '#core/runs/canvas/plan.ts';
import type { TaskMessage, TaskMessageDraft } from '#core/celery/task-message.ts';
import { resolveTemplate } from '#core/runs/templates/resolve-template.ts';
import type { Workflow, WorkflowSpec } from '#core/resources/workflow/workflow.ts';
import { followsHeaderOf } from '#core/runs/workflow/publish/follows-header.ts';
import { CanvasReader } from '#operator/canvas-intake/canvas-reader.ts';
import { clientIdsOfMessage, readCanvas } from '#operator/canvas-intake/read-canvas.ts';
import type { Route } from '#operator/engine/ports/route.ts';
import type { RunEngine } from '#operator/engine/run-engine.ts';
import { settle } from '../support/fixtures/manual-clock.ts';
import { canvasParseContext, chain, chord, group, runMessage, sig, workflowOf } from '../support/runs/sent-canvas.ts';
import { RunWorld } from './run-world.ts';
import { decoded, planOfSent as planOf, rawMessagesOf } from './sent-run.ts';

const times = <T>(count: number, make: (at: number) => T): T[] => Array.from({ length: count }, (_, at) => make(at));
const sent = (canvas: object | string, more?: Partial<TaskMessageDraft>): Workflow =>
  workflowOf(readCanvas(runMessage(canvas, more), canvasParseContext));

/** The messages of a whole run, in which every task returns 7. */
async function messagesOf(workflow: Workflow, route: Partial<Route> = {}): Promise<readonly TaskMessage[]> {
  return (await rawMessagesOf(planOf(workflow), route)).map(decoded);
}

test('the arguments of a canvas sent by a Celery client reach its tasks unchanged', async () => {
  const args = '[100.0, {"name": 1, "2": 2, "1": 3}, 1180591620717411303424, NaN, {"$result": "x"}, "\\ud800"]';
  const [message] = await messagesOf(sent(`{"task": "a", "args": ${args}, "kwargs": {"z": -0.0, "a": null}}`));
  expect(message).toMatchObject({ argsText: args, kwargsText: '{"z":-0.0,"a":null}' });
});

describe('in a canvas sent by a Celery client, custom headers', () => {
  const json = (fields: object) => new Map(Object.entries(fields).map(([name, value]) => [name, stringifyJson(value)]));

  test('on the whole canvas reach every task, while headers on a signature reach only that task', async () => {
    const options = { headers: { source: 'own' }, shadow: 'nice', stamped_headers: ['job'], job: [1] };
    const workflow = sent(group([sig('a', [], { options }), sig('b')], { task_id: 'both', headers: { batch: 2 } }), {
      headers: json({ tenant: 'a-secret', source: 'all' }),
      stamps: '{"site":1}' as JsonText,
      stampedHeaders: '["site"]' as JsonText,
    });
    const [a, b] = await messagesOf(workflow);
    expect(a).toMatchObject({ shadow: 'nice', group: 'both', groupIndex: 0, stamps: '{"site":1,"job":[1]}' });
    expect(b).toMatchObject({ shadow: null, group: 'both', groupIndex: 1, stampedHeaders: '["site"]' });
    expect([a, b].map((each) => ['tenant', 'source', 'batch'].map((name) => each?.headers.get(name)))).toEqual([
      ['"a-secret"', '"own"', '2'],
      ['"a-secret"', '"all"', '2'],
    ]);
    expect(JSON.stringify(workflow)).not.toContain('a-secret');
  });

  test('cannot override the headers that Arpeggio relies on, and trying to gives a warning', async () => {
    const headers = { id: 'x', task: 'other', ignore_result: true, arpeggio_key: 'x', compression: 'zip' };
    const reading = readCanvas(runMessage(sig('a', [], { options: { headers } })), canvasParseContext);
    const [message] = await messagesOf(workflowOf(reading));
    expect(message).toMatchObject({ task: 'a', ignoreResult: false, id: expect.stringMatching(/^.{36}$/) as string });
    expect(message?.headers.get('arpeggio_key')).toMatch(/\/0\/0"$/);
    expect(reading).toHaveProperty(
      'warnings.0',
      expect.stringContaining('has the header id, which only Arpeggio sets'),
    );
  });

  test("that exceed the broker's size limit fail the canvas at once", () => {
    const text = runMessage(sig('a', [], { options: { headers: { one: 'x'.repeat(60) } } }), {
      headers: json({ two: 'x'.repeat(60) }),
    });
    expect(readCanvas(text, { ...canvasParseContext, maxHeaderBytes: 100 })).toHaveProperty(
      'end.exception.messageText',
      expect.stringContaining('canvas has more than 100 bytes of headers'),
    );
  });
});

describe('a large group sent by a Celery client', () => {
  const long = 'x'.repeat(25_000);
  const member = (at: number) =>
    chain([
      sig('a', [at], { kwargs: { long, at }, options: { task_id: `a${at}`, headers: at === 3 ? { odd: 1 } : {} } }),
      sig('b', [-at - 1]),
    ]);

  test('is stored compactly as a map, and each task still gets its own id, its arguments and the previous result', async () => {
    const workflow = sent(
      chain([sig('first', [], { options: { task_id: 'f' } }), chord(times(30, member), sig('last'))]),
    );
    expect(
      planOf(workflow)
        .steps.map(({ kind }) => kind)
        .join(),
    ).toBe('Chain,Task,Map,Chain,Task,Task,Task');
    expect(workflow.spec).toHaveProperty('chain.1.map.each.chain.0', { task: 'a', args: ['(not shown)'] });
    const messages = await messagesOf(workflow);
    const of = (name: string) => messages.filter(({ task }) => task === name);
    expect(
      of('a').map(({ id, parentId, argsText, kwargsText, headers }) => [
        id,
        parentId,
        argsText,
        kwargsText,
        headers.has('odd'),
      ]),
    ).toEqual(times(30, (at) => [`a${at}`, 'f', `[7, ${at}]`, JSON.stringify({ long, at }), at === 3]));
    expect(of('b').map(({ argsText }) => argsText)).toEqual(times(30, (at) => `[7, ${-at - 1}]`));
    expect(of('last')[0]?.argsText).toBe(`[[${times(30, () => 7).join(', ')}]]`);
  });

  test('is parsed in a worker thread and stored outside its Workflow object if it is too large for a Kubernetes object', async () => {
    const members = times(30_000, (at) =>
      sig('a', [], { kwargs: { at, key: crypto.randomUUID() }, options: { task_id: crypto.randomUUID() } }),
    );
    const reading = await new CanvasReader().read(runMessage(chord(members, sig('last'))), canvasParseContext);
    const workflow = workflowOf(reading);
    const offloadedCanvas = 'offloadedCanvas' in reading ? reading.offloadedCanvas : undefined;
    expect(JSON.stringify(workflow).length).toBeLessThan(1_000);
    expect(members[29_999]).toHaveProperty(
      'options.task_id',
      sentMessageOf(planOf(workflow, offloadedCanvas), { step: 2, member: 29_999 })?.id,
    );
    expect(() => planOf(workflow)).toThrow('send the canvas again');
  }, 120_000);

  test.runIf(process.platform === 'linux')(
    "fails if parsing it would exceed the memory of the operator's container",
    async () => {
      const text = runMessage(group(times(30, member)));
      const limit = vi
        .spyOn(process, 'constrainedMemory')
        .mockReturnValueOnce(2 ** 40)
        .mockReturnValue(2 ** 20);
      onTestFinished(() => limit.mockRestore());
      expect(JSON.stringify(await new CanvasReader().read(text, canvasParseContext))).toContain("operator's memory");
    },
  );
});

test('long messages that follow each other are parsed by one worker thread', async () => {
  const read = (task: string) =>
    new CanvasReader().read(runMessage(sig(task, ['x'.repeat(500_000)])), canvasParseContext);
  await read('first');
  const onStart = vi.fn<() => void>();
  process.on('worker', onStart);
  onTestFinished(() => void process.off('worker', onStart));
  for (const task of ['second', 'third']) expect(await read(task)).toMatchObject({ is: 'Workflow', tasks: [task] });
  expect(onStart).not.toHaveBeenCalled();
});

describe('a message that is long enough to be parsed in a worker thread keeps numbers such as 1.0', () => {
  const values = '{"rate": 1.0, "id": 9007199254740993}';

  test.each([
    ['in the arguments of a canvas', `{"task": "a", "kwargs": ${values}}`, '{}'],
    ['in the parameters of a template', '"train"', `{"parameters": ${values}}`],
  ])('%s', async (_, canvas, kwargsText) => {
    const text = runMessage(canvas, { kwargsText: kwargsText as JsonText }) + ' '.repeat(600_000);
    const reading = await new CanvasReader().read(text, canvasParseContext);
    expect(reading).toEqual(readCanvas(text, canvasParseContext));
    expect(stringifyJson(reading)).toContain('"id":9007199254740993');
  });
});

test('a chain of a hundred chords runs, although Celery nests each chord inside the previous one', async () => {
  const stages = times(100, () => 0).reduce<object>(
    (rest) => chord([sig('part'), sig('part')], chain([sig('join'), rest])),
    chain([]),
  );
  expect(await messagesOf(sent(stages))).toHaveLength(300);
});

test('an empty chain adds nothing to the results of a group', async () => {
  const messages = await messagesOf(sent(chord([chain([]), sig('a'), chain([chain([])])], sig('sum'))));
  expect(messages.at(-1)?.argsText).toBe('[[7]]');
});

test('a result up to the message size limit passes to the next step, and one byte more fails its step', async () => {
  const plan = planOf(sent(chain([sig('a'), sig('b', [], { immutable: true })])));
  const most = limits.listBytes - '""'.length;
  expect(await rawMessagesOf(plan, {}, 'x'.repeat(most))).toHaveLength(2);
  await expect(rawMessagesOf(plan, {}, 'x'.repeat(most + 1))).rejects.toThrow("'Failed'");
});

test("a task's headers list the task ids of the group of chains that follows it, unless the list would exceed the header size limit", () => {
  const member = (at: number) => chain(['a', 'b'].map((id) => sig(id, [], { options: { task_id: `${id}${at}` } })));
  const toldOf = (count: number, mostBytes: number): unknown => {
    const plan = planOf(sent(chain([sig('first'), group(times(count, member), { task_id: 'all' })])));
    const [[, text] = []] = followsHeaderOf(plan, { step: plan.steps[1] as TaskStep, member: 0 }, mostBytes);
    return JSON.parse(text ?? '');
  };
  const result = (at: number) => [[`b${at}`, [[`a${at}`, null], null]], null];
  expect(toldOf(30, 2_000)).toEqual({
    chain: 1,
    chain_ids: '["all"]',
    children_by_chain: JSON.stringify([[['all', null], times(30, result)]]),
  });
  expect(toldOf(100, 2_000)).toEqual({ chain: 1, chain_ids: '["all"]' });
});

test("the final result of a Celery client's canvas stays in Redis up to 1 MiB, even if the queue sets a lower limit for intermediate results", async () => {
  const messages = await messagesOf(sent(chain([sig('a'), sig('b')])), { valuesAbove: 1_000 });
  expect(messages.map(({ headers }) => headers.get('arpeggio_values_above'))).toEqual(['1000', '1048576']);
});

test('the workers of a sent canvas are not asked to encode arrays, so its results stay as in Celery', async () => {
  const route = { carriesErrbacks: true };
  const canvas = sent(sig('a'));
  const [ofCanvas] = await messagesOf(canvas, route);
  const [ofWorkflow] = await messagesOf({ ...canvas, spec: { task: 'a' } }, route);
  expect([ofCanvas, ofWorkflow].map((message) => message?.headers.has('arpeggio_arrays'))).toEqual([false, true]);
});

describe('a WorkflowTemplate that a Celery client calls by name', () => {
  function called(more?: Partial<TaskMessageDraft>): Workflow {
    const template = { metadata: { name: 'train' }, spec: { chain: [{ task: 'a' }, { task: 'b' }] } };
    const spec = resolveTemplate(template, { template: { name: 'train' } });
    if (!spec.ok) throw new Error(JSON.stringify(spec.error));
    return { ...sent('"train"', more), spec: spec.value };
  }
  const tenant = (value: string) => ({ headers: new Map([['tenant', stringifyJson(value)]]) });

  test('gives the headers and stamps of the call to every task', async () => {
    const stamped = { stamps: '{"site":1}' as JsonText, stampedHeaders: '["site"]' as JsonText };
    const workflow = called({ ...tenant('a-secret'), ...stamped });
    const seen = (await messagesOf(workflow)).map(({ headers, stamps }) => [headers.get('tenant'), stamps]);
    expect(seen).toEqual(times(2, () => ['"a-secret"', '{"site":1}']));
    expect(JSON.stringify(workflow)).not.toContain('a-secret');
  });

  test('stores its final result outside Redis only above 1 MiB, because the client can read results only from Redis', async () => {
    const messages = await messagesOf(called(), { valuesAbove: 1_000 });
    expect(messages.map(({ headers }) => headers.get('arpeggio_values_above'))).toEqual(['1000', '1048576']);
  });

  test('is rejected if the headers of the call are too long or corrupt', () => {
    expect(() => called(tenant('x'.repeat(70_000)))).toThrow('more than 65536 bytes of headers');
    const { metadata, ...rest } = called();
    const annotations = { ...metadata.annotations, 'arpeggio.dev/celery-headers': btoa('{"tenant":"{"}') };
    expect(() => planOf({ ...rest, metadata: { ...metadata, annotations } })).toThrow('cannot be parsed');
  });
});

test("a `task_id` in a Celery client's canvas is replaced, with a warning, if it belongs to a task of another Workflow", async () => {
  const id = encodeTaskId({ run48: 'b'.repeat(12), round: 0, step: 1, member: 0, attempt: 0, kind: 'Message' });
  const text = runMessage(chain([sig('a', [], { options: { task_id: id } })]));
  const reading = readCanvas(text, canvasParseContext);
  expect(await messagesOf(workflowOf(reading))).toMatchObject([{ id: expect.stringMatching(/^aaaaaaaa-/) as string }]);
  expect(reading).toHaveProperty(
    'warnings.0',
    expect.stringContaining('has a task_id that belongs to a task of a Workflow'),
  );
  expect(clientIdsOfMessage(text).ids).toEqual([]);
});

test("a large group in a client's canvas still gets the previous step's result after Redis has lost that result", async () => {
  const member = (at: number) => sig('part', [], { kwargs: { at, long: 'x'.repeat(25_000) } });
  const plan = planOf(sent(chain([sig('first', [5]), chord(times(30, member), sig('last'))])));
  const world = new RunWorld();
  const { settings } = world;
  const begin = async (engine: RunEngine) => {
    const order = { uid: settings.run.uid, plan, digest: '', settings, onChange: () => undefined };
    (await engine.begin({ ...order, router: (task) => world.router(task, undefined) }))?.release();
    await settle();
  };
  const before = await world.engine();
  world.slots = 1;
  await begin(before);
  await world.succeed(world.take(), 5);
  before.close();
  world.store.loseResults(settings.run.uid);
  await begin(await world.engine());
  await world.workAll();
  expect(plan.steps[2]?.kind).toBe('Map');
  expect(world.called.at(-1)).toEqual(['last', [times(30, () => 5)]]);
});

describe("a copy of the Workflow that was created for a Celery client's canvas", () => {
  const original = sent(chain([sig('a', [1], { options: { task_id: 'mine', headers: { tenant: 't' } } })]));
  const spec = original.spec as WorkflowSpec;
  const copy = (changed: object): Workflow => ({
    ...original,
    metadata: { ...original.metadata, name: 'copy' },
    spec: { ...spec, ...changed },
  });

  test('keeps the headers of the original, but not its task ids', () => {
    expect(
      [original, copy({ deadline: '1h' })].map((each) => sentMessageOf(planOf(each), { step: 1, member: 0 })),
    ).toEqual([{ id: 'mine', headers: { tenant: '"t"' } }, { headers: { tenant: '"t"' } }]);
  });

  test.each([
    { changed: { chain: [{ task: 'a', args: [2] }] }, says: 'contains tasks or arguments that differ from the rest' },
    { changed: { chain: [{ task: 'a', args: [1], retry: {} }] }, says: 'contains tasks or arguments that differ' },
    { changed: { finally: [{ task: 'b' }] }, says: 'contains tasks or arguments that differ' },
    { changed: { celeryCanvas: spec.celeryCanvas?.slice(4) }, says: 'is damaged; remove this field' },
  ])(
    'is rejected if an edit makes the spec disagree with the original canvas in `celeryCanvas`: $changed',
    ({ changed, says }) => {
      expect(() => planOf(copy(changed))).toThrow(`spec.celeryCanvas: ${says}`);
    },
  );

  test('runs its edited spec once the `celeryCanvas` field is removed', async () => {
    const [message] = await messagesOf(copy({ chain: [{ task: 'a', args: [2] }], celeryCanvas: undefined }));
    expect(message?.argsText).toBe('[2]');
  });
});
