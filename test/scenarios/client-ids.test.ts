import { describe, expect, test } from 'vitest';
import type { Plan } from '#core/runs/canvas/plan.ts';
import { decodeTaskId } from '#core/base/task-id.ts';
import { summarise } from '#core/runs/workflow/status/summary.ts';
import type { RunDriver } from '#operator/engine/driver/run-driver.ts';
import { RevokedIds } from '#operator/engine/client-ids/revoked-ids.ts';
import type { RunEngine } from '#operator/engine/run-engine.ts';
import { planWithIds } from '../support/runs/client-ids.ts';
import { settle } from '../support/fixtures/manual-clock.ts';
import { RunWorld, type Taken } from './run-world.ts';

const task = (name: string, more: object = {}) => ({ task: 'add', name, args: [1], ...more });
const boom = (name: string) => ({ task: 'boom', name });
const again = { retry: { maxRetries: 1, backoff: '1s', jitter: false } };

/** Its workers know nothing of Arpeggio: they store a result under the id of the message, and nowhere else. */
class Site extends RunWorld {
  readonly heard = new RevokedIds();

  open(): Promise<RunEngine> {
    return this.engine({ revoked: this.heard });
  }

  async send(engine: RunEngine, plan: Plan, run = 'a'): Promise<RunDriver> {
    const uid = `${run.repeat(8)}-bbbb-4000-8000-000000000000`;
    const order = { uid, plan, digest: '', settings: this.settings, onChange: () => undefined };
    const driver = await engine.begin({ ...order, router: (name, queue) => this.router(name, queue) });
    if (driver === undefined) throw new Error('the run is not there');
    driver.release();
    await settle();
    return driver;
  }

  /** What a client reads under each id: the value, or the state with the exception's type. */
  async ends(...ids: string[]): Promise<unknown[]> {
    return (await this.results.read(ids)).map((text) => {
      if (text === undefined) return 'PENDING';
      const { status, result } = JSON.parse(text) as { status: string; result: { exc_type: string } };
      return status === 'SUCCESS' ? result : `${status} ${result.exc_type}`;
    });
  }

  async clientRevokes(id: string, terminates = false): Promise<void> {
    await this.clock.advance(10);
    this.heard.add([id], { atMs: this.clock.nowMs(), terminates });
    await this.clock.advance(100);
  }
}

async function begun(spec: object, idOf?: (name: string) => string) {
  const site = new Site();
  const engine = await site.open();
  const plan = planWithIds(spec, idOf);
  return { site, engine, plan, driver: await site.send(engine, plan) };
}

const headersOf = ({ raw }: Taken) => (JSON.parse(raw) as { headers: Record<string, unknown> }).headers;

