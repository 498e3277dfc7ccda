import { expect, test } from 'vitest';
import type { WorkflowRow } from '../../../dashboard/messages.ts';
import { canvasRunSelectors, withCanvasRuns } from '../../../dashboard/page/rows/canvas-run-rows.ts';

const row = (name: string, uid: string, createdAt: string) =>
  ({ namespace: 'site', name, uid, createdAt }) as WorkflowRow;

test('a CanvasRun that was promoted to a Workflow, or that ended between two requests, has only one row', () => {
  const workflows = [row('canvas-a', 'object', '2')];
  const runs = [row('canvas-a', 'run', '1'), row('canvas-b', 'live', '3'), row('canvas-b', 'ended', '3')];
  expect(withCanvasRuns(workflows, runs).map(({ uid }) => uid)).toEqual(['ended', 'object']);
});

test('the filter text is sent to the data API, which has more runs than the page loads', () => {
  expect(canvasRunSelectors('5e9b -gpu queue=mail')[0]).toBe('ended=false,text=5e9b,text=queue,text=mail');
});
