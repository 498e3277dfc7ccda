import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import type { JsonText } from '#core/base/json-text.ts';
import { encodeTaskMessage } from '#core/celery/encode-task-message.ts';
import type { QueuedTask } from '#core/queues/contents/show-queued-task.ts';
import { RedisKeyQueues } from '#io/brokers/keyed-queues/redis-key-queues.ts';
import { QueueLists } from '#io/brokers/redis/queue-lists.ts';
import { contentsOnRedis } from '#io/brokers/redis/waiting/redis-contents.ts';
import { otherQueuesOnRedis } from '#io/brokers/redis/waiting/other-queues.ts';
import type { RunningDataApi } from '#data-api/data-api.ts';
import type { RunningOperator } from '#operator/operator.ts';
import { until } from '../../../tools/cluster/kube-api.ts';
import { runPython, startCeleryWorker } from '../../support/celery/celery.ts';
import { startTestDataApi } from '../../support/data-api.ts';
import { kubectlOf } from '../../support/kubernetes/kubectl.ts';
import { startTestOperator } from '../../support/operator.ts';
import { buildPlugin, pluginOf, type Plugin } from '../../support/kubernetes/kubectl-plugin.ts';
import { brokerOf } from '../../support/redis/clients.ts';
import { chain, runMessage, sig } from '../../support/runs/sent-canvas.ts';
import { openWorkflowLab, type WorkflowLab } from '../../support/workflow-lab.ts';

const app = new URL('../celery/waiting.py', import.meta.url).pathname;
const within = { timeout: 90_000, interval: 250 };
let lab: WorkflowLab;
let operator: RunningOperator;
let dataApi: RunningDataApi;
let plugin: Plugin;

beforeAll(async () => {
  lab = await openWorkflowLab('waiting');
  const pluginFolder = await buildPlugin();
  plugin = (...args) => pluginOf(lab.cluster, pluginFolder)(...args, '-n', 'waiting');
  for (const queue of ['native', 'left']) await lab.space.create('TaskQueue', queue, {});
  // What a data API leaves that is killed in the middle of a drop.
  await lab.brokerKeys.lpush('left', textOf('orphan', 'left'));
  await contentsOnRedis(brokerOf(lab.connection), 'left')
    .waiting.search({ matches: () => true, drops: true })
    .next(1);
  await lab.brokerKeys.zadd('arp:drops', 1, ...(await lab.brokerKeys.zrange('arp:drops', '0', '0')));
  [operator, dataApi] = await Promise.all([
    startTestOperator(lab.chart),
    startTestDataApi(lab.cluster, '127.7.1.85', { sharedConnections: [['waiting', 'partner', 'never-made']] }),
  ]);
});
afterAll(async () => {
  await Promise.all([dataApi.stop(), operator.stop()]);
  await lab.stop();
});

function textOf(id: string, task: string, args = '[]'): string {
  const argsText = args as JsonText;
  const kwargsText = '{}' as JsonText;
  return encodeTaskMessage({ id, task, argsText, kwargsText, queue: 'default', deliveryTag: id });
}

const many = (count: number, task: string, args?: string): string[] =>
  Array.from({ length: count }, (_, at) => textOf(`${task}-${at}`, task, args));
const kubectl = (...args: string[]): Promise<string> => kubectlOf(lab.cluster)(['-n', 'waiting', ...args]);
const listed = async (...args: string[]): Promise<readonly QueuedTask[]> =>
  (JSON.parse(await kubectl('get', 'queuedtasks', ...args, '-o', 'json')) as { items: QueuedTask[] }).items;
const said = async (...args: string[]): Promise<string> => {
  const { stdout, stderr } = await plugin(...args);
  return stdout + stderr;
};
const stateOf = async (id: string): Promise<unknown> =>
  (JSON.parse((await lab.resultKeys.get(`celery-task-meta-${id}`)) ?? '{}') as { status?: string }).status;

