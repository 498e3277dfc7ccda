import { test } from 'vitest';
import { patiently, poolOf, queueOf, type EffectsLab } from './effects-lab.ts';

type Listed = { readonly items: readonly { readonly metadata: { readonly name: string } }[] };

/** What kubectl shows and changes of that which lies in Redis, through the pod of the data API. */
export function testQueueContents(lab: EffectsLab): void {
  const list = async (kind: string, queue: string): Promise<Listed['items']> =>
    (JSON.parse(await lab.kubectl('get', kind, '-l', `queue=${queue}`, '-o', 'json')) as Listed).items;

  test('a task that kills its workers becomes a dead letter, and runs under its old id when kubectl resends it', async ({
    expect,
  }) => {
    const run = 'sent-again';
    for (const role of ['view', 'edit'])
      await lab.kubectl('create', 'rolebinding', role, `--clusterrole=${role}`, `--user=${role}`);
    await lab.apply(queueOf('deadly'));
    const [taskId = ''] = await lab.send('deadly', 1, { task: 'mark_or_die', kwargs: { run, step: 'a' } });
    await expect.poll(() => lab.queueStatus('deadly'), patiently).toMatchObject({ waiting: 1 });
    expect(await list('queuedtasks', 'deadly')).toMatchObject([{ taskId, task: 'mark_or_die', position: 1 }]);
    // Kubernetes lets a container wait before it starts for the third time. Two pods get through three deaths sooner.
    await lab.apply(poolOf('deadly', 'deadly', { concurrency: 1, replicas: 2 }));
    await expect.poll(() => lab.queueStatus('deadly'), patiently).toMatchObject({ dead: 1 });
    const letters = await list('deadletters', 'deadly');
    const time: unknown = expect.stringMatching(/^\d{4}-.*Z$/);
    expect(letters).toMatchObject([
      { taskId, task: 'mark_or_die', reason: 'Poison', count: 1, firstTime: time, lastTime: time },
    ]);
    // The deaths may have been in either pod.
    expect(await lab.kubectl('get', 'deadletters', '-l', 'queue=deadly', '-o', 'json')).toContain('signal 9 (SIGKILL)');
    await expect
      .poll(() => lab.resultOf(taskId), patiently)
      .toMatchObject({ status: 'FAILURE', result: { exc_type: 'PoisonMessage' } });
    expect([await lab.marksOf(`${run}:began`), await lab.marksOf(run)]).toEqual([['a', 'a', 'a'], []]);

    await lab.open(run);
    const sendAgainAs = (user: string): Promise<string> =>
      lab.kubectl('label', 'deadletter', letters[0]?.metadata.name ?? '', 'send=again', `--as=${user}`);
    await expect(sendAgainAs('view')).rejects.toThrow('Forbidden');
    await sendAgainAs('edit');
    await expect.poll(() => lab.resultOf(taskId), patiently).toMatchObject({ status: 'SUCCESS', result: 'a' });
    expect(await lab.marksOf(run)).toEqual(['a']);
    expect(await list('deadletters', 'deadly')).toEqual([]);
    expect(await lab.kubectl('get', 'taskresult', taskId)).toContain('SUCCESS');
  });
}

/** The operator applies the limits for dead letters only now and then, so this mostly waits. */
export function testKeptDeadLetters(lab: EffectsLab): void {
  test('unreadable messages become dead letters, the newest dead letters are kept, and kubectl can list and delete them', async ({
    expect,
  }) => {
    const untilDead = (dead: number) =>
      expect.poll(() => lab.queueStatus('letters'), patiently).toMatchObject({ dead });
    await lab.apply(
      queueOf('letters'),
      poolOf('letters', 'letters', { concurrency: 1, autoscaling: { maxReplicas: 1 } }),
    );
    await lab.push('letters', ['{"body": "no message"}', '{"body": "nor this"}']);
    await untilDead(2);
    await lab.apply(queueOf('letters', { deadLetters: { maxKept: 1 } }));
    await untilDead(1);
    expect(await lab.kubectl('get', 'deadletters')).toMatch(/^letters-\w+ /m);
    await lab.kubectl('delete', 'deadletters', '-l', 'queue=letters');
    await untilDead(0);

    await lab.push('letters', ['{"body": "too old"}']);
    await untilDead(1);
    await lab.apply(queueOf('letters', { deadLetters: { ttl: '1s' } }));
    await untilDead(0);
  });
}
