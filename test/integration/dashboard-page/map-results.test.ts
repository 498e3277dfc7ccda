/** The table of a map's members, in the dashboard and in `kubectl arpeggio compare`, and a schedule that starts now. */
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { decodeTaskId } from '#core/base/task-id.ts';
import { buildPlugin, pluginOf } from '../../support/kubernetes/kubectl-plugin.ts';
import { startPageLab, type PageLab } from './page-lab.ts';

let lab: PageLab;
let cli: (...words: readonly string[]) => Promise<string>;

const untilEnded = (name: string) =>
  lab.admin(['-n', 'shop', 'wait', '--for=jsonpath={.status.finishedAt}', `awf/${name}`, '--timeout=120s']);
const cellsOf = (text: string) => text.split('\n').map((line) => line.split(/ +/).join(' '));

beforeAll(async () => {
  lab = await startPageLab('127.7.1.210');
  const plugin = pluginOf(lab.cluster, await buildPlugin());
  cli = async (...words) => {
    const { stdout, stderr } = await plugin(...words, '-n', 'shop');
    return (stdout + stderr).trim();
  };
  const map = { task: 'fit', cache: { ttl: '1h' }, maxFailures: 1 };
  await lab.space.create('Workflow', 'sweep', { chain: [{ task: 'grid' }, { name: 'fits', map }, { task: 'load' }] });
  await untilEnded('sweep');
});
afterAll(() => lab.stop());

test('a dashboard user finds the best item of a parameter sweep by sorting the results of a `map` step', async () => {
  const page = await lab.open('#/workflows/shop/sweep');
  onTestFinished(() => page.context().close());
  await page.getByRole('link', { name: 'Results' }).click();
  const table = page.getByRole('table', { name: 'Results' });
  const firstRow = async () => (await table.getByRole('row').nth(1).getByRole('cell').allInnerTexts()).join(' ');
  await table.getByRole('link', { name: 'accuracy' }).click();
  await expect.poll(firstRow).toBe('2 Succeeded 0.92 16 [100 items] 8 <b>');
  await table.getByRole('link', { name: 'accuracy' }).click();
  await expect.poll(firstRow).toBe('0 Succeeded 0.5 4 [100 items] 2 <b>');
});

test('a sweep that has tolerated a failure offers to retry its failed items', async () => {
  await lab.space.run('tolerant', { map: { over: [{ depth: 2 }, { depth: 4 }], task: 'fit', maxFailures: 1 } });
  const page = await lab.open('#/workflows/shop/tolerant');
  onTestFinished(() => page.context().close());
  await page.getByRole('button', { name: 'Retry its failed items' }).click();
  const attemptOf = (item: number) =>
    lab.admin(['-n', 'shop', 'get', 'wt', `tolerant:map.${item}`, '-o', 'jsonpath={.taskId}']).then(decodeTaskId);
  await expect.poll(() => attemptOf(1)).toMatchObject({ round: 1 });
  expect(await attemptOf(0)).toMatchObject({ round: 0 });
});

test("a dashboard user who may not read results does not see the table of a `map` step's results", async () => {
  const page = await lab.open('#/workflows/shop/sweep?view=results', 'viewer');
  onTestFinished(() => page.context().close());
  await page.getByText('You may not see this').waitFor();
  expect(await page.getByText('0.92').count()).toBe(0);
});

test('`kubectl arpeggio compare` prints the items of a `map` step sorted by result, with a failed item last', async () => {
  expect(cellsOf(await cli('compare', 'sweep', 'fits', '--sort', 'accuracy'))).toEqual([
    'INDEX STATE depth model accuracy size.leaves losses',
    '2 Succeeded 8 <b> 0.92 16 [100 items]',
    '3 Succeeded 16 <b> 0.9 32 [100 items]',
    '0 Succeeded 2 <b> 0.5 4 [100 items]',
    '1 Continued 4 <b>',
  ]);
  expect(await cli('compare', 'sweep', '--sort', 'acuracy')).toContain('no such column; did you mean accuracy?');
  expect(await cli('compare', 'sweep', 'grid')).toContain('sweep has no step grid within a map; those steps are fit');
  expect(await cli('compare', 'swep')).toContain('did you mean sweep?');
});

