import { expect, test } from 'vitest';
import type { SearchStep } from '#io/brokers/waiting-search.ts';
import type { KubeClient } from '#io/kube/client.ts';
import { KubeError, type KubeErrorCode } from '#io/kube/kube-error.ts';
import type { ContentsOptions } from '#data-api/contents/dead-letters.ts';
import { QueuedTasks } from '#data-api/waiting/queued-tasks.ts';

/** Drops from a queue with one task while the pools cannot be listed. `done` hears what happens to the broker. */
function dropWhile(code: KubeErrorCode, done: string[]): Promise<unknown> {
  const client = { call: () => Promise.reject(new KubeError(code, 'no pools')) } as unknown as KubeClient;
  const entry = { mark: 'a'.repeat(12), bytes: 2, head: '{}', tail: undefined };
  const forget = (): Promise<void> => Promise.resolve(void done.push('forgotten'));
  const step: SearchStep = {
    found: [{ entry, position: 1, isScheduled: false, ahead: [] }],
    scanned: 1,
    stayed: 0,
    drop: { queue: 'mail', texts: () => Promise.resolve([]), forget },
  };
  const next = (): Promise<SearchStep> => Promise.resolve(step).finally(() => done.push('taken out'));
  const queue = { contents: { waiting: { search: () => ({ next, position: {} }) } } };
  const taskQueue = { metadata: { namespace: 'shop', name: 'mail' }, spec: {} };
  const gateway = {
    mayShow: () => Promise.resolve(true),
    list: () => Promise.resolve([taskQueue]),
    visit: (_all: unknown, _warnings: unknown, work: (...both: unknown[]) => unknown) => work(queue, taskQueue),
  };
  const options = {
    gateway,
    workflows: { withWorkflowNames: (items: unknown) => items },
  } as unknown as ContentsOptions;
  const selection = { namespace: 'shop', labels: [], fields: [], limit: 1, after: undefined };
  return new QueuedTasks(client, options).removeSelected(selection);
}

test.each(['Forbidden', 'Unreachable'] as const)(
  'the data API removes no task from a queue while it cannot list the WorkerPools: %s',
  async (code) => {
    const done: string[] = [];
    await expect(dropWhile(code, done)).rejects.toThrow('no pools');
    expect(done).toEqual([]);
  },
);
