import { randomUUID } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest';
import type { TaskAttempt } from '#core/tasks/attempts/show/show-attempt.ts';
import type { TaskFailure } from '#core/tasks/attempts/show/show-failure.ts';
import type { TaskSummary } from '#core/tasks/attempts/show/show-summary.ts';
import type { TaskWorker } from '#core/tasks/attempts/show/show-worker.ts';
import type { JsonText } from '#core/base/json-text.ts';
import { encodeTaskMessage } from '#core/celery/encode-task-message.ts';
import { labelsOfPool } from '#core/resources/worker-pool/worker-labels.ts';
import { AttemptEventReader } from '#io/attempts/attempt-event-reader.ts';
import type { RunningDataApi } from '#data-api/data-api.ts';
import type { RunningOperator } from '#operator/operator.ts';
import { seedAttempts, slowerTask } from '../support/seed-attempts.ts';
import { withBroker } from '../support/connection.ts';
import type { BoundProcess } from '../support/processes/bound-process.ts';
import { canLimitMemory, createMemoryLimit } from '../support/processes/memory-limit.ts';
import { runPython } from '../support/celery/celery.ts';
import { rabbitFixture } from '../support/rabbitmq/rabbitmq.ts';
import { readObject } from '../support/kubernetes/conditions.ts';
import { startTestDataApi } from '../support/data-api.ts';
import { kubectlOf } from '../support/kubernetes/kubectl.ts';
import { launchCelery, startLaunched } from '../support/launched-celery.ts';
import { openTestNamespace } from '../support/kubernetes/namespace.ts';
import { startTestOperator } from '../support/operator.ts';
import { buildPlugin, pluginOf, type Plugin } from '../support/kubernetes/kubectl-plugin.ts';
import { resultsOf } from '../support/redis/clients.ts';
import { redisFixture } from '../support/redis/fixture.ts';
import { borrowCluster, type BorrowedCluster } from '../support/shared-clusters/borrow-cluster.ts';
import { startWorker, type WorkerProcess } from '../support/worker-process.ts';

/** Namespace `shop` has a Celery worker and `lab` a TypeScript worker, both on one database. `past` has made-up tasks. */

const redis = redisFixture();
const rabbit = rabbitFixture();
const patiently = { timeout: 60_000, interval: 250 };
let cluster: BorrowedCluster;
let operator: RunningOperator;
let dataApi: RunningDataApi;
let celery: BoundProcess;
let typescript: WorkerProcess;
let plugin: Plugin;

const startOperator = (): Promise<RunningOperator> =>
  startTestOperator(cluster.chart, {
    environment: { ARPEGGIO_SHARED_CONNECTIONS: 'shop,lab', ARPEGGIO_METRICS_PORT: '0' },
  });

beforeAll(async () => {
  cluster = await borrowCluster();
  const connection = redis.connection();
  for (const [name, db, queueName] of [
    ['shop', 0, 'celery'],
    ['lab', 0, 'lab'],
    ['past', 1, 'celery'],
  ] as const)
    await (await openTestNamespace(cluster.api, name, redis.connection(db))).create('TaskQueue', 'work', { queueName });
  // kwok only simulates the pod. The worker process beside it has its name.
  const labels = { ...labelsOfPool('cpu'), 'pod-template-hash': '5d8f' };
  await cluster.api.expect('POST', '/api/v1/namespaces/lab/serviceaccounts', { metadata: { name: 'viewer' } });
  await cluster.api.expect('POST', '/api/v1/namespaces/lab/pods', {
    metadata: { name: 'lab-1', labels },
    spec: { serviceAccountName: 'viewer', containers: [{ name: 'worker', image: 'lab:1' }] },
  });
  await kubectlOf(cluster)([
    '-n',
    'lab',
    'create',
    'rolebinding',
    'viewer',
    '--clusterrole=view',
    '--serviceaccount=lab:viewer',
  ]);
  const app = new URL('celery/attempts.py', import.meta.url).pathname;
  const env = { ARPEGGIO_POD_NAME: 'lab-1', ARPEGGIO_POD_NAMESPACE: 'lab' };
  [operator, dataApi, celery, typescript, plugin] = await Promise.all([
    startOperator(),
    startTestDataApi(cluster, '127.7.1.64', { sharedConnections: [['shop', 'lab']] }),
    startLaunched({ app, connection, podUid: 'shop-1', env: { ARPEGGIO_POD_NAMESPACE: 'shop' } }),
    startWorker({ connection, tasks: new URL('tasks', import.meta.url).pathname, queues: 'lab', env }),
    buildPlugin().then((folder) => pluginOf(cluster, folder)),
  ]);
});
afterAll(async () => {
  await Promise.all([dataApi.stop(), operator.stop(), celery.stop(0), typescript.stop('SIGKILL')]);
  await cluster.stop();
});

