import { test } from 'vitest';
import { OPERATOR_NAMESPACE } from '../../tools/demo/install.ts';
import { leaderOf } from '../../tools/demo/leader-of.ts';
import { freezeNode, killPodProcesses } from '../../tools/cluster/pod-process.ts';
import { patiently, poolOf, queueOf, type EffectsLab } from './effects-lab.ts';

const AT_ONCE = ['--grace-period=0', '--force'];

/** Kills the leader of this namespace, which its other namespaces notice too. */
export function testKilledOperator(lab: EffectsLab): void {
  test('after the operator dies, its replacement finishes a running Workflow and runs no task twice', async ({
    expect,
  }) => {
    const run = 'operator-dies';
    const mark = (step: string): object => ({ task: 'mark', kwargs: { run, step } });
    const group = ['e', 'f', 'g', 'h', 'i', 'j'];
    const pools = ['one', 'other'].map((name) => poolOf(name, 'narrow', { concurrency: 2, replicas: 1 }));
    await lab.apply(queueOf('narrow', { maxInFlight: 1 }), ...pools);
    await lab.applyPool('workers', 'default', 2);
    await lab.applyCanvas(run, {
      chain: [
        mark('a'),
        mark('b'),
        { task: 'mark_when_open', kwargs: { run, step: 'c' } },
        mark('d'),
        { group: group.map(mark) },
        { task: 'join_marks', kwargs: { run, step: 'k' } },
        mark('l'),
      ],
      finally: [{ task: 'mark', kwargs: { run, step: 'z' } }],
    });
    await lab.untilMarks(`${run}:began`, 1);
    await expect.poll(() => lab.queueStatus('narrow'), patiently).toMatchObject({ workers: 2 });
    // These last longer than the test may.
    await lab.send('narrow', 5_000, { task: 'work', args: [0], kwargs: { run: 'limited', step: 'a', holdMs: 200 } });
    await lab.untilMarks('limited', 2);

    const inItsNamespace = (...words: string[]) => lab.stage.kubectl.run([...words, '-n', OPERATOR_NAMESPACE]);
    const leader = await leaderOf(lab.stage.kubectl, lab.namespace);
    expect(await lab.marksOf(run)).toEqual(['a', 'b']);
    expect(killPodProcesses(leader)).toBeGreaterThan(0);
    await inItsNamespace('delete', 'pod', leader, ...AT_ONCE);
    await lab.open(run);

    const status = await lab.untilOver(run);
    expect(status).toMatchObject({ state: 'Succeeded', failed: 0, result: 'l' });
    const marks = await lab.marksOf(run);
    expect(marks.toSorted()).toEqual(['a', 'b', 'c', 'd', ...group, 'k', 'l', 'z']);
    expect(marks.slice(0, 4)).toEqual(['a', 'b', 'c', 'd']);
    expect(marks.slice(-3)).toEqual(['k', 'l', 'z']);
    const joined = status.steps?.find(({ task }) => task === 'join_marks')?.taskId;
    expect((await lab.resultOf(joined))?.result).toBe(group.join(' '));

    const limited = await lab.untilMarks('limited', (await lab.marksOf('limited')).length + 10);
    expect(limited.filter((each, at) => !each.startsWith(at % 2 === 0 ? 'began' : 'ended'))).toEqual([]);
  });
}

export function testInterruptedWorkers(lab: EffectsLab): void {
  test('when a worker is killed, its task runs again and all other tasks run exactly once', async ({ expect }) => {
    const run = 'worker-dies';
    const mark = (step: string): object => ({ task: 'mark', kwargs: { run, step } });
    await lab.applyPool('workers', 'default', 2);
    await lab.applyCanvas(run, {
      chain: [
        mark('a'),
        { group: [mark('b'), { task: 'mark_after_death', kwargs: { run, step: 'c' } }, mark('d')] },
        { task: 'join_marks', kwargs: { run, step: 'e' } },
      ],
    });
    await lab.untilMarks(`${run}:began`, 1);
    // A task that is killed between its mark and its result rightly runs twice.
    await expect.poll(() => lab.statusOf(run), patiently).toMatchObject({ progress: '3/5' });
    // One of them holds the task; another may have been asked for and not have begun yet.
    const names = (await lab.podsOf('workers')).map(({ metadata }) => metadata.name);
    // All at once: what the first one held is soon in the hands of the next.
    const killed = names.reduce((sum, name) => sum + killPodProcesses(name), 0);
    await lab.kubectl('delete', 'pod', ...names, ...AT_ONCE, '--ignore-not-found');
    expect(killed).toBeGreaterThan(0);

    expect(await lab.untilOver(run)).toMatchObject({ state: 'Succeeded', failed: 0, result: 'b c d' });
    expect(await lab.marksOf(`${run}:began`)).toEqual(['c', 'c']);
    expect((await lab.marksOf(run)).toSorted()).toEqual(['a', 'b', 'c', 'd', 'e']);
  });

  test('a busy worker pod finishes its task during a rollout, but requeues the task after `drainTimeout` when the pod is evicted', async ({
    expect,
  }) => {
    const leaving = async () => (await lab.podsOf('rolled')).filter(({ metadata }) => metadata.deletionTimestamp);
    const apply = (more: object) => lab.apply(poolOf('rolled', 'rolled', { concurrency: 1, replicas: 1, ...more }));
    const call = (task: string, run: string): object => ({ task, queue: 'rolled', kwargs: { run, step: 'a' } });
    await lab.apply(queueOf('rolled'));
    await apply({});
    await lab.applyCanvas('finished', call('mark_when_open', 'finished'));
    await lab.untilMarks('finished:began', 1);
    await apply({ drainTimeout: '2s' });
    await expect.poll(leaving, patiently).toHaveLength(1);

    // Only the new pod has a slot for this.
    await lab.applyCanvas('handed-back', call('mark_after_death', 'handed-back'));
    await lab.untilMarks('handed-back:began', 1);
    await lab.open('finished');
    expect(await lab.untilOver('finished')).toMatchObject({ state: 'Succeeded', failed: 0 });
    expect(await lab.marksOf('finished:began')).toEqual(['a']);

    // `kubectl drain` would evict in the same way, and cordon the node of the other tests.
    const name = (await lab.podsOf('rolled')).find(({ metadata }) => !metadata.deletionTimestamp)?.metadata.name ?? '';
    const eviction = { apiVersion: 'policy/v1', kind: 'Eviction', metadata: { name } };
    await lab.stage.api.expect('POST', `/api/v1/namespaces/${lab.namespace}/pods/${name}/eviction`, eviction);
    expect(await lab.untilOver('handed-back')).toMatchObject({ state: 'Succeeded', failed: 0 });
    expect([await lab.marksOf('handed-back:began'), await lab.marksOf('handed-back')]).toEqual([['a', 'a'], ['a']]);
  });
}

