import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { hostname, tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { runPython, withGreenPools } from '../../support/celery/celery.ts';
import { startLaunched, type LaunchOptions } from '../../support/launched-celery.ts';
import { OLDEST_PYTHON } from '../../support/python/interpreters.ts';
import { redisFixture } from '../../support/redis/fixture.ts';
import { inFullRun, isFullRun } from '../../support/vitest/full-run.ts';

const app = new URL('named.py', import.meta.url).pathname;
const server = redisFixture();
const poll = <T>(read: () => T | Promise<T>) => expect.poll(read, { timeout: 60_000 });
let count = 0;

function newConnection() {
  const connection = { ...server.connection((count += 1)), keyPrefix: '', resultKeyPrefix: '' };
  const broker = server.client({ db: Number(new URL(connection.broker).pathname.slice(1)) });
  return { connection, broker, directQueues: () => broker.smembers('_kombu.binding.C.dq2') };
}

async function start(options: Omit<LaunchOptions, 'app'>) {
  const pod = await startLaunched({ app, attached: true, concurrency: 2, ...options });
  onTestFinished(() => pod.stop(0));
  await poll(() => pod.output()).toContain('limit ');
  return pod;
}

const client = (name: string) => `
import json
from celery.utils import worker_direct
from celery.app.control import flatten_reply
ping = lambda **to: list(flatten_reply(app.control.broadcast('ping', reply=True, limit=1, timeout=30, **to)))
direct = [app.send_task('describe', queue=worker_direct(each)) for each in ('${name}', 'celery@pod')]
described = [each.get(timeout=60) for each in direct]
app.send_task('rest').get(timeout=60)
batch = [app.send_task('batch', [at]) for at in range(2)]
print(json.dumps({
    'described': described,
    'storedBy': direct[0].worker,
    'batch': [each.get(timeout=60) for each in batch],
    'pings': [ping(), ping(destination=['celery@pod']), ping(destination=['${name}']), ping(pattern='export@*', matcher='glob')],
}))`;

test.each<Partial<LaunchOptions>>([
  { pool: 'prefork' },
  ...inFullRun(
    { pool: 'prefork', args: ['--pool-start-method', 'spawn'] } as const,
    { pool: 'prefork', release: '5.2.7', pythonVersion: OLDEST_PYTHON } as const,
    { pool: 'threads', release: '5.4.0' } as const,
    { pool: 'solo', release: '5.6.3' } as const,
    { pool: 'gevent', requirements: withGreenPools } as const,
    { pool: 'eventlet', requirements: withGreenPools } as const,
  ),
])(
  "the app sees its command's name, while the mailbox, events and results have the pod's (%#: $pool)",
  async (options) => {
    const { connection, broker, directQueues } = newConnection();
    const name = `export@${hostname()}`;
    const folder = mkdtempSync(join(tmpdir(), 'arpeggio-files-'));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    const listener = server.client();
    const events = new Set<string>();
    listener.on('pmessage', (_pattern: string, channel: string, text: string) => {
      const { headers } = JSON.parse(text) as { headers: { hostname: string } };
      events.add(`${channel.split('/').at(-1)} ${headers.hostname}`);
    });
    await listener.psubscribe(`/${broker.options.db}.celeryev/*`);
    const files = [
      '--logfile',
      `${folder}/%n%I.log`,
      '--pidfile',
      `${folder}/%n.pid`,
      '--statedb',
      `${folder}/%n.state`,
    ];
    const args = ['-n', 'export@%h', ...files, ...(options.args ?? [])];
    const pod = await start({ ...options, connection, podUid: 'pod', args });

    expect(pod.output()).toContain('limit 3600');
    for (const signal of ['worker_init', 'celeryd_after_setup', 'worker_ready'])
      expect(pod.output()).toContain(`${signal} of ${name}\n`);
    expect(JSON.parse(await runPython({ ...options, app, connection }, client(name)))).toEqual({
      described: Array.from({ length: 2 }, () => [name, 'celery@pod']),
      storedBy: 'celery@pod',
      batch: Array.from({ length: 2 }, () => [name, 2]),
      pings: [['celery@pod'], ['celery@pod'], [name], [name]],
    });
    await poll(() => readFileSync(join(folder, 'export.log'), 'utf8')).toContain('for tasks of type describe: 77/s');
    expect(existsSync(join(folder, 'export.pid'))).toBe(true);
    await poll(() => [...events]).toEqual(
      expect.arrayContaining(['worker.heartbeat celery@pod', 'task.described celery@pod']),
    );
    expect([...events].filter((each) => !each.endsWith(' celery@pod'))).toEqual([]);

    expect(await directQueues()).toHaveLength(2);
    await pod.stop(60_000);
    expect(await directQueues()).toEqual([]);
  },
);

test.runIf(isFullRun)(
  'pods whose command has a name without %h stay distinct, and share its direct queue',
  async () => {
    const { connection, directQueues } = newConnection();
    const options = { connection, pool: 'solo', args: ['-n', 'export@shop-1'] } as const;
    const first = await start({ ...options, podUid: 'first' });
    await start({ ...options, podUid: 'second' });
    const ping = 'print(sorted(name for each in app.control.ping(limit=2, timeout=30) for name in each))';
    expect(await runPython({ app, connection }, ping)).toBe("['celery@first', 'celery@second']");
    await first.stop(60_000);
    const names = (await directQueues()).map((each) => each.split('\x06')[0]);
    expect(names.toSorted()).toEqual(['celery@second', 'export@shop-1']);
  },
);