describe('in a queue with thousands of waiting tasks', () => {
  beforeAll(async () => {
    await lab.brokerKeys.lpush('nobody', ...many(2_000, 'nap'), ...many(700, 'echo'), textOf('urgent', 'nap'));
    const depth = () => kubectl('get', 'tq', 'nobody', '-o', 'jsonpath={.status.waiting}');
    await until('the operator has counted', within.timeout, async () => (await depth()) === '2701');
  });

  test('a task is found by its id or name, with its position and the tasks ahead of it', async () => {
    const ahead = 'position 2,701 in TaskQueue nobody; tasks ahead of it: nap (2,000), echo (700)';
    const [table, echoes, shown, searched, why, whyQueue] = await Promise.all([
      kubectl('get', 'queuedtasks', '--field-selector', 'taskId=urgent'),
      listed('-l', 'task=echo'),
      said('tasks', 'show', 'urgent'),
      said('tasks', '--search', 'URG'),
      said('why', 'urgent'),
      said('why', 'queue/nobody'),
    ]);
    expect(table).toMatch(/ 2701 +nap +unknown +nap \(2,000\), echo \(700\)\n/);
    expect(echoes.map(({ position }) => position)).toEqual(Array.from({ length: 700 }, (_, at) => 2_001 + at));
    expect(shown).toMatch(
      /State: +Waiting\n.*Position: +2,701\nAhead: +nap \(2,000\), echo \(700\)\nBegins: +not known/s,
    );
    expect(searched).toMatch(/^Waiting:\nID .*\nurgent +nobody +2701 /);
    expect(why).toContain(`nap urgent waits at ${ahead}; its start time cannot be estimated; 2701 tasks wait: `);
    expect(whyQueue).toContain('the waiting tasks are nap (2,001), echo (700)');
  });

  test('a Workflow reports where in the queue its task waits, and ends when that task is deleted', async () => {
    await lab.space.create('Workflow', 'last', { chain: [{ task: 'bill', queue: 'nobody' }, { task: 'add' }] });
    await lab.untilStatus('last', ({ steps }) => steps?.some(({ state }) => state === 'Queued') === true);
    expect(await said('why', 'last')).toContain(
      'bill waits at position 2,702 in TaskQueue nobody; tasks ahead of it: nap (2,001)',
    );
    await kubectl('delete', 'queuedtasks', '-l', 'task=bill');
    await lab.untilState('last', 'Cancelled');
  });

  test('deleting tasks by name or id removes only the matching tasks', async () => {
    const [dry, unchosen] = await Promise.all([
      said('tasks', 'drop', '--task', 'nap', '--dry-run'),
      said('tasks', 'drop'),
    ]);
    expect([dry, unchosen]).toEqual([
      expect.stringContaining('nap (2,001): would be'),
      expect.stringContaining('specify task ids'),
    ]);
    expect(await said('tasks', 'drop', '--task', 'echo')).toContain('echo (700): dropped, and marked as REVOKED');
    const byId = await plugin('tasks', 'drop', 'urgent', 'nap-7', 'absent');
    expect(byId).toMatchObject({ code: 1, stderr: expect.stringContaining('absent was not dropped') as string });
    expect(await Promise.all(['echo-699', 'urgent', 'nap-7', 'nap-8'].map(stateOf))).toEqual([
      ...['REVOKED', 'REVOKED', 'REVOKED', undefined],
    ]);
    expect(await lab.resultKeys.get('celery-task-meta-nap-7')).toContain('"name": "nap"');
    expect(await lab.brokerKeys.llen('nobody')).toBe(1_999);
    expect(await said('tasks', 'show', 'urgent')).toMatch(/State: +REVOKED/);
  });
});

