import { expect, test } from 'vitest';
import { showWhy } from '#cli/kubectl/runs/why-command.ts';
import { listOf, performed } from './fake-call.ts';

test.each([
  [{ workflowAfter: '10s' }, 'warning: runs without a Workflow are not shown: the data API is not installed\n'],
  [{}, ''],
])(
  "without the operator's data API, `kubectl arpeggio why` warns that runs without a Workflow object are not shown, but only if a queue allows such runs (canvases: %j)",
  async (canvases, warning) => {
    const answer = ({ path }: { readonly path: string }): object | undefined => {
      if (path.includes('canvasruns')) return undefined;
      if (path.endsWith('/taskqueues')) return listOf([{ metadata: { name: 'uploads' }, spec: { canvases } }]);
      return listOf(path.endsWith('/workflows') ? [{ metadata: { name: 'nightly', namespace: 'ml' }, spec: {} }] : []);
    };
    expect(await performed(showWhy, { answer })).toMatchObject({ code: 0, err: warning });
  },
);
