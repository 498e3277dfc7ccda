import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { parsePartitions } from '#core/resources/partitions-codec.ts';
import { ownedBy } from '#core/resources/partitions.ts';
import { isSealed } from '#core/resources/sealing/sealed-run.ts';
import type { LeaseObject } from '#io/kube/lease-object.ts';
import { partitionsAnnotation } from '#io/kube/shared-lease.ts';
import { RunKeys } from '#io/runs/run-keys.ts';
import type { RunningOperator } from '#operator/operator.ts';
import { leasePath } from '../../released/format-3-lab.ts';
import { unpackProgram, type UnpackedProgram } from '../../released/program-archive.ts';
import { lastRelease } from '../../released/releases.ts';
import { plainConnection, withDatabase } from '../../support/connection.ts';
import { startBoundProcess, type BoundProcess } from '../../support/processes/bound-process.ts';
import {
  call,
  chain as chainOf,
  canvasClientIn,
  nameOf,
  type CanvasTestClient,
} from '../../support/runs/canvas-client.ts';
import { openTestNamespace, type TestNamespace } from '../../support/kubernetes/namespace.ts';
import { outOfClusterEnvironment, startTestOperator } from '../../support/operator.ts';
import type { WorkerProcess } from '../../support/worker-process.ts';
import { openWorkflowLab, type WorkflowLab } from '../../support/workflow-lab.ts';

/** During a rolling upgrade, a released operator and this one hold the Lease together. One chain in each namespace goes through it. */

const patiently = { timeout: 90_000, interval: 250 };
const names = ['a', 'b'];

