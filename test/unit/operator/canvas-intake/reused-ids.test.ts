import { describe, expect, test } from 'vitest';
import type { JsonText } from '#core/base/json-text.ts';
import { encodeResultMeta } from '#core/celery/results/result-meta.ts';
import type { TaskMessageDraft } from '#core/celery/task-message.ts';
import { encodeSendId, sendIdHeader } from '#core/runs/from-celery/reused-id.ts';
import { canvasAnnotations } from '#core/resources/sent-canvases/canvas-annotations.ts';
import { MemoryResultStore } from '#io/results/memory/memory-result-store.ts';
import { runNumberIn, workflowNameOf } from '#io/worker-driven-runs/run-names.ts';
import { sendIdInMessage } from '#operator/canvas-intake/read-canvas.ts';
import { claimRunName, isSuperseded, type NamedRun } from '#operator/canvas-intake/reused-ids.ts';
import { runMessage, sig } from '../../../support/runs/sent-canvas.ts';

const uuid = '11111111-1111-4111-8111-111111111111';
const named = (sendId: string) => new Map([[sendIdHeader, JSON.stringify(sendId) as JsonText]]);

interface Sent extends Partial<TaskMessageDraft> {
  readonly argument?: number;
  readonly mayBeRedelivered?: boolean;
}

/** The runs and the result of one task id. */
function historyOf(taskId: string) {
  const results = new MemoryResultStore();
  const runs = new Map<string, NamedRun>();
  const clock = { nowMs: 0 };
  const ports = { results, nowMs: () => clock.nowMs, findRun: (name: string) => Promise.resolve(runs.get(name)) };
  const sendOf = ({ argument = 1, mayBeRedelivered: _, ...draft }: Sent) =>
    sendIdInMessage(runMessage(sig('sync', [argument]), { id: taskId, ...draft }))!;
  const claim = (sent: Sent) =>
    claimRunName({ taskId, send: sendOf(sent), mayBeRedelivered: sent.mayBeRedelivered ?? false }, ports);
  return {
    results,
    runs,
    clock,
    claim,
    /** The number of the run that a message starts, if it starts one. */
    async take(sent: Sent): Promise<number | undefined> {
      const name = await claim(sent);
      if (name === undefined) return undefined;
      runs.set(name, { send: sendOf(sent), sentAtMs: clock.nowMs });
      return runNumberIn(name, taskId);
    },
    succeed: () =>
      results.store([
        {
          id: taskId,
          text: encodeResultMeta({ id: taskId, status: 'SUCCESS', resultText: '1' as JsonText, dateDone: null }),
        },
      ]),
    isSuperseded(number: number): Promise<boolean> {
      const name = workflowNameOf(taskId, number);
      const annotations = {
        [canvasAnnotations.taskId]: taskId,
        [canvasAnnotations.queue]: 'workflows',
        [canvasAnnotations.sendId]: encodeSendId(runs.get(name)!.send!),
      };
      return isSuperseded({ metadata: { name, annotations } }, results);
    },
  };
}

describe('a second message with the task id of a stored run', () => {
  const onRedis = { deliveryTag: 'other' };
  const onRabbit = (id: string) => ({ deliveryTag: id });
  test.for<[string, string, Sent, Sent, boolean]>([
    ['is the same entry of a Redis list', 'sync', {}, {}, false],
    ['is an equal call on Redis', 'sync', {}, onRedis, true],
    ['is an equal call on Redis, read just after a restart', 'sync', {}, { ...onRedis, mayBeRedelivered: true }, true],
    ['is an equal call on RabbitMQ', 'sync', onRabbit('sync'), onRabbit('sync'), true],
    ['is redelivered by RabbitMQ', 'sync', onRabbit('sync'), { ...onRabbit('sync'), mayBeRedelivered: true }, false],
    [
      'is redelivered by RabbitMQ, and has other arguments',
      'sync',
      onRabbit('sync'),
      { ...onRabbit('sync'), mayBeRedelivered: true, argument: 2 },
      true,
    ],
    ['is a publish retry with a generated id', uuid, {}, onRedis, false],
    ['has a UUID and other arguments', uuid, {}, { ...onRedis, argument: 2 }, true],
    ['is a publish retry of a named call', 'sync', { headers: named('a') }, { ...onRedis, headers: named('a') }, false],
    ['is an equal call with another name', uuid, { headers: named('a') }, { headers: named('b') }, true],
  ])('that %s', async ([, id, first, second, runsAgain]) => {
    const history = historyOf(id);
    expect([await history.take(first), await history.take(second)]).toEqual([1, runsAgain ? 2 : undefined]);
  });

  test.each(['has ended', 'began a minute ago'])('is no publish retry if that run %s', async (when) => {
    const history = historyOf(uuid);
    await history.take({});
    if (when === 'has ended') await history.succeed();
    else history.clock.nowMs = 60_000;
    expect(await history.take(onRedis)).toBe(2);
  });

  test('deletes the earlier outcome only if it starts a run', async () => {
    const history = historyOf('sync');
    await history.take({});
    await history.succeed();
    await history.take({});
    expect(await history.results.read(['sync'])).toEqual([expect.stringContaining('SUCCESS')]);
    await history.take(onRedis);
    expect(await history.results.read(['sync'])).toEqual([undefined]);
  });
});

test('after a crash, each message of a batch with one id finds its run, or gets the name that was chosen for it', async () => {
  const history = historyOf('sync');
  for (const deliveryTag of ['a', 'b', 'c']) await history.take({ deliveryTag });
  await history.claim({ deliveryTag: 'd' });
  history.runs.delete(workflowNameOf('sync'));
  const again = [];
  for (const deliveryTag of ['a', 'b', 'c', 'd']) again.push(await history.take({ deliveryTag }));
  expect(again).toEqual([undefined, undefined, undefined, 4]);
});

test('only the newest run of an id owns the result under that id', async () => {
  const history = historyOf('sync');
  await history.take({ deliveryTag: 'a' });
  expect(await history.isSuperseded(1)).toBe(false);
  for (const deliveryTag of ['b', 'c']) await history.take({ deliveryTag });
  expect(await Promise.all([1, 2, 3].map((number) => history.isSuperseded(number)))).toEqual([true, true, false]);
});

test.each<[string, string, Partial<TaskMessageDraft>]>([
  ['a call of a template', '"import-upload"', {}],
  ['a canvas whose id the TypeScript client generated', '{"task": "a"}', { headers: named('sent') }],
  ['a canvas from arpeggio_celery', '{"task": "a"}', { kwargsText: '{"as_celery": true}' as JsonText }],
])('%s starts only once for its id', (_, canvas, draft) => {
  expect(sendIdInMessage(runMessage(canvas, draft))).toBeUndefined();
});