/** Sends a task as a Celery client does that wants no result. */
async function send(queue: string, task: string, args: readonly unknown[] = [], db = 0): Promise<string> {
  const id = randomUUID();
  const texts = { argsText: JSON.stringify(args) as JsonText, kwargsText: '{}' as JsonText };
  const message = encodeTaskMessage({ id, task, queue, deliveryTag: id, ignoreResult: true, ...texts });
  await redis.brokerKeys(db).lpush(queue, message);
  return id;
}

const pathOf = (namespace: string, rest: string): string =>
  `/apis/data.arpeggio.dev/v1alpha1/namespaces/${namespace}/${rest}`;

async function list<Item>(namespace: string, plural: string, selector = ''): Promise<Item[]> {
  const path = pathOf(namespace, `${plural}?fieldSelector=${encodeURIComponent(selector)}`);
  return ((await cluster.api.expect('GET', path)) as { items: Item[] }).items;
}

const attempts = (namespace: string, selector = ''): Promise<TaskAttempt[]> =>
  list(namespace, 'taskattempts', selector);

test('failures of tasks that store no result are still listed, grouped by error and with tracebacks', async () => {
  const ids: string[] = [];
  for (let at = 0; at < 9; at += 1) ids.push(await send('celery', 'fail', ['a secret']));
  const other = await send('lab', 'fail');
  await expect
    .poll(() => list<TaskFailure>('shop', 'taskfailures', 'since=10m'), patiently)
    .toMatchObject([
      { task: 'fail', errorType: 'ValueError', error: "ValueError('no good')", count: 9, recentCount: 9 },
    ]);
  expect((await attempts('shop', 'state=Failed,queue=work,pod=shop-1')).map(({ taskId }) => taskId).sort()).toEqual(
    ids.toSorted(),
  );
  expect(await redis.resultKeys().exists(ids.map((id) => `celery-task-meta-${id}`))).toBe(0);
  await expect.poll(() => list('shop', 'tasklogs'), patiently).toHaveLength(9);
  const { stdout, stderr } = await plugin('tasks', 'show', ids[0] ?? '', '-n', 'shop');
  expect(stdout).toMatch(/State: +Failed\n[^]*\nTraceback:\n[^]*attempts\.py", line \d+, in fail/);
  expect(stdout).not.toContain('a secret');
  expect(stderr).toBe('');
  expect(stdout).toMatch(
    /\nThe log of the attempt that began at \S+ in shop-1 and failed:\n\[fail\] .*raised unexpected/,
  );
  const why = await plugin('why', `task/${ids[0] ?? ''}`, '-n', 'shop');
  expect(why.stdout).toMatch(/failed in pod shop-1 at \S+: ValueError\('no good'\)\nTry: kubectl arpeggio tasks show /);
  expect((await plugin('doctor', '-n', 'shop')).stdout).toContain('failed within the last hour: fail with ValueError');
  await expect
    .poll(() => attempts('lab'), patiently)
    .toMatchObject([{ taskId: other, pool: 'cpu', revision: '5d8f', image: 'lab:1' }]);
  expect(await cluster.api.expect('GET', pathOf('lab', `taskattempts/${other}`))).toHaveProperty(
    'traceback',
    expect.stringContaining('at fail'),
  );
  expect((await cluster.api.call('GET', pathOf('shop', `taskattempts/${other}`))).status).toBe(404);
});

test('a user with the `view` role sees task counts and workers, but no task errors and no other namespace', async () => {
  const viewer = kubectlOf(cluster, await cluster.asServiceAccount('lab', 'viewer'));
  expect(await viewer(['-n', 'lab', 'get', 'tasksummaries,taskworkers'])).toMatch(
    /\/fail +0 +1 [^]*\/lab-1 +cpu +1 +1 +0/,
  );
  for (const plural of ['taskattempts', 'taskfailures'])
    expect(await viewer.refused(['-n', 'lab', 'get', plural])).toContain(`cannot list resource "${plural}"`);
  expect(await viewer.refused(['-n', 'shop', 'get', 'tasksummaries'])).toContain('cannot list');
});

test('a running task is listed, and the task queued behind it later shows how long it waited', async () => {
  const first = await send('celery', 'wait', ['first']);
  await expect
    .poll(() => list<TaskWorker>('shop', 'taskworkers'), patiently)
    .toMatchObject([{ running: [{ taskId: first }] }]);
  const sentAtMs = Date.now();
  const second = await send('celery', 'length', ['abc']);
  const oldest = async (): Promise<unknown> => (await readObject(cluster.api, 'TaskQueue', 'shop', 'work')).status;
  await expect.poll(oldest, patiently).toMatchObject({ waiting: 1 });
  expect((await plugin('tasks', '--state', 'running', '-n', 'shop')).stdout).toMatch(
    new RegExp(`\n${first} +wait +Running .* work +shop-1\n$`),
  );
  const [running] = await attempts('shop');
  // The estimate of a wait may be two seconds too short.
  await expect
    .poll(async () => (await attempts('shop'))[0]?.runSeconds, patiently)
    .toBeGreaterThan((running?.runSeconds ?? 0) + 3);
  await redis.client().set('open:first', 1);
  await expect
    .poll(() => attempts('shop', `taskId=${second}`), patiently)
    .toMatchObject([{ state: 'Succeeded', waitEstimated: true }]);
  const [{ waitSeconds = 0, startTime = '' } = {}] = await attempts('shop', `taskId=${second}`);
  expect(waitSeconds).toBeGreaterThan(0.5);
  expect(waitSeconds * 1_000).toBeLessThanOrEqual(Date.parse(startTime) - sentAtMs);
  expect(await attempts('shop', `taskId=${first}`)).toMatchObject([
    { state: 'Succeeded', metadata: running?.metadata },
  ]);
});

test('a task that retries with a countdown is listed twice: its past attempt as Retried and its next attempt as Scheduled', async () => {
  const taskId = await send('celery', 'retry');
  await expect
    .poll(() => attempts('shop', `taskId=${taskId},state in (Scheduled,Retried)`), patiently)
    .toMatchObject([
      { state: 'Scheduled', retries: 1, queue: 'work' },
      { state: 'Retried', retries: 0, error: "KeyError('later')" },
    ]);
});

test('a task that the Celery worker does not know is listed as a failed attempt', async () => {
  const taskId = await send('celery', 'misspelt');
  await expect
    .poll(() => attempts('shop', `taskId=${taskId}`), patiently)
    .toMatchObject([{ task: 'misspelt', state: 'Failed', queue: 'work', error: "NotRegistered('misspelt')" }]);
  // A Workflow names the pool from this.
  await expect.poll(() => redis.resultKeys().get(`celery-task-meta-${taskId}`), patiently).toContain('"cpu@shop-1"');
});

test('`kubectl arpeggio tasks --state scheduled` warns of a queue whose eta tasks it cannot list because workers hold them', async () => {
  await cluster.api.expect('POST', '/apis/arpeggio.dev/v1alpha1/namespaces/shop/taskqueues', {
    apiVersion: 'arpeggio.dev/v1alpha1',
    kind: 'TaskQueue',
    metadata: { name: 'early' },
    spec: { etaWaitsIn: 'Worker' },
  });
  const { stdout, stderr } = await plugin('tasks', '--state', 'scheduled', '-n', 'shop');
  expect(stdout).toMatch(/ retry +Scheduled /);
  expect(stderr).toContain(
    'TaskQueue early has etaWaitsIn: Worker, so its scheduled tasks are held by workers and cannot be listed',
  );
});

test('Prometheus metrics count each task attempt under the name of its task', async () => {
  const text = await (await fetch(`http://127.0.0.1:${operator.metricsPort ?? 0}/metrics`)).text();
  expect(text).toContain('arpeggio_task_attempts_total{namespace="shop",task="fail",outcome="failed"} 9\n');
  expect(text).toContain('arpeggio_task_attempts_total{namespace="lab",task="fail",outcome="failed"} 1\n');
  expect(text).toContain('arpeggio_task_attempt_run_seconds_count{namespace="shop",task="wait"} 1\n');
  expect(text).toContain('arpeggio_task_record_gaps_total{namespace="shop"} 0\n');
});

describe.concurrent('the diagnosis of a growing queue names its cause:', { timeout: 600_000 }, () => {
  const app = new URL('celery/attempts.py', import.meta.url).pathname;
  // A cause needs 20 s of evidence after the worker has started, and each attempt starts the plugin twice.
  const slowly = { timeout: 180_000, interval: 2_000 };
  const kubectl = (...words: string[]): Promise<string> => kubectlOf(cluster)(words);

  /** Creates the queue `celery` and the pool `cpu`, whose one pod is only simulated. */
  async function openPool(namespace: string, db: number, queueSpec: object = {}, keys = {}): Promise<void> {
    const space = await openTestNamespace(cluster.api, namespace, redis.connection(db), keys);
    await space.create('TaskQueue', 'celery', queueSpec);
    await space.create('WorkerPool', 'cpu', { queues: ['celery'], image: 'app:1', replicas: 1, concurrency: 2 });
  }

  /** Returns the options with which a process stands in for the pod that has this image. */
  async function asPod(namespace: string, image = 'app:1') {
    type Pod = { metadata: { name: string; uid: string }; spec: { containers: { image: string }[] } };
    const { metadata } = await vi.waitUntil(async () => {
      const { items } = (await cluster.api.expect('GET', `/api/v1/namespaces/${namespace}/pods`)) as { items: Pod[] };
      return items.find(({ spec }) => spec.containers[0]?.image === image);
    }, patiently);
    const env = { ARPEGGIO_POD_NAME: metadata.name, ARPEGGIO_POD_NAMESPACE: namespace };
    return { podUid: metadata.uid, concurrency: 2, env };
  }

  /** Waits for the diagnosis, and returns what `why` says once `doctor` has objected with the same cause. */
  async function untilDiagnosed(namespace: string, cause: string): Promise<string> {
    await vi.waitFor(async () => {
      const queue = await readObject(cluster.api, 'TaskQueue', namespace, 'celery');
      expect(JSON.stringify(queue.status)).toContain(`"${cause}"`);
    }, slowly);
    return vi.waitFor(async () => {
      const findings = JSON.parse((await plugin('doctor', '-n', namespace, '-o', 'json')).stdout) as object[];
      expect(findings).toContainEqual(expect.objectContaining({ about: 'queue/celery', state: 'Bad', cause }));
      const { stdout } = await plugin('why', 'queue/celery', 'pool/cpu', '-n', namespace);
      expect(JSON.stringify([findings, stdout])).not.toMatch(/too small|--replicas|"Good","cause":"KeyLimit"/);
      const metrics = await (await fetch(`http://127.0.0.1:${operator.metricsPort ?? 0}/metrics`)).text();
      expect(metrics).toContain(`{namespace="${namespace}",kind="TaskQueue",name="celery",cause="${cause}"} 1`);
      return stdout;
    }, slowly);
  }

  test('a hung task that blocks other tasks with the same concurrency key', async ({ expect, onTestFinished }) => {
    await openPool('hung', 3, { perKey: { key: 'args[0]', maxInFlight: 1 } });
    const connection = redis.connection(3);
    const worker = await startLaunched({ app, connection, pool: 'threads', ...(await asPod('hung')) });
    onTestFinished(() => worker.stop(0).then(() => undefined));
    await redis.client({ db: 3 }).set('open:quick', 1);
    for (let at = 0; at < 20; at += 1) await send('celery', 'wait', ['acme', 'quick'], 3);
    const hung = await send('celery', 'wait', ['acme', 'never'], 3);
    const behind = await send('celery', 'wait', ['acme', 'quick'], 3);
    const named = new RegExp(
      `task wait ${hung} has been running for over .* usually takes .*\nTry: .* tasks show ${hung} `,
    );
    expect(await untilDiagnosed('hung', 'TaskOverdue')).toMatch(named);
    expect((await plugin('why', `task/${behind}`, '-n', 'hung')).stdout).toMatch(named);
  });

  test('a storm of task retries on RabbitMQ', async ({ expect, onTestFinished }) => {
    const options = { app, connection: withBroker(redis.connection(4), rabbit.url) };
    await openPool('storm', 4, {}, options.connection);
    const worker = await startLaunched({ ...options, pool: 'threads', ...(await asPod('storm')) });
    onTestFinished(() => worker.stop(0).then(() => undefined));
    await runPython(options, 'import attempts\nfor _ in range(30): attempts.webhook.delay()');
    expect(await untilDiagnosed('storm', 'RetryStorm')).toMatch(
      /task webhook keeps being retried: .*ConnectionError\('429 Too Many Requests'\).*\nTry: .* failures --task webhook/,
    );
    expect(await kubectl('get', 'taskqueue', 'celery', '-n', 'storm', '-o', 'yaml')).not.toContain('Too Many');
  });

  test('a task that multiplies by sending itself twice', async ({ onTestFinished, expect }) => {
    const options = { app, connection: redis.connection(6) };
    await openPool('loop', 6);
    const worker = await startLaunched({ ...options, pool: 'threads', ...(await asPod('loop')) });
    onTestFinished(() => worker.stop(0).then(() => undefined));
    await send('celery', 'poll', [], 6);
    expect(await untilDiagnosed('loop', 'TaskLoop')).toMatch(/task poll sends itself more than once/);
  });

  async function untilOutOfMemory(namespace: string): Promise<string> {
    await vi.waitFor(async () => {
      const queue = await readObject(cluster.api, 'TaskQueue', namespace, 'celery');
      expect(JSON.stringify(queue.status)).toContain('"OutOfMemory"');
    }, slowly);
    return (await plugin('why', 'queue/celery', '-n', namespace)).stdout;
  }

  /** Starts a prefork worker in 256Mi, and returns the function that ends it. */
  async function launchLimited(namespace: string, db: number): Promise<() => Promise<void>> {
    await openPool(namespace, db);
    const connection = redis.connection(db);
    const worker = await launchCelery({ app, connection, ...(await asPod(namespace)), concurrency: 1 });
    const { processesFile, remove } = createMemoryLimit(256);
    writeFileSync(processesFile, String(worker.pid));
    return remove;
  }

  test.runIf(canLimitMemory())('a Celery task that leaks memory', async ({ onTestFinished, expect }) => {
    onTestFinished(await launchLimited('leak', 7));
    for (let at = 0; at < 60; at += 1) await send('celery', 'leak', [4], 7);
    expect(await untilOutOfMemory('leak')).toMatch(
      /limit 256Mi.* memory grew from \d+Mi to 2\d\dMi over \d\d tasks, mostly after task leak, .*maxMemoryPerChild/,
    );
  });

  test.runIf(canLimitMemory())('a huge input of a Celery task', async ({ onTestFinished, expect }) => {
    onTestFinished(await launchLimited('input', 8));
    for (let at = 0; at < 30; at += 1) await send('celery', 'load', [4], 8);
    const large = await send('celery', 'load', [400], 8);
    expect(await untilOutOfMemory('input')).toMatch(
      new RegExp(`memory was steady at \\d+Mi, and task load ${large} took it over the limit: raise`),
    );
  });

  test.runIf(canLimitMemory())('a TypeScript task that leaks memory', async ({ onTestFinished, expect }) => {
    await openPool('buffers', 9);
    const { env, podUid } = await asPod('buffers');
    const connection = redis.connection(9);
    const { processesFile, remove } = createMemoryLimit(256);
    onTestFinished(remove);
    const join = `import fs from 'node:fs'; fs.writeFileSync('${processesFile}', String(process.pid))`;
    const NODE_OPTIONS = `--import=data:text/javascript,${encodeURIComponent(join)}`;
    await startWorker({
      connection,
      podUid,
      concurrency: 1,
      tasks: new URL('worker/leaking-tasks.ts', import.meta.url).pathname,
      env: { ...env, ARPEGGIO_POOL: 'cpu', ARPEGGIO_OWN_PROCESS: 'true', NODE_OPTIONS },
    });
    for (let at = 0; at < 70; at += 1) await send('celery', 'leak', [4], 9);
    expect(await untilOutOfMemory('buffers')).toMatch(/memory grew from \d+Mi to 2\d\dMi .* mostly after task leak/);
  });

  // The load of the other cases would prolong the attempts whose average this one checks.
  test('a release that made a task slower', { concurrent: false }, async ({ expect, onTestFinished }) => {
    const release = async (image: string, tasks: number, ms: number): Promise<WorkerProcess> => {
      const { env, ...pod } = await asPod('slower', image);
      const connection = redis.connection(5);
      const options = { ...pod, connection, tasks: new URL('tasks', import.meta.url).pathname, queues: 'celery' };
      const worker = await startWorker({ ...options, env: { ...env, ARPEGGIO_POOL: 'cpu' } });
      onTestFinished(() => worker.stop('SIGKILL').then(() => undefined));
      for (let at = 0; at < tasks; at += 1) await send('celery', 'slow', [ms], 5);
      return worker;
    };
    await openPool('slower', 5);
    const first = await release('app:1', 20, 100);
    await expect.poll(() => list('slower', 'tasksummaries'), slowly).toMatchObject([{ succeeded: 20 }]);
    await first.stop('SIGTERM');
    await kubectl('patch', 'workerpool', 'cpu', '-n', 'slower', '--type=merge', '-p', '{"spec":{"image":"app:2"}}');
    await release('app:2', 100, 2_000);
    expect(await untilDiagnosed('slower', 'TaskSlower')).toMatch(
      /task slow got slower, from \d+ms to 2\S* on average, with release app:2.*\nTry: .* summary --task slow/,
    );
  });
});

test('a restarted operator counts the task attempts that ended while it was down, and lists the task of a deleted pod as Lost', async () => {
  const taskId = await send('lab', 'slow', [600_000]);
  await expect.poll(() => attempts('lab', 'state=Running'), patiently).toMatchObject([{ taskId }]);
  await operator.stop();
  await send('celery', 'fail', ['again']);
  await typescript.stop('SIGKILL');
  await cluster.api.expect('DELETE', '/api/v1/namespaces/lab/pods/lab-1?gracePeriodSeconds=0');
  operator = await startOperator();
  await expect
    .poll(() => list<TaskSummary>('shop', 'tasksummaries', 'task=fail'), patiently)
    .toMatchObject([{ failed: 10 }]);
  await expect
    .poll(() => attempts('lab', `taskId=${taskId}`), patiently)
    .toMatchObject([{ state: 'Lost', image: 'lab:1' }]);
  expect(await list('lab', 'taskworkers')).toEqual([]);
});

test('`kubectl arpeggio tasks summary` lists first the task that a new release of the workers made slower', async () => {
  await operator.stop();
  const { metadata } = (await cluster.api.expect('GET', '/api/v1/namespaces/past')) as { metadata: { uid: string } };
  await seedAttempts({
    ...resultsOf(redis.connection(1)),
    namespace: 'past',
    namespaceUid: metadata.uid,
    count: 1_400,
  });
  const { stdout, stderr } = await plugin('tasks', 'summary', '--since', '50h', '-n', 'past');
  expect(stdout.split('\n')[1]).toMatch(new RegExp(`^${slowerTask} +1 +200 .* \\+[12]\\d\\d% `));
  expect(stderr).toBe('');
  const names = await kubectlOf(cluster)(['-n', 'past', 'get', 'taskattempts', '--chunk-size=300', '-o', 'name']);
  expect([names.trim().split('\n').length, new Set(names.trim().split('\n')).size]).toEqual([1_403, 1_403]);
  expect((await plugin('tasks', 'failures', '--search', 'was DECLINED', '-n', 'past')).stdout).toMatch(
    /^TASK .*\nshop\.charge_card +4 +4 .* CardDeclined\('order … was declined'\)\n$/,
  );
  operator = await startOperator();
});

test('`kubectl arpeggio tasks summary` warns of missing data if task recording began more than two minutes after a TaskQueue was created', async () => {
  await operator.stop();
  const space = await openTestNamespace(cluster.api, 'late', redis.connection(2));
  await space.create('TaskQueue', 'old', {});
  const created = ['get', 'taskqueue', 'old', '-n', 'late', '-o', 'jsonpath={.metadata.creationTimestamp}'];
  const createdAtMs = Date.parse(await kubectlOf(cluster)(created));
  // Kubernetes sets the time of creation, in whole seconds. So the record is dated ahead instead.
  await expect.poll(() => Date.now(), patiently).toBeGreaterThan(createdAtMs + 1_000);
  await space.create('TaskQueue', 'new', {});
  const turns = new AttemptEventReader(redis.client({ db: 2 }), redis.connection(2).resultKeyPrefix);
  const warningsIfBegunAfter = async (ms: number): Promise<string> => {
    await turns.finish(await turns.take(), { sinceMs: createdAtMs + ms, readUntilMs: Date.now(), gaps: [] }, []);
    return (await plugin('tasks', 'summary', '--since', '50h', '-n', 'late')).stderr;
  };
  expect(await warningsIfBegunAfter(120_001)).toContain('there is no data on tasks before');
  expect(await warningsIfBegunAfter(120_000)).not.toContain('there is no data on tasks before');
  operator = await startOperator();
});

test.each([
  [['tasks', '--state', 'done'], '--state is done; give one or more of scheduled, running'],
  [['tasks', '--since', 'noon'], 'since=10m'],
  [['tasks', 'workers', '--since', '1h'], 'tasks workers does not support --since; it supports --pool'],
  [['tasks', 'show', 'nobody'], 'no task nobody is recorded in namespace shop'],
])('`kubectl arpeggio` fails with a message that says what is wrong with the arguments %j', async (words, message) => {
  const { code, stderr } = await plugin(...words, '-n', 'shop');
  expect(stderr).toContain(message);
  expect(code).not.toBe(0);
});
