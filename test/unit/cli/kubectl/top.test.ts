import { expect, test } from 'vitest';
import type { Invocation } from '#cli/kubectl/invocation.ts';
import { showTop } from '#cli/kubectl/fleet/top.ts';
import { KubeError } from '#io/kube/kube-error.ts';

test('`kubectl arpeggio top` keeps refreshing until Ctrl-C, and shows a "not up to date" notice while the cluster is unreachable', async () => {
  const leaving = new AbortController();
  const runs = Array.from({ length: 20 }, (_, at) => ({ metadata: { name: `run-${at}` }, spec: {} }));
  let looks = 0;
  const answer = (path: string): string => {
    if (path.endsWith('/canvasruns')) looks += 1;
    if (looks === 2) throw new KubeError('Unreachable', 'no answer');
    if (looks === 4) leaving.abort();
    return JSON.stringify({ metadata: { resourceVersion: '1' }, items: path.endsWith('/workflows') ? runs : [] });
  };
  const drawn: string[] = [];
  const call = {
    cluster: { namespace: 'ml', client: { call: async ({ path }: { path: string }) => Promise.resolve(answer(path)) } },
    terminal: { isLive: true, size: () => ({ rows: 24, columns: 80 }), out: (text: string) => drawn.push(text) },
    words: [],
    options: {},
    signal: leaving.signal,
  };
  expect(await showTop(call as unknown as Invocation, 1)).toBe(0);
  expect(drawn.filter((text) => text.includes('POOL'))).toHaveLength(4);
  expect(drawn.filter((text) => text.includes('not up to date: no answer'))).toHaveLength(1);
  expect(drawn.join('')).toContain('and 16 more');
});
