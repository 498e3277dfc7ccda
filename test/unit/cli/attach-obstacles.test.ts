import { expect, test } from 'vitest';
import { whyNotAttachable } from '#cli/kubectl/init/from/attach-obstacles.ts';
import { convertedWith, deployment, sh } from './convert-workloads.ts';
import { containerWith, foundIn, podVariables } from './running-pod.ts';

test.each([
  ['migrate && exec celery -A shop worker --purge', undefined],
  ['PYTHONPATH=/src:$PYTHONPATH celery -A shop worker', undefined],
  ['python -u -m celery -A shop worker -E', undefined],
  ['sudo -u app -E --preserve-env=PYTHONPATH celery -A shop worker', undefined],
  ['sudo -E -u app celery -A shop worker', 'sudo clears the environment'],
  ['sudo --preserve-env celery -A shop worker', 'sudo clears the environment'],
  ['sudo --preserve-env=PYTHONPATH -u app celery -A shop worker -E', 'sudo clears the environment'],
  ['sudo chown app /data; celery -A shop worker', undefined],
  ['export PYTHONPATH=/src; celery -A shop worker', 'overwrites PYTHONPATH'],
  ['python -I -m celery -A shop worker', 'ignores PYTHONPATH'],
  ['env -i celery -A shop worker', 'clears the environment'],
  ['sudo -u app celery -A shop worker', 'clears the environment'],
  ['celery -A shop worker --detach; sleep infinity', '--detach'],
  ['celery -A shop multi start 2; sleep infinity', 'celery multi'],
  ['celery -A shop beat & celery -A shop worker', undefined],
])(
  '`kubectl arpeggio init --follow` writes celery.app only for a command that rules out attaching: %s',
  async (script, why) => {
    const { pool, instructions } = await convertedWith({ follow: true, worker: ['worker'] }, deployment(sh(script)));
    expect(Object.hasOwn(pool['celery'] as object, 'app')).toBe(why !== undefined);
    expect(/celery.app replaces the container's command, because (.*)/.exec(instructions)?.[1]).toEqual(
      why && expect.stringContaining(why),
    );
  },
);

test('`kubectl arpeggio init --follow` writes a pool with celery.app for each worker of a container with several', async () => {
  const script = 'celery -A shop worker -Q mail & celery -A shop worker -Q video';
  const { specs } = await convertedWith({ follow: true }, deployment(sh(script)));
  expect(specs.slice(2)).toMatchObject(
    ['mail', 'video'].map((queue) => ({ queues: [queue], celery: { app: 'shop' }, workloadRef: { name: 'worker' } })),
  );
});

test.each([
  ['', '', undefined],
  ['', 'PYTHONPATH=/src:', undefined],
  ['', 'PYTHONPATH=/v/ddtrace/bootstrap', undefined],
  ['PYTHONPATH=/lib', 'PYTHONPATH=/src:/lib', undefined],
  ['', 'PYTHONPATH=/src', 'overwrites'],
  ['PYTHONPATH=/lib', 'PYTHONPATH=/src', 'overwrites'],
])(
  "a running worker shows whether its start script overwrites PYTHONPATH: the container has '%s', the worker '%s'",
  (ofContainer, ofWorker, why) => {
    const worker = ['python -m celery -A shop worker', `${podVariables} ${ofWorker}`] as const;
    const processes = foundIn(['/start'], containerWith([worker], `${podVariables} ${ofContainer}`));
    expect(whyNotAttachable(processes.workers[0]!, processes)).toEqual(why && expect.stringContaining(why));
  },
);

test('a running worker shows that its start script uses sudo', () => {
  const worker = 'python -m celery -A shop worker';
  const processes = foundIn(['/start'], containerWith([[`sudo -E -u app ${worker}`], [worker, podVariables]]));
  expect(whyNotAttachable(processes.workers[0]!, processes)).toContain('--preserve-env=PYTHONPATH');
});

test("a running worker without the container's variables shows that its start script clears the environment", () => {
  const processes = foundIn(['/start'], containerWith([['python -m celery -A shop worker', 'PATH=/bin']]));
  expect(whyNotAttachable(processes.workers[0]!, processes)).toBe('it clears the environment');
});
