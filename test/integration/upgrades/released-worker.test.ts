import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import type { RunningOperator } from '#operator/operator.ts';
import { unpackProgram, type UnpackedProgram } from '../../released/program-archive.ts';
import { lastRelease } from '../../released/releases.ts';
import { startTestOperator } from '../../support/operator.ts';
import { openWorkflowLab, type WorkflowLab } from '../../support/workflow-lab.ts';

/** Images that users built on a released worker go on serving this operator. */

describe(`with a worker of Arpeggio ${lastRelease.version} and the current operator`, () => {
  let released: UnpackedProgram;
  let lab: WorkflowLab;
  let operator: RunningOperator;

  beforeAll(async () => {
    released = unpackProgram(lastRelease.commit, 'worker');
    lab = await openWorkflowLab('released-worker', { main: released.main, plain: true });
    operator = await startTestOperator(lab.chart);
  });
  afterAll(async () => {
    await operator.stop();
    await lab.stop();
    released.remove();
  });

  const gate = (name: string, more: object = {}) => ({ task: 'gate', args: [name], ...more });
  /** A worker of its own for a queue of its own. */
  async function serve(queue: string, main?: string) {
    await lab.space.create('TaskQueue', queue, {});
    await lab.space.create('WorkerPool', queue, { queues: [queue], image: 'none', replicas: 0 });
    return lab.startWorker({ queues: queue, podUid: `pod-of-${queue}`, ...(main === undefined ? {} : { main }) });
  }

  test('a canvas with every kind of step runs, including its callbacks and other handlers', async () => {
    const status = await lab.space.run('canvas', {
      chain: [
        { group: [1, 2, 3].map((x) => ({ task: 'square', args: [x] })) },
        { map: { each: { chain: [{ task: 'add', args: [1] }, { task: 'square' }] } } },
        { task: 'add' },
      ],
      link: [{ task: 'echo' }],
      finally: [{ task: 'echo' }],
    });
    expect(status).toMatchObject({ state: 'Succeeded', result: 4 + 25 + 100 });
    expect(status.handlers?.map(({ kind, state }) => `${kind} ${state}`)).toEqual([
      'Link Succeeded',
      'Finally Succeeded',
    ]);
  });

  test('a failing task is retried, and an errback receives the last failure', async () => {
    const retry = { maxRetries: 1, backoff: '1s', jitter: false };
    const status = await lab.space.run('retried', {
      chain: [{ task: 'fickle', args: ['retried'], retry }],
      linkError: [{ task: 'echo' }],
    });
    expect(status).toMatchObject({ state: 'Failed', failures: [{ type: 'RangeError', attempt: 1 }] });
    expect(status.handlers).toMatchObject([{ kind: 'LinkError', state: 'Succeeded' }]);
    expect(lab.calls('retried')).toHaveLength(2);
  });

  test('a running task reports its progress, and stops when its run is cancelled', async () => {
    await lab.space.create('Workflow', 'cancelled', { chain: [{ task: 'reporting', args: ['cancelled'] }] });
    await lab.untilStatus('cancelled', ({ steps }) => steps?.[0]?.state === 'Running');
    await lab.patch('cancelled', { cancel: true });
    const status = await lab.untilState('cancelled', 'Cancelled');
    expect(status).not.toHaveProperty('notStopped');
    expect(status.steps).toMatchObject([{ state: 'Cancelled' }]);
  });

  test('a task whose worker dies runs again on the next worker', async () => {
    const first = await serve('dying', released.main);
    await lab.space.create('Workflow', 'dying', { chain: [gate('dying', { queue: 'dying' })] });
    await lab.untilCalled('dying');
    await first.stop('SIGKILL');
    // The next start of the same container.
    const next = await lab.startWorker({ queues: 'dying', podUid: 'pod-of-dying', main: released.main });
    await lab.untilCalled('dying', 2);
    lab.open('dying');
    expect(await lab.untilState('dying', 'Succeeded')).toMatchObject({ result: 'dying', failed: 0 });
    await next.stop('SIGKILL');
  });

  test('a worker that is asked to stop finishes its running tasks', async () => {
    const worker = await serve('drained', released.main);
    await lab.space.create('Workflow', 'drained', { chain: [gate('drained', { queue: 'drained' })] });
    await lab.untilCalled('drained');
    const left = worker.stop('SIGTERM');
    lab.open('drained');
    expect(await left).toBe(0);
    expect(await lab.untilState('drained', 'Succeeded')).toMatchObject({ result: 'drained' });
    expect(lab.calls('drained')).toHaveLength(1);
  });

  test('an old and a current worker share a queue, and each runs the tasks that the other requeues', async () => {
    const old = await serve('shared', released.main);
    const own = await lab.startWorker({ queues: 'shared', podUid: 'pod-of-today' });
    const names = Array.from({ length: 8 }, (_, index) => `shared-${index}`);
    await lab.space.create('Workflow', 'shared', {
      chain: [{ map: { over: names, task: 'gate', queue: 'shared' } }, { task: 'echo', queue: 'shared' }],
    });
    // Four places each: all of them run at once only if both work.
    for (const name of names) await lab.untilCalled(name);
    expect(new Set(names.flatMap((name) => lab.calls(name))).size).toBe(8);
    await old.stop('SIGKILL');
    for (const name of names) lab.open(name);
    const status = await lab.untilState('shared', 'Succeeded', 90_000);
    expect(status).toMatchObject({ result: [names], done: 9 });
    await own.stop('SIGKILL');
  });
});