describe('a task id that a Celery client chose for a task in its canvas', () => {
  test("is used in the task's message and in the Workflow's status, also as the root id and the parent id", async () => {
    const { site, driver } = await begun({ chain: [task('a'), { group: [task('b'), task('c')] }, task('d')] });
    const lineage: unknown[] = [];
    for (const pick of [0, 1, 0, 0]) {
      site.waiting.unshift(...site.waiting.splice(pick, 1));
      const taken = site.take();
      lineage.push([taken.id, headersOf(taken)['root_id'], headersOf(taken)['parent_id']]);
      await site.clock.advance(50);
      await site.succeed(taken, 1);
    }
    expect(lineage).toEqual([
      ['a', 'a', null],
      ['c', 'a', 'a'],
      ['b', 'a', 'a'],
      ['d', 'a', 'b'],
    ]);
    const { steps } = summarise(driver.run.identity, driver.run.view, driver.run.taskReports.bySlot);
    expect(steps.flatMap(({ taskId }) => taskId ?? [])).toEqual(['a', 'b', 'c', 'd']);
  });

  test("gets the outcome of the task's retry, although the retry runs under another id", async () => {
    const { site } = await begun({ chain: [task('a', again), task('b')] });
    await site.fail(site.take());
    await site.clock.advance(1_100);
    const second = site.take();
    expect(decodeTaskId(second.id)).toMatchObject({ attempt: 1 });
    await site.succeed(second, 7);
    expect(await site.ends('a')).toEqual([7]);
    expect(headersOf(site.take())['parent_id']).toBe('a');
  });

  test("gets the task's new outcome when the Workflow is retried", async () => {
    const { site, driver } = await begun({ chain: [task('a'), task('b')] });
    await site.fail(site.take());
    expect(await site.ends('a', 'b')).toEqual(['FAILURE ValueError', 'FAILURE ValueError']);
    driver.configure({ ...site.settings, retryFailed: 1 });
    await settle();
    await site.workAll();
    expect(await site.ends('a', 'b')).toEqual([1, 2]);
  });

  test("is recognised after an operator restart, so that the task's message is not treated as lost", async () => {
    const { site, engine, plan } = await begun({ group: [task('a'), task('b')] });
    const one = site.take();
    const other = site.take();
    engine.close();
    await site.succeed(one, 5);
    const driver = await site.send(await site.open(), plan);
    await site.clock.advance(20_000);
    await site.succeed(other, 6);
    expect([driver.isConcluded, site.waiting]).toEqual([true, []]);
  });

  test('does not make the tasks reuse their earlier results when the same canvas is sent again with the same ids', async () => {
    const { site, engine, plan } = await begun({ chain: [task('a'), task('b')] });
    await site.workAll();
    await site.send(engine, plan, 'c');
    await site.clock.advance(6_000);
    const taken = site.take();
    expect([taken.id, site.waiting]).toEqual(['a', []]);
    await site.succeed(taken, 40);
    expect(site.take()).toMatchObject({ id: 'b', args: [40, 1] });
  });

  test('may be used by two runs at once, and each run continues with its own results', async () => {
    const { site, engine, plan } = await begun({ chain: [task('a'), task('b')] });
    await site.send(engine, plan, 'c');
    const first = site.take();
    const second = site.take();
    await site.succeed(second, 20);
    expect(site.take().args).toEqual([20, 1]);
    expect(site.waiting).toEqual([]);
    await site.succeed(first, 10);
    expect(site.take().args).toEqual([10, 1]);
    expect(await site.ends('a')).toEqual([10]);
  });

  test('may appear twice in the canvas, and both tasks run', async () => {
    const spec = { chain: [{ group: [task('a'), task('b', { args: [2] })] }, task('c')] };
    const { site, driver } = await begun(spec, (name) => (name === 'c' ? 'c' : 'same'));
    await site.workAll();
    expect([site.called.at(-1), driver.isConcluded]).toEqual([['add', [[1, 2], 1]], true]);
  });
});

describe('every task id that a Celery client chose gets a final state in the result backend', () => {
  const failed = 'FAILURE ValueError';
  const chordError = 'FAILURE ChordError';
  const revoked = 'REVOKED TaskRevokedError';
  test.each<[string, object, Record<string, unknown>]>([
    [
      'later steps of a chain',
      { chain: [boom('a'), task('b'), { group: [task('c'), task('d')] }] },
      { b: failed, d: failed },
    ],
    [
      'a body, and what follows it',
      { chain: [{ group: [task('a'), boom('b')] }, task('c'), task('d')] },
      { a: 1, b: failed, c: chordError, d: chordError },
    ],
    [
      'a body that is a group',
      { chord: { header: [task('a'), boom('b')], body: { group: [task('c'), task('d')] } } },
      { c: failed, d: failed },
    ],
    ['what follows a failed body', { chain: [{ group: [task('a'), task('b')] }, boom('c'), task('d')] }, { d: failed }],
    ['a callback that is not called', { ...boom('a'), link: [{ task: 'b' }] }, { b: revoked }],
    ['a step whose condition is false', { chain: [task('a'), task('b', { when: 'false' })] }, { b: 1 }],
  ])('even if its task never runs: %s', async (_, spec, ends) => {
    const { site } = await begun(spec);
    await site.workAll();
    expect(await site.ends(...Object.keys(ends))).toEqual(Object.values(ends));
  });

  test('even while other tasks of the run are still running', async () => {
    const { site } = await begun({ group: [{ chain: [boom('a'), task('b')] }, task('slow')] });
    await site.fail(site.take());
    expect(await site.ends('b', 'slow')).toEqual([failed, 'PENDING']);
  });

  test('in a run whose Workflow is deleted', async () => {
    const { site, engine, driver } = await begun({ chain: [task('a'), task('b'), task('c')] });
    await site.succeed(site.take(), 1);
    await engine.withdraw(driver);
    expect([await site.ends('a', 'b', 'c'), site.waiting]).toEqual([[1, revoked, revoked], []]);
  });

  test('in a run that is cancelled', async () => {
    const { site, driver } = await begun({ chain: [{ group: [task('a'), task('b')] }, task('c')] });
    const running = site.take();
    driver.configure({ ...site.settings, cancel: true });
    await site.clock.advance(100);
    expect([site.waiting, site.revoked.has('a')]).toEqual([[], true]);
    await site.revoke(running);
    expect(await site.ends('a', 'b', 'c')).toEqual([revoked, revoked, revoked]);
  });

  test('in a run that is cancelled during a countdown', async () => {
    const { site, driver } = await begun({ chain: [task('a', { countdown: '1h' }), task('b')] });
    driver.configure({ ...site.settings, cancel: true });
    await site.clock.advance(100);
    expect(await site.ends('a', 'b')).toEqual([revoked, revoked]);
  });

  test.each<[string, object, unknown[]]>([
    ['whose value the run has kept', { group: [task('a'), task('b')] }, [1, 1]],
    [
      'whose value nobody needed',
      { chain: [task('a'), task('b', { immutable: true })] },
      ['FAILURE ValueUnavailable', 1],
    ],
    ['whose value the next one has got', { chain: [task('a'), task('b')] }, [1, 2]],
    ['that failed', { group: [boom('a'), task('b')] }, [failed, 1]],
  ])('even if Redis loses its data after the task has ended (case: a task %s)', async (_, spec, ends) => {
    const { site, driver } = await begun(spec);
    const first = site.take();
    await (first.task === 'boom' ? site.fail(first) : site.succeed(first, 1));
    site.waiting.length = 0;
    site.store.lose(driver.run.key.uid);
    await site.results.forget(['a']);
    await site.clock.advance(6_000);
    await site.workAll();
    expect(await site.ends('a', 'b')).toEqual(ends);
  });
});

