import { describe, expect, test } from 'vitest';
import { checkManifests } from '#cli/check/check-manifests.ts';
import type { AppDescription } from '#cli/kubectl/init/app-description.ts';
import { appManifests } from '#cli/kubectl/init/app-manifests.ts';
import { applyApp, assertCanApply } from '#cli/kubectl/init/apply-app.ts';
import type { FilesPlan } from '#cli/kubectl/init/image-files.ts';
import { buildInspectionPod } from '#cli/kubectl/init/inspection-pod.ts';
import { readInitOptions } from '#cli/kubectl/init/init-options.ts';
import { inspectionResultOf } from '#cli/kubectl/init/inspection-result.ts';
import { fieldsOf } from '#cli/manifest/manifest.ts';
import { parseManifests } from '#cli/manifest/parse-manifests.ts';
import type { KubeRequest } from '#io/kube/client.ts';
import { KubeError } from '#io/kube/kube-error.ts';
import { performed } from './kubectl/fake-call.ts';

const queue = (name: string, more: object = {}) => ({
  name,
  arguments: {},
  exchanges: [],
  isTransient: false,
  ...more,
});
const shop: AppDescription = {
  defaultQueue: 'site',
  queues: [queue('mail'), queue('site')],
  tasks: { receipt: { queue: 'mail' }, render: { queue: 'site' } },
  locks: {},
  broker: 'redis',
  resultStore: 'redis',
  keyPrefix: null,
  resultKeyPrefix: null,
  pool: 'prefork',
  concurrency: null,
  hasSchedule: false,
  beatScheduler: null,
  hasDjangoBeat: false,
  settings: {},
  coroutineTasks: [],
  wrappedCoroutineTasks: [],
  hasGreenlet: false,
  gpuModules: [],
  batchSizes: {},
  rateLimits: {},
  needsHome: false,
  virtualenvPython: null,
};

const optionsOf = (options: object) => readInitOptions({ words: ['shop:1'], options: { app: 'shop', ...options } });

/** The text, which `arpeggio check` finds sound, and the spec of each object by its name. */
function printed(app: Partial<AppDescription>, options: object = {}, files: FilesPlan = { comments: [] }) {
  const found = { app: { ...shop, ...app }, python: ['python'], usesEntrypoint: true, files };
  const text = appManifests(found, { ...optionsOf(options), namespace: 'shop' });
  const { manifests, findings } = parseManifests({ name: 'shop.yaml', text });
  expect([...findings, ...checkManifests(manifests).findings]).toEqual([]);
  const specs = manifests.map(({ value }) => [fieldsOf(fieldsOf(value)['metadata'])['name'], fieldsOf(value)['spec']]);
  return { text, specs: Object.fromEntries(specs) as Record<string, unknown> };
}

