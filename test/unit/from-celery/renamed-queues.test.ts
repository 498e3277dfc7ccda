import { expect, test } from 'vitest';
import { translateCanvas } from '#core/runs/from-celery/translate-canvas.ts';
import { buildRouteTable, resolveQueue } from '#core/queues/routing/route-table.ts';
import { commandOfCauses } from '#core/reports/why/status-causes.ts';

test.each([
  ['scan_gpu', true, [expect.stringMatching(/scan_gpu.* is written as TaskQueue scan-gpu/)]],
  ['celery', true, [expect.stringContaining('TaskQueue default')]],
  ['scan', true, []],
  ['scan_gpu', false, []],
])(
  'translating a canvas warns about a renamed Celery queue only when the output is YAML (queue: %s, YAML output: %s)',
  (queue, isForYaml, warnings) => {
    const canvas = JSON.stringify({ task: 'scan', args: [], kwargs: {}, options: { queue } });
    expect(translateCanvas(canvas, { isForYaml })).toMatchObject({ value: { warnings } });
  },
);

test("if a step names the queue `scan-gpu` but the broker's queue is `scan_gpu`, the error tells the user which TaskQueue name to write", () => {
  const table = buildRouteTable([{ name: 'gpu', queueName: 'scan_gpu', connection: 'arpeggio', routes: [] }]);
  const found = resolveQueue(table, { task: 'scan', queue: 'scan-gpu' });
  const error = found.ok ? undefined : found.error;
  expect(error?.message).toContain('so write queue: gpu');
  expect(commandOfCauses(error, 'ml')).toBe('kubectl arpeggio queues -n ml');
});