describe('revoking a task by the id that its Celery client chose', () => {
  const revoked = 'REVOKED TaskRevokedError';

  test.each(['a', 'b'])(
    'ends the revoked task and all later tasks of its chain as REVOKED (revoked task: %s)',
    async (id) => {
      const { site, driver } = await begun({ chain: [task('a'), task('b')] });
      await site.clientRevokes(id);
      await site.workAll();
      expect([await site.ends('a', 'b'), driver.isConcluded]).toEqual([[id === 'a' ? revoked : 1, revoked], true]);
    },
  );

  test.each([true, false])(
    'stops a running retry of the task only with `terminate` (terminate: %s)',
    async (terminates) => {
      const { site } = await begun(task('a', again));
      await site.fail(site.take());
      await site.clock.advance(1_100);
      const second = site.take();
      await site.clientRevokes('a', terminates);
      expect(site.revoked.has(second.id)).toBe(terminates);
    },
  );

  test("does not prevent the task's retry if the operator itself sent the revoke", async () => {
    const { site, driver } = await begun({ chain: [task('a', again), task('b')] });
    const first = site.take();
    const [encodedId] = headersOf(first)['arpeggio_step_id'] as [string];
    site.heard.add(['a', encodedId], { atMs: site.clock.nowMs(), terminates: true });
    await site.fail(first);
    await site.clock.advance(1_100);
    await site.workAll();
    expect([await site.ends('a', 'b'), driver.isConcluded]).toEqual([[1, 2], true]);
  });

  test('does not stop a later canvas that reuses the id if the operator itself sent the revoke', async () => {
    const { site, engine, plan, driver } = await begun(task('a'));
    const [encodedId] = headersOf(site.take())['arpeggio_step_id'] as [string];
    site.heard.add(['a', encodedId], { atMs: site.clock.nowMs(), terminates: true });
    await engine.withdraw(driver);
    await site.send(engine, plan, 'c');
    await site.workAll();
    expect(await site.ends('a')).toEqual([1]);
  });

  test.each([
    { hours: 2, end: revoked },
    { hours: 4, end: 1 },
  ])(
    'stops applying to newly sent tasks after a few hours (sent after $hours hours, outcome: $end)',
    async ({ hours, end }) => {
      const site = new Site();
      await site.clientRevokes('a');
      site.heard.add(['b'], { atMs: 0, heardAtMs: site.clock.nowMs(), terminates: false });
      await site.clock.advance(hours * 3_600_000);
      await site.send(await site.open(), planWithIds({ group: [task('a'), task('b')] }));
      await site.workAll();
      expect(await site.ends('a', 'b')).toEqual([end, end]);
    },
  );

  test('does not keep the task from running when its Workflow is retried later', async () => {
    const { site, driver } = await begun({ chain: [task('a'), task('b')] });
    await site.clientRevokes('a');
    driver.configure({ ...site.settings, retryFailed: 1 });
    await site.clock.advance(100);
    await site.workAll();
    expect(await site.ends('a', 'b')).toEqual([1, 2]);
  });
});