describe('the YAML that `kubectl arpeggio init` generates for a Celery app', () => {
  test("keeps the app's queues in priority order, and mentions the `prioritySeparator` and `prioritySteps` that the app needs", () => {
    const wireFormat = { separator: ':', steps: [0, 1, 9, 10], queueOrder: 'priority' };
    const { text, specs } = printed({
      wireFormat,
      queues: ['mail', 'site', 'apply'].map((name) => queue(name)),
      gpuModules: ['torch'],
    });
    expect(Object.values(specs).at(-1)).toMatchObject({ queues: ['mail', 'default', 'apply'], verifyTemplate: true });
    expect(text.replaceAll('\n# ', ' ')).toMatch(
      /prioritySeparator: ":".*prioritySteps: "0,1,9".*CHOOSE: the app's queue_order_strategy/,
    );
    expect(printed({}).text).not.toContain('priorit');
  });

  test('makes a WorkerPool discard results only if the app does, and leaves broadcasts to the default', () => {
    expect(printed({ hasBroadcasts: true, resultStore: '' }).specs['shop']).toMatchObject({
      celery: { resultsWithoutBackend: 'Discard' },
    });
    for (const app of [{ hasBroadcasts: true }, { broker: '', resultStore: '' }])
      expect(JSON.stringify(printed(app).specs)).not.toMatch(/consumeBroadcasts|resultsWithoutBackend/);
  });

  test("sizes a WorkerPool's prefetch and autoscaling for the celery-batches tasks that it serves", () => {
    const app = { batchSizes: { receipt: 32 }, settings: { OwnStrategy: ['receipt'] } };
    const { specs, text } = printed(app, { poolPerQueue: true });
    expect(specs['shop-mail']).toMatchObject({ prefetch: 64, autoscaling: { tasksPerSlot: 32 } });
    expect(text.match(/prefetch:/g)).toHaveLength(1);
    expect(text).not.toContain('Strategy');
    expect(printed(app).specs['shop']).toMatchObject({ prefetch: 64 });
    expect(printed(app).text).not.toContain('tasksPerSlot');
  });

  test('suggests `unique` (deduplication), as a comment that can be enabled, for a task that uses a lock such as celery-once', () => {
    const lock = { keys: null, hasOwnKey: false, endsBeforeRun: false, isReadable: true, parameters: [] };
    const once = { ...lock, library: 'celery-once' as const };
    const { text, specs } = printed({
      defaultQueue: 'default',
      queues: [queue('mail'), queue('default')],
      tasks: { receipt: { queue: 'mail' }, render: { queue: 'default' }, own: { queue: 'mail' }, lost: {} },
      locks: {
        receipt: once,
        render: { ...once, parameters: [{ name: 'id', kind: 'POSITIONAL_OR_KEYWORD', hasDefault: false }] },
        own: { ...once, hasOwnKey: true },
        lost: once,
      },
    });
    expect(JSON.stringify(specs)).not.toContain('unique');
    expect(text).toMatch(/AlreadyQueued.*No unique entry is suggested for lost.*NOTE: own still needs its lock/s);
    const turnedOn = parseManifests({ name: 'f', text: text.replaceAll(/# (?=unique:| {2}- )/g, '') });
    expect([...turnedOn.findings, ...checkManifests(turnedOn.manifests).findings]).toEqual([]);
    expect(turnedOn.manifests.slice(0, 2).map(({ value }) => value)).toMatchObject([
      { metadata: { name: 'mail' }, spec: { unique: [{ task: 'receipt' }] } },
      {
        metadata: { name: 'default' },
        spec: { unique: [{ task: 'render', key: 'kwargs.id | args[0]', includeScheduled: true }] },
      },
    ]);
  });

  test('has a TaskQueue for each queue, and a WorkerPool with the options given on the command line', () => {
    const options = {
      connection: 'own',
      env: ['A=1', 'CELERY_BROKER_URL=x', 'A=b=c'],
      envFrom: ['secret/shop'],
      mount: ['configmap/files:/etc/shop', 'emptydir:/var/log'],
    };
    expect(printed({ resultStore: 'django-db', needsHome: true, pool: 'gevent' }, options).specs).toEqual({
      mail: { connection: 'own', routes: ['receipt'] },
      default: { connection: 'own', queueName: 'site' },
      workflows: { connection: 'own', canvases: { workflowAfter: '10s' } },
      shop: {
        queues: ['mail', 'default'],
        runtime: 'Celery',
        image: 'shop:1',
        celery: {
          app: 'shop',
          pool: 'gevent',
          keep: ['ResultBackend', 'Entrypoint', 'Home'],
          remoteControl: 'Pool',
          failOnStartupError: true,
        },
        env: [{ name: 'A', value: 'b=c' }],
        envFrom: [{ secretRef: { name: 'shop' } }],
        volumes: [
          { name: 'configmap-1', mountPath: '/etc/shop', configMap: { name: 'files' } },
          { name: 'emptydir-2', mountPath: '/var/log', emptyDir: {} },
        ],
        concurrency: 2,
        autoscaling: { maxReplicas: 4, policy: 'Adaptive' },
        verifyTemplate: true,
      },
    });
  });

  test.each<[string, Partial<AppDescription>, number, number | undefined]>([
    ['1', {}, 1, undefined],
    ['4', {}, 4, 1],
    ['4', { concurrency: 4 }, 4, 1],
    ['1', { concurrency: 3 }, 3, undefined],
    ['4', { concurrency: 1 }, 1, undefined],
    ['2', { pool: 'threads' }, 2, undefined],
    ['2', { pool: 'solo' }, 1, undefined],
    ['intel.com/gpu=2', {}, 2, undefined],
  ])(
    'gives each GPU one process unless the app has its own concurrency: --gpus %s, app %j',
    (gpus, app, concurrency, perTask) => {
      const pool = fieldsOf(printed(app, { gpus }).specs['shop']);
      expect([pool['concurrency'], fieldsOf(pool['accelerator'])['perTask']]).toEqual([concurrency, perTask]);
    },
  );

  test("gives one pod at most to the pool of a task with a `rate_limit`, and offers a TaskQueue's `rateLimit` instead", () => {
    const { specs, text } = printed({ rateLimits: { receipt: '12/m' } }, { poolPerQueue: true });
    expect(specs).toMatchObject({
      'shop-mail': { autoscaling: { maxReplicas: 1 } },
      'shop-default': { autoscaling: { maxReplicas: 4 } },
    });
    expect(text.replaceAll(/\n *# /g, ' ').match(/CHOOSE: [^:]*receipt \(12\/m\).*set rateLimit/g)).toHaveLength(1);
  });

  test('sets the HOME in which the image has its files, and names those that pods cannot read before the first object', () => {
    const { specs, text } = printed(
      {},
      { env: ['A=$(HOME)'] },
      { home: '/home/app', comments: ['CHOOSE: /tmp/model'] },
    );
    expect(specs['shop']).toMatchObject({ env: [{ name: 'HOME', value: '/home/app' }, { name: 'A' }] });
    expect(text.split('apiVersion')[0]).toContain('# CHOOSE: /tmp/model');
  });

  test('omits `verifyTemplate`, which starts a trial pod, if the app may need a GPU', () => {
    expect(printed({ gpuModules: ['torch'] }).specs['shop']).not.toHaveProperty('verifyTemplate');
  });

  test('sets `allowChildProcesses`, and has a comment about CUDA after a fork, only if the app uses PyTorch with the prefork pool', () => {
    const { text, specs } = printed({ hasTorch: true });
    expect(specs['shop']).toMatchObject({ celery: { allowChildProcesses: true } });
    expect(text).toMatch(/re-initialize.*worker_pool_start_method/s);
    for (const app of [{ hasTorch: false }, { hasTorch: true, pool: 'solo' }])
      expect(printed(app).text).not.toContain('allowChildProcesses');
  });

  test("uses the Python of the app's virtualenv, and keeps CELERY_RESULT_BACKEND if the app has its own result backend", () => {
    const app = { virtualenvPython: '/venv/bin/python', resultStore: 'rpc' };
    expect(printed(app, { env: ['CELERY_RESULT_BACKEND=rpc://'] }).specs['shop']).toMatchObject({
      celery: { command: ['/venv/bin/python'] },
      env: [{ name: 'CELERY_RESULT_BACKEND', value: 'rpc://' }],
    });
  });

  test("has comments that ask for settings that the app does not reveal, such as a `-P gevent` in the worker's command", () => {
    const comments = (app: Partial<AppDescription>) => printed(app).text.replaceAll(/\n *# /g, ' ');
    expect(comments({})).toMatch(/-P gevent.* set celery\.pool to that value/);
    expect(comments({ pool: 'gevent' })).not.toContain('-P gevent');
    expect(comments({})).toMatch(/If you start your worker with another command.* remoteControl: commands/s);
  });

  test.each([
    { app: { coroutineTasks: ['a', 'b', 'c', 'd'] }, says: 'async def tasks (a, b, c and 1 more). To run many' },
    { app: { coroutineTasks: ['a'] }, says: 'set celery.pool to asyncio, add greenlet to the image, and raise' },
    {
      app: { coroutineTasks: ['a'], pool: 'gevent', hasGreenlet: true },
      says: 'The pool gevent cannot run them, so set celery.pool to asyncio, and raise',
    },
    { app: { wrappedCoroutineTasks: ['a'] }, says: 'in its own decorator or task class (a)' },
  ])('suggests `celery.pool: asyncio` if the app has async tasks: $says', ({ app, says }) => {
    expect(printed(app).text.replaceAll(/\n *# /g, ' ')).toContain(says);
    expect(printed({}).text).not.toContain('asyncio');
  });

  test('picks another queue name for receiving canvases if the app already has a queue called `workflows`', () => {
    const { text, specs } = printed({ queues: [queue('site'), queue('workflows')] });
    expect([specs['workflows'], specs['arpeggio-workflows']]).toEqual([{}, { canvases: { workflowAfter: '10s' } }]);
    expect(text).toContain("install(app, queue='arpeggio-workflows')");
  });

  test.each<{ app: Partial<AppDescription>; beat: object | undefined }>([
    { app: {}, beat: {} },
    { app: { hasDjangoBeat: true }, beat: { scheduler: 'django' } },
    { app: { hasDjangoBeat: true, beatScheduler: 'shop.beat:Scheduler' }, beat: {} },
    { app: { beatScheduler: 'redbeat.RedBeatScheduler' }, beat: undefined },
  ])('never enables Celery beat in more than one WorkerPool (app settings: $app)', ({ app, beat }) => {
    const { specs } = printed({ hasSchedule: true, ...app }, { poolPerQueue: true });
    const beats = ['shop-mail', 'shop-default'].map((name) => fieldsOf(fieldsOf(specs[name])['celery'])['beat']);
    expect(beats).toEqual([beat, undefined]);
  });

  test('splits the queues over several WorkerPools if there are too many for one', () => {
    const queues = [queue('site'), ...Array.from({ length: 64 }, (_, at) => queue(`q_${at}`))];
    expect(printed({ queues }).specs['shop-2']).toMatchObject({ queues: ['q-63'] });
    expect(printed({}, { poolPerQueue: true }).specs['shop-mail']).toMatchObject({ queues: ['mail'] });
  });

  test("keeps a queue's RabbitMQ arguments, and assigns no worker to its dead-letter queue", () => {
    const mail = queue('mail', { arguments: { 'x-max-priority': 5, 'x-dead-letter-exchange': 'failed' } });
    const { specs } = printed({ queues: [mail, queue('morgue', { exchanges: ['failed'] }), queue('site')] });
    expect(specs).toMatchObject({
      mail: { maxPriority: 5, queueArguments: { 'x-dead-letter-exchange': 'failed' } },
      morgue: {},
      shop: { queues: ['mail', 'default'] },
    });
  });

  test.each<{ app: Partial<AppDescription>; says: string }>([
    {
      app: { tasks: { a: { doubt: 'it raises\nkind: Pod' } } },
      says: 'a may also be routed to other queues, because it raises kind',
    },
    {
      app: { queues: [queue('site'), queue('a,b')] },
      says: 'the queue a,b has a name that is not valid for a TaskQueue',
    },
    {
      app: { queues: [queue('site', { isTransient: true, transientOptions: ['auto_delete=True'] })] },
      says: 'the app declares this queue with auto_delete=True',
    },
    {
      app: { queues: [queue('site', { arguments: { 'x-message-ttl': 2_000 } })] },
      says: 'RabbitMQ drops a task that waits here for 2s (x-message-ttl)',
    },
    {
      app: { queues: [queue('site', { arguments: { 'x-message-ttl': 2_000, 'x-dead-letter-exchange': 'due' } })] },
      says: 'RabbitMQ dead-letters a task that waits here for 2s (x-message-ttl)',
    },
    { app: { hasSchedule: true }, says: 'the app has a beat schedule' },
    { app: { gpuModules: ['torch'] }, says: 'the app imports torch' },
    { app: { broker: 'sqs' }, says: "the app's broker is sqs" },
    {
      app: { keyPrefix: 'shop:' },
      says: 'the app has a global_keyprefix, so that Secret needs the key keyPrefix: shop:',
    },
  ])('marks a decision for the user with a CHOOSE comment: $says', ({ app, says }) => {
    expect(printed(app).text).toContain(`# CHOOSE: ${says}`);
  });
});

test.each([
  { options: { app: undefined }, says: 'specify one image, and its Celery app' },
  { options: { app: 'shop/celery.py' }, says: '--app shop/celery.py is not a valid Celery app' },
  { options: { env: ['DEBUG'] }, says: '--env DEBUG has no value' },
  { options: { envFrom: ['.env'] }, says: '--env-from .env is neither secret/NAME nor configmap/NAME' },
  { options: { mount: ['secret/keys'] }, says: '--mount secret/keys is not KIND/NAME:/FOLDER' },
  {
    options: { runAsUser: '0' },
    says: 'an invalid spec.runAsUser: a pool cannot ask for root (0); only a pool with workloadRef',
  },
  { options: { timeout: 'soon' }, says: '--timeout soon is not a valid duration' },
])('`kubectl arpeggio init` rejects invalid options before it starts a pod: $says', ({ options, says }) => {
  expect(() => optionsOf(options)).toThrow(says);
});

test('when an image cannot be pulled, `kubectl arpeggio init` gives advice for both a local cluster and a private registry', () => {
  const says: unknown = expect.stringMatching(/local cluster.*--load-image.*private registry.*--image-pull-secret/);
  expect(inspectionResultOf({ waiting: { reason: 'ErrImagePull' } }, [])).toEqual({ is: 'Failed', says });
});

test('when the app fails with a PermissionError, `kubectl arpeggio init` suggests `--run-as-user` and `--mount` instead of WorkerPool fields', () => {
  const ways = (user: string, volume: string) =>
    `PermissionError; pools never run as root: ${user} 7, or ${volume}/logs`;
  const message = `AppNotImportable: ${ways('set spec.runAsUser to', 'add an emptyDir to spec.volumes at ')}`;
  expect(inspectionResultOf({ terminated: { exitCode: 78, message } }, [])).toEqual({
    is: 'Failed',
    says: ways('give --run-as-user', 'give --mount emptydir:'),
  });
});

test.each([true, false])(
  "`kubectl arpeggio init` withholds the broker's address from its app inspection pod if that pod runs the image's ENTRYPOINT (ENTRYPOINT used: %s)",
  (usesEntrypoint) => {
    const start = { python: ['python'], usesEntrypoint, namespaceChoosesUser: false };
    const pod = buildInspectionPod(optionsOf({}), start, { name: 'ask' });
    expect(JSON.stringify(pod).includes('secretKeyRef')).toBe(!usesEntrypoint);
  },
);

test("the pod in which `kubectl arpeggio init` lists an image's files has no volume at /tmp, and the image's HOME", () => {
  const start = { python: ['python'], usesEntrypoint: false, namespaceChoosesUser: false };
  const podOf = (more: object) =>
    JSON.stringify(buildInspectionPod(optionsOf({}), { ...start, ...more }, { name: 'ask' }));
  expect(podOf({})).toMatch(/"HOME".*"mountPath":"\/tmp"|"mountPath":"\/tmp".*"HOME"/);
  expect(podOf({ showsTmp: true, keepsHome: true })).not.toMatch(/"name":"(HOME|tmp)"/);
});

test('`kubectl arpeggio init` points out app settings that a WorkerPool replaces or does not know, and a Celery version that is too new', () => {
  expect(printed({}).text).not.toContain('NOTE');
  const settings = { SettingsReplaced: ['worker_pool'], SettingsUnknown: ['task_ack'], CeleryUntested: ['6.0.1'] };
  expect(printed({ settings }).text.match(/^# NOTE: .*/gm)).toEqual([
    expect.stringContaining('Celery 6.0.1 is newer'),
    expect.stringContaining('task_ack, which Arpeggio does not recognize'),
    '# NOTE: the pool replaces settings of the app: worker_pool with celery.pool.',
  ]);
});

test('`kubectl arpeggio init` lists an unsafe app setting before its other notes, with a remedy', () => {
  const { text } = printed({ settings: { SettingsUnknown: ['task_ack'], JsonRefused: ['pickle'] } });
  expect(text.match(/^# NOTE: .*/gm)).toEqual([
    expect.stringMatching(/accept only pickle.* add 'json' to accept_content/),
    expect.stringContaining('task_ack, which Arpeggio does not recognize'),
  ]);
});

describe('`kubectl arpeggio init --apply`', () => {
  /** The cluster has a TaskQueue `mail` with these labels. */
  async function applied(app: Partial<AppDescription>, labels: object) {
    const written: object[] = [];
    const url = btoa('redis://redis.data.svc:6379/0');
    const answer = ({ method, path, body = '' }: KubeRequest): object | undefined => {
      if (path.endsWith('/secrets/arpeggio'))
        return { metadata: {}, data: { broker: url, results: url, resultKeyPrefix: btoa('b:') } };
      if (method === 'GET') return path.endsWith('/mail') ? { metadata: { labels } } : undefined;
      written.push(JSON.parse(body) as object);
      return { metadata: {} };
    };
    const found = { app: { ...shop, ...app }, python: ['python'], usesEntrypoint: true };
    return { written, ...(await performed((call) => applyApp(call, found, optionsOf({})), { answer })) };
  }

  test('does not start a second Celery beat for an app with a schedule, and says so', async () => {
    const { code, err, written } = await applied({ hasSchedule: true }, { 'arpeggio.dev/init': 'shop' });
    expect(code).toBe(0);
    expect(written.at(-1)).toMatchObject({ kind: 'WorkerPool', metadata: { namespace: 'ml' } });
    expect(written.at(-1)).toHaveProperty('spec.celery', {
      app: 'shop',
      keep: ['Entrypoint'],
      remoteControl: 'Pool',
      failOnStartupError: true,
    });
    expect(err).not.toContain('need the Secret');
    expect(err).toContain('a Celery beat schedule, but this pool does not run beat');
    expect(err).toContain("Try: kubectl arpeggio call receipt --args '[]' -n ml");
  });

  test.each([
    ['redis', true],
    ['django-db', false],
  ])(
    'prints result backend settings for clients only if results are in Redis: backend %s, printed: %s',
    async (resultStore, isPrinted) => {
      const { err } = await applied({ resultStore }, { 'arpeggio.dev/init': 'shop' });
      expect(err).toContain('export CELERY_BROKER_URL');
      for (const text of ['CELERY_RESULT_BACKEND', 'result_backend_transport_options', 'Celery 5.3'])
        expect(err.includes(text), text).toBe(isPrinted);
    },
  );

  test("suggests a sample call that fits the task's signature", async () => {
    const sampleCall = { task: 'render', parameters: ['page', 'to'], args: [1], kwargs: { to: 'text' } };
    const { err } = await applied({ sampleCall }, { 'arpeggio.dev/init': 'shop' });
    expect(err).toContain('render requires page, to: replace the sample values with your own');
    expect(err).toContain(`Try: kubectl arpeggio call render --args '[1]' --kwargs '{"to":"text"}' -n ml`);
  });

  test.each([
    ['NotFound', 2, /^nothing was applied: namespace ml has no connection .* with -n/],
    ['Forbidden', 0, /^$/],
  ] as const)(
    'stops if the connection Secret is missing, but proceeds if the user is not allowed to read it: %s',
    async (failure, wanted, says) => {
      const answer = ({ path }: KubeRequest): object => {
        if (path.endsWith('/ml/secrets/arpeggio')) throw new KubeError(failure, path);
        return {};
      };
      const { code, err } = await performed((call) => assertCanApply(call, optionsOf({})).then(() => 0), { answer });
      expect([code, err]).toEqual([wanted, expect.stringMatching(says)]);
    },
  );

  test.each([{}, { 'arpeggio.dev/init': 'other-app' }])(
    'writes nothing if one of its TaskQueues exists and was not created by `init` for this app (labels: %j)',
    async (labels) => {
      const { code, err, written } = await applied({}, labels);
      expect([code, written]).toEqual([2, []]);
      expect(err).toContain('already has TaskQueue mail');
    },
  );
});
