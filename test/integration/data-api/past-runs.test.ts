import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Client } from 'pg';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import type { PastWorkflow } from '#core/queues/contents/show-past-workflow.ts';
import type { RunningDataApi } from '#data-api/data-api.ts';
import type { RunningOperator } from '#operator/operator.ts';
import { startTestDataApi } from '../../support/data-api.ts';
import { buildPlugin, pluginOf } from '../../support/kubernetes/kubectl-plugin.ts';
import { kubectlOf } from '../../support/kubernetes/kubectl.ts';
import { startTestOperator } from '../../support/operator.ts';
import { startPostgres, type RunningPostgres } from '../../support/servers/postgres.ts';
import { openWorkflowLab, type WorkflowLab } from '../../support/workflow-lab.ts';

let lab: WorkflowLab;
let postgres: RunningPostgres;
let operator: RunningOperator;
let dataApi: RunningDataApi;
let pluginFolder: string;

const secretFolder = mkdtempSync(join(tmpdir(), 'arpeggio-history-'));
const urlFile = join(secretFolder, 'url');
const urlOf = (database: string): string => postgres.url.replace(/postgres$/, database);
const archived = { ARPEGGIO_HISTORY_SECRET: 'history', ARPEGGIO_HISTORY_URL_FILE: urlFile };

beforeAll(async () => {
  [lab, postgres, pluginFolder] = await Promise.all([openWorkflowLab('past'), startPostgres(), buildPlugin()]);
  operator = await startTestOperator(lab.chart);
  dataApi = await startTestDataApi(lab.cluster, '127.7.1.104', {});
});
afterAll(async () => {
  await dataApi.stop();
  await operator.stop();
  await Promise.all([lab.stop(), postgres.stop()]);
  rmSync(secretFolder, { recursive: true });
});

const kubectl = (...args: string[]): Promise<string> => kubectlOf(lab.cluster)(['-n', 'past', ...args]);
const plugin = (...args: string[]) => pluginOf(lab.cluster, pluginFolder)(...args, '-n', 'past');
const pastPath = '/apis/data.arpeggio.dev/v1alpha1/namespaces/past/pastworkflows';
const pastRun = async (name: string): Promise<PastWorkflow> =>
  (await lab.cluster.api.call('GET', `${pastPath}/${name}`)).body as PastWorkflow;

async function runAndDelete(name: string, spec: object): Promise<void> {
  await lab.space.run(name, spec);
  await lab.delete(name);
}

async function restartOperator(environment: Record<string, string>, meanwhile?: () => Promise<void>): Promise<void> {
  await operator.stop();
  await meanwhile?.();
  operator = await startTestOperator(lab.chart, { environment });
}

describe('a Workflow that ends before its first task', () => {
  const limit = (overlap: string) => ({ name: 'sync', overlap });
  beforeAll(async () => {
    await lab.space.create('Workflow', 'holder', { wait: 'go', limit: limit('Wait') });
    await lab.untilState('holder', 'WaitingForSignal');
  });

  test.each([
    ['skipped', 'Skipped', { task: 'add', args: ['x'.repeat(8_000)], limit: limit('Skip') }],
    ['withdrawn', 'Cancelled', { task: 'add', limit: limit('Wait'), cancel: true }],
    ['overdue', 'DeadlineExceeded', { task: 'add', queue: 'typo', deadline: '1s' }],
    ['invalid', 'Invalid', { task: 'add', args: [{ $result: 'nothing' }] }],
    ['empty', 'Succeeded', { map: { task: 'add', over: [] } }],
  ])('appears in the run history with its spec: %s', async (name, state, spec) => {
    await runAndDelete(name, spec);
    expect(await pastRun(name)).toMatchObject({ workflow: name, state, spec });
  });
});

