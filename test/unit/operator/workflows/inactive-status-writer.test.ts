import { expect, test } from 'vitest';
import type { Workflow } from '#core/resources/workflow/workflow.ts';
import { InactiveStatusWriter } from '#operator/controllers/workflow/inactive-status-writer.ts';

const workflow = (uid: string) => ({ metadata: { namespace: 'a', name: 'w', uid }, spec: { task: 'a' } }) as Workflow;

test.each([
  { what: 'is still there', now: workflow('old'), forgotten: [] },
  { what: 'was deleted', now: undefined, forgotten: ['old'] },
  { what: 'was created again', now: workflow('new'), forgotten: ['old'] },
])(
  'the operator drops its cached status of a waiting Workflow only when that object is gone: it drops the UIDs $forgotten if the Workflow $what',
  async ({ now, forgotten }) => {
    const forgot: string[] = [];
    const writer = { writeIfDue: () => Promise.resolve({ written: false }), forget: (uid: string) => forgot.push(uid) };
    const deps = {
      writer,
      admission: { release: () => undefined },
      runCosts: { statusCostOf: () => undefined },
      config: {},
      nowMs: () => 0,
    };
    const statuses = new InactiveStatusWriter(deps as never, {} as never);
    await statuses.wait(workflow('old'), { reason: 'OperatorFull', message: 'no room', againMs: 1 });
    statuses.forgetPredecessor('a/w', now);
    statuses.forgetPredecessor('a/w', now);
    expect(forgot).toEqual(forgotten);
  },
);
