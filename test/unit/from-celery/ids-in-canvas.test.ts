import { expect, test } from 'vitest';
import { idsInCanvas } from '#core/runs/from-celery/ids-in-canvas.ts';

const task = (id: unknown, more: object = {}) => ({
  task: 't',
  kwargs: {},
  options: { task_id: id, queue: 'q' },
  ...more,
});
const composite = (type: string, kwargs: object) => ({
  task: `celery.${type}`,
  subtask_type: type,
  kwargs,
  options: {},
});
const idsIn = (canvas: unknown): string[] => [...idsInCanvas(JSON.stringify([canvas]), '{}').ids].sort();

test('the task ids of a rejected canvas are collected from its tasks and callbacks, however deeply they are nested', () => {
  const linked = task('a', { options: { task_id: 'a', link: task('b'), link_error: [task('errback')] } });
  const chord = composite('chord', { header: composite('group', { tasks: [linked, task(7), null] }), body: task('c') });
  expect(idsIn(composite('chain', { tasks: [chord, task('d')] }))).toEqual(['a', 'b', 'c', 'd']);
});

test("a task id inside a task's arguments is not mistaken for one of the canvas's task ids", () => {
  expect(idsIn(task('a', { args: [task('x')], kwargs: { task_id: 'y', tasks: [task('z')] } }))).toEqual(['a']);
});
