import { mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { CliProcess, root } from '../../scenarios/cli/process.ts';
import { celeryPython, exampleRequirements } from '../../support/celery/celery.ts';

const folder = mkdtempSync(join(tmpdir(), 'arpeggio-check-app-'));
afterAll(() => rmSync(folder, { recursive: true }));

function check(words: readonly string[], python: string) {
  const env = { ...process.env, VIRTUAL_ENV: dirname(dirname(python)), PYTHONDONTWRITEBYTECODE: '1' };
  return new CliProcess(['check', ...words], { cwd: folder, env }).ended;
}

symlinkSync(join(root, 'examples'), join(folder, 'examples'));

test('`arpeggio check` finds the mistakes that its manual page shows', async () => {
  const page = readFileSync(join(root, 'docs/write/checking.md'), 'utf8');
  const [, yaml = '', words = '', said] = /```yaml\n(.*?)```.*?\$ arpeggio check (.*?)\n(.*?)```/s.exec(page) ?? [];
  writeFileSync(join(folder, 'thumbnail.yaml'), yaml);
  expect(await check(words.split(' '), await celeryPython({}))).toEqual({ code: 2, out: '', err: said });
});

test('`arpeggio check` finds nothing wrong with the example Celery app, its TaskQueues and its WorkerPools', async () => {
  const files = ['workflow.yaml', 'pools.yaml'].map((name) => `examples/celery-app/${name}`);
  const python = await celeryPython({ requirements: exampleRequirements() });
  const { code, err } = await check([...files, '--tasks', 'examples/celery-app/tasks.py'], python);
  expect([code, err]).toEqual([
    0,
    expect.stringMatching(/^0 errors, 0 warnings \(3 valid Workflows, [1-9] TaskQueues/),
  ]);
});

test('`arpeggio check` accepts a Celery 5.2 app beside TypeScript tasks, and keeps what the app prints out of its JSON output', async () => {
  mkdirSync(join(folder, 'shop'));
  writeFileSync(join(folder, 'shop/celery.py'), `from celery import Celery\napp = Celery(include=['shop.tasks'])\n`);
  const tasks = [
    'from celery import shared_task',
    'print("imported")',
    '@shared_task(bind=True, autoretry_for=(OSError,))',
    'def charge(self, order): raise SystemExit',
  ];
  writeFileSync(join(folder, 'shop/tasks.py'), tasks.join('\n'));
  const retry = { for: ['CardError'] };
  const chain = [
    { task: 'start_clock', retry },
    { task: 'shop.tasks.charge', args: [1], retry },
  ];
  const workflow = { apiVersion: 'arpeggio.dev/v1alpha1', kind: 'Workflow', metadata: { name: 'w' }, spec: { chain } };
  writeFileSync(join(folder, 'w.json'), JSON.stringify(workflow));
  const words = 'w.json --app shop --tasks examples/scheduled -o json'.split(' ');
  const { code, out, err } = await check(words, await celeryPython({ release: '5.2.7' }));
  expect([code, err]).toEqual([2, 'imported\n']);
  expect(JSON.parse(out)).toMatchObject([
    { severity: 'error', path: 'spec.chain[1]', message: expect.stringContaining('charge(order) would be') as string },
  ]);
});
