import { expect, test } from 'vitest';
import type { Invocation } from '#cli/kubectl/invocation.ts';
import { handleDeadLetters } from '#cli/kubectl/fleet/dead-letters.ts';
import type { KubeRequest } from '#io/kube/client.ts';
import { KubeError } from '#io/kube/kube-error.ts';
import { listOf, performed } from './fake-call.ts';

/** Three dead letters are listed, and the second is gone when its turn comes. */
async function dropped(words: readonly string[], options: object) {
  const out: string[] = [];
  const err: string[] = [];
  const items = ['a', 'b', 'c'].map((name) => ({ metadata: { name, namespace: 'ml' } }));
  const call = async ({ method, path }: KubeRequest): Promise<string> => {
    if (path.endsWith('/b')) throw new KubeError('NotFound', `${method} ${path}: 404 not found`);
    return Promise.resolve(JSON.stringify({ metadata: {}, items }));
  };
  const code = await handleDeadLetters({
    cluster: { namespace: 'ml', client: { call } },
    terminal: { out: (text: string) => out.push(text), err: (text: string) => err.push(text) },
    words: ['drop', ...words],
    options,
    signal: new AbortController().signal,
  } as unknown as Invocation);
  return { code, out, err };
}

test('`kubectl arpeggio dead drop` still drops the other dead letters if one has disappeared meanwhile', async () => {
  const out = ['a was dropped\n', 'c was dropped\n'];
  expect(await dropped([], { all: true })).toEqual({ code: 0, out, err: [] });
  // Whoever gives a name may have misspelt it.
  expect(await dropped(['a', 'b', 'c'], {})).toEqual({ code: 1, out, err: ['b: there is no such dead letter\n'] });
});

test('`kubectl arpeggio dead list --queue` lists the dead letters of that queue', async () => {
  const selectors: unknown[] = [];
  const answer = ({ query }: KubeRequest): object => {
    selectors.push(query?.['labelSelector']);
    return listOf([]);
  };
  await performed(handleDeadLetters, { words: ['list'], options: { queue: 'mail' }, answer });
  expect(selectors).toEqual(['queue in (mail)']);
});

test.each([
  [[], { all: true, allNamespaces: true }, '-A is only for dead list'],
  [[], { all: true, output: 'json' }, '-o is only for dead list'],
  [['a'], { queue: 'mail' }, 'not both'],
])(
  '`kubectl arpeggio dead drop` rejects options that do not apply or that conflict: names %j, options %j',
  async (names, options, says) => {
    await expect(dropped(names, options)).rejects.toThrow(says);
  },
);
