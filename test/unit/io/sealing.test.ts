import { randomBytes, randomUUID } from 'node:crypto';
import { describe, expect, test } from 'vitest';
import { stringifyJson } from '#core/base/json-text.ts';
import { limits } from '#core/base/limits.ts';
import { encodeTaskMessage } from '#core/celery/encode-task-message.ts';
import { showPastWorkflow } from '#core/queues/contents/show-past-workflow.ts';
import { redactSpec } from '#core/resources/sealing/redact.ts';
import { resolveTemplate } from '#core/runs/templates/resolve-template.ts';
import { parseWorkflowSpec } from '#core/runs/canvas/parse-workflow-spec.ts';
import type { Workflow } from '#core/resources/workflow/workflow.ts';
import { redactPastWorkflow } from '#data-api/contents/redacted-runs.ts';
import { sealedOutlineOf } from '#io/compression/packed-canvas.ts';
import { KeySecret } from '#io/sealing/key-secret.ts';
import { SealKeys } from '#io/sealing/seal-keys.ts';
import { openWorkflow, sealResult, sealWorkflow } from '#io/sealing/sealed-workflow.ts';
import { readCanvas } from '#operator/canvas-intake/read-canvas.ts';
import { planWorkflow } from '#operator/controllers/workflow/workflow-plan.ts';
import { errorOfResponse } from '#io/kube/kube-error.ts';

const keysOf = (key = randomBytes(32)) =>
  new SealKeys(
    () => Promise.resolve([key]),
    () => 0,
  );
const keys = keysOf();
const args = ['(not shown)'];

function accept(canvas: object) {
  const queue = {
    metadata: { name: 'workflows', namespace: 'shop' },
    spec: { connection: 'c', canvases: {} },
  } as never;
  const id = randomUUID();
  const texts = { argsText: stringifyJson([canvas]), kwargsText: stringifyJson({}) };
  const text = encodeTaskMessage({ id, task: 'arpeggio.run', ...texts, queue: 'workflows', deliveryTag: id });
  const reading = readCanvas(text, { queue, queues: [], declared: {}, nowMs: 0 });
  if (reading.is !== 'Workflow') throw new Error(JSON.stringify(reading));
  return { ...reading, workflow: reading.wanted as Workflow };
}

describe('a redacted spec', () => {
  test.each([
    [
      { task: 'a', kwargs: { password: 'x' }, queue: 'q' },
      { task: 'a', args, queue: 'q' },
    ],
    [
      { task: 'a', finally: [{ task: 'b', args: ['x'] }] },
      { task: 'a', finally: [{ task: 'b', args }] },
    ],
    [{ map: { task: 'a', over: [['x'], ['y']], unpack: true } }, { map: { task: 'a', range: 2 } }],
    [{ map: { task: 'a', over: [] } }, { map: { task: 'a', range: 0 } }],
    [{ map: { task: 'a', range: { start: 4711, stop: 4716, step: 2 } } }, { map: { task: 'a', range: 3 } }],
  ])('is valid, and has the steps and options without the values: %j', (spec, expected) => {
    expect(redactSpec(spec)).toEqual(expected);
    expect(parseWorkflowSpec(expected).ok).toBe(true);
  });

  test('of a template is valid, and the same for any values of its parameters', () => {
    const pin = { $parameter: 'pin' };
    const parameters = [{ name: 'pin', type: 'string' }];
    const inner = { metadata: { name: 'inner' }, spec: { parameters, task: 'b', args: [pin] } };
    const chain = [{ task: 'a', when: 'parameters.pin != ""' }, { template: { name: 'inner', parameters: { pin } } }];
    const [one, other] = ['1234', '4321'].map((value) => {
      const call = { template: { name: 'outer', parameters: { pin: value } } };
      const resolved = resolveTemplate({ metadata: { name: 'outer' }, spec: { parameters, chain } }, call, () => inner);
      return redactSpec(resolved.ok ? { ...resolved.value } : {});
    });
    expect(one).toEqual(other);
    expect(parseWorkflowSpec(one)).toMatchObject({ ok: true });
  });
});

