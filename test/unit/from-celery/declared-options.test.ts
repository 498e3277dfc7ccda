import { describe, expect, test } from 'vitest';
import { readDeclaredOptions } from '#core/runs/from-celery/app/declared-options.ts';
import { translateCanvas } from '#core/runs/from-celery/translate-canvas.ts';

describe('the default options of a task, such as its queue, as read from a Celery worker', () => {
  const registered = [
    'heavy [queue=gpu priority=3]',
    'plain',
    'video.cut',
    'video.mail [routing_key=mail expires=60.5]',
  ];
  const conf = { task_routes: [{ 'video.*': { queue: 'video' }, heavy: 'other' }] };

  test("combine the options in the task's decorator with the app's `task_routes`, and the decorator takes precedence", () => {
    expect(readDeclaredOptions(registered, conf)).toEqual({
      heavy: { queue: 'gpu', priority: 3 },
      plain: {},
      'video.cut': { queue: 'video' },
      'video.mail': { queue: 'video', expires: 60.5 },
    });
  });

  test("come from the Celery app's own router if it has one, even if the settings say otherwise", () => {
    const told = ['cut a video [queue=7 expires=5 arpeggio_route={"queue": "a queue=b", "priority": 1}]'];
    expect(readDeclaredOptions(told, conf)).toEqual({ 'cut a video': { queue: 'a queue=b', priority: 1, expires: 5 } });
  });

  test.each([
    { conf: { CELERY_TASK_ROUTES: { plain: 'heavy' } }, route: { queue: 'heavy' } },
    { conf: { CELERY_DEFAULT_QUEUE: 'site' }, route: { queue: 'site', isDefault: true } },
    {
      conf: { task_routes: ['shop.by_size'] },
      route: { doubt: 'only the workers of a pool can evaluate shop.by_size in task_routes' },
    },
  ])("are derived from the app's routing settings: $conf", (row) => {
    expect(readDeclaredOptions(['plain'], row.conf)).toEqual({ plain: row.route });
  });

  test.each([
    { registered: undefined, conf: undefined },
    { registered: { error: 'this worker does not know registered' }, conf: { error: 'nor this' } },
  ])('are empty if the worker gives no usable answer: $registered', (answers) => {
    expect(readDeclaredOptions(answers.registered, answers.conf)).toEqual({});
  });

  test('are used for a task in a canvas unless its signature sets the same option', () => {
    const declared = readDeclaredOptions(registered, conf);
    const heavy = (options: object) => ({ task: 'heavy', options });
    const group = {
      task: 'celery.group',
      kwargs: { tasks: [heavy({}), heavy({ queue: 'cpu', priority: null }), { task: 'new' }] },
    };
    expect(translateCanvas(JSON.stringify(group), { declaredOf: (task) => declared[task] ?? {} })).toMatchObject({
      value: {
        spec: {
          group: [
            { task: 'heavy', queue: 'gpu', priority: 6 },
            { task: 'heavy', queue: 'cpu', priority: 6 },
            { task: 'new' },
          ],
        },
      },
    });
  });
});
