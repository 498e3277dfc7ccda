import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { createServer, type AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, describe, expect, onTestFinished, test } from 'vitest';
import type { BeatEntry } from '#core/resources/worker-pool/beat-status.ts';
import { sentTasksIn } from '../../../tools/endurance/beat/check-beat.ts';
import { BeatLab, type BeatLabOptions } from '../../support/beat-pod.ts';
import { withBroker, withPort, type TestConnection } from '../../support/connection.ts';
import type { BoundProcess } from '../../support/processes/bound-process.ts';
import { celeryPython, runPython, withDjangoBeat } from '../../support/celery/celery.ts';
import { startLaunched } from '../../support/launched-celery.ts';
import { rabbitFixture } from '../../support/rabbitmq/rabbitmq.ts';
import { brokerOf } from '../../support/redis/clients.ts';
import { redisFixture } from '../../support/redis/fixture.ts';
import { openTcpSwitch } from '../../support/network/tcp-switch.ts';

/** The beat of a pool, as a process with real brokers. */

const redis = redisFixture();
const rabbit = rabbitFixture();
const patiently = { timeout: 90_000, interval: 50 };
const labs: BeatLab[] = [];
afterEach(() => Promise.all(labs.splice(0).map((lab) => lab.stop())));

let databases = 0;

/** Each test has a database of its own. */
async function open(
  env: Record<string, string>,
  more: (connection: TestConnection) => Partial<BeatLabOptions> = () => ({}),
) {
  const db = (databases += 1);
  const options = {
    python: await celeryPython({}),
    app: 'periodic',
    connection: redis.connection(db),
    env,
    ...more(redis.connection(db)),
  };
  // The test's own clients bypass any proxy.
  const connection = withBroker(
    redis.connection(db),
    options.connection['broker']?.startsWith('amqp') ? rabbit.url : undefined,
  );
  const { client, prefix } = brokerOf(connection);
  const lab = new BeatLab({ ...options, redis: client, prefix });
  labs.push(lab);
  const sent = async (list = 'celery') => sentTasksIn(await client.lrange(prefix + list, 0, -1));
  const names = async () => (await sent()).map(({ entry }) => entry).toSorted();
  return { lab, connection, client, sent, names };
}

/** Lets a beat see its entries for the first time, and then so many days pass without it. */
async function seenDaysAgo(lab: BeatLab, days: number, count = 1): Promise<void> {
  const beat = lab.start();
  await expect.poll(async () => Object.keys(await lab.entries()), patiently).toHaveLength(count);
  await beat.stop(60_000);
  expect([beat.child.exitCode, await lab.sender()]).toEqual([0, undefined]);
  await lab.passDays(days);
}

const killed = (beat: BoundProcess) => expect.poll(() => beat.child.signalCode, patiently).toBe('SIGKILL');
const sentOf = (lab: BeatLab, name: string) => async () => (await lab.entries())[name]?.sent ?? 0;

/** Resolves when the beat has gone through its entries several times more. */
async function afterMoreRuns(lab: BeatLab): Promise<void> {
  const before = await sentOf(lab, 'often')();
  await expect.poll(sentOf(lab, 'often'), patiently).toBeGreaterThan(before + 2);
}