describe('when a worker answers a revoke broadcast by storing REVOKED for a task that it has not received', () => {
  const revoked = 'REVOKED TaskRevokedError';
  /** Celery's workers do this for every id that they are told to revoke, whichever queues they serve. */
  const storeRevoked = (site: Site, id: string) => site.revoke({ id, task: 'add', args: [], raw: '' }, 'revoked');

  /** Its broker answers a withdrawal only after `answer` was called. */
  async function withSlowBroker(spec: object) {
    const site = new Site();
    const { broker } = site.ports();
    const { promise, resolve } = Promise.withResolvers<undefined>();
    const searched: string[] = [];
    const withdraw: typeof broker.withdraw = (queue, ids) => {
      searched.push(queue);
      return promise.then(() => broker.withdraw(queue, ids));
    };
    const driver = await site.send(await site.engine({ broker: { ...broker, withdraw } }), planWithIds(spec));
    return { site, driver, searched, answer: () => resolve(undefined) };
  }

  test.each(['before', 'after'])(
    'the operator removes the task from its queue when it receives the broadcast %s the worker has stored REVOKED',
    async (when) => {
      const { site, driver } = await begun({ chain: [task('a'), task('b')] });
      if (when === 'before') site.heard.add(['a'], { atMs: site.clock.nowMs(), terminates: false });
      await storeRevoked(site, 'a');
      await (when === 'after' ? site.clientRevokes('a') : site.clock.advance(100));
      expect([site.waiting, await site.ends('a', 'b'), driver.isConcluded]).toEqual([[], [revoked, revoked], true]);
    },
  );

  test('the task is removed from its queue even if no operator was running at the time', async () => {
    const { site, engine, plan } = await begun(task('a'));
    engine.close();
    await storeRevoked(site, 'a');
    const driver = await site.send(await site.open(), plan);
    await site.clock.advance(6_000);
    expect([site.waiting, driver.isConcluded]).toEqual([[], true]);
  });

  test('the task is also removed from its queue if it belongs to a Workflow applied with kubectl, while other tasks stay', async () => {
    const site = new Site();
    await site.begin(await site.engine(), { group: [task('a'), task('b')] });
    const a = site.take();
    const b = site.take();
    site.waiting.push(a.raw, b.raw);
    await storeRevoked(site, a.id);
    expect(site.waiting).toEqual([b.raw]);
  });

  test('the operator removes several such tasks from their queue without a separate scan of the queue for each', async () => {
    const ids = ['a', 'b', 'c', 'd'];
    const { site, driver, searched, answer } = await withSlowBroker({ group: ids.map((id) => task(id)) });
    for (const id of [...ids, ...ids]) await storeRevoked(site, id);
    answer();
    await site.clock.advance(100);
    expect([site.waiting, searched.length, driver.isConcluded]).toEqual([[], 2, true]);
  });

  test('the operator searches the queue for the task once, however many workers store REVOKED', async () => {
    const { site, driver, searched, answer } = await withSlowBroker(task('a'));
    for (const id of ['a', 'a']) await storeRevoked(site, id);
    answer();
    await site.clock.advance(100);
    expect([site.waiting, searched.length, driver.isConcluded]).toEqual([[], 1, true]);
  });

  test('the task ends even if the broker refuses to remove it from the queue', async () => {
    const site = new Site();
    const broker = { ...site.ports().broker, withdraw: () => Promise.reject(new Error('down')) };
    const driver = await site.send(await site.engine({ broker }), planWithIds(task('a')));
    await storeRevoked(site, 'a');
    expect(driver.isConcluded).toBe(true);
  });

  test("the task's chain still continues if another worker had just started the task and completes it", async () => {
    const { site } = await begun({ chain: [task('a'), task('b')] });
    const taken = site.take();
    await storeRevoked(site, 'a');
    await site.clientRevokes('a');
    await site.succeed(taken, 1);
    await site.clock.advance(4_000);
    await site.workAll();
    expect(await site.ends('a', 'b')).toEqual([1, 2]);
  });

  test('the task and the rest of its chain end as REVOKED within seconds if another worker has taken and discarded its message', async () => {
    const { site, driver } = await begun({ chain: [task('a'), task('b')] });
    await site.revoke(site.take(), 'revoked');
    await site.clock.advance(4_000);
    expect([await site.ends('a', 'b'), driver.isConcluded]).toEqual([[revoked, revoked], true]);
  });

  test.each(['expired', 'terminated'])(
    'the operator does not scan the queue for the task if the REVOKED result says that the task was %s',
    async (why) => {
      const { site, driver, searched } = await withSlowBroker(task('a'));
      await site.revoke(site.take(), why);
      expect([searched, driver.isConcluded]).toEqual([[], true]);
    },
  );
});