describe('a Workflow that is deleted before it has ended', () => {
  const spec = { chain: [{ task: 'add', args: [1] }, { wait: 'go' }] };

  test('appears in the run history with the state Deleted and its progress', async () => {
    await lab.space.create('Workflow', 'deleted', spec);
    await lab.untilState('deleted', 'WaitingForSignal');
    await lab.delete('deleted');
    const message = 'the Workflow was deleted while it was WaitingForSignal';
    await expect.poll(() => pastRun('deleted')).toMatchObject({ state: 'Deleted', message, done: 1, spec });
  });

  test('appears in the run history even if its queue never existed', async () => {
    await lab.space.create('Workflow', 'stranded', { task: 'add', queue: 'typo' });
    await lab.untilState('stranded', 'NoQueue');
    await lab.delete('stranded');
    await expect.poll(() => pastRun('stranded')).toMatchObject({ state: 'Deleted', tasks: ['add'] });
  });

  test('appears in the run history even if no operator was running at the deletion, but then cannot be resubmitted', async () => {
    await lab.space.create('Workflow', 'unseen', spec);
    await lab.untilState('unseen', 'WaitingForSignal');
    await restartOperator({}, () => lab.delete('unseen'));
    await expect.poll(() => pastRun('unseen')).toMatchObject({ state: 'Deleted' });
    expect((await plugin('resubmit', 'unseen')).stderr).toContain('the operator did not see it being deleted');
  });
});

describe('a run in the history whose Workflow was deleted', () => {
  beforeAll(async () => {
    const parameters = [
      { name: 'rows', type: 'integer' },
      { name: 'extra', type: 'integer', default: 100 },
    ];
    const args = [{ $parameter: 'rows' }, { $parameter: 'extra' }];
    await lab.space.create('WorkflowTemplate', 'train', { parameters, task: 'add', args });
    await runAndDelete('night-1', { template: { name: 'train', parameters: { rows: 1 } } });
    await lab.space.run('night-2', { template: { name: 'train', parameters: { rows: 2 } } });
  });

  test('keeps its parameters, including defaults, and its result, and can be listed by its template', async () => {
    const columns = 'custom-columns=RUN:.workflow,ROWS:.parameters.rows,EXTRA:.parameters.extra,RESULT:.result';
    const listed = await kubectl(
      'get',
      'pastworkflows',
      '--field-selector=template=train',
      '-o',
      columns,
      '--no-headers',
    );
    expect(listed.trim().split(/\s+/)).toEqual(['night-2', '2', '100', '102', 'night-1', '1', '100', '101']);
  });

  test('is shown by `kubectl arpeggio get`, `result` and `why`', async () => {
    const [get, result, why] = await Promise.all(['get', 'result', 'why'].map((verb) => plugin(verb, 'night-1')));
    expect(get?.stdout).toMatch(/^night-1:\w{8} +Succeeded[^]*Parameters: rows=1 extra=100\n[^]*Result: 101\n/);
    expect(result?.stdout).toBe('101\n');
    expect(why?.stdout).toMatch(/^night-1:\w{8} is a past run, which ended as Succeeded/);
  });

  test("is resubmitted with its original parameters, and the new Workflow has no label with the old run's state", async () => {
    expect((await plugin('resubmit', 'night-1', '--name', 'again')).stdout).toBe('again submitted\n');
    expect(await lab.untilState('again', 'Succeeded')).toMatchObject({ result: 101 });
    expect(await kubectl('get', 'awf', 'again', '-o', 'jsonpath={.metadata.labels}')).not.toContain('Succeeded');
  });

  test('is never confused with another run whose name is similar', async () => {
    const asked = [
      ['logs', 'night-1'],
      ['result', 'night-3'],
      ['result', 'train'],
    ];
    const [logs, missing, template] = await Promise.all(asked.map((words) => plugin(...words)));
    expect(logs?.stderr).toContain('only get, result, why and resubmit work on it');
    expect(missing?.stderr).toContain('there is no Workflow night-3 in namespace past; kubectl arpeggio get');
    expect(template?.stderr).toContain('there is no Workflow train');
  });

  test('is not resubmitted if its spec was too long to keep', async () => {
    await runAndDelete('long', { task: 'add', args: ['x'.repeat(40_000)] });
    expect((await plugin('resubmit', 'long')).stderr).toMatch(/cannot be resubmitted, because its spec was not kept/);
  });

  test('has no result if the Workflow set `showResult: false`', async () => {
    await runAndDelete('discreet', { task: 'add', args: [7], showResult: false });
    expect(await pastRun('discreet')).not.toHaveProperty('result');
  });

  test('can be found by the name of its CronWorkflow', async () => {
    await lab.space.create('CronWorkflow', 'nightly', {
      every: '1m',
      workflow: { template: { name: 'train', parameters: { rows: 5 } } },
    });
    await expect
      .poll(() => pastRun('nightly'), { timeout: 120_000 })
      .toMatchObject({ schedule: 'nightly', result: 105 });
    await kubectl('delete', 'acwf', 'nightly');
    expect(await kubectl('get', 'pastworkflows', '--field-selector=schedule=nightly', '-o', 'name')).toMatch(
      /^\S+\/nightly-/,
    );
    expect(await kubectl('explain', 'cronworkflow.spec.workflow.template.parameters')).toContain('A value for each');
  });
});