describe("a worker pool's Celery beat on Redis", () => {
  test('reports the queue of a periodic task with `expires` even before that task has been sent for the first time', async () => {
    const SETTINGS = JSON.stringify({ task_routes: { 'periodic.*': { queue: 'mail' } } });
    const { lab } = await open({ ENTRIES: 'expiring', SETTINGS });
    lab.start();
    await expect.poll(lab.entries.bind(lab), patiently).toHaveProperty('expiring');
    expect(await lab.entries()).toMatchObject({ expiring: { sent: 0, expires: '4s', lastQueue: 'mail' } });
  });

  test.each(['5.7.0', '5.2.7'] as const)(
    'with Celery %s, an entry that was due several times while no beat ran is sent once, and the other times count as missed',
    async (release) => {
      const python = await celeryPython({ release });
      const { lab, sent } = await open({ ENTRIES: 'daily yearly urgent unfit' }, () => ({ python }));
      await seenDaysAgo(lab, 1461, 4);
      lab.start();
      await expect.poll(lab.entries.bind(lab), patiently).toMatchObject({
        daily: { schedule: 'every 1d', task: 'periodic.note', sent: 1, missed: 1460 },
        yearly: { schedule: '30 7 1 3 * Europe/Berlin', sent: 1, missed: 3 },
        urgent: { sent: 1, lastQueue: 'urgent' },
        unfit: { sent: 0, missed: 1461, error: expect.stringMatching(/^TypeError: .*'entry'/) as string },
      });
      const { daily, yearly, urgent, unfit } = (await lab.entries()) as Record<
        'daily' | 'yearly' | 'urgent' | 'unfit',
        BeatEntry
      >;
      expect(yearly.nextRunAt).toMatch(/-03-01T06:30:00Z$/);
      expect(Date.parse(daily.nextRunAt ?? '') - Date.parse(daily.lastRunAt ?? '')).toBe(86_400_000);
      expect(unfit).not.toHaveProperty('lastRunAt');
      const ids = (await sent('celery')).map(({ id }) => id);
      expect(ids).toHaveLength(2);
      expect(ids).toEqual(expect.arrayContaining([daily.lastTaskId, yearly.lastTaskId]));
      expect(await sent('urgent\x06\x163')).toMatchObject([{ id: urgent.lastTaskId }]);
    },
  );

  test('a beat that is killed just before or just after it sends a task neither loses nor repeats that task', async () => {
    const { lab, names } = await open({ ENTRIES: 'daily' });
    await seenDaysAgo(lab, 1.5);
    await killed(lab.start({ env: { DIE: 'before sending' } }));
    expect(await names()).toEqual([]);
    await killed(lab.start({ scheduler: 'periodic:Mortal', env: { DIE: 'before saving' } }));
    expect(await names()).toEqual(['daily']);
    lab.start({ env: { ENTRIES: 'daily often' } });
    await afterMoreRuns(lab);
    expect((await names()).filter((name) => name === 'daily')).toHaveLength(1);
  });

  test('only one of two beat pods sends, and the other takes over when the first hangs or exits', async () => {
    const { lab, sent } = await open({ ENTRIES: 'often' });
    const pods = new Map(['one', 'two'].map((pod) => [pod, lab.start({ pod })]));
    await afterMoreRuns(lab);
    const firstName = (await lab.sender())?.pod ?? 'one';
    const first = pods.get(firstName)!;
    const [secondName, second] = [...pods].find(([name]) => name !== firstName)!;
    first.child.kill('SIGSTOP');
    await expect.poll(lab.sender.bind(lab), patiently).toMatchObject({ pod: secondName });
    await afterMoreRuns(lab);
    first.child.kill('SIGCONT');
    await afterMoreRuns(lab);
    await second.stop(60_000);
    await afterMoreRuns(lab);
    await first.stop(60_000);
    const tasks = await sent();
    expect(tasks).toHaveLength(await sentOf(lab, 'often')());
    // A run is stamped after its interval has begun, and before the next one begins.
    const spans = tasks.slice(2).map(({ at }, index) => at - (tasks[index]?.at ?? 0));
    expect(Math.min(...spans)).toBeGreaterThan(0.3);
  });

  test('a beat keeps working after Redis goes down and comes back empty', async () => {
    const link = await openTcpSwitch(Number(new URL(redis.url()).port));
    onTestFinished(link.close);
    const { lab, client } = await open({ ENTRIES: 'often daily' }, (direct) => ({
      connection: {
        ...direct,
        broker: withPort(direct.broker, link.port),
        results: withPort(direct.results, link.port),
      },
    }));
    const beat = lab.start();
    await afterMoreRuns(lab);
    const { nextRunAt } = (await lab.entries())['daily'] ?? {};
    const rude = createServer((socket) => socket.destroy()).listen(0, '127.0.0.1');
    onTestFinished(() => void rude.close());
    await once(rude, 'listening');
    link.pointAt((rude.address() as AddressInfo).port);
    await expect
      .poll(() => beat.output(), patiently)
      .toMatch(/cannot read or write its schedule state|retrying until the broker/);
    await client.flushdb();
    link.pointAt(Number(new URL(redis.url()).port));
    await expect.poll(lab.entries.bind(lab), patiently).toMatchObject({ daily: { nextRunAt, sent: 0 } });
    await afterMoreRuns(lab);
  });

  test('a periodic task that is later than `beat_cron_starting_deadline` allows is shown as missed at once', async () => {
    const { lab, names } = await open({ ENTRIES: 'yearly', SETTINGS: '{"beat_cron_starting_deadline":0}' });
    await seenDaysAgo(lab, 1461);
    lab.start();
    await expect.poll(lab.entries.bind(lab), patiently).toMatchObject({ yearly: { sent: 0, missed: 4 } });
    expect(await names()).toEqual([]);
  });

  test('a scheduler class that does not exist is reported with the remedy', async () => {
    const { lab } = await open({});
    const beat = lab.start({ scheduler: 'django' });
    await expect.poll(() => beat.child.exitCode, patiently).toBe(78);
    await expect.poll(() => beat.output()).toMatch(/scheduler django cannot be loaded.*spec\.celery\.beat\.scheduler/);
  });
});

