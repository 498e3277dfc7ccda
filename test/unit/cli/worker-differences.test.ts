import { expect, test } from 'vitest';
import { differencesOf } from '#cli/kubectl/init/from/worker-differences.ts';
import { fail, ok } from '#core/base/result.ts';
import type { WorkerPool } from '#core/resources/worker-pool/worker-pool.ts';
import { containerWith, found, podVariables, type ListedProcess } from './running-pod.ts';

interface Sides {
  readonly command?: readonly string[];
  readonly old?: ListedProcess;
  readonly own?: ListedProcess;
  /** The variables with which the pool's container starts, besides those of every pod. */
  readonly ofPool?: string;
  readonly spec?: object;
  readonly accepted?: readonly string[];
}

const celery = 'python -m celery -A shop worker';
const titled = '[celeryd: celery@pod-1:MainProcess] -active- (-A shop worker)';
const attached = { celery: undefined, workloadRef: { name: 'jobs' } };
const worker = (variables = '', user = 7, words = celery): ListedProcess => [
  words,
  `${podVariables} ${variables}`,
  { user },
];
const named = worker('', 7, `${celery} -n export@%h`);
const program = worker('', 7, 'python manage.py runworker');

function compare({ command = ['/start'], old = worker(), own = worker(), ofPool = '', spec, accepted = [] }: Sides) {
  const [before] = found(command, old).workers;
  const pool = { spec: { celery: { app: 'shop.celery' }, ...spec } } as WorkerPool;
  const container = containerWith([own], `${podVariables} ${ofPool}`);
  return differencesOf({ worker: before!, app: before!.command.options.get('--app') }, pool, ok(container), accepted);
}

test.each<[string, Sides]>([
  ['they spell the app differently', { own: worker('', 7, celery.replace('shop', 'shop.celery:app')) }],
  ['both have the same name', { old: named, own: named }],
  ['the same command chooses a random name', { old: named, own: worker('', 7, `${celery} -n a1@%h`), spec: attached }],
  ['the user accepts another name', { old: named, accepted: ['hostname'] }],
  ['only values differ', { old: worker('TOKEN=a'), own: worker('TOKEN=b') }],
  ['the pool asks for another user', { own: worker('', 8), spec: { runAsUser: 8 } }],
  ['the pool asks for another HOME', { own: worker('HOME=/tmp'), spec: { env: [{ name: 'HOME' }] } }],
  ["the pool's container has more variables", { own: worker('ARPEGGIO_POOL=a'), ofPool: 'ARPEGGIO_POOL=a' }],
  [
    'only variables of Services and shells differ',
    { old: worker('MY_DB_SERVICE_HOST=a MY_DB_SERVICE_PORT_SQL=1 MY_DB_PORT=a MY_DB_PORT_5432_TCP_ADDR=a SHLVL=1') },
  ],
  ['both run the same program of the app', { old: program, own: program, spec: attached }],
  ['both run the same script, and hide their variables', { old: [titled], own: [titled], spec: attached }],
  ['the old worker hides its variables, and has no script', { command: celery.split(' '), old: [titled] }],
])('`kubectl arpeggio can-stop` finds no difference between two workers if %s', (_when, sides) => {
  expect(compare(sides)).toEqual([]);
});

test.each<[RegExp, Sides]>([
  [/lacks the variables DB_PASSWORD, DB_PORT:/, { old: worker('DB_PASSWORD=hunter2 DB_PORT=1') }],
  [/alone has the variables DEBUG:/, { own: worker('DEBUG=hunter2'), spec: attached }],
  [/runs as user 1000, and the old worker as 0/, { old: worker('', 0), own: worker('', 1_000) }],
  [/has another HOME/, { own: worker('HOME=/hunter2') }],
  [/runs the app blog, and the old worker shop/, { own: worker('', 7, celery.replace('shop', 'blog')) }],
  [/the name celery@POD, and the old worker export@POD/, { old: named }],
  [/may run another app/, { old: program }],
  [/may lack variables of the start script/, { old: [titled, 'DB=hunter2'] }],
  [/no process like the old worker's/, { own: ['sh /start'], spec: attached }],
  [/no process of the old worker/, { old: ['sh /start'] }],
])("`kubectl arpeggio can-stop` names a difference between two workers, and no variable's value: %s", (says, sides) => {
  const differences = compare(sides);
  expect(differences).toEqual([expect.stringMatching(says)]);
  expect(differences.join()).not.toContain('hunter2');
});

test('`kubectl arpeggio can-stop` does not approve a pool whose pod cannot be read', () => {
  const [old] = found(['/start'], worker()).workers;
  expect(differencesOf({ worker: old!, app: 'shop' }, { spec: {} } as WorkerPool, fail('no pod'), [])).toEqual([
    'was not compared: no pod',
  ]);
});