test("the table of a `map` step's results has a row for each item, also for chunked, nested and cached items", async () => {
  const inner = { map: { task: 'add', chunk: 2, cache: { ttl: '1h' } } };
  for (const name of ['nested', 'again']) {
    await lab.space.create('Workflow', name, { map: { over: [[10, 20, 30], [40]], each: inner } });
    await untilEnded(name);
    expect(cellsOf(await cli('compare', name))).toEqual([
      'INDEX STATE item result',
      '0.0 Succeeded 10 11',
      '0.1 Succeeded 20 21',
      '0.2 Succeeded 30 31',
      '1.0 Succeeded 40 41',
    ]);
  }
});

test('each stage of a map shows its counts, and a failed item its value and stage, in the dashboard and the plugin', async () => {
  const each = { chain: [{ task: 'split' }, { map: { task: 'same' } }, { task: 'load' }] };
  const documents = { task: 'same', args: [['a.pdf', 'corrupt.pdf', 'b.pdf']] };
  await lab.space.run('index', { chain: [documents, { map: { maxFailures: 1, each } }] });
  const tree = await cli('get', 'index');
  expect(tree).toMatch(/split +Succeeded +2 succeeded, 1 failed .*item 1 \("corrupt.pdf"\): RangeError/);
  expect(tree).toMatch(/map same +Succeeded +4\/4 +4 succeeded, skipped for 1 outer item/);
  expect(cellsOf(await cli('compare', 'index'))[2]).toBe('1 Failed in split corrupt.pdf');
  expect(cellsOf(await cli('compare', 'index', 'same')).slice(2, 5)).toEqual([
    '0.1 Succeeded a.pdf 2 a.pdf 2',
    '1 Failed in split corrupt.pdf',
    '2.0 Succeeded b.pdf 1 b.pdf 1',
  ]);
  const page = await lab.open('#/workflows/shop/index');
  onTestFinished(() => page.context().close());
  await expect
    .poll(() => page.getByRole('list', { name: 'Items' }).allInnerTexts())
    .toEqual(['2 succeeded\n1 failed', '4 succeeded\nskipped for 1 outer item', '2 succeeded\n1 skipped']);
  await page.getByText('("corrupt.pdf")').waitFor();
  await page.getByRole('link', { name: 'Results' }).click();
  const cells = page.getByRole('table', { name: 'Results' }).getByRole('row').nth(2).getByRole('cell');
  await expect.poll(() => cells.allInnerTexts()).toEqual(['1', 'Failed', 'split', '', 'corrupt.pdf']);
});

test("the table of a `map` step's results says when the results have expired", async () => {
  await lab.space.create('Workflow', 'expired', { map: { task: 'add', range: 2 } });
  await untilEnded('expired');
  const id = await lab.admin(['-n', 'shop', 'get', 'wt', 'expired:map.1', '-o', 'jsonpath={.taskId}']);
  await lab.resultKeys.del(`celery-task-meta-${id}`);
  expect(await cli('compare', 'expired')).toMatch(
    /0 +Succeeded +0 +1\n1 +Succeeded +1\nThe result is not shown for 1 item/,
  );
});

test('`kubectl arpeggio submit schedule/NAME` starts a run of a CronWorkflow immediately', async () => {
  await lab.space.create('CronWorkflow', 'nightly', { every: '24h', suspend: true, workflow: { task: 'load' } });
  expect(await cli('submit', 'schedule/nightly', '--name', 'extra')).toContain('extra submitted');
  await untilEnded('extra');
  const listed = await lab.admin([
    '-n',
    'shop',
    'get',
    'awf',
    '-l',
    'arpeggio.dev/cron-workflow=nightly',
    '-o',
    'name',
  ]);
  expect(listed.trim()).toBe('workflow.arpeggio.dev/extra');
  expect(await cli('submit', 'schedule/weekly')).toContain('there is no CronWorkflow weekly in namespace shop');
});
