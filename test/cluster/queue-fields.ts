import { test } from 'vitest';
import { patiently, poolOf, queueOf, type EffectsLab } from './effects-lab.ts';

/** The fields of a TaskQueue, each by its effect in real pods. */
export function testQueueFields(lab: EffectsLab): void {
  test('a paused queue starts no worker pod, and runs its tasks within `maxInFlight` once it is resumed', async ({
    expect,
  }) => {
    const run = 'one-by-one';
    await lab.apply(
      queueOf('narrow', { paused: true, maxInFlight: 1, rateLimit: '2/s' }),
      poolOf('narrow', 'narrow', { concurrency: 4, autoscaling: { maxReplicas: 3 } }),
    );
    await lab.applyCanvas(run, {
      map: { task: 'work', queue: 'narrow', range: { stop: 4 }, kwargs: { run, step: 'a' } },
    });
    await expect.poll(() => lab.statusOf(run), patiently).toMatchObject({ pausedQueue: 'narrow' });
    expect(await lab.podsOf('narrow')).toEqual([]);
    await lab.kubectl('patch', 'tq', 'narrow', '--type', 'merge', '-p', '{"spec":{"paused":false}}');
    await lab.untilOver(run);
    const marks = await lab.marksOf(run);
    // Each task ends before the next begins, and one pod is enough for that.
    expect(marks.map((mark) => mark.split(' ')[0])).toEqual([1, 2, 3, 4].flatMap(() => ['began', 'ended']));
    expect(new Set(marks.map((mark) => mark.split(' ')[2])).size).toBe(1);
  });

  test('a TaskQueue accepts only the tasks that it lists, and applies its retry policy and its rate limit to those tasks', async ({
    expect,
  }) => {
    await lab.apply(
      queueOf('strict', { tasks: ['work', 'fail_*'], retry: { maxRetries: 1, backoff: '100ms' }, rateLimit: '1/s' }),
      poolOf('strict', 'strict', { concurrency: 4, replicas: 1 }),
    );
    await lab.applyCanvas('not-taken', { task: 'mark', queue: 'strict', kwargs: { run: 'not-taken', step: 'a' } });
    const retried = await lab.run('retried', {
      task: 'fail_once',
      queue: 'strict',
      kwargs: { run: 'retried', step: 'a' },
    });
    expect(retried).toMatchObject({ state: 'Succeeded', result: 2 });

    // The pod is warm and has a slot for each task. A slow machine can only make them later.
    const beforeMs = Date.now();
    await lab.run('paced', { map: { task: 'work', queue: 'strict', range: 4, kwargs: { run: 'paced', step: 'a' } } });
    const timesMs = (await lab.marksOf('paced')).map((mark) => Number(mark.split(' ')[3]));
    expect(Math.max(...timesMs) - beforeMs).toBeGreaterThan(2_500);

    const reasons = async () => (await lab.statusOf('not-taken')).conditions?.map(({ reason }) => reason);
    await expect.poll(reasons, patiently).toContain('NoQueue');
    expect(await lab.marksOf('not-taken')).toEqual([]);
  });

  test('a pool takes most tasks from the queue with the higher weight, and none from a purged queue', async ({
    expect,
  }) => {
    const run = 'weighed';
    const queues = ['light', 'heavy', 'emptied'];
    await lab.apply(queueOf('light'), queueOf('heavy', { weight: 30 }), queueOf('emptied'));
    for (const queue of queues) {
      await lab.send(queue, 60, { task: 'mark', kwargs: { run, step: queue } });
      await expect.poll(async () => (await lab.queueStatus(queue)).waiting, patiently).toBe(60);
    }
    await lab.kubectl('delete', 'backlog', 'emptied');
    await lab.apply(poolOf('weighed', 'light', { queues, concurrency: 1, replicas: 1 }));
    const marks = await lab.untilMarks(run, 120);
    expect(marks).not.toContain('emptied');
    // Turns are drawn: 58 are expected, and 30 without the weight.
    expect(marks.slice(0, 60).filter((queue) => queue === 'heavy').length).toBeGreaterThan(44);
  });
}
