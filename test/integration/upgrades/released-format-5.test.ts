/**
 * This operator and these workers take over all that format 5 added, and released programs use the same features with
 * them. `test/released/format-5-stages.ts` describes the recorded state.
 */
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import type { WorkflowStatus } from '#core/resources/workflow/workflow-status.ts';
import type { RunningDataApi } from '#data-api/data-api.ts';
import type { RunningOperator } from '#operator/operator.ts';
import { openConnectionLab, type ConnectionLab } from '../../released/connection-lab.ts';
import { namespace } from '../../released/connections.ts';
import {
  brokerConnections,
  canvasIdOf,
  celeryApp,
  createDrivenQueues,
  releasedClients,
  shownPaths,
  type BrokerConnection,
  type ReleasedClients,
} from '../../released/format-5-lab.ts';
import { loadConnections } from '../../released/load-connections.ts';
import { unpackProgram, type UnpackedProgram } from '../../released/program-archive.ts';
import { releasedLauncher } from '../../released/released-launcher.ts';
import {
  allShown,
  listedByDataApi,
  shownObject,
  withoutFields,
  type AllShown,
  type Shown,
} from '../../released/shown-by-data-api.ts';
import { lastRelease } from '../../released/releases.ts';
import { testedRecordings } from '../../released/tested-releases.ts';
import { startTestDataApi } from '../../support/data-api.ts';
import { startLaunched, type LaunchOptions } from '../../support/launched-celery.ts';
import { startTestOperator } from '../../support/operator.ts';
import type { BoundProcess } from '../../support/processes/bound-process.ts';
import { rabbitFixture } from '../../support/rabbitmq/rabbitmq.ts';
import { callRedis } from '../../support/redis/call.ts';
import { openWorkflowLab } from '../../support/workflow-lab.ts';

const patiently = { timeout: 120_000, interval: 250 };

/** Fields that depend on the moment of the question, or on the host name that the recorder replaces in messages. */
const passing = ['bytes', 'soonestSeconds', 'expectedWaitSeconds'];

/** A Celery worker's report that it runs a step expires too soon to be recorded. Without it, the step is `Queued`. */
function withoutCeleryStarts(objects: readonly Shown[]): readonly Shown[] {
  const asQueued = (_: string, value: Shown | null) =>
    value?.['state'] === 'Running' && String(value['worker']).startsWith('celery@')
      ? { ...value, state: 'Queued', worker: undefined }
      : value;
  return JSON.parse(JSON.stringify(objects, asQueued)) as Shown[];
}

/** The results of the recorded worker-driven runs that need no operator. */
const unaided = { 'python-chain': 9, unseen: 9, ended: 9 };

/**
 * These end in the Celery worker. RabbitMQ first gives it the message of the dead worker, which occupies its only slot
 * until an operator has declared that death.
 */
const endingInCelery = { chain: 10, 'python-chord': [3, 4, 5] };

/** The gates of each connection. */
const runOnce = ['member', 'held', 'not-revoked', 'acme', 'globex', 'scheduled', 'first', 'second'];
const neverRun = ['by-id', 'by-stamp', 'not-sent', 'acme-merged', 'scheduled-merged'];

