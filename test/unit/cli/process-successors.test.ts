import { expect, test } from 'vitest';
import { lossesOf } from '#cli/kubectl/init/from/process-successors.ts';
import { sourceObjectsOf } from '#cli/kubectl/init/from/workload.ts';
import type { WorkerPool } from '#core/resources/worker-pool/worker-pool.ts';
import { containerWith, foundIn, type ListedProcess } from './running-pod.ts';

const celery = 'python -m celery -A shop';
const worker = (parent?: number, words = `${celery} worker`): ListedProcess => [
  words,
  '',
  { isWorker: true, ...(parent && { parent }) },
];
const child = (words: string, parent: number, variables = ''): ListedProcess => [words, variables, { parent }];
const web = 'python /v/bin/gunicorn shop --password hunter2';

interface Sides {
  /** The processes of the pool's pod. */
  readonly own?: readonly ListedProcess[];
  readonly pool?: object;
  /** The image of a container without a shell, in the old pod and in the pool's. */
  readonly images?: readonly [string, string];
  readonly labels?: object;
}

function lossesWith(processes: readonly ListedProcess[], { own = [worker()], pool, images, labels }: Sides = {}) {
  const podOf = (listed: readonly ListedProcess[], image?: string) => ({
    labels: { app: 'jobs' },
    containers: [containerWith(listed)],
    specs: new Map(image === undefined ? [] : [['proxy', image]]),
    unread: new Map(image === undefined ? [] : [['proxy', 'the image has no sh']]),
  });
  const old = podOf(processes, images?.[0]);
  const pools = [{ metadata: { name: 'new' }, spec: { workloadRef: { name: 'jobs' } }, ...pool } as WorkerPool];
  const pods = [{ ...podOf(own, images?.[1]), ...(labels && { labels: { ...labels } }) }];
  const service = { kind: 'Service', metadata: { name: 'site' }, spec: { selector: { app: 'jobs' } } };
  return lossesOf(old, foundIn(['/start'], old.containers[0]!).workers, { pools, pods }, sourceObjectsOf([service]));
}

test.each<[string, ListedProcess[]]>([
  ['init programs and shells', [['tini -- /start'], ['/bin/bash /start'], child('tail -f log', 2), worker(2)]],
  ['the shell of busybox', [['busybox sh /start'], worker()]],
  ['a script that sleeps for ever', [['sh /start'], worker(), child('sleep infinity', 1)]],
  ["a task's shell loop", [worker(), child('sh -c poll', 1, '_MP_FORK_LOGLEVEL_=30'), child('sleep 5', 2)]],
  ['supervisord', [['python3 /usr/bin/supervisord -n'], worker()]],
  ['a program that only starts Celery', [['uv run celery -A shop worker'], worker()]],
  ['a Python program that restarts Celery', [['python watchmedo -- celery -A shop worker'], worker()]],
  ["a task's child", [worker(), child(`${celery} worker`, 1), child('ffmpeg -i a', 2)]],
  ["a task's child below a title", [worker(), child('[celeryd: celery@pod-1:ForkPoolWorker-1]', 1), child('git', 2)]],
  ['the child of a task in a thread', [worker(), child('ffmpeg -i a', 1, '_MP_FORK_LOGLEVEL_=30')]],
  ['a probe', [worker(), child('sh -c check', 0), child(`${celery} inspect ping`, 2)]],
])('`kubectl arpeggio can-stop` needs no successor for %s', (_what, processes) => {
  expect(lossesWith(processes)).toEqual([]);
});

test.each<[string, ListedProcess[]]>([
  ['gunicorn', [worker(), [web], child(web, 2)]],
  ['nginx', [['sh /start'], worker(), ['nginx: master process'], child('nginx: worker process', 3)]],
  ['crond', [worker(), ['/bin/busybox crond -f']]],
  ['sh', [worker(), child('sh -c hunter2', 1), child('sleep 3600', 2)]],
  ['bash', [['/bin/bash /start'], worker(), child('sleep 1h', 1)]],
  ['ash', [worker(), ['busybox ash /clean'], child('busybox sleep 60', 2)]],
  ['gunicorn', [worker(), [web], child('sh -c poll', 2), child('sleep 5', 3)]],
  ['flower', [worker(), [`${celery} flower`]]],
  ['manage.py', [['python -u manage.py serve'], worker()]],
  ['python', [worker(), ['python -c hunter2']]],
  ['beat', [worker(), [`${celery} beat -S redbeat.RedBeatScheduler`]]],
  ['beat', [worker(), ['[celery beat] -A shop beat']]],
  ['beat', [worker(0, `${celery} worker -B`)]],
  ['beat', [worker(0, 'python shop.py'), worker(1, 'python shop.py')]],
])('`kubectl arpeggio can-stop` names the process %s, which no pool runs (case %#)', (name, processes) => {
  const losses = lossesWith(processes);
  expect(losses).toEqual([{ name, text: expect.stringContaining(name) as string }]);
  expect(JSON.stringify(losses)).not.toContain('hunter2');
});

const beatIs = (status: string, reason: string, spec: object = { celery: { beat: {} } }) => ({
  spec: { workloadRef: { name: 'jobs' }, ...spec },
  status: { conditions: [{ type: 'BeatSending', status, reason }] },
});

test.each([
  ['is on standby', beatIs('False', 'Standby'), []],
  ['sends, with the same app', beatIs('True', 'Sending', { celery: { app: 'shop', beat: {} } }), []],
  ['sends, with another app', beatIs('True', 'Sending', { celery: { app: 'blog', beat: {} } }), ['beat']],
  ['is still starting', beatIs('False', 'BeatStarting'), ['beat']],
  ['only idles in the worker pod', {}, ['beat']],
])("`kubectl arpeggio can-stop` judges the old pod's beat if the pool's %s", (_state, pool, names) => {
  const processes = [worker(), [`${celery} beat`] as const];
  expect(lossesWith(processes, { own: processes, pool }).map(({ name }) => name)).toEqual(names);
});

test.each<[string, ListedProcess[], Sides, string[]]>([
  ['the pool runs the server too', [[web]], { own: [worker(), [web]] }, []],
  [
    'the pool is within a run of the same loop',
    [['sh /loop'], child('sleep 9', 2)],
    { own: [worker(), ['sh /loop']] },
    [],
  ],
  ["the server's Service misses the pool", [[web]], { own: [worker(), [web]], labels: {} }, ['site']],
  ['the pool has the same container without a shell', [], { images: ['envoy', 'envoy'] }, []],
  ['the pool lacks a container without a shell', [], { images: ['envoy', 'other'] }, ['proxy']],
  ['only the pool knows of a beat', [], { pool: { status: { workload: { worker: { hasBeat: true } } } } }, ['beat']],
])('`kubectl arpeggio can-stop` lists what would end if %s', (_when, others, sides, names) => {
  expect(lossesWith([worker(), ...others], sides).map(({ name }) => name)).toEqual(names);
});

test('`kubectl arpeggio can-stop` finds a worker that a script started before it became another worker', () => {
  const container = containerWith([worker(0, `${celery} worker -Q a`), worker(1, `${celery} worker -Q b`)]);
  expect(foundIn(['/start'], container).workers).toHaveLength(2);
});
