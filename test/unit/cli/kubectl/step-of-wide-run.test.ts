import { expect, test } from 'vitest';
import type { Invocation } from '#cli/kubectl/invocation.ts';
import { pullRun } from '#cli/kubectl/runs/pull.ts';
import { showResult } from '#cli/kubectl/runs/result.ts';
import { encodeTaskId } from '#core/base/task-id.ts';
import type { KubeRequest } from '#io/kube/client.ts';
import { KubeError } from '#io/kube/kube-error.ts';
import { performed, selectedNamesOf } from './fake-call.ts';

const uid = '01234567-89ab-4000-8000-000000000000';
const idOf = (step: number, member: number): string =>
  encodeTaskId({ run48: '0123456789ab', round: 0, step, member, attempt: 0, kind: 'Message' });

/** A map of 1,200 items, and a step behind it. */
const tasks = [
  ...Array.from({ length: 1_200 }, (_, member) => ({ step: 2, path: 'spec.chain[0].map', task: 'square', member })),
  { step: 3, path: 'spec.chain[1]', task: 'sum' },
].map((task) => ({
  state: 'Succeeded',
  attempt: 0,
  taskId: idOf(task.step, 'member' in task ? task.member : 0),
  ...task,
}));

const workflow = {
  metadata: { name: 'wide', namespace: 'ml', uid, resourceVersion: '1' },
  spec: { chain: [{ map: { task: 'square' } }, { task: 'sum' }] },
  status: { state: 'Succeeded' },
};

function storedOf(name: string): object {
  return { metadata: { name }, state: 'SUCCESS', result: String(tasks.findIndex((task) => task.taskId === name)) };
}

/** The API server, with the pages of the data API. */
function answer(path: string, query: Readonly<Record<string, unknown>> = {}): string {
  if (path.endsWith('/workflows/wide')) return JSON.stringify(workflow);
  if (path.endsWith('/taskresults'))
    return JSON.stringify({ metadata: {}, items: selectedNamesOf(query).map(storedOf).toReversed() });
  const id = /taskresults\/(.+)$/.exec(path)?.[1];
  if (id !== undefined) return JSON.stringify(storedOf(id));
  if (!path.endsWith('/workflowtasks')) throw new KubeError('NotFound', path);
  const wanted = String(query['fieldSelector'])
    .split(',')
    .map((pair) => pair.split('='));
  const found = tasks.filter((task) =>
    wanted.every(
      ([key = '', value]) => ['workflow', 'order'].includes(key) || (task as Record<string, unknown>)[key] === value,
    ),
  );
  const from = Number(query['continue'] ?? 0);
  const next = from + Number(query['limit']);
  return JSON.stringify({
    items: found.slice(from, next),
    metadata: next < found.length ? { continue: String(next) } : {},
  });
}

async function resultOf(step: string): Promise<unknown> {
  let out = '';
  const client = {
    call: async ({ path, query }: { path: string; query?: Record<string, unknown> }) =>
      Promise.resolve(answer(path, query)),
  };
  const call = {
    cluster: { namespace: 'ml', client },
    terminal: { out: (text: string) => (out += text) },
    words: ['wide', step],
    options: {},
    signal: new AbortController().signal,
  };
  await showResult(call as unknown as Invocation);
  return JSON.parse(out);
}

test('`kubectl arpeggio result` for a map of 1,200 items returns all results in order', async () => {
  expect(await resultOf('square')).toEqual(Array.from({ length: 1_200 }, (_, member) => member));
});

test("`kubectl arpeggio result` finds a step beyond a run's first 500 tasks, by name or by position", async () => {
  expect(await resultOf('sum')).toBe(1_200);
  expect(await resultOf('chain[1]')).toBe(1_200);
  await expect(resultOf('none')).rejects.toThrow('wide has no step none');
});

/** Runs a command, and counts its requests for results. */
async function counted(command: typeof showResult, words: readonly string[], mayList = true) {
  let requests = 0;
  const counting = ({ path, query }: KubeRequest): object => {
    if (path.includes('/taskresults')) requests += 1;
    if (path.endsWith('/taskresults') && !mayList) throw new KubeError('Forbidden', path);
    return JSON.parse(answer(path, query)) as object;
  };
  const { out } = await performed(command, { words, options: { filename: '-' }, answer: counting });
  return { printed: JSON.parse(out) as unknown, requests };
}

test('`kubectl arpeggio result` and `pull` read 100 results with one request', async () => {
  expect(await counted(showResult, ['wide', 'square'])).toMatchObject({ requests: 12 });
  const results = tasks.map((_, result) => ({ result }));
  expect(await counted(pullRun, ['wide'])).toMatchObject({ requests: 13, printed: { results } });
});

test('`kubectl arpeggio pull` leaves out a result with arrays, so that its next step gets no lists in their place', async () => {
  const withArrays = ({ path, query }: KubeRequest): object =>
    JSON.parse(answer(path, query).replaceAll('"result":"0"', '"result":"[0]","hasArrays":true')) as object;
  const { out } = await performed(pullRun, { words: ['wide'], options: { filename: '-' }, answer: withArrays });
  expect(JSON.parse(out)).toMatchObject({ results: tasks.slice(1).map((_, at) => ({ result: at + 1 })) });
});

test('`kubectl arpeggio result` reads each result by itself if the role may not list results', async () => {
  const printed = Array.from({ length: 1_200 }, (_, member) => member);
  expect(await counted(showResult, ['wide', 'square'], false)).toEqual({ requests: 1 + 1_200, printed });
});
