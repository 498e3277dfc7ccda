import { expect, test } from 'vitest';
import { getRuns } from '#cli/kubectl/runs/get-runs.ts';
import { listOf, performed } from './fake-call.ts';

const photos = { shape: 'fetch → [resize]', tasks: ['shop.tasks.fetch', 'shop.tasks.resize'] };
const ended = { startedAt: '2027-01-01T00:00:00Z', finishedAt: '2027-01-01T00:00:09Z' };

const run = (name: string, status: object, title?: string) => ({
  metadata: {
    name,
    namespace: 'ml',
    creationTimestamp: ended.startedAt,
    annotations: title === undefined ? {} : { 'arpeggio.dev/title': title },
  },
  spec: {},
  status,
});

const workflows = [
  run('fast', { ...photos, ...ended, state: 'Succeeded', duration: '250ms' }, 'Order 7'),
  run('usual', { ...photos, ...ended, state: 'Succeeded', duration: '1.5s' }),
  run('slow', { ...photos, ...ended, state: 'Succeeded', duration: '1m3s' }),
  run('broken', { ...photos, ...ended, state: 'Failed', duration: '2h' }),
  run('stopped', { ...photos, ...ended, state: 'Cancelled' }),
  run('live', { ...photos, state: 'Running' }),
  run('other-app', { ...photos, tasks: ['blog.fetch', 'blog.resize'], state: 'Running' }),
  run('released', { ...ended, state: 'Succeeded', steps: [{ task: 'shop.tasks.add' }, { task: 'shop.tasks.total' }] }),
];

const get = (options: object, words: readonly string[] = []) =>
  performed(getRuns, { options, words, answer: ({ path }) => listOf(path.endsWith('/workflows') ? workflows : []) });
const cellsOf = (out: string) =>
  out
    .trimEnd()
    .split('\n')
    .slice(1)
    .map((line) => line.split(/ {3,}/));

test.each([
  ['ORDER 7', ['fast']],
  ['shop.tasks.resize -succeeded -running', ['broken', 'stopped']],
  ['total', ['released']],
])('`kubectl arpeggio get --search` lists only the matching runs: "%s" finds %j', async (search, names) => {
  expect(cellsOf((await get({ search })).out).map(([name]) => name)).toEqual(names);
});

test('`kubectl arpeggio get` describes each run by its title, or by its task names if it has no title', async () => {
  const { out } = await get({});
  for (const row of [/^fast .* Order 7 /m, /^usual .* fetch → \[resize\] /m, /^released .* add, total /m])
    expect(out).toMatch(row);
});

test('`kubectl arpeggio get --by-shape` computes the failure rate from failed and succeeded runs only, and durations from succeeded runs', async () => {
  expect(cellsOf((await get({ byShape: true })).out)).toEqual([
    ['6', '1', '1', '25%', '1.5s', '1m3s', 'fetch → [resize]'],
    ['1', '0', '0', '0%', '9s', '9s', 'add, total'],
    ['1', '1', '0', 'fetch → [resize]'],
  ]);
});

test('`kubectl arpeggio get --search` says so when nothing matches, and cannot be combined with run names', async () => {
  expect((await get({ search: 'nothing' })).err).toContain('no run matches the search in namespace ml');
  expect(await get({ search: 'fetch' }, ['fast'])).toMatchObject({ code: 2, out: '' });
});