describe.each(testedRecordings(5))('after an upgrade from Arpeggio $version', ({ commit }) => {
  const rabbit = rabbitFixture();
  const celeryWorkers: BoundProcess[] = [];
  let lab: ConnectionLab;
  let dataApi: RunningDataApi;
  let clients: ReleasedClients;
  let releasedWorker: UnpackedProgram;
  let shownByRelease: AllShown;

  beforeAll(async () => {
    releasedWorker = unpackProgram(lastRelease.commit, 'worker');
    lab = await openConnectionLab(await openWorkflowLab(namespace, { plain: true }), rabbit);
    await lab.worker.stop('SIGKILL');
    clients = releasedClients(lab, lastRelease.commit);
    dataApi = await startTestDataApi(lab.cluster, '127.7.3.8');
    shownByRelease = (await loadConnections(lab, `${commit}/format-5`)).shown;
  }, 600_000);

  afterAll(async () => {
    await Promise.all([dataApi.stop(), ...celeryWorkers.map((worker) => worker.stop(0))]);
    await lab.stop();
    releasedWorker.remove();
  });

  async function serveWithCelery(connection: BrokerConnection, name: string, more: Partial<LaunchOptions> = {}) {
    const pod = { podUid: `new-${connection}-${name}`, queues: [`${connection}-${name}`] };
    celeryWorkers.push(
      await startLaunched({ app: celeryApp, connection: lab.connections[connection], ...pod, ...more }),
    );
  }

  /** Waits until the task has this state in the result store, and returns its entry. */
  async function storedAs(connection: BrokerConnection, id: string, status = 'SUCCESS'): Promise<Shown> {
    const { results, resultKeyPrefix = '' } = lab.connections[connection];
    const read = async () =>
      JSON.parse(String(await callRedis(results, 'GET', `${resultKeyPrefix}celery-task-meta-${id}`))) as Shown;
    await expect.poll(read, patiently).toMatchObject({ status });
    return read();
  }

  const resultOf = async (connection: BrokerConnection, canvas: string): Promise<unknown> =>
    (await storedAs(connection, canvasIdOf(connection, canvas)))['result'];
  const runOf = (connection: BrokerConnection, canvas: string): string => `canvas-${canvasIdOf(connection, canvas)}`;

  async function endOf(name: string): Promise<WorkflowStatus> {
    const status = await lab.untilStatus(name, ({ finishedAt }) => finishedAt !== undefined, patiently.timeout);
    expect(status).not.toHaveProperty('lost');
    return status;
  }

  test.each(shownPaths)("the operator's data API lists the same %s as before", async (kind) => {
    expect(shownByRelease[kind]).not.toHaveLength(0);
    const shown = async () => (await allShown(lab, [kind]))[kind];
    await expect
      .poll(shown, { interval: 1_000 })
      .toMatchObject(withoutFields(withoutCeleryStarts(shownByRelease[kind]!), passing));
  });

  describe.each(brokerConnections)('before an operator starts, workers on %s', (connection) => {
    const named = (name: string): string => `${connection}-${name}`;

    beforeAll(async () => {
      for (const gate of [...runOnce, ...neverRun]) lab.open(named(gate));
      await callRedis(lab.connections[connection].results, 'SET', 'open', '1');
      await Promise.all([
        lab.serve(connection, ['now', 'later', 'unique', 'ordered'].map(named).join(','), `new-${connection}`),
        serveWithCelery(connection, 'python'),
      ]);
    });

    test.each(
      Object.entries({ ...unaided, ...(connection === 'split' && endingInCelery), chord: [[3, named('member')]] }),
    )('finish the canvas %s by sending each next step themselves', async (canvas, result) => {
      expect(await resultOf(connection, canvas)).toEqual(result);
    });

    test('obey the revokes stored before the upgrade, also for a task that is sent afterwards', async () => {
      const send = `task('gate', 'later', '${named('not-sent')}').apply_async(task_id='not-sent')`;
      // The end of a later task shows that the worker has taken the revoked ones.
      await clients.python(connection, `${send}\ntask('add', 'later').delay().get(timeout=90)`);
      const revoked = ['by-id', 'by-stamp', 'not-sent'];
      expect(revoked.flatMap((id) => lab.calls(named(id)))).toEqual([]);
      for (const id of revoked) await storedAs(connection, id, 'REVOKED');
      expect(await storedAs(connection, 'not-revoked')).toMatchObject({ result: named('not-revoked') });
    });
  });

  describe('with the new operator', () => {
    let operator: RunningOperator;

    beforeAll(async () => {
      for (const gate of ['retried', 'finally', 'last']) lab.open(gate);
      operator = await startTestOperator(lab.chart);
      for (const connection of brokerConnections) await createDrivenQueues(lab, connection, ['old', 'old-python']);
    });
    afterAll(() => operator.stop());

    test.each(brokerConnections)(
      'the canvas that a client sent on %s while no operator ran has its result',
      async (connection) => {
        expect(await resultOf(connection, 'unseen')).toBe(unaided.unseen);
      },
    );

    test('a run from before the upgrade keeps its slot in a concurrency limit, and the waiting runs start in their original order', async () => {
      const newcomer = { task: 'add', queue: 'split-now', limit: { name: 'release', key: 'acme', overlap: 'Skip' } };
      expect(await lab.space.run('newcomer', newcomer)).toMatchObject({ state: 'Skipped' });
      expect(await clients.plugin('limits')).toMatch(/^release +acme +1\/1 +2 +holder +next, last$/m);
      lab.open('holder');
      await lab.untilCalled('next');
      expect(await lab.space.workflowStatus('last')).toMatchObject({ state: 'WaitingForLimit' });
      lab.open('next');
      expect(await endOf('last')).toMatchObject({ state: 'Succeeded', result: 7 });
      expect(['holder', 'next', 'last'].map((gate) => lab.calls(gate).length)).toEqual([1, 1, 1]);
    });

    test.each(['early', 'unnoticed'])(
      'a signal stored before the upgrade is delivered to the `wait` step of the run %s',
      async (name) => {
        expect(await endOf(name)).toMatchObject({ result: [true, 3], signals: [{ note: 'fine', verified: true }] });
      },
    );

    test('runs at a `wait` step accept signals from clients of the older release', async () => {
      const signal = "app.send_task('arpeggio.signal', ['by-python', 'go', False], queue='split-canvases')";
      await clients.python('split', `${signal}.get(timeout=90)`);
      await clients.typeScript('split', "await app.signal('by-typescript', 'go', false);");
      for (const name of ['by-python', 'by-typescript'])
        expect(await endOf(name)).toMatchObject({ result: [false, 3], signals: [{ verified: false }] });
    });

    test('a chain that was being retried during the upgrade waits at its `wait` step until it gets a new signal', async () => {
      expect(await lab.space.workflowStatus('retrying')).toMatchObject({ waitingFor: [{ pass: 2 }] });
      await clients.plugin('signal', 'retrying', 'go', '2', '--pass', '2');
      expect(await endOf('retrying')).toMatchObject({ state: 'Succeeded', result: ['retried'] });
      expect(lab.calls('retried')).toHaveLength(1);
    });

    test('a WorkflowTemplate used as a step runs as it was when the run began, including its `finally` tasks', async () => {
      expect(await endOf('expanded')).toMatchObject({ state: 'Succeeded', result: 10 });
      expect(lab.calls('finally')).toHaveLength(1);
    });

    test.each([
      { name: 'repeating', result: 24, pass: 4 },
      { name: 'pausing', result: 2, pass: 2 },
    ])(
      'the `repeat` loop of the run $name continues from the iteration that it had reached',
      async ({ name, result, pass }) => {
        const status = await endOf(name);
        expect(status).toMatchObject({ state: 'Succeeded', result });
        expect(status.steps).toContainEqual(expect.objectContaining({ pass }));
      },
    );

    test('a `wait` step that gets no signal ends at its `waitLimit`', async () => {
      expect(await endOf('timing-out')).toMatchObject({ state: 'Failed', failures: [{ type: 'WaitLimitExceeded' }] });
    });

    describe.each(brokerConnections)('on %s', (connection) => {
      const named = (name: string): string => `${connection}-${name}`;
      const shownRun = (canvas: string) => () => shownObject(lab, `canvasruns/${runOf(connection, canvas)}`);

      test('a canvas whose workers send each next step themselves still completes if one of those workers has died', async () => {
        expect(await resultOf(connection, 'held')).toEqual([named('held')]);
        expect(await resultOf(connection, 'python-held')).toEqual(['held']);
        for (const [canvas, result] of Object.entries(endingInCelery))
          expect(await resultOf(connection, canvas)).toEqual(result);
      });

      test('a canvas whose workers send each next step themselves gets a Workflow object when it fails, and can be retried', async () => {
        const name = runOf(connection, 'failing');
        expect(await endOf(name)).toMatchObject({ state: 'Failed', failures: [{ type: 'RangeError' }] });
        lab.open(named('failing'));
        await lab.patch(name, { retryFailed: 1 });
        expect(await lab.untilState(name, 'Succeeded')).not.toHaveProperty('result');
        await expect.poll(() => resultOf(connection, 'failing'), patiently).toEqual([named('failing')]);
      });

      test('a canvas whose workers send each next step themselves can be cancelled', async () => {
        await clients.plugin('cancel', runOf(connection, 'cancelled'));
        await expect.poll(shownRun('cancelled'), patiently).toMatchObject({ status: { state: 'Cancelled' } });
      });

      test('calls that were merged as duplicates share one result, while calls with different headers get their own', async () => {
        for (const id of ['acme', 'acme-merged', 'globex', 'scheduled', 'scheduled-merged', 'first', 'second'])
          expect(await storedAs(connection, id)).toMatchObject({ result: named(id.replace('-merged', '')) });
        const calls = [...runOnce, ...neverRun].flatMap((gate) => lab.calls(named(gate)).map(() => gate));
        expect(calls).toEqual(runOnce);
      });
    });

    test('canvases whose workers send each next step themselves are eventually listed as Succeeded or Cancelled', async () => {
      const states = async () =>
        (await listedByDataApi(lab, 'canvasruns'))
          .map(({ status }) => (status as WorkflowStatus).state ?? '')
          .toSorted();
      const succeeded = brokerConnections.flatMap(() => [
        ...Object.keys({ ...unaided, ...endingInCelery }),
        'chord',
        'held',
        'python-held',
      ]);
      await expect.poll(states, patiently).toEqual(['Cancelled', 'Cancelled', ...succeeded.map(() => 'Succeeded')]);
    });
  });

  // The operator has stopped, so only workers can send the steps. It has left the rule for the queues `old`.
  test.each(brokerConnections)(
    'older and current workers together run new chains that older clients send on %s',
    async (connection) => {
      await Promise.all([
        lab.serve(connection, `${connection}-old`, `old-${connection}`, { main: releasedWorker.main }),
        serveWithCelery(connection, 'old-python', { launcher: releasedLauncher(lastRelease.commit) }),
      ]);
      const rest = ['old', 'python', 'old-python', 'now', 'old-python', 'python', 'old', 'now'];
      const steps = ["task('add', 'now', 1, 1)", ...rest.map((queue) => `task('add', '${queue}', 1)`)];
      const printed = await Promise.all([
        clients.python(connection, `print((${steps.join(' | ')})().get(timeout=90))`),
        clients.typeScript(
          connection,
          `console.log(String(await (await chain(${steps.join()}).delay()).get({ timeout: 90 })));`,
        ),
      ]);
      expect(printed).toEqual(['10', '10']);
    },
  );
});