describe('a sealed Workflow', () => {
  const { workflow } = accept({ task: 'log_in', args: ['hunter2'], options: { task_id: 'chosen' } });

  test('opens to the Workflow that was sealed, with its result and later changes of its settings', async () => {
    const sealed = await sealWorkflow(workflow, keys);
    const status = await sealResult(sealed, { result: 'hunter2', resultJson: '2.0', done: 1 }, keys);
    expect(JSON.stringify([sealed, status])).not.toMatch(/hunter2|2\.0/);
    expect(await openWorkflow({ ...sealed, spec: { ...(sealed.spec as object), cancel: true }, status }, keys)).toEqual(
      {
        ok: true,
        value: {
          ...workflow,
          spec: { ...(workflow.spec as object), cancel: true },
          status: { result: 'hunter2', resultJson: '2.0', done: 1 },
        },
      },
    );
  });

  test('cannot be planned without its key, but has the task ids of its client', async () => {
    const sealed = await sealWorkflow(workflow, keys);
    expect(await openWorkflow(sealed, keysOf())).toMatchObject({ error: { reason: 'SealKeyMissing' } });
    expect(planWorkflow(sealed).ok).toBe(false);
    expect(sealedOutlineOf(sealed.spec)?.root).toMatchObject({ task: 'log_in', args: [], sent: { id: 'chosen' } });
  });

  test.each([
    ['another name', { name: 'other' }, {}],
    ['another namespace', { namespace: 'other' }, {}],
    ['another task', {}, { task: 'harmless' }],
    ['showResult', {}, { showResult: true }],
    ['no ciphertext', {}, { celeryCanvas: 'sealed:' }],
  ])('is invalid with %s', async (_what, metadata, spec) => {
    const sealed = await sealWorkflow(workflow, keys);
    const changed = {
      ...sealed,
      metadata: { ...sealed.metadata, ...metadata },
      spec: { ...(sealed.spec as object), ...spec },
    };
    expect(await openWorkflow(changed, keys)).toMatchObject({ error: { reason: 'Invalid' } });
  });

  test.each([
    [380, false],
    [1_010, false],
    [1_045, true],
  ])('with %d KiB of random arguments fits in an object, or else stays in Redis', async (kib, isOffloaded) => {
    const large = accept({ task: 'a', args: [randomBytes(kib * 1024).toString('base64')] });
    expect(large.isTooLarge === true).toBe(isOffloaded);
    expect(stringifyJson((await sealWorkflow(large.workflow, keys)).spec).length).toBeLessThan(limits.specBytes);
  });
});

describe("the operator's key", () => {
  const target = { namespace: 'shop', name: 'run', part: 'spec' } as const;
  function openSecret() {
    const state = { data: {} as Record<string, string>, status: 200, nowMs: 0 };
    const call = ({ method, body = '' }: { method: string; body?: string }) => {
      if (state.status !== 200) return Promise.reject(errorOfResponse(method, state.status, ''));
      if (method === 'PATCH') Object.assign(state.data, (JSON.parse(body) as typeof state).data);
      return Promise.resolve(JSON.stringify({ metadata: { name: 'key', namespace: 'system' }, data: state.data }));
    };
    const start = () => {
      const secret = new KeySecret({ call } as never, { namespace: 'system' });
      const log = { warn: () => undefined } as never;
      return new SealKeys(
        (held) => secret.readAndRepair(held, log),
        () => state.nowMs,
      );
    };
    return { state, start };
  }

  test('is written back when its Secret was emptied, so that the next operator opens what was sealed', async () => {
    const { state, start } = openSecret();
    const first = start();
    const sealed = await first.seal('text', target);
    Object.assign(state, { data: {}, nowMs: 60_000 });
    await first.load();
    expect(await start().open(sealed, target)).toEqual({ ok: true, value: 'text' });
  });

  test('returns as an earlier key when it is replaced, and an administrator can then remove it', async () => {
    const { state, start } = openSecret();
    const operator = start();
    await operator.load();
    const old = state.data['key'];
    state.data = { key: 'bmV3' };
    await operator.reload();
    expect(Object.values(state.data)).toEqual(['bmV3', old]);
    state.data = { key: 'bmV3' };
    await operator.reload();
    expect(state.data).toEqual({ key: 'bmV3' });
  });

  test('still seals while the API server is down or its Secret cannot be restored, unlike an operator that starts then', async () => {
    const { state, start } = openSecret();
    const operator = start();
    const sealed = await operator.seal('text', target);
    Object.assign(state, { status: 503, nowMs: 60_000 });
    await expect(operator.seal('text', target)).resolves.toBeTypeOf('string');
    Object.assign(state, { status: 404, nowMs: 120_000 });
    await expect(operator.seal('text', target)).resolves.toBeTypeOf('string');
    await expect(start().seal('text', target)).rejects.toThrow(
      'the Secret system/arpeggio-operator-key has no usable key',
    );
    expect(await operator.open(sealed, target)).toEqual({ ok: true, value: 'text' });
  });
});

test.each([
  ['a sent canvas', `canvas-${randomUUID()}`, {}, true],
  ['a sent canvas whose id is no UUID', `canvas-${'a'.repeat(40)}`, {}, true],
  ['a resubmitted canvas', `canvas-${randomUUID()}-x7k2b`, {}, true],
  ['a canvas that was resubmitted under another name', 'again', { celeryCanvas: 'AAAA' }, true],
  ['an applied Workflow', 'canvas-demo', {}, false],
])('a past run that 0.9.0 recorded is redacted if an app sent it: %s', (_what, workflow, fields, isRedacted) => {
  const summary = { uid: randomUUID(), workflow, labels: {}, parameters: { pin: 'hunter2' }, result: 'hunter2' };
  const details = { failures: [], steps: [], spec: { task: 'a', args: ['hunter2'], ...fields } };
  const shown = JSON.stringify(redactPastWorkflow(showPastWorkflow(summary as never, 'shop', details)));
  expect(shown.match(/hunter2/g)?.length ?? 0).toBe(isRedacted ? 0 : 3);
});
