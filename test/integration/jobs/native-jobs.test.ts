import { Redis } from 'ioredis';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import type { CeleryJob } from '#core/tasks/attempts/jobs/show-job.ts';
import type { RunningDataApi } from '#data-api/data-api.ts';
import type { RunningOperator } from '#operator/operator.ts';
import { forRelease, runPython, type CeleryRelease } from '../../support/celery/celery.ts';
import { withBroker } from '../../support/connection.ts';
import { startTestDataApi } from '../../support/data-api.ts';
import { buildPlugin, pluginOf, type Plugin } from '../../support/kubernetes/kubectl-plugin.ts';
import { openTestNamespace } from '../../support/kubernetes/namespace.ts';
import { startLaunched, type LaunchOptions } from '../../support/launched-celery.ts';
import { startTestOperator } from '../../support/operator.ts';
import { rabbitFixture } from '../../support/rabbitmq/rabbitmq.ts';
import { redisFixture } from '../../support/redis/fixture.ts';
import { borrowCluster, type BorrowedCluster } from '../../support/shared-clusters/borrow-cluster.ts';
import { inFullRun, isFullRun } from '../../support/vitest/full-run.ts';

const redis = redisFixture();
const rabbit = rabbitFixture();
const app = new URL('native_jobs.py', import.meta.url).pathname;
const patiently = { timeout: 180_000, interval: 1_000 };
let cluster: BorrowedCluster;
let operator: RunningOperator;
let dataApi: RunningDataApi;
let plugin: Plugin;
let namespaces = 0;

beforeAll(async () => {
  cluster = await borrowCluster();
  [operator, dataApi, plugin] = await Promise.all([
    startTestOperator(cluster.chart),
    startTestDataApi(cluster, '127.7.1.201'),
    buildPlugin().then((folder) => pluginOf(cluster, folder)),
  ]);
});
afterAll(async () => {
  await Promise.all([dataApi.stop(), operator.stop()]);
  await cluster.stop();
});

interface Call {
  readonly job: number;
  readonly id: string;
  readonly task: string;
  readonly outcome: string;
  readonly isInternal?: boolean;
}

/** Stands for a job that was not found. */
const noJob: object = { elements: [], counts: { total: 0 } };

interface Setup {
  readonly release?: CeleryRelease;
  readonly env?: Readonly<Record<string, string>>;
  readonly isOnRabbit?: boolean;
  /** Whether a pool with `keep: [ResultBackend]` serves the queue `celery`. */
  readonly keepsResults?: boolean;
}

/** A namespace with the queues `celery` and `later`, and no worker yet. */
async function openApp({ release = '5.7.0', env: settings = {}, isOnRabbit = false, keepsResults }: Setup = {}) {
  const namespace = `jobs-${namespaces}`;
  const onRedis = forRelease(release, redis.connection(namespaces++));
  const connection = isOnRabbit ? withBroker(onRedis, rabbit.url) : onRedis;
  const space = await openTestNamespace(cluster.api, namespace, connection);
  for (const queue of ['celery', 'later'])
    await space.create('TaskQueue', queue, { deadLetters: { keepFailed: true }, etaWaitsIn: 'Redis' });
  const celery = { app: 'native_jobs', keep: ['ResultBackend'] };
  if (keepsResults)
    await space.create('WorkerPool', 'cpu', { queues: ['celery'], image: 'app', runtime: 'Celery', celery });
  const env = { ...settings, LEDGER: connection.results, ARPEGGIO_POD_NAMESPACE: namespace };
  const options = { app, connection, release, env };
  // As in a pod, the connection's folder names the Redis, and the app's backend stays.
  const ownBackend = {
    files: { results: connection.results },
    settings: { keepsResultBackend: true },
    env: { ...env, CELERY_RESULT_BACKEND: 'rpc://' },
  };
  const ledger = new Redis(connection.results);
  onTestFinished(() => ledger.disconnect());
  const path = `/apis/data.arpeggio.dev/v1alpha1/namespaces/${namespace}/celeryjobs`;
  return {
    space,
    python: (source: string) => runPython(options, `from native_jobs import *\n${source}`),
    calls: async () => (await ledger.lrange('ledger', 0, -1)).map((text) => JSON.parse(text) as Call),
    /** The state that Celery's client sees, by task id. */
    celeryStates: async (ids: readonly string[]) => {
      const source = `from native_jobs import *\nprint_states(${JSON.stringify(ids)})`;
      return JSON.parse(await runPython(options, source)) as Readonly<Record<string, string>>;
    },
    history: async () => (await ledger.zrange((await ledger.keys('*arp:tasks:*:succeeded')).join(), '0', '-1')).join(),
    release: () => ledger.set('released', 1),
    job: async (id: string) => ({ ...noJob, ...((await cluster.api.call('GET', `${path}/${id}`)).body as CeleryJob) }),
    cli: async (...words: readonly string[]) => {
      const { stdout, stderr } = await plugin(...words, '-n', namespace);
      return stdout + stderr;
    },
    startWorker: async (queue: string, pool: Pick<LaunchOptions, 'pool' | 'concurrency'> = {}) => {
      const worker = await startLaunched({
        ...options,
        podUid: `${namespace}-${queue}`,
        queues: [queue],
        ...pool,
        ...(keepsResults && ownBackend),
      });
      onTestFinished(() => worker.stop(0).then(() => undefined));
      return worker;
    },
  };
}