describe('kubectl delete pastworkflow', () => {
  const refused = (...args: string[]) => kubectlOf(lab.cluster).refused(['-n', 'past', ...args]);
  const as = (role: string): string => `--as=system:serviceaccount:past:${role}`;
  const listed = () => kubectl('get', 'pastworkflows', '--field-selector=workflow=private', '-o', 'name');
  let name: string;
  beforeAll(async () => {
    for (const role of ['view', 'edit'])
      await kubectl('create', 'rolebinding', role, `--clusterrole=${role}`, `--serviceaccount=past:${role}`);
    await lab.space.run('private', { task: 'add' });
    name = (await pastRun('private')).metadata.name;
  });

  test('deletes nothing for the role view, in a dry run, or by a short name', async () => {
    expect(await refused('delete', 'pastworkflow', name, as('view'))).toContain('Forbidden');
    await kubectl('delete', 'pastworkflow', name, '--dry-run=server');
    for (const dryRun of ['none', 'server'])
      expect(await refused('delete', 'pastworkflow', 'private', `--dry-run=${dryRun}`)).toContain(`is ${name}`);
    expect(await listed()).toContain(name);
  });

  test('deletes a run for the role edit, and deleting its Workflow later does not record it again', async () => {
    await kubectl('delete', 'pastworkflow', name, as('edit'));
    await lab.delete('private');
    await runAndDelete('after-private', { task: 'add' });
    expect(await listed()).toBe('');
    expect(await refused('delete', 'pastworkflow', name)).toContain('NotFound');
  });
});