/** Freezes the node `cpu`. It must be cordoned, so that the pods of others are elsewhere. */
export function testLostNode(lab: EffectsLab): void {
  test('a task on a lost node runs again elsewhere, and until then the Workflow shows which worker has it', async ({
    expect,
  }) => {
    const run = 'node-vanishes';
    const admit = (node: string) => lab.kubectl('label', 'node', node, 'movers=welcome');
    await admit('cpu');
    await lab.applyPool('movers', 'movers', 1, {
      nodeSelector: { movers: 'welcome' },
      tolerations: [{ key: 'node.kubernetes.io/unschedulable', operator: 'Exists' }],
    });
    await lab.applyCanvas(run, { task: 'mark_after_death', queue: 'movers', kwargs: { run, step: 'a' } });
    await lab.untilMarks(`${run}:began`, 1);
    await admit('gpu');
    const [pod = ''] = (await lab.podsOf('movers')).map(({ metadata }) => metadata.name);
    const wake = freezeNode(lab.stage.folder, 'cpu', [pod]);
    try {
      const silentWorker = async () => (await lab.statusOf(run)).silentWorker;
      const named = { path: 'spec', pod, node: 'cpu', againAt: expect.any(String) as unknown };
      await expect.poll(silentWorker, patiently).toMatchObject(named);
      expect(await lab.untilOver(run)).toMatchObject({ state: 'Succeeded', failed: 0, result: 'a' });
    } finally {
      wake();
    }
    // What the first worker still runs is ended, or its pod would stay for an hour.
    const names = async () => (await lab.podsOf('movers')).map(({ metadata }) => metadata.name);
    await expect.poll(names, patiently).not.toContain(pod);
    expect([await lab.marksOf(`${run}:began`), await lab.marksOf(run)]).toEqual([['a', 'a'], ['a']]);
  });
}

export function testDeletedNamespace(lab: EffectsLab): void {
  test('deleting a namespace stops the task that is running in it, and Workflows run again once the namespace is recreated', async ({
    expect,
  }) => {
    const run = 'namespace-goes';
    const { api } = lab.stage;
    const path = `/api/v1/namespaces/${lab.namespace}`;
    const { type, data } = (await api.expect('GET', `${path}/secrets/arpeggio`)) as { type: string; data: object };
    const step = { task: 'mark_after_death', kwargs: { run, step: 'a' } };
    const finished = [{ task: 'mark', kwargs: { run, step: 'z' } }];
    await lab.applyPool('workers', 'default', 1);
    await lab.applyCanvas(run, { chain: [step], finally: finished });
    await lab.untilMarks(`${run}:began`, 1);
    await api.expect('DELETE', path);
    // The pod has an hour to drain.
    await expect.poll(() => lab.podsOf('workers'), { ...patiently, timeout: 120_000 }).toEqual([]);
    // Kubernetes looks again when something changes, else after minutes.
    const touch = async (): Promise<number> => {
      const change = { metadata: { annotations: { at: String(Date.now()) } } };
      return (await api.call('PATCH', path, change, 'application/merge-patch+json')).status;
    };
    await expect.poll(touch, { timeout: 400_000, interval: 1_000 }).toBe(404);
    expect(await lab.marksOf(run)).toEqual([]);

    await lab.kubectl('create', 'namespace', lab.namespace);
    await api.expect('POST', `${path}/secrets`, { metadata: { name: 'arpeggio' }, type, data });
    await lab.applyPool('workers', 'default', 1);
    await lab.run(run, { task: 'mark', kwargs: { run, step: 'b' } });
    expect(await lab.marksOf(run)).toEqual(['b']);
    await lab.clear();
  });
}