const statesOf = ({ elements }: CeleryJob): readonly string[] =>
  elements.map(({ kind, task = kind, state }) => `${task} ${state}`);

test('looking up a plain Celery chain by its id shows the task that the chain waits for, while that task is queued and while it runs', async () => {
  const { python, job, cli, startWorker, release, history } = await openApp();
  const id = await python("print((hold.s() | succeed.s(secret='s3cr3t') | succeed.s()).apply_async().id)");
  expect(await cli('tasks', 'show', id)).toMatch(
    /has not been sent: it waits for hold \S+, which waits in queue celery/,
  );
  await expect.poll(() => cli('why', id), patiently).toMatch(/it waits for hold [^]*Also: .*no WorkerPool serves/);
  await startWorker('celery');
  await expect
    .poll(async () => statesOf(await job(id)), patiently)
    .toEqual(['chain Running', 'hold Running', 'succeed Waiting', 'succeed Waiting']);
  expect(await cli('tree', id)).toMatch(/hold +Running .* in pod jobs-0-celery/);
  await release();
  await expect.poll(() => job(id), patiently).toMatchObject({ state: 'Succeeded', counts: { done: 3 }, gaps: [] });
  expect(await cli('tasks', 'show', id)).toMatch(/State: +Succeeded\n[^]*Job: +Succeeded, 3\/3 tasks done/);
  const stored = await history();
  expect(stored).toContain(id);
  expect(stored).not.toContain('s3cr3t');
});

test("`kubectl arpeggio tasks show` reports a pickled Celery chain's state as unknown while it is queued, and as failed once a task fails", async () => {
  const { python, cli, startWorker } = await openApp({ env: { SERIALIZER: 'pickle', BACKEND: 'rpc://' } });
  const id = await python('print((fail.s() | succeed.s()).apply_async().id)');
  expect(await cli('tasks', 'show', id)).toMatch(/it is not known whether .* only a worker can read/);
  await startWorker('celery');
  await expect
    .poll(() => cli('tasks', 'show', id), patiently)
    .toMatch(/the job has failed: succeed \S+ cannot run, because fail \S+ failed in pod .*no text found/);
  const afterUnknown = await python("print((app.signature('misspelled') | succeed.s()).apply_async().id)");
  await expect.poll(() => cli('why', afterUnknown), patiently).toMatch(/has failed: .* because misspelled \S+ failed/);
  const first = await python('print((succeed.s() | fail.s()).apply_async().parent.id)');
  await expect
    .poll(() => cli('why', first), patiently)
    .toMatch(/^in its job, fail \S+ failed[^]*Also: succeed \S+ succeeded/);
});

test('on RabbitMQ, `kubectl arpeggio why` and `tree` answer for the id of a single task without mistaking it for a Workflow', async () => {
  const { python, cli, startWorker } = await openApp({ isOnRabbit: true });
  await expect.poll(() => cli('why', 'queue/celery'), patiently).toContain('no tasks are waiting');
  const id = await python('print(succeed.delay().id)');
  await expect.poll(() => cli('why', id), patiently).toMatch(/^[^\n]*task \S+ was not found .*RabbitMQ/);
  expect(await cli('tree', id)).toMatch(/is not the id of a run .*RabbitMQ/);
  await startWorker('celery');
  await expect.poll(() => cli('tree', id), patiently).toMatch(/succeed \S+ succeeded .*belongs to no run or job/);
});

test("`kubectl arpeggio tree` does not claim that a task will run again after a quorum queue's delivery limit has dropped it", async () => {
  const { space, python, cli, startWorker } = await openApp({ isOnRabbit: true, env: { QUORUM_QUEUE: 'limited' } });
  await space.create('TaskQueue', 'limited', { queueType: 'quorum' });
  await startWorker('limited');
  const id = await python("print((requeue.s().set(queue='limited') | succeed.s()).apply_async().id)");
  await expect
    .poll(() => cli('tree', id), patiently)
    .toMatch(/Job: +Unknown[^]*requeue \S+ was to run again, but is in no TaskQueue[^]*delivery limit or a TTL/);
});