describe('a broker queue that has no TaskQueue', () => {
  const declare = (queue: string, prefix = '', exchange = queue) =>
    lab.brokerKeys.sadd(`${prefix}_kombu.binding.${exchange}`, [exchange, '', queue].join('\x06\x16'));
  beforeAll(async () => {
    await Promise.all(
      ['natvie', 'nobody', 'replies', 'shared', 'a.reply.celery.pidbox', 'empty'].map((name) => declare(name)),
    );
    await Promise.all([declare('theirs', 'ml:'), declare('routed', '', 'topics')]);
    await kubectl('create', 'namespace', 'partner');
    const theirs = { apiVersion: 'arpeggio.dev/v1alpha1', kind: 'TaskQueue', metadata: { name: 'shared' }, spec: {} };
    await lab.cluster.api.expect('POST', '/apis/arpeggio.dev/v1alpha1/namespaces/partner/taskqueues', theirs);
    await lab.brokerKeys.lpush('natvie', ...many(3, 'astray'));
    await lab.brokerKeys.lpush('routed\x06\x163', textOf('astray-routed', 'astray'));
    await lab.brokerKeys.lpush('replies', '{"body":"","headers":{},"properties":{"correlation_id":"astray-9"}}');
    for (const list of ['ml:theirs', 'shared', 'a.reply.celery.pidbox'])
      await lab.brokerKeys.lpush(list, textOf('hidden', 'astray'));
  });

  test('is searched and reported by the kubectl plugin, but `kubectl arpeggio tasks drop` deletes nothing from it', async () => {
    const note =
      '3 tasks wait in queue natvie of connection arpeggio, which has no TaskQueue (did the sender mean native?)';
    const [paged, ofQueue, why, doctor, dry] = await Promise.all([
      listed('-l', 'task=astray', '--chunk-size=2'),
      listed('--field-selector', 'queue=natvie'),
      said('why', 'astray-1'),
      said('doctor'),
      said('tasks', 'drop', '--task', 'astray', '--dry-run'),
    ]);
    expect(paged.map(({ taskId }) => taskId)).toEqual(['astray-0', 'astray-1', 'astray-2', 'astray-routed']);
    expect(ofQueue).toHaveLength(3);
    expect(why).toContain(`astray astray-1 waits at position 2 in queue natvie; ${note}`);
    expect(doctor).toContain(note);
    expect(await said('why', 'queue/natvie')).toMatch(
      /^3 tasks wait in queue natvie .* waiting tasks are astray \(3\)\n/,
    );
    expect(doctor.match(/(Bad|Note) +queue \S+:/g)).toEqual(['Bad      queue natvie:', 'Note     queue routed:']);
    expect(dry).toContain('no matching task is waiting in a TaskQueue');
    await said('tasks', 'drop', '--task', 'astray');
    expect(await lab.brokerKeys.llen('natvie')).toBe(3);
  });

  test('may be missed if Redis has too many keys or forbids SCAN, and a warning says so', async () => {
    const keys = Array.from({ length: 5_000 }, (_, at) => `filler-${at}`);
    await lab.brokerKeys.mset(...keys.flatMap((key) => [key, '']));
    await lab.brokerKeys.call('ACL', 'SETUSER', 'blind', 'on', '>blind', '~*', '+@all', '-scan');
    const location = brokerOf(lab.connection);
    const blind = location.client.duplicate({ username: 'blind', password: 'blind' });
    onTestFinished(() => blind.disconnect());
    expect((await otherQueuesOnRedis(location, new Set(), 1)).unseen).toBe('Redis has too many keys');
    expect((await otherQueuesOnRedis({ ...location, client: blind }, new Set())).unseen).toContain('NOPERM');
  });
});

describe('in a queue with per-key limits (`perKey`) and deduplication (`unique`)', () => {
  const rules = { perKey: { key: 'args[0]', rateLimit: '1/h' }, unique: [{ task: 'index', debounce: '1h' }] };
  const asViewer = '--as=system:serviceaccount:waiting:view';
  const secret = String.raw`"secret\u001b[2J"`;
  beforeAll(async () => {
    await lab.space.create('TaskQueue', 'tenants', rules);
    await kubectl('create', 'rolebinding', 'view', '--clusterrole=view', '--serviceaccount=waiting:view');
    await lab.brokerKeys.lpush('tenants', ...many(600, 'report', `[${secret}]`), ...many(3, 'index', '["quiet"]'));
    await lab.brokerKeys.lpush(
      'tenants',
      textOf('pickled', 'report').replace('application/json', 'application/x-pickle'),
    );
    // The operator sorts only the queues of pools.
    const location = brokerOf(lab.connection);
    const lines = new RedisKeyQueues({ ...location, lists: new QueueLists(location) });
    await until('all is sorted', within.timeout, async () => (await lines.maintain('tenants', 0)).parked === 604);
    const depth = () => kubectl('get', 'tq', 'tenants', asViewer, '-o', 'jsonpath={.status.waiting}').catch(String);
    await until('a viewer sees the count', within.timeout, async () => (await depth()) === '604');
  });

  test('waiting tasks are listed with the reason why they wait, and only users who may see arguments see their keys', async () => {
    const [paged, why, merged, keys, doctor, table, ...ofViewer] = await Promise.all([
      listed('-l', 'queue=tenants,task=report', '--chunk-size=250'),
      said('why', 'task/report-599'),
      said('tasks', 'show', 'index-2'),
      said('keys'),
      said('doctor'),
      kubectl('get', 'keybacklogs'),
      said('keys', asViewer),
      said('why', 'queue/tenants', asViewer),
      said('keys', 'tenants', '-o', 'json', asViewer),
    ]);
    expect(new Set(paged.map(({ taskId }) => taskId)).size).toBe(601);
    expect(why).toContain(
      `waits in TaskQueue tenants for its round-robin turn among the keys; it is behind 599 tasks with key ${secret}`,
    );
    expect(merged).toContain('for the result of task index-0, into which it was merged as a duplicate (key "quiet")');
    expect(keys).toContain(
      'queue tenants: 604 waiting, 604 parked in per-key queues, 2 keys (read from args[0]), 2 merged as duplicates so far',
    );
    expect(keys.replaceAll(/ +/g, ' ')).toContain(`600 0 0 ${secret}\n3 0 2 "quiet"\n1 0 0 (unreadable)\n`);
    expect(doctor).toMatch(/Note +queue\/tenants: TaskQueue tenants cannot read the key of 1 .* in a header/);
    expect(table.split('\n')[1]?.replaceAll(/ +/g, ' ')).toBe(
      `tenants 604 2 2 ${secret} 600, "quiet" 3, (unreadable) 1`,
    );
    expect(ofViewer[0]).toMatch(/600 +0 +0 +\(hidden\)/);
    expect(ofViewer[1]).toContain('the busiest of 2 keys has 600 tasks waiting and 0 running');
    expect(ofViewer[2]).toContain('"waiting": 600');
    expect(ofViewer.join()).not.toMatch(/secret|quiet/);
  });

  test('deleting a waiting task marks it REVOKED, and leaves its duplicates waiting', async () => {
    await kubectl('delete', 'queuedtasks', '--field-selector', 'taskId=index-0');
    expect(await stateOf('index-0')).toBe('REVOKED');
    expect((await listed('-l', 'task=index')).map(({ parked }) => parked?.reason)).toEqual(['Debounce', 'Merged']);
    await kubectl('patch', 'tq', 'tenants', '--type=merge', '-p', '{"spec":{"perKey":null,"unique":null}}');
    await expect.poll(() => lab.brokerKeys.llen('tenants'), { timeout: 60_000 }).toBe(603);
    await kubectl('delete', 'backlog', 'tenants');
  });
});

