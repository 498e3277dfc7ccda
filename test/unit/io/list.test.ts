import { expect, test } from 'vitest';
import type { KubeClient, KubeRequest } from '#io/kube/client.ts';
import { KubeError } from '#io/kube/kube-error.ts';
import { listObjects } from '#io/kube/list.ts';
import type { KubeObject } from '#io/kube/object.ts';
import { resources } from '#io/kube/resource.ts';

test('when Kubernetes objects are listed, each page is stripped of unneeded fields before the next page is requested', async () => {
  const done: string[] = [];
  const call = ({ query = {} }: KubeRequest): Promise<string> => {
    const page = query['continue'] === undefined ? 'first' : 'second';
    done.push(`reads the ${page} page`);
    const metadata = { resourceVersion: '7', ...(page === 'first' ? { continue: 'more' } : {}) };
    return Promise.resolve(JSON.stringify({ metadata, items: [{ metadata: { name: page }, spec: 'large' }] }));
  };
  const small = ({ metadata }: KubeObject): KubeObject => {
    done.push(`keeps ${metadata.name}`);
    return { metadata };
  };
  const scope = { resource: resources.pods };
  const { objects } = await listObjects<KubeObject>({ call } as unknown as KubeClient, scope, undefined, small);
  expect(objects).toEqual([{ metadata: { name: 'first' } }, { metadata: { name: 'second' } }]);
  expect(done).toEqual(['reads the first page', 'keeps first', 'reads the second page', 'keeps second']);
});

test('a Kubernetes list request sends both its label selector and its field selector to the API server', async () => {
  const queries: unknown[] = [];
  const call = ({ query }: KubeRequest): Promise<string> => {
    queries.push(query);
    return Promise.resolve(JSON.stringify({ metadata: { resourceVersion: '7' }, items: [] }));
  };
  const selectors = { labelSelector: 'team=ml', fieldSelector: 'since=24h' };
  await listObjects({ call } as unknown as KubeClient, { resource: resources.pods, ...selectors });
  expect(queries).toMatchObject([selectors]);
});

test.each([
  { why: 'small pods may be followed by large ones', sizes: [1, 1, 1], limits: [25, 25, 25] },
  { why: 'a page was too large', sizes: [20_000_000, 1, 1], limits: [25, 10, 25] },
  { why: 'the snapshot has expired', sizes: [1, undefined, 1], limits: [25, 25, 25] },
])('a Kubernetes list request keeps its page size small when $why', async ({ sizes, limits }) => {
  const asked: unknown[] = [];
  const call = ({ query = {} }: KubeRequest): Promise<string> => {
    const size = sizes[asked.push(query['limit']) - 1];
    if (size === undefined) return Promise.reject(new KubeError('Expired', 'too old'));
    const metadata = { resourceVersion: '7', continue: asked.length < sizes.length ? 'more' : '' };
    return Promise.resolve(JSON.stringify({ metadata, items: [{ metadata: {}, spec: 'x'.repeat(size) }] }));
  };
  await listObjects({ call } as unknown as KubeClient, { resource: resources.pods });
  expect(asked).toEqual(limits);
});
