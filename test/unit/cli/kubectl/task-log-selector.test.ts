import { describe, expect, test } from 'vitest';
import { encodeTaskId } from '#core/base/task-id.ts';
import { TaskLogSelector } from '#cli/kubectl/logs/task-log-selector.ts';

const run = '0123456789ab';
const idOf = (step: number, of = run): string =>
  encodeTaskId({ run48: of, round: 0, step, member: 0, attempt: 0, kind: 'Message' });
const at = '2026-12-23T08:00:00.123456789Z';
const json = (fields: object): string => `${at} ${JSON.stringify({ level: 30, pod: 'cpu-1', ...fields })}`;

describe('the worker log lines that `kubectl arpeggio logs` shows for a run', () => {
  test("are the lines that carry the id of one of the run's tasks", () => {
    const lines = new TaskLogSelector('cpu-1', { run });
    expect(lines.read(json({ task: 'load', taskId: idOf(1), rows: 12, msg: 'read it' }))).toEqual({
      at,
      pod: 'cpu-1',
      taskId: idOf(1),
      text: expect.stringMatching(/^\{.*"read it"\}$/) as string,
      entry: { level: 'info', task: 'load', message: 'read it', fields: { rows: 12 } },
    });
    expect(lines.read(json({ task: 'load', taskId: idOf(1, 'ffffffffffff'), msg: 'another run' }))).toBeUndefined();
    expect(lines.read(json({ msg: 'the worker is connected' }))).toBeUndefined();
  });

  test('have the level that a TypeScript worker wrote as a number', () => {
    const lines = new TaskLogSelector('cpu-1', { run });
    const shown = [20, 30, 40, 50].map((level) => lines.read(json({ level, taskId: idOf(1) }))?.entry.level);
    expect(shown).toEqual(['debug', 'info', 'warn', 'error']);
  });

  test('include the lines of tasks whose ids a Celery client chose', () => {
    const given = new Map([
      ['upload 7', 1],
      ['5c0c9d1e-0000-4000-8000-000000000000', 2],
    ]);
    const said = [
      `${at} [2026-12-23 08:00:00,123: INFO/MainProcess] Task shop.load[upload 7] received`,
      json({ task: 'load', taskId: '5c0c9d1e-0000-4000-8000-000000000000', msg: 'read it' }),
      `${at} [2026-12-23 08:00:00,123: INFO/MainProcess] Task shop.load[upload 8] received`,
    ];
    const found = (lines: TaskLogSelector) => said.map((line) => lines.read(line)?.taskId);
    expect(found(new TaskLogSelector('shop-1', { run, given }))).toEqual([...given.keys(), undefined]);
    expect(found(new TaskLogSelector('shop-1', { run, given, steps: new Set([1]) }))).toEqual([
      'upload 7',
      undefined,
      undefined,
    ]);
  });

  test('include the traceback that follows a Celery error line', () => {
    const lines = new TaskLogSelector('shop-1', { run });
    const said = [
      `[2026-12-23 08:00:00,123: ERROR/ForkPoolWorker-1] Task shop.load[${idOf(1)}] raised unexpected: ValueError()`,
      'Traceback (most recent call last):',
      '  File "shop.py", line 3, in load',
      '[2026-12-23 08:00:01,000: INFO/MainProcess] Task shop.other[5c0c9d1e-0000-4000-8000-000000000000] received',
      'the end of another thing',
    ].map((text) => lines.read(`${at} ${text}`));
    expect(said.map((line) => line?.entry.level)).toEqual(['error', 'info', 'info', undefined, undefined]);
  });

  test.each([
    `shop.load[${idOf(1)}] is killed, because it did not stop after a cancel or its timeLimit`,
    `[2026-12-23 08:00:01,000: INFO/MainProcess] Task shop.load[${idOf(1)}, ${idOf(3)}] succeeded in 1s, in one batch`,
    `2026-12-23 08:00:01 INFO shop[task=${idOf(1)}] read it`,
  ])('include this line, although it follows one of another task: %s', (line) => {
    const lines = new TaskLogSelector('shop-1', { run });
    lines.read(`${at} [2026-12-23 08:00:00,123: INFO/MainProcess] Task shop.other[${idOf(2)}] received`);
    expect(lines.read(`${at} ${line}`)?.taskId).toBe(idOf(1));
  });

  test("can be limited to one step or one attempt, or widened to the pod's whole log", () => {
    const of = (wanted: object): readonly boolean[] => {
      const lines = new TaskLogSelector('cpu-1', { run, ...wanted });
      return [json({ taskId: idOf(1) }), json({ taskId: idOf(2) }), json({ msg: 'connected' })].map(
        (line) => lines.read(line) !== undefined,
      );
    };
    expect(of({ steps: new Set([2]) })).toEqual([false, true, false]);
    expect(of({ ids: new Set([idOf(1)]) })).toEqual([true, false, false]);
    expect(of({ isAll: true })).toEqual([true, true, true]);
  });
});

test('`kubectl arpeggio logs` does not attribute a plain `console.log` line to the task that logged before it', () => {
  const log = [1, 2, 3].flatMap((step) => [`${at} plain ${step}`, json({ taskId: idOf(step), msg: `own ${step}` })]);
  const shown = (isAll: boolean) => {
    const lines = new TaskLogSelector('cpu-1', { run, ids: new Set([idOf(2)]), isAll });
    return log.flatMap((line) => lines.read(line)?.entry.message ?? []);
  };
  expect(shown(true)).toEqual(['plain 1', 'plain 2', 'own 2', 'plain 3']);
  expect(shown(false)).toEqual(['own 2']);
});