test('a caller with the rpc:// result backend learns that its task, and the rest of its chain, was deleted from the queue', async () => {
  const { python, cli, startWorker } = await openApp({
    isOnRabbit: true,
    env: { BACKEND: 'rpc://' },
    keepsResults: true,
  });
  const worker = await startWorker('celery');
  const states = python(`
del os.environ['CELERY_RESULT_BACKEND']
app = Celery(backend='rpc://')
last = (app.signature('succeed').set(countdown=3600) | app.signature('succeed')).apply_async()
print(repr(last.parent.get(timeout=90, propagate=False)), repr(last.get(timeout=60, propagate=False)))`);
  await expect.poll(() => cli('tasks', 'drop', '--task', 'succeed'), patiently).toContain('dropped, and marked');
  expect(await states).toMatch(/^TaskRevokedError\(.*\) TaskRevokedError\(.*\)$/);
  expect(worker.output()).not.toMatch(/celery.accumulate.*retry/i);
});

test('a job shows the states that Celery has after a step was dropped, or its dead letter was sent again', async () => {
  const { python, job, cli, startWorker } = await openApp();
  await startWorker('celery');
  const sent = await python(`
def late(name): return succeed.s().set(queue='later', task_id=name)
jobs = [
    succeed.s() | late('in/chain') | succeed.s(),
    chord([succeed.s(), late('in-chord')], succeed.s()),
    group(succeed.s(), succeed.s(), late('in-group')),
    late('first').set(countdown=3600) | succeed.s(),
    chord([succeed.s(), fail_once.s()], succeed.s()),
    fail_once.s() | late('resent'),
]
print(json.dumps([each.apply_async().id for each in jobs]))`);
  const summaries = async () => {
    const jobs = await Promise.all((JSON.parse(sent) as string[]).map(job));
    return jobs.map(
      ({ state, elements }) => `${state}: ${elements.flatMap((each) => (each.task ? each.state : [])).join(' ')}`,
    );
  };
  await expect
    .poll(summaries, patiently)
    .toEqual([
      'Waiting: Succeeded Queued Waiting',
      'Waiting: Succeeded Queued Waiting',
      'Waiting: Succeeded Succeeded Queued',
      expect.stringMatching(/^Waiting: (Queued|Scheduled) Waiting$/),
      'Failed: Succeeded Failed Skipped',
      'Failed: Failed Skipped',
    ]);
  expect(await cli('tasks', 'drop', '--task', 'succeed', '--queue', 'later')).toContain('dropped, and marked');
  await cli('dead', 'send', '--task', 'fail_once', '--force');
  await expect
    .poll(summaries, patiently)
    .toEqual([
      'Revoked: Succeeded Revoked Revoked',
      'Failed: Succeeded Revoked Failed',
      'Revoked: Succeeded Succeeded Revoked',
      'Revoked: Revoked Revoked',
      'Failed: Succeeded Succeeded Failed',
      'Waiting: Succeeded Queued',
    ]);
  expect(await cli('tree', 'in/chain')).toMatch(
    /Job: +Revoked[^]*succeed in\/chain was revoked in queue later: dropped/,
  );
});

test.runIf(isFullRun)(
  'a Celery chord is reported as unable to finish when a header task was acknowledged early and then lost its worker',
  async () => {
    const { python, job, startWorker } = await openApp();
    const worker = await startWorker('celery', { pool: 'threads', concurrency: 2 });
    const id = await python('print(chord([succeed.s(), hold_acked_early.s()], succeed.s()).apply_async().id)');
    await expect.poll(() => job(id), patiently).toMatchObject({ state: 'Running', counts: { done: 1 } });
    await worker.stop(0);
    await startWorker('celery');
    await python('succeed.delay()');
    await expect
      .poll(async () => (await job(id)).message, patiently)
      .toMatch(/will never end: .* because hold_acked_early \S+ was acknowledged early and lost its worker/);
  },
);