describe('the archive of finished runs in PostgreSQL', () => {
  async function query(database: string, text: string): Promise<readonly Record<string, unknown>[]> {
    const client = new Client(urlOf(database));
    await client.connect();
    return (await client.query<Record<string, unknown>>(text).finally(() => client.end())).rows;
  }
  const runsIn = (database: string): Promise<readonly unknown[]> =>
    query(database, 'SELECT workflow FROM arpeggio_past_runs').then(
      (rows) => rows.map((row) => row['workflow']),
      () => [],
    );
  const metrics = async (): Promise<string> =>
    (await fetch(`http://127.0.0.1:${operator.metricsPort ?? 0}/metrics`)).text();
  const burst = (name: string) => Array.from({ length: 8 }, (_, at) => `${name}-${at}`);
  const runAll = (names: readonly string[]) => Promise.all(names.map((name) => lab.space.run(name, { task: 'add' })));

  test('receives the runs that are already in Redis when archiving is switched on', async () => {
    await runAndDelete('earlier', { task: 'add' });
    for (const database of ['first', 'second']) await query('postgres', `CREATE DATABASE ${database}`);
    writeFileSync(urlFile, urlOf('first'));
    await restartOperator({ ...archived, ARPEGGIO_HISTORY_MAX_RUNS: '3', ARPEGGIO_METRICS_PORT: '0' });
    await expect.poll(() => runsIn('first')).toContain('earlier');
  });

  test('receives all runs when more than `maxRuns` end together, and Redis then keeps only `maxRuns`', async () => {
    await runAll(burst('burst'));
    await expect.poll(() => runsIn('first')).toEqual(expect.arrayContaining(burst('burst')));
    const [ended = ''] = await lab.resultKeys.keys('arp:past:*:ended');
    await expect.poll(() => lab.resultKeys.zcard(ended)).toBe(3);
  });

  test('moves to the database that its Secret names, without a restart', async () => {
    writeFileSync(urlFile, urlOf('second'));
    await lab.space.run('moved', { task: 'add' });
    await expect.poll(() => runsIn('second')).toContain('moved');
    expect(await runsIn('first')).not.toContain('moved');
  });

  test.each(['TRUNCATE', 'DROP TABLE'])('is filled again from Redis after %s', async (command) => {
    await query('second', `${command} arpeggio_past_runs`);
    await expect.poll(() => runsIn('second')).toContain('moved');
  });

  test('loses a run that is deleted, also after the next comparison with Redis, and fails the deletion while it is down', async () => {
    await dataApi.stop();
    dataApi = await startTestDataApi(lab.cluster, '127.7.1.104', {
      historyUrl: urlOf('second'),
      historyUrlFile: urlFile,
    });
    await lab.space.run('secret', { task: 'add' });
    await expect.poll(() => runsIn('second')).toContain('secret');
    const command = ['-n', 'past', 'delete', 'pastworkflow', (await pastRun('secret')).metadata.name];
    writeFileSync(urlFile, urlOf('missing'));
    expect(await kubectlOf(lab.cluster).refused(command)).toMatch(/was not deleted: .*PostgreSQL/);
    writeFileSync(urlFile, urlOf('second'));
    await kubectlOf(lab.cluster)(command);
    await query('second', "DELETE FROM arpeggio_past_runs WHERE workflow = 'moved'");
    await restartOperator({ ...archived, ARPEGGIO_HISTORY_MAX_RUNS: '3', ARPEGGIO_METRICS_PORT: '0' });
    await expect.poll(() => runsIn('second')).toContain('moved');
    expect(await runsIn('second')).not.toContain('secret');
    expect(await pastRun('secret')).toMatchObject({ reason: 'NotFound' });
  });

  test('keeps the exact numbers of a result that Redis no longer has', async () => {
    const result = '[2.0,18446744073709551615]';
    await lab.space.create('Workflow', 'exact', { wait: 'go' });
    await lab.untilState('exact', 'WaitingForSignal');
    await plugin('signal', 'exact', 'go', result, '--wait');
    await lab.delete('exact');
    await expect.poll(() => runsIn('second')).toContain('exact');
    await lab.resultKeys.del(...(await lab.resultKeys.keys('arp:past:*')));
    expect((await plugin('result', 'exact')).stdout.replaceAll(/\s/g, '')).toBe(result);
  });

  test('reports its failure, and the runs that it lost, in the metrics and in `kubectl arpeggio doctor`', async () => {
    writeFileSync(urlFile, urlOf('missing'));
    await expect.poll(metrics).toContain('arpeggio_history_archive_up{namespace="past"} 0');
    // For its first minute, an outage loses nothing.
    let count = 0;
    const lostAfterOneMore = async (): Promise<string> => {
      await lab.space.run(`outage-${(count += 1)}`, { task: 'add' });
      return metrics();
    };
    await expect
      .poll(lostAfterOneMore, { interval: 5_000, timeout: 150_000 })
      .toContain('arpeggio_history_lost_runs_total{namespace="past"} 1');
    await expect
      .poll(async () => (await plugin('doctor')).stdout, { interval: 5_000 })
      .toMatch(
        /Bad +past runs: cannot be copied to PostgreSQL since \S+ database "missing" does not exist.*1 ended run could not/,
      );
    writeFileSync(urlFile, urlOf('second'));
    const kept = async () => (await runsIn('second')).filter((name) => String(name).startsWith('outage-')).length;
    await expect.poll(kept).toBe(count - 1);
    await expect.poll(metrics).toContain('arpeggio_history_archive_up{namespace="past"} 1');
  });
});
