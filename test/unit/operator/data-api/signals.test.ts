import { expect, test } from 'vitest';
import type { Workflow } from '#core/resources/workflow/workflow.ts';
import { Signals } from '#data-api/contents/signals.ts';
import { RunStoreUnavailable } from '#io/runs/run-store.ts';

const workflow = {
  metadata: { name: 'release', namespace: 'ml', uid: '7b1e2c52-6f0a-4d5e-9d55-0c6d6f3a1b11', generation: 1 },
  spec: { wait: 'ok' },
  status: { state: 'WaitingForSignal', home: { connection: 'arpeggio' } },
} as unknown as Workflow;

test.each([
  {
    failure: "OOM command not allowed when used memory > 'maxmemory'. script: c3825df4, on @user_script:27.",
    says: /^the signal did not count, because the Redis of release is full; raise its maxmemory/,
  },
  { failure: 'Command timed out', says: /^Command timed out; it is not known whether the signal counted/ },
])(
  'when sending a signal to a Workflow fails, the error says whether the signal may still have been delivered: $failure',
  async ({ failure, says }) => {
    const signals = new Signals(
      {
        mayShow: () => Promise.resolve(true),
        list: () => Promise.resolve([]),
        connect: () => Promise.reject(new RunStoreUnavailable(failure)),
      },
      { findExisting: () => Promise.resolve(workflow) },
      undefined as never,
    );
    const body = JSON.stringify({ workflow: 'release', signal: 'ok', value: true });
    await expect(signals.create('ml', body, { user: 'ann', uid: '', groups: [], extra: {} })).rejects.toThrow(says);
  },
);
