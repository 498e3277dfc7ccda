import { expect, test } from 'vitest';
import type { WorkflowRow } from '../../../dashboard/messages.ts';
import { canvasRunSelectors, withCanvasRuns } from '../../../dashboard/page/rows/canvas-run-rows.ts';

const row = (name: string, uid: string, createdAt: string) =>
  ({ namespace: 'site', name, uid, createdAt }) as WorkflowRow;

test('the dashboard lists a workflow run only once, even if it receives the run both from Redis and as a Workflow object', () => {
  const workflows = [row('canvas-a', 'object', '2')];
  const runs = [row('canvas-a', 'run', '1'), row('canvas-b', 'live', '3'), row('canvas-b', 'ended', '3')];
  expect(withCanvasRuns(workflows, runs).map(({ uid }) => uid)).toEqual(['ended', 'object']);
});

test('the dashboard sends its filter text to the server, so that the search covers runs that the page has not loaded', () => {
  expect(canvasRunSelectors('5e9b -gpu queue=mail')[0]).toBe('ended=false,text=5e9b,text=queue,text=mail');
});
