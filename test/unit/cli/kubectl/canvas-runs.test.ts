import { expect, test } from 'vitest';
import { showWhy } from '#cli/kubectl/runs/why-command.ts';
import { listOf, performed } from './fake-call.ts';

test.each([
  [{ workflowAfter: '10s' }, 'warning: runs without a Workflow are not shown: the data API is not installed\n'],
  [{}, ''],
])(
  '`kubectl arpeggio why` warns if it cannot list the runs that have no Workflow object, provided a queue allows such runs (queue settings: %j)',
  async (canvases, warning) => {
    const answer = ({ path }: { readonly path: string }): object | undefined => {
      if (path.includes('canvasruns')) return undefined;
      if (path.endsWith('/taskqueues')) return listOf([{ metadata: { name: 'uploads' }, spec: { canvases } }]);
      return listOf(path.endsWith('/workflows') ? [{ metadata: { name: 'nightly', namespace: 'ml' }, spec: {} }] : []);
    };
    expect(await performed(showWhy, { answer })).toMatchObject({ code: 0, err: warning });
  },
);