describe("a worker pool's Celery beat on RabbitMQ", () => {
  async function openOnRabbit(queue: string, env: Record<string, string>) {
    return open({ QUEUE: queue, ...env }, (onRedis) => ({ connection: withBroker(onRedis, rabbit.url) }));
  }

  test('a periodic task runs once, whether beat is killed before or after RabbitMQ receives its message', async () => {
    const { lab, connection, client } = await openOnRabbit('killed', { ENTRIES: 'daily' });
    await seenDaysAgo(lab, 1.5);
    await killed(lab.start({ env: { DIE: 'before RabbitMQ has it' } }));
    await killed(lab.start({ env: { DIE: 'after RabbitMQ has it' } }));
    const worker = await startLaunched({
      app: join(import.meta.dirname, '../celery/periodic.py'),
      connection,
      // The worker forgets ended tasks at once, as it does when the second copy comes minutes later.
      podUid: 'worker',
      queues: ['killed'],
      pool: 'solo',
      settings: { doneSeconds: 0.001 },
    });
    onTestFinished(() => worker.stop(0));
    const ran = () => client.lrange('ran', 0, -1);
    await expect.poll(ran, patiently).toHaveLength(1);
    lab.start({ env: { ENTRIES: 'daily often' } });
    await expect.poll(async () => (await ran()).length, patiently).toBeGreaterThan(4);
    const { daily } = await lab.entries();
    expect((await ran()).filter((line) => line.startsWith('daily'))).toEqual([`daily ${daily?.lastTaskId}`]);
  });

  test('a full queue is reported, and the periodic task is sent when there is room', async () => {
    const path = `/queues/${rabbit.address.vhost}/full`;
    await rabbit.manage('PUT', path, {
      durable: true,
      arguments: { 'x-max-length': 1, 'x-overflow': 'reject-publish' },
    });
    const { lab } = await openOnRabbit('full', { ENTRIES: 'often' });
    lab.start();
    await expect
      .poll(async () => (await lab.sender())?.trouble, patiently)
      .toContain('did not accept the run of often');
    await expect.poll(lab.entries.bind(lab), patiently).toMatchObject({
      often: { sent: 2, error: 'RabbitMQ has not yet accepted the previous run' },
    });
    await rabbit.manage('DELETE', `${path}/contents`);
    await expect.poll(sentOf(lab, 'often'), patiently).toBe(3);
  });
});

test('django-celery-beat follows changes in its database, and sends each due task once even if it is killed before saving its state', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'arpeggio-django-'));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  const env = { DATABASE: join(folder, 'site.sqlite') };
  const python = await celeryPython({ requirements: withDjangoBeat });
  const { lab, connection, names } = await open(env, () => ({ python, app: 'periodic_django' }));
  const app = join(import.meta.dirname, '../celery/periodic_django.py');
  const admin = (source: string) =>
    runPython(
      { app, connection, requirements: withDjangoBeat, env },
      `from django_celery_beat.models import *\nfrom django.utils.timezone import now\n${source}`,
    );
  await admin(`
from django.core.management import call_command
call_command('migrate', verbosity=0)
far = CrontabSchedule.objects.create(minute=0, hour=next(h for h in ((now().hour + 12) % 24, 5) if h != 4))
PeriodicTask.objects.create(name='far', task='note', args='["far"]', crontab=far)
clock = ClockedSchedule.objects.create(clocked_time=now())
PeriodicTask.objects.create(name='once', task='note', args='["once"]', clocked=clock, one_off=True)`);
  await killed(lab.start({ scheduler: 'django', env: { DIE: 'yes' } }));
  expect(await names()).toEqual(['once']);
  expect((await lab.entries())['far']?.nextRunAt).toMatch(/:00:00Z$/);
  // Each start saves the rows of beat_schedule, from which Django would count the day anew.
  await lab.passDays(0.25);
  const { nextRunAt } = (await lab.entries())['daily'] ?? {};
  lab.start({ scheduler: 'django' });
  const entryNames = async () => Object.keys(await lab.entries()).sort();
  await expect.poll(entryNames, patiently).toEqual(['daily', 'far']);
  await admin(`
far = PeriodicTask.objects.get(name='far'); far.enabled = False; far.save()
every = IntervalSchedule.objects.create(every=300_000, period='microseconds')
PeriodicTask.objects.create(name='often', task='note', args='["often"]', interval=every)`);
  await afterMoreRuns(lab);
  expect(await lab.entries()).toEqual({
    daily: expect.objectContaining({ nextRunAt }) as object,
    often: expect.anything() as object,
  });
  expect((await names()).filter((name) => name !== 'often')).toEqual(['once']);
});

test('a django-celery-beat task whose database row is recreated, reset or re-enabled is scheduled afresh', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'arpeggio-django-'));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  const env = { DATABASE: join(folder, 'site.sqlite') };
  const python = await celeryPython({ requirements: withDjangoBeat });
  const { lab, connection, names } = await open(env, () => ({ python, app: 'periodic_django' }));
  const app = join(import.meta.dirname, '../celery/periodic_django.py');
  const call = (source: string) =>
    runPython({ app, connection, requirements: withDjangoBeat, env }, `from periodic_rows import *\n${source}`);
  await call(`from django.core.management import call_command
call_command('migrate', verbosity=0)
leave_run_of_older_release()`);
  lab.start({ scheduler: 'django' });
  await call('change_rows()');
  expect(await names()).toEqual(['again', 'again', 'remind', 'remind', 'remind', 'report', 'report']);
});