test.runIf(isFullRun)(
  'a Celery chord of 10,000 tasks is summarised as counts, while it waits and after it has ended',
  async () => {
    const { python, job, cli, startWorker } = await openApp();
    const id = await python(
      'print(chord([succeed.s() for _ in range(9_999)] + [fail.s()], succeed.s()).apply_async().id)',
    );
    const { counts, gaps } = await job(id);
    // A slow machine may not read all messages in time, and must then say so.
    expect(counts.total === 10_001 ? 'complete' : gaps.join()).toMatch(/complete|only the first messages/);
    await startWorker('celery', { concurrency: 2 });
    const ended = { state: 'Failed', counts: { total: 10_001, done: 10_000, failed: 1 }, gaps: [] };
    await expect.poll(() => job(id), { timeout: 500_000, interval: 10_000 }).toMatchObject(ended);
    expect(await cli('tree', id)).toMatch(/10,000 in parallel, 60 listed[^]*fail +Failed/);
  },
  600_000,
);

/** What the ledger says has run or runs, as `task id state`. Celery's own `celery.accumulate` writes no ledger. */
function ranByLedger(calls: readonly Call[]): readonly string[] {
  const latest = new Map(
    calls.map(({ task, id, outcome }, at) => [outcome === 'Replaced' ? at : id, `${task} ${id} ${outcome}`]),
  );
  return [...latest.values()].toSorted();
}

const tasksIn = ({ elements }: CeleryJob, states: RegExp): readonly string[] =>
  elements
    .filter(({ task, state }) => task !== undefined && task !== 'celery.accumulate' && states.test(state))
    .map(({ task, taskId, state }) => `${task} ${taskId} ${state}`)
    .toSorted();

/** The pairs of tasks that a chain shows in one order, and that the ledger has in the other. */
function misordered({ elements }: CeleryJob, calls: readonly Call[]): readonly string[] {
  const membersOf = (parent: number) =>
    [...elements.keys()].filter((at) => elements[at]?.parent === parent && elements[at].role === 'member');
  const positionsIn = (at: number): readonly number[] => {
    const { taskId, task } = elements[at] ?? {};
    const own = calls.findIndex((call) => call.id === taskId && call.task === task && task !== 'replace');
    return [...(own < 0 ? [] : [own]), ...membersOf(at).flatMap(positionsIn)];
  };
  return elements.flatMap(({ kind }, at) => {
    const stages = kind === 'chain' ? membersOf(at).map(positionsIn) : [];
    return stages.some((stage, nth) => Math.min(...stage) < Math.max(...(stages[nth - 1] ?? [])))
      ? [`chain ${at}`]
      : [];
  });
}

/** The tasks that are shown as having run. The body of a failed chord has an outcome, but no attempt. */
function ranIn(job: CeleryJob): readonly string[] {
  const elements = job.elements.filter(({ attempt }) => attempt !== undefined);
  return tasksIn({ ...job, elements }, /^(Running|Succeeded|Failed|Ignored|Replaced)$/);
}

/** What Celery's client may see for each state of a task in a job that has ended. */
const statesInCelery: Readonly<Record<string, readonly string[]>> = {
  Succeeded: ['SUCCESS'],
  Failed: ['FAILURE'],
  Revoked: ['REVOKED'],
  Skipped: ['PENDING', 'FAILURE'],
  Ignored: ['PENDING', 'FAILURE'],
};

const isAsLedger = (job: CeleryJob, calls: readonly Call[], at: number): boolean =>
  ranIn(job).join() === ranByLedger(calls.filter((call) => call.job === at)).join();

