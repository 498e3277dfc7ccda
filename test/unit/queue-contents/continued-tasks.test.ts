import { expect, test } from 'vitest';
import { fail } from '#core/base/result.ts';
import { WorkflowTasks, encodeTaskCursor } from '#data-api/contents/workflow-tasks.ts';

test.each([
  ['cannot be opened', fail('Redis is away'), 503],
  ['is gone', undefined, 404],
])(
  "if a Workflow's run %s, listing its tasks gives a warning, but requesting the next page of those tasks fails",
  async (_, opened, code) => {
    const tasks = new WorkflowTasks({
      gateway: { list: () => Promise.resolve([]), mayShow: () => Promise.resolve(true) },
      runs: { open: () => Promise.resolve(opened) },
      workflows: { inNamespace: () => Promise.resolve({ workflows: [], others: 0 }) },
    });
    const fields = [{ key: 'workflow', operator: 'In', values: ['wide'] }] as const;
    const list = (after?: string) => tasks.list({ namespace: 'ml', labels: [], fields, limit: 500, after });
    const place = (pass: number): string =>
      encodeTaskCursor({ namespace: 'ml', name: 'wide', pass, step: 1, member: 499 });
    await expect(list(place(1))).rejects.toMatchObject({ code });
    expect((await list()).warnings).toHaveLength(1);
    expect((await list(place(2))).warnings).toHaveLength(1);
  },
);
