import { expect, test } from 'vitest';
import { objectName } from '#core/resources/scalar-schemas.ts';
import { converted, convertedWith, deployment, envOf, sh } from './convert-workloads.ts';

test('`kubectl arpeggio init --from` converts a workload whose script hides Celery only if the user names it', async () => {
  const workloads = [deployment(), deployment(sh('/start-celery-worker'), {}, 'jobs')];
  const { yaml, instructions } = await convertedWith({ follow: true }, ...workloads);
  expect(yaml).not.toContain('jobs');
  expect(instructions).toMatch(/No Celery worker shows in deployment\/jobs.*--worker/);
  const named = await convertedWith({ follow: true, worker: ['jobs'] }, ...workloads);
  expect(named.pool['workloadRef']).toEqual({ name: 'jobs' });
});

test.each([
  'celery -A shop worker',
  'celery -A shop worker -Q mail,$MORE',
  'airflow celery worker',
  '/start-celery-worker',
])(
  '`kubectl arpeggio init --from` writes a pool that cannot be applied if it does not know the queues of: %s',
  async (script) => {
    const worker = deployment({ ...sh(script), env: envOf({ SHOP_CELERY_QUEUES: 'mail' }) });
    const { text, specs } = await convertedWith({ follow: true, worker: ['worker'] }, worker);
    expect(specs).toHaveLength(1);
    expect(text).toMatch(
      /CHOOSE: the worker's queues are not known.*--from deployment\/worker.*\n *queues: \[CHOOSE\]/,
    );
    expect(objectName().safeParse('CHOOSE').success).toBe(false);
    const given = await convertedWith({ follow: true, worker: ['worker'], queue: ['video'] }, worker);
    expect(given.pool['queues']).toEqual(['video']);
  },
);

test.each([
  ['True', true],
  ['False', false],
])(
  'if a script starts the worker, `kubectl arpeggio init --from` reads its beat setting from a variable (beat enabled: %s)',
  async (value, hasBeat) => {
    const worker = deployment({ ...sh('/start-worker'), env: envOf({ CELERY_WORKER_BEAT_ENABLED: value }) });
    const { pool } = await convertedWith({ follow: true, worker: ['worker'] }, worker);
    expect(Object.hasOwn(pool['celery'] as object, 'beat')).toBe(hasBeat);
  },
);

test.each([
  ['mail@%h', '/tmp/shop_mail_alive', false],
  ['bulk-mail@%n', '/tmp/bulkmail.alive', false],
  ['mail@%h', '/tmp/email.alive', true],
  ['worker@%h', '/tmp/worker_heartbeat', true],
])(
  "`kubectl arpeggio init --from` drops a readiness probe only if it depends on the worker's name: name %s, probed file %s",
  async (name, file, isKept) => {
    const readinessProbe = { exec: { command: ['test', '-f', file] } };
    const { pool, text } = await converted(deployment({ ...sh(`celery -A shop worker -n ${name}`), readinessProbe }));
    expect('readinessProbe' in pool).toBe(isKept);
    expect(text.includes('it has the name that --hostname gives')).toBe(!isKept);
  },
);