describe(`during an upgrade or rollback, the operator of Arpeggio ${lastRelease.version}`, () => {
  let program: UnpackedProgram;
  let lab: WorkflowLab;
  let spaces: readonly TestNamespace[];
  let worker: WorkerProcess;
  let released: BoundProcess;
  let today: RunningOperator | undefined;
  let site: CanvasTestClient;
  let sentId: string;

  beforeAll(async () => {
    program = unpackProgram(lastRelease.commit, 'operator');
    lab = await openWorkflowLab('a', { plain: true });
    const connection = plainConnection(withDatabase(lab.redis.url, 1));
    const other = await openTestNamespace(lab.cluster.api, 'b', connection);
    await other.create('TaskQueue', 'default', {});
    await other.create('WorkerPool', 'default', { queues: ['default'], image: 'none', replicas: 0 });
    spaces = [lab.space, other];
    worker = await lab.startWorker({ connection });
    await lab.space.create('TaskQueue', 'patient', { canvases: { workflowAfter: '1h' } });
    site = await canvasClientIn(lab, 'a', lab.connection);
    startReleased();
  });

  function startReleased(): void {
    const env = {
      ...outOfClusterEnvironment(lab.chart),
      KUBECONFIG: lab.chart.kubeconfigPath,
      ARPEGGIO_POD_NAME: 'released',
    };
    released = startBoundProcess([process.execPath, program.main], { cwd: program.folder, env });
  }

  afterAll(async () => {
    await Promise.all([released.stop(0), today?.stop(), worker.stop('SIGKILL')]);
    await lab.stop();
    program.remove();
  });

  /** How many namespaces each pod has. Empty while any moves. */
  async function shareSizes(): Promise<Record<string, number>> {
    const { metadata } = (await lab.cluster.api.expect('GET', leasePath)) as LeaseObject;
    const shares = parsePartitions(metadata.annotations?.[partitionsAnnotation] ?? '');
    const operators = shares.moves.size > 0 ? [] : shares.operators;
    return Object.fromEntries(operators.map((each) => [each.split('_')[0]!, ownedBy(shares, each).length]));
  }

  async function untilStep(step: number): Promise<void> {
    for (const name of names) await lab.untilCalled(`${name}${step}`);
  }

  test('hands one of its namespaces to the current operator, and the runs in both namespaces continue', async () => {
    for (const space of spaces) {
      const chain = [1, 2, 3].map((step) => ({ task: 'gate', args: [`${space.name}${step}`] }));
      await space.create('Workflow', 'chain', { chain });
    }
    sentId = await site.send(chainOf(call('gate', 'sent'), call('gate', 'sent')));
    await Promise.all([untilStep(1), lab.untilCalled('sent')]);
    expect(await shareSizes()).toEqual({ released: 2 });
    today = await startTestOperator(lab.chart, { environment: { ARPEGGIO_POD_NAME: 'today' } });
    await expect.poll(shareSizes, patiently).toEqual({ released: 1, today: 1 });
    for (const name of names) lab.open(`${name}1`);
    await untilStep(2);
    expect(await shareSizes()).toEqual({ released: 1, today: 1 });
  });

  /** Runs a canvas with a Workflow in each namespace, so that each operator creates one. */
  async function sealedInEach(): Promise<readonly boolean[]> {
    lab.open('hunter2');
    const sealed = [];
    for (const [at, { name }] of spaces.entries()) {
      const client = await canvasClientIn(lab, name, plainConnection(withDatabase(lab.redis.url, at)));
      const id = await client.send(call('gate', 'hunter2'), { queue: 'objects' });
      await client.untilEnd(id, 'SUCCESS');
      sealed.push(isSealed((await client.objects()).find(({ metadata }) => metadata.name === nameOf(id))?.spec));
    }
    return sealed;
  }

  test('goes on sealing Workflows while it shares the Lease, as the current operator does', async () => {
    for (const space of spaces) await space.create('TaskQueue', 'objects', { canvases: {} });
    expect(await sealedInEach()).toEqual([true, true]);
  });

  test('leaves its remaining namespaces to the current operator when it stops, and no task runs twice', async () => {
    await released.stop(90_000);
    expect(released.child.exitCode).toBe(0);
    expect(released.output()).not.toContain('"level":"error"');
    await expect.poll(shareSizes, patiently).toEqual({ today: 2 });
    const gates = names.flatMap((name) => [1, 2, 3].map((step) => `${name}${step}`));
    for (const gate of gates) lab.open(gate);
    for (const space of spaces)
      await expect.poll(() => space.workflowStatus('chain'), patiently).toMatchObject({ state: 'Succeeded' });
    expect(gates.map((gate) => lab.calls(gate).length)).toEqual(gates.map(() => 1));
  });

  test('leaves a run that is stored only in Redis (a CanvasRun) for the current operator to continue', async () => {
    await expect.poll(() => site.kindOf(sentId)).toBe('usual');
    lab.open('sent');
    await site.untilEnd(sentId, 'SUCCESS');
    expect(lab.calls('sent')).toHaveLength(2);
  });

  test('does not interfere with canvases whose workers send each next step themselves', async () => {
    await site.letWorkersDrive('default', 'nobody');
    const ends = await site.send(chainOf(call('gate', 'meanwhile'), call('gate', 'afterwards')));
    const queued = await site.send(call('gate', 'sent', { queue: 'nobody' }));
    await lab.untilCalled('meanwhile');
    await expect.poll(() => site.brokerKeys.llen('nobody')).toBe(1);
    await today?.stop();
    // Its sweep shows that the released one has searched for forgotten runs.
    const registry = new RunKeys('').registry(0);
    await site.resultKeys.hset(registry, '000000000001', '00000000-0001-4000-8000-000000000000');
    startReleased();
    await expect.poll(() => site.resultKeys.hexists(registry, '000000000001'), patiently).toBe(0);
    for (const gate of ['meanwhile', 'afterwards']) lab.open(gate);
    for (const id of [ends, await site.send(call('gate', 'sent'))]) await site.untilEnd(id, 'SUCCESS');
    await released.stop(90_000);
    expect(released.output()).not.toContain('"level":"error"');
    expect(await site.brokerKeys.llen('nobody')).toBe(1);

    today = await startTestOperator(lab.chart, { environment: { ARPEGGIO_POD_NAME: 'today' } });
    await site.brokerKeys.rpoplpush('nobody', 'default');
    for (const id of [ends, queued]) await expect.poll(() => site.hasEndedSmall(id)).toBe(true);
    expect([lab.calls('meanwhile').length, lab.calls('afterwards').length]).toEqual([1, 1]);
  });
});
