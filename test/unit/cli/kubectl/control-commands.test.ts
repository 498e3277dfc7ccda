import { expect, test } from 'vitest';
import type { Invocation, CommandHandler } from '#cli/kubectl/invocation.ts';
import { cancelRuns, retryRuns, suspendObjects } from '#cli/kubectl/runs/control-commands.ts';
import type { KubeRequest } from '#io/kube/client.ts';
import { performed } from './fake-call.ts';

const begun = new Date(Date.now() - 3 * 3_600_000).toISOString();

function workflow(name: string, state: string, spec: object): object {
  const status = { Running: 'Unknown', Succeeded: 'True' }[state] ?? 'False';
  const conditions = [{ type: 'Succeeded', status, reason: state, message: '', lastTransitionTime: begun }];
  return { metadata: { name, namespace: 'ml', uid: name }, spec, status: { state, startedAt: begun, conditions } };
}

const workflows: Readonly<Record<string, object>> = {
  runs: workflow('runs', 'Running', {}),
  done: workflow('done', 'Succeeded', {}),
  failed: workflow('failed', 'Failed', {}),
  late: workflow('late', 'Failed', { deadline: '2h' }),
};

/** What was changed, or why nothing was. */
async function changed(perform: CommandHandler, words: readonly string[], options: object = {}): Promise<unknown> {
  const bodies: unknown[] = [];
  const call = async ({ method, path, body = '' }: KubeRequest): Promise<string> => {
    if (method === 'PATCH') bodies.push((JSON.parse(body) as { readonly spec: unknown }).spec);
    return Promise.resolve(JSON.stringify(workflows[path.split('/').at(-1) ?? '']));
  };
  const refusal = await perform({
    cluster: { namespace: 'ml', client: { call } },
    terminal: { out: () => undefined, err: () => undefined },
    words,
    options,
    signal: new AbortController().signal,
  } as unknown as Invocation).then(
    () => undefined,
    (error: unknown) => (error as Error).message,
  );
  return refusal === undefined ? bodies : [refusal, bodies.length];
}

test('`kubectl arpeggio cancel` or `suspend` on several runs changes no run if one of them has already ended', async () => {
  const ended = 'done has ended already: Succeeded';
  expect(await changed(cancelRuns, ['runs', 'done'])).toEqual([ended, 0]);
  expect(await changed(suspendObjects, ['runs', 'done'])).toEqual([ended, 0]);
  expect(await changed(cancelRuns, ['runs'])).toEqual([{ cancel: true }]);
});

test('`kubectl arpeggio retry` needs a new `--deadline` for a run whose deadline has passed', async () => {
  expect(await changed(retryRuns, ['failed'])).toEqual([{ retryFailed: 1 }]);
  const refusal = [expect.stringContaining('remove it with --deadline none') as string, 0];
  expect(await changed(retryRuns, ['late'])).toEqual(refusal);
  expect(await changed(retryRuns, ['late'], { deadline: '2h30m' })).toEqual(refusal);
  expect(await changed(retryRuns, ['late'], { deadline: '5h' })).toEqual([{ retryFailed: 1, deadline: '5h' }]);
  expect(await changed(retryRuns, ['late'], { deadline: 'none' })).toEqual([{ retryFailed: 1, deadline: null }]);
});

test('`kubectl arpeggio retry --watch` follows each of several runs, and fails if any run fails', async () => {
  const retried = new Set<string>();
  const answer = ({ method, path }: KubeRequest): object => {
    const name = path.split('/').at(-1) ?? '';
    if (method === 'PATCH') retried.add(name);
    return workflow(name, name === 'b' && retried.has(name) ? 'Succeeded' : 'Failed', {});
  };
  const { code, err } = await performed(retryRuns, { words: ['a', 'b'], options: { watch: true }, answer });
  expect(err).toMatch(/^a +Failed.*\nb +Succeeded/);
  expect(code).toBe(1);
});
