import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import type { Invocation } from '#cli/kubectl/invocation.ts';
import { watchRun } from '#cli/kubectl/runs/watch-run.ts';
import type { KubeRequest } from '#io/kube/client.ts';

// However slow the machine is, no time passes for the run.
beforeAll(() => void vi.useFakeTimers({ toFake: ['Date'] }));
afterAll(() => void vi.useRealTimers());

const metadata = { name: 'nightly', namespace: 'ml', uid: 'u', creationTimestamp: '2026-12-24T01:00:00Z' };
const versionOf = (resourceVersion: string, state: string, status: string): object => ({
  metadata: { ...metadata, resourceVersion },
  spec: { task: 'train' },
  status: { state, conditions: [{ type: 'Succeeded', status, reason: state, message: state }] },
});

test("`kubectl arpeggio watch` reads a run's tasks again only when the Workflow changes", async () => {
  const running = versionOf('1', 'Running', 'Unknown');
  const versions = [running, running, versionOf('2', 'Succeeded', 'True')];
  let taskLists = 0;
  const call = ({ path }: KubeRequest): Promise<string> => {
    if (path.endsWith('/workflows/nightly')) return Promise.resolve(JSON.stringify(versions.shift()));
    if (path.endsWith('/workflowtasks')) taskLists += 1;
    return Promise.resolve(JSON.stringify({ metadata: {}, items: [] }));
  };
  const drawn: string[] = [];
  const terminal = {
    isLive: true,
    size: () => ({ rows: 24, columns: 80 }),
    style: (_format: unknown, text: string) => text,
    out: (text: string) => drawn.push(text),
    err: () => undefined,
  };
  const code = await watchRun({
    cluster: { namespace: 'ml', client: { call } },
    terminal,
    words: ['nightly'],
    options: {},
    signal: new AbortController().signal,
  } as unknown as Invocation);
  expect(code).toBe(0);
  expect(drawn.filter((text) => text.includes('nightly'))).toHaveLength(3);
  expect(taskLists).toBe(2);
}, 30_000);