test('a search that could not read the whole queue does not claim that a task does not exist', async () => {
  await lab.space.create('TaskQueue', 'away', { connection: 'nowhere' });
  onTestFinished(async () => {
    await kubectl('delete', 'tq', 'away');
  });
  const answers = await Promise.all([
    kubectlOf(lab.cluster).refused(['-n', 'waiting', 'get', 'queuedtasks', '--field-selector', 'taskId=absent']),
    said('tasks', 'show', 'absent'),
    said('tasks', '--search', 'absent'),
  ]);
  for (const answer of answers)
    expect(answer).toContain('it is not known whether such a task waits: TaskQueue away: there is no Secret nowhere');
  expect(await said('tasks', 'show', 'nap-8')).toMatch(/Position: +8\n/);
});

test("a Celery client does not keep waiting for a task that was deleted from its queue, nor for that task's chain or chord", async () => {
  const options = { app, connection: lab.connection };
  await runPython(options, 'from waiting import send; send()');
  expect(await said('tasks', 'drop', '--task', 'doomed', '--queue', 'native')).toContain('doomed (6): dropped');
  const worker = await startCeleryWorker({ ...options, queues: ['native'], pool: 'solo' });
  onTestFinished(() => worker.stop(0));
  expect(JSON.parse(await runPython(options, 'from waiting import ends; ends()'))).toEqual({
    plain: 'REVOKED TaskRevokedError',
    later: 'REVOKED TaskRevokedError',
    'end of chain': 'REVOKED TaskRevokedError',
    'body after a worker': 'FAILURE ChordError',
    'body after the drop': 'FAILURE ChordError',
    'body behind a chain': 'FAILURE ChordError',
    errback: 'body after the drop ChordError',
  });
});

test('when a canvas is deleted from its queue before it starts, each of its task ids gets a final state', async () => {
  await lab.space.create('TaskQueue', 'workflows', { canvases: {}, paused: true });
  await expect.poll(() => kubectl('get', 'tq', 'workflows'), within).toContain('Paused');
  const steps = [sig('add', [], { options: { task_id: 'given' } })];
  await lab.brokerKeys.lpush('workflows', runMessage({ ...chain(steps), subtask_type: 'chain' }));
  await kubectl(
    'delete',
    '--raw',
    `/apis/data.arpeggio.dev/v1alpha1/namespaces/waiting/queuedtasks?fieldSelector=taskId=sent`,
  );
  expect([await stateOf('sent'), await stateOf('given')]).toEqual(['REVOKED', 'REVOKED']);
});

test('if deleting tasks from a queue is interrupted, the operator still marks the removed tasks as REVOKED', async () => {
  await expect.poll(() => stateOf('orphan'), within).toBe('REVOKED');
  await expect.poll(() => lab.brokerKeys.keys('arp:drops*'), within).toEqual([]);
});
