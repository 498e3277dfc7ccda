import { expect, test } from 'vitest';
import { converted, convertedWith, deployment, envOf, sh } from './convert-workloads.ts';

const env = envOf({ CELERY_APP: 'shop' });
const followed = (yaml: string) => yaml.match(/(?<=workloadRef: \{ name: )[\w-]+/g);

test.each([
  ['/bin/worker-with-exporter', ['main', 'jobs']],
  ['/bin/celery_and_flower.sh', ['main', 'jobs']],
  ['/bin/celery-exporter', ['main']],
  ['/bin/worker-exporter', ['main']],
])(
  "`kubectl arpeggio init --from` tells a worker from a metrics exporter by the name of the Deployment's start script: %s",
  async (script, names) => {
    const other = deployment({ command: [script], args: [], image: 'shop:2', env }, {}, 'jobs');
    const { yaml } = await convertedWith({ follow: true }, deployment({}, {}, 'main'), other);
    expect(followed(yaml)).toEqual(names);
  },
);

test.each([
  ['python manage.py listen', [], false],
  ['/start-worker', [], true],
  ['/start', envOf({ ROLE: 'worker' }), true],
])(
  '`kubectl arpeggio init --from` decides whether a Deployment is a worker by its command or ROLE variable, not by its name: %s',
  async (script, own, isWorker) => {
    const other = deployment({ ...sh(script), env: own }, {}, 'worker-events');
    const { yaml, instructions } = await convertedWith({ follow: true }, deployment(), other);
    expect(followed(yaml)?.includes('worker-events')).toBe(isWorker);
    expect(instructions.includes('scale deployment/worker-events')).toBe(isWorker);
  },
);

test.each([
  ['True', true],
  ['False', false],
])(
  'if a script starts the worker, `kubectl arpeggio init --from` reads its queues and beat setting from environment variables (beat enabled: %s)',
  async (value, hasBeat) => {
    const own = envOf({ CELERY_APP: 'shop', CELERY_WORKER_QUEUE: 'mail,video', CELERY_WORKER_BEAT_ENABLED: value });
    const { pool, text } = await convertedWith({ follow: true }, deployment({ ...sh('/start-worker'), env: own }));
    expect(pool['queues']).toEqual(['mail', 'video']);
    expect(text.includes('Uncomment beat')).toBe(hasBeat);
  },
);

test("when a manifest does not show a worker's setting, `kubectl arpeggio init --from` names the command that asks the running worker instead", async () => {
  const { text } = await converted(deployment(sh('/start-celery')));
  expect(text).toContain('With a running worker, --from deployment/worker asks it instead.');
});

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
