import { expect, test } from 'vitest';
import { idsInCanvas } from '#core/from-celery/ids-in-canvas.ts';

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

test('the ids of a refused canvas are those of its tasks and callbacks, however they are nested', () => {
  const linked = task('a', { options: { task_id: 'a', link: task('b'), link_error: [task('errback')] } });
  const chord = composite('chord', { header: composite('group', { tasks: [linked, task(7), null] }), body: task('c') });
  expect(idsIn(composite('chain', { tasks: [chord, task('d')] }))).toEqual(['a', 'b', 'c', 'd']);
});

test('an id in the arguments of a task is not counted among the ids of the canvas', () => {
  expect(idsIn(task('a', { args: [task('x')], kwargs: { task_id: 'y', tasks: [task('z')] } }))).toEqual(['a']);
});
