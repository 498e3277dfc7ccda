import { existsSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import type { JsonText } from '#core/base/json-text.ts';
import { encodeTaskMessage } from '#core/celery/encode-task-message.ts';
import { notAttachedText } from '#core/celery/launcher-protocol.ts';
import { withGreenPools } from '../../support/celery/celery.ts';
import { launchCelery, type LaunchOptions } from '../../support/launched-celery.ts';
import { OLDEST_PYTHON } from '../../support/python/interpreters.ts';
import { redisFixture } from '../../support/redis/fixture.ts';
import { inFullRun, isFullRun } from '../../support/vitest/full-run.ts';

const app = new URL('shop.py', import.meta.url).pathname;
const server = redisFixture();
const celery = '"$0" -m celery -A shop';
const worker = '"$0" -m celery "$@"';
const poll = <T>(read: () => T | Promise<T>) => expect.poll(read, { timeout: 60_000 });
let count = 0;

/** Runs a start script in a pod whose queue already has these tasks. */
async function startPod(script: string, tasks: readonly string[], options: Partial<LaunchOptions> = {}) {
  const name = `pool-${(count += 1)}`;
  // The app knows no prefixes, so a purge of its own would reach the pool's queue.
  const connection = { ...server.connection(count), keyPrefix: '', resultKeyPrefix: '' };
  const broker = server.client({ db: Number(new URL(connection.broker).pathname.slice(1)) });
  const notes = server.client();
  const send = (task: string, suffix = '') => {
    const texts = { argsText: '[]' as JsonText, kwargsText: '{}' as JsonText };
    const id = `${name}-${task}${suffix}`;
    return broker.lpush('celery', encodeTaskMessage({ id, task, ...texts, queue: 'celery', deliveryTag: id }));
  };
  for (const task of tasks) await send(task);
  const env = { NOTES: server.url(), ARPEGGIO_POOL: name, PYTHONPATH: '', ...options.env };
  const pod = await launchCelery({ app, connection, podUid: name, script, ...options, env });
  onTestFinished(() => pod.stop(0));
  if (pod.attached === undefined) throw new Error('the pod is not attached');
  return {
    ...pod,
    ...pod.attached,
    send,
    waiting: () => broker.llen('celery'),
    read: (key: string) => notes.get(`${key}:${name}`),
    devices: () => notes.smembers(`devices:${name}`),
    pids: () => notes.smembers(`pids:${name}`),
    close: () => notes.del(`open:${name}`),
    open: () => notes.set(`open:${name}`, 1),
    lease: async () => JSON.parse((await broker.get(`arp:w:${name}.1`)) ?? '{}') as unknown,
    async note(): Promise<unknown> {
      await poll(async () => (await notes.get(`note:${name}`)) ?? pod.output()).toMatch(/^\{/);
      return JSON.parse((await notes.get(`note:${name}`)) ?? '');
    },
  };
}

function folderWith(files: Readonly<Record<string, string>>): string {
  const folder = mkdtempSync(join(tmpdir(), 'arpeggio-image-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
  return folder;
}

const customizing = 'import builtins; builtins.CUSTOMIZED = True';

test.each<Partial<LaunchOptions>>([{}, ...inFullRun({ release: '5.2.7', pythonVersion: OLDEST_PYTHON } as const)])(
  "tasks get the start script's variables and the image's PYTHONPATH and sitecustomize, and no purge deletes them (%o)",
  async (options) => {
    const image = folderWith({ 'sitecustomize.py': customizing, 'migrate.py': 'print(CUSTOMIZED and "s3cret")' });
    const script = `export SECRET=$("$0" -m migrate) PYTHONPATH=$PYTHONPATH:/more; ${celery} purge -f; ${worker} --purge -B`;
    const pod = await startPod(script, ['note'], { ...options, env: { PYTHONPATH: image } });
    expect(await pod.note()).toEqual({
      acksLate: true,
      pythonPath: `${image}:/more`,
      secret: 's3cret',
      isCustomized: true,
      ofChild: 'True False',
      store: 'RedisBackend',
      parent: expect.any(Number) as unknown,
    });
    expect(await pod.probe()).toBe(true);
  },
);

test.each(['worker_main', 'Worker'])(
  "a worker that the app starts with %s serves the pool's queue with its own concurrency",
  async (way) => {
    const pod = await startPod(`"$0" shop.py ${way}`, ['note']);
    expect(await pod.note()).toMatchObject({ acksLate: true, pythonPath: null });
    await poll(pod.lease).toMatchObject({ slots: 3 });
  },
);

test.each<Partial<LaunchOptions>>([{}, ...inFullRun({ release: '5.2.7', pythonVersion: OLDEST_PYTHON } as const)])(
  'a worker with --autoscale grows to its slots under a backlog, shrinks when idle, and drains (%o)',
  async (options) => {
    const script = `AUTOSCALE_KEEPALIVE=0.5 ${worker} --autoscale=3,1`;
    const pod = await startPod(script, ['note'], options);
    await pod.note();
    const processes = () => pod.pids().then((pids) => pids.filter((pid) => existsSync(`/proc/${pid}`)).length);
    expect(await pod.pids()).toHaveLength(1);
    for (const round of [1, 2]) {
      await pod.close();
      for (const each of [1, 2, 3, 4]) await pod.send('wait', `${round}-${each}`);
      await poll(() => pod.read('begun')).toBe(`${4 * round - 1}`);
      expect([await processes(), await pod.waiting()]).toEqual([3, 1]);
      if (round === 2) break;
      await pod.open();
      await poll(() => pod.read('ended')).toBe('4');
      await poll(processes).toBe(1);
    }
    await poll(pod.lease).toMatchObject({ slots: 3 });
    expect(JSON.stringify(await pod.lease())).not.toContain('OptionRefused');
    expect(await pod.probe()).toBe(true);
    const stopped = pod.preStop();
    await poll(() => pod.output()).toContain('Warm shutdown');
    await pod.open();
    await stopped;
    expect([await pod.read('begun'), await pod.read('ended'), await pod.waiting()]).toEqual(['7', '7', 1]);
    expect(pod.output()).not.toMatch(/ERROR|WorkerLost|died/);
  },
);

test("the launcher attaches although another sitecustomize comes first, and keeps the start script's result store", async () => {
  const first = folderWith({ 'sitecustomize.py': customizing });
  const script = `PYTHONPATH=${first}:$PYTHONPATH CELERY_RESULT_BACKEND=file://${first} ${worker}`;
  const pod = await startPod(script, ['note']);
  expect(await pod.note()).toMatchObject({ isCustomized: true, pythonPath: `${first}:`, store: 'FilesystemBackend' });
  expect(await pod.probe()).toBe(true);
});

test.each(['', ...inFullRun(':$OWN')])(
  "an agent's sitecustomize that runs first has the app's PYTHONPATH, and not the launcher's folder (listed: '%s')",
  async (listed) => {
    const own = folderWith({ 'shop_settings.py': customizing });
    const check = 'assert not any(pathlib.Path(each, "celery.py").exists() for each in sys.path)';
    const agent = folderWith({ 'sitecustomize.py': `import pathlib, sys; ${check}; import shop_settings` });
    const script = `PYTHONPATH=${agent}:$PYTHONPATH${listed} ${worker}`;
    const pod = await startPod(script, ['note'], { env: { PYTHONPATH: own, OWN: own } });
    expect(await pod.note()).toMatchObject({ isCustomized: true, pythonPath: `${agent}:${own}`, acksLate: true });
  },
);

test("the launcher keeps the logs of running tasks on the pod's volume, where the next container finds them", async () => {
  const volume = folderWith({});
  await (await startPod(worker, ['note'], { env: { ARPEGGIO_STATE_DIR: volume } })).note();
  expect(readdirSync(volume)).toEqual([expect.stringMatching(/^arpeggio-logs-/)]);
});

test("each process has its own GPU before the app's hooks run", async () => {
  const pod = await startPod(worker, [], { concurrency: 2, settings: { devices: ['nvidia.com/gpu', 2, 1] } });
  await poll(async () => (await pod.devices()).toSorted()).toEqual(['0', '1']);
});

test.each(inFullRun(`${worker} --pool-start-method spawn`))('spawned processes get the launcher', async (script) => {
  expect(await (await startPod(script, ['note'])).note()).toMatchObject({ acksLate: true });
});

test.each<Partial<LaunchOptions>>([
  { pool: 'prefork' },
  ...inFullRun({ pool: 'solo' } as const, { pool: 'gevent', requirements: withGreenPools } as const),
])(
  'the preStop hook waits for the running task of a $pool worker, which a restarting shell cannot bring back',
  async (options) => {
    const pod = await startPod(`trap '' TERM; while :; do (trap - TERM; exec ${worker}); done`, ['wait'], options);
    await poll(() => pod.read('begun')).toBe('1');
    const endedAtStop = pod.preStop().then(() => pod.read('ended'));
    await poll(() => pod.output()).toContain('Warm shutdown');
    await pod.open();
    expect(await endedAtStop).toBe('1');
    await pod.send('note');
    await poll(() => pod.output()).toContain('the worker does not start, because its container is stopping');
    expect(await pod.waiting()).toBe(1);
  },
);

test.each(inFullRun('shutdown', 'cancel_consumer celery'))(
  'a script in a stopping pod does not send `celery control %s` to the other pods',
  async (command) => {
    const pod = await startPod(`echo >>"$ARPEGGIO_TERMINATION_LOG"; ${celery} control ${command}`, []);
    await poll(() => pod.output()).toContain('is skipped in a stopping pod');
  },
);

test('the watchdog kills an attached worker whose main process is frozen', async () => {
  const pod = await startPod(`exec ${worker}`, [], { pool: 'solo', settings: { hangingSeconds: 3 } });
  expect(await pod.probe()).toBe(true);
  pod.child.kill('SIGSTOP');
  await poll(() => pod.child.signalCode).toBe('SIGKILL');
  expect(pod.terminationMessage()).toMatch(/^WorkerStalled: /);
});

test.runIf(isFullRun)('a worker that would be process 1 of its container runs as a child of that process', async () => {
  const commandPrefix = ['unshare', '--pid', '--mount-proc', '--kill-child'] as const;
  const pod = await startPod(`exec ${worker}`, ['note'], { pool: 'solo', commandPrefix });
  expect(await pod.note()).toMatchObject({ parent: 1 });
});

test('a purge that somebody runs beside a ready worker is carried out, and a second worker leaves the first alone', async () => {
  const byHand = `setsid -w ${celery} purge -f; setsid -w ${worker}`;
  const script = `${worker} & until [ -s "$ARPEGGIO_TERMINATION_LOG" ]; do sleep 0.1; done; ${byHand}; wait`;
  const pod = await startPod(script, [], { pool: 'solo' });
  await poll(() => pod.output()).toMatch(/No messages purged[^]*more than one Celery worker/);
  await pod.send('note');
  await pod.note();
  expect(pod.terminationMessage()).toBe(' ');
});

test.each([
  { what: 'two workers', script: `${worker} & ${worker} & wait`, says: 'more than one Celery worker' },
  { what: '--detach', script: `${worker} --detach; sleep 600`, says: 'with --detach or celery multi' },
  ...inFullRun(
    { what: 'multi', script: `${celery} multi start a --pidfile= --logfile=; sleep 600`, says: 'celery multi' },
    { what: 'a bare WorkController', script: '"$0" shop.py WorkController', says: 'use app.Worker()' },
  ),
])('a container that starts $what ends, is never ready, and says why', async ({ script, says }) => {
  const pod = await startPod(script, []);
  await poll(() => pod.child.exitCode ?? pod.child.signalCode).not.toBeNull();
  expect(pod.terminationMessage()).toMatch(/^LauncherNotAttached: /);
  expect(pod.terminationMessage()).toContain(says);
  expect(await pod.probe()).toBe(false);
});

test.each([
  { how: 'overwrites PYTHONPATH', script: `export PYTHONPATH=.; ${celery} purge -f; ${worker} --purge` },
  { how: 'runs Python with -E', script: '"$0" -E shop.py worker_main' },
])('the worker of a script that $how fails before it takes or deletes a task', async ({ script }) => {
  const pod = await startPod(script, ['note']);
  await poll(() => pod.child.exitCode).toBe(1);
  await poll(() => pod.output()).toContain(`No such transport: ${notAttachedText}`);
  expect([await pod.waiting(), pod.terminationMessage()]).toEqual([1, '']);
});