test.for<readonly [string, number, Setup]>([
  ['JSON on Redis', isFullRun ? 200 : 15, {}],
  ...inFullRun(
    ['pickle on RabbitMQ', 40, { isOnRabbit: true, env: { SERIALIZER: 'pickle', NO_EXPIRY: '1' } }],
    ['the oldest Celery', 40, { release: '5.2.7' }],
  ),
])(
  'the states that Arpeggio reports for random plain Celery canvases match what their tasks recorded and what Celery has, also after drops, revokes, expiries and resent dead letters: %s',
  { timeout: 900_000 },
  async ([, count, setup]) => {
    const { python, job, calls, cli, celeryStates, startWorker, release } = await openApp(setup);
    const seed = Number(process.env['ARPEGGIO_CANVAS_SEED'] ?? 1);
    const sent = JSON.parse(await python(`send_random(${count}, ${seed})`)) as { id: string; shape: unknown }[];
    const pool = { pool: 'threads', concurrency: 200 } as const;
    const shown = new Map<number, CeleryJob>();
    /** Returns the jobs that differ from the ledger. The others must be in `restingStates`. */
    const differing = async (restingStates: RegExp): Promise<readonly unknown[]> => {
      const wrong: unknown[] = [];
      for (const [at, { id, shape }] of sent.entries()) {
        if (shown.has(at)) continue;
        const found = await job(id);
        const own = (await calls()).filter((call) => call.job === at);
        const ran = ranIn(found);
        const expected = ranByLedger(own);
        const isFound = found.counts.total > 0 || setup.isOnRabbit === true;
        const isResting =
          isFound &&
          tasksIn(found, /./).every(
            (task) => ran.includes(task) || restingStates.test(task) || / (Revoked|Failed)$/.test(task),
          );
        const isRight =
          isResting && ran.join() === expected.join() && (own.length === 0 || misordered(found, own).length === 0);
        if (isRight) shown.set(at, found);
        else wrong.push({ at, shape: JSON.stringify(shape), shown: tasksIn(found, /./), expected });
        if (wrong.length === 3) break;
      }
      return wrong;
    };

    // Nothing serves the queue `later`, and `hold` does not end. RabbitMQ cannot list what waits.
    await startWorker('celery', pool);
    const resting = setup.isOnRabbit === true ? /Pending|Waiting|Skipped/ : /Queued|Waiting|Skipped/;
    await expect.poll(() => differing(resting), patiently).toEqual([]);
    const earlier = [...shown.values()].flatMap(({ elements }) => elements).filter(({ taskId }) => taskId);
    expect(earlier.map(({ state }) => state)).toEqual(expect.arrayContaining(['Waiting', 'Skipped']));

    // A third of the waiting tasks is dropped and a third revoked. RabbitMQ has no drop.
    const waiting = earlier
      .filter(({ state, queue }) => (state === 'Queued' && queue === 'later') || state === 'Pending')
      .map(({ taskId = '' }) => taskId);
    const dropped = setup.isOnRabbit === true ? [] : waiting.filter((_, at) => at % 3 === 0);
    const revoked = waiting.filter((_, at) => at % 3 === 1);
    expect(revoked).not.toEqual([]);
    for (const id of dropped) expect(await cli('tasks', 'drop', id)).toContain('dropped, and marked');
    await python(`revoke(${JSON.stringify(revoked)})`);
    const skipped = [...shown].flatMap(([at, found]) =>
      tasksIn(found, /Skipped/).map((text) => ({ at, name: text.replace(' Skipped', '') })),
    );
    const resent = new Set((await calls()).filter(({ task }) => task === 'fail_once').map((call) => call.job));
    const succeededAgain = async () =>
      (await calls()).filter(({ task, outcome }) => `${task} ${outcome}` === 'fail_once Succeeded');
    await cli('dead', 'send', '--task', 'fail_once');
    await expect.poll(succeededAgain, patiently).not.toEqual([]);

    shown.clear();
    await Promise.all([startWorker('later', pool), release()]);
    // A job can agree with the ledger before it has ended, so it is compared again until the whole ledger is shown.
    const unfinished = async (): Promise<readonly unknown[]> => {
      const wrong = await differing(/Skipped/);
      const all = await calls();
      const stale = [...shown].filter(([at, found]) => found.counts.running !== 0 || !isAsLedger(found, all, at));
      for (const [at] of stale) shown.delete(at);
      return [...wrong, ...stale.map(([at]) => at)];
    };
    await expect.poll(unfinished, patiently).toEqual([]);
    const ran = new Set((await calls()).map(({ task, id }) => `${task} ${id}`));
    expect(skipped.filter(({ at, name }) => ran.has(name) && !resent.has(at))).toEqual([]);
    const unlikeCelery = async (): Promise<readonly string[]> => {
      const tasks = new Map<string, string>();
      for (const { id } of sent)
        for (const { taskId, state } of (await job(id)).elements)
          if (taskId && state !== 'Replaced') tasks.set(taskId, state);
      // After an internal error of Celery 5.2, the attempt has failed although its result is stored.
      for (const { id, isInternal } of await calls()) if (isInternal === true) tasks.delete(id);
      const inCelery = await celeryStates([...tasks.keys()]);
      return [...tasks]
        .filter(
          ([id, state]) =>
            statesInCelery[state]?.includes(inCelery[id] ?? '') !== true ||
            (dropped.includes(id) && state !== 'Revoked'),
        )
        .map(([id, state]) => `${id} is shown as ${state}, and is ${inCelery[id]}`);
    };
    await expect.poll(unlikeCelery, { timeout: 60_000, interval: 3_000 }).toEqual([]);
    // Each step that was announced is still a part of its job, and any id finds the same job.
    const final = [...shown.values()];
    const ids = new Set(final.flatMap(({ elements }) => elements.map(({ taskId }) => taskId)));
    expect(earlier.filter(({ taskId }) => !ids.has(taskId))).toEqual([]);
    for (const { elements, counts } of final.slice(0, 5))
      for (const { taskId } of elements) if (taskId !== undefined) expect((await job(taskId)).counts).toEqual(counts);
  },
);
