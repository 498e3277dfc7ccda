import { describe, expect, test } from 'vitest';
import { runWorkflow } from '#cli/testing/testing-api.ts';
import { decodeTaskMessage } from '#core/celery/decode-task-message.ts';
import { classifyCanvasMessage } from '#core/runs/from-celery/classify-canvas-message.ts';
import { messageOf } from '../../sdk/broker/client-message.ts';
import { Canvas, contentsOf, sendWith, type Sender } from '../../sdk/canvas.ts';
import { chain, Client, group, map, type RunOutcome, type SendOptions } from '../../sdk/client-api.ts';

const app = new Client();
const flaky = app.task<(value: number) => number>('flaky');
const cleanUp = app.task<(outcome: RunOutcome, what: unknown) => void>('cleanUp');

function tasksFailing(times: number) {
  let calls = 0;
  return {
    flaky: (value: number) => {
      if ((calls += 1) <= times) throw new RangeError('not yet');
      return value + 1;
    },
    cleanUp: () => null,
  };
}

describe('a canvas that the TypeScript client builds with `retry` and `finally`', () => {
  const canvas = chain(flaky.s(1).set({ retry: { maxRetries: 2, backoff: 30, jitter: false } }), flaky.s());
  const options = { finally: [cleanUp.s({ folder: null })] };

  test.each([
    { failures: 2, state: 'Succeeded', result: 3 },
    { failures: 3, state: 'Failed', result: undefined },
  ])(
    'is retried after failures, and runs its `finally` task once at the end ($failures failures)',
    async ({ failures, state, result }) => {
      const run = await runWorkflow(canvas.toWorkflow(options), { tasks: tasksFailing(failures) });
      expect([run.state, run.result, Math.round(run.clock.elapsedMs / 1_000)]).toEqual([state, result, 90]);
      expect(run.callsOf('cleanUp').map(({ args }) => args)).toMatchObject([[{ state }, { folder: null }]]);
    },
  );

  test('has `retry` and `finally` in its spec when it is converted to a Workflow or to YAML', () => {
    expect(canvas.toWorkflow(options).spec).toMatchObject({
      chain: [{ retry: { maxRetries: 2, backoff: '30s', jitter: false } }, { task: 'flaky' }],
      finally: [{ task: 'cleanUp' }],
    });
    expect(canvas.toYaml(options)).toMatch(/retry:[^]*finally:/);
  });

  test('is refused if somebody edits the `finally` tasks in the Workflow that was generated from it', async () => {
    const workflow = canvas.toWorkflow(options);
    const edited = { ...workflow, spec: { ...workflow.spec, finally: [{ task: 'flaky' }] } };
    await expect(runWorkflow(edited, { tasks: tasksFailing(0) })).rejects.toThrow(
      'contains tasks or arguments that differ',
    );
  });

  test.each([
    { retry: 3, says: 'the option retry is 3; give an object such as { maxRetries: 3 }' },
    { retry: { max_retries: 3 }, says: 'max_retries: unknown field; did you mean maxRetries?' },
    { retry: { backoff: -1 }, says: 'backoff must be a duration like' },
    { finally: cleanUp.s(1), says: 'give a list of signatures' },
    { finally: [cleanUp], says: 'finally[0] is a task; give a signature' },
    { finally: [group([flaky.si(1)])], says: 'finally[0] must be a single task' },
  ])('is refused with an explanation if one of these options is invalid: $says', async ({ says, ...given }) => {
    await expect(flaky.s(1).applyAsync([], given as SendOptions)).rejects.toThrow(says);
  });
});

test.each<{ options: SendOptions; spec: object }>([
  { options: { retry: { escalateTo: 'Big_Memory' } }, spec: { retry: { escalateTo: 'big' } } },
  { options: { cache: { ttl: '1h', sameImage: false } }, spec: { cache: { sameImage: false } } },
  { options: { finally: [cleanUp.s(1)] }, spec: { finally: [{ task: 'cleanUp', args: [1] }] } },
])(
  'the TypeScript client sends a single task through the operator, not straight to its queue, if the task has the options $spec',
  async ({ options, spec }) => {
    let text = '';
    const send: Sender = (sending) => {
      ({ text } = messageOf(
        { ...sending, id: 'id' },
        { canvasQueue: 'canvases', servesHighestFirst: false, nowMs: 0 },
      ));
      return Promise.resolve(app.result('id'));
    };
    await sendWith(send, contentsOf(flaky.s(1), 'task').node, [], { queue: 'work', ...options });
    const message = decodeTaskMessage(text);
    const taskQueueOf = (queue: string): string => (queue === 'Big_Memory' ? 'big' : queue);
    const verdict = message.ok && classifyCanvasMessage(message.value, { nowMs: 0, taskQueueOf });
    expect(verdict).toMatchObject({ verdict: 'Run', translation: { spec, warnings: [] } });
  },
);

test.each([
  { has: 'cache.sameImage', canvas: map(flaky.s().set({ cache: { ttl: '7d', sameImage: true } }), [1, 2]) },
  { has: 'maxFailures in items', canvas: map(flaky.s(), [1, 2], { maxFailures: '1 item' }) },
])(
  'a canvas that the TypeScript client builds with $has runs correctly after conversion to a Workflow',
  async ({ canvas }) => {
    const run = await runWorkflow(canvas.toWorkflow(), { tasks: tasksFailing(0) });
    expect(run.result).toEqual([2, 3]);
  },
);

test('the TypeScript client still sends an empty group if the group has `finally` tasks', async () => {
  const sent: unknown[] = [];
  const send: Sender = ({ what }) => (sent.push(what), Promise.resolve(app.result('id')));
  const last = new Canvas({ node: contentsOf(cleanUp.s(1), 'task').node, senders: new Set([send]) });
  await group([]).applyAsync([], { finally: [last] });
  expect(sent).toMatchObject([{ finally: [{ task: 'cleanUp' }] }]);
  const run = await runWorkflow(group([]).toWorkflow({ finally: [last] }), { tasks: tasksFailing(0) });
  expect([run.result, run.callsOf('cleanUp').length]).toEqual([[], 1]);
});
