import { execFile } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { promisify } from 'node:util';
import { expect, onTestFinished, test } from 'vitest';
import { BrokerKeys } from '#io/brokers/broker-keys.ts';
import { readBeat } from '#io/brokers/redis/redis-operator-broker.ts';
import { beatRuns } from '#operator/desired/attached-beat.ts';
import { attachFolder } from '#operator/desired/runtimes/attached-celery.ts';
import { withRedBeat } from '../../support/celery/celery.ts';
import { launchCelery, type LaunchOptions } from '../../support/launched-celery.ts';
import { OLDEST_PYTHON } from '../../support/python/interpreters.ts';
import { redisFixture } from '../../support/redis/fixture.ts';
import { inFullRun } from '../../support/vitest/full-run.ts';

const app = new URL('clock.py', import.meta.url).pathname;
const server = redisFixture();
const beat = '"$0" -m celery -A clock beat';
const worker = '"$0" -m celery "$@"';
const ofBeat = { ARPEGGIO_BEAT: 'workload/clock' };
const poll = <T>(read: () => T | Promise<T>) => expect.poll(read, { timeout: 60_000 });
let count = 0;

/** A pool whose pods all run one start script. */
function poolOf(script: string, options: Partial<LaunchOptions> = {}) {
  const connection = { ...server.connection((count += 1)), keyPrefix: '', resultKeyPrefix: '' };
  const redis = server.client({ db: Number(new URL(connection.broker).pathname.slice(1)) });
  return {
    redis,
    state: () => readBeat(redis, new BrokerKeys(''), ofBeat.ARPEGGIO_BEAT),
    senders: async () =>
      (await redis.lrange('celery', 0, -1)).map((text) => /"pod": ?"(\w+)/.exec(text)?.[1]).toReversed(),
    async start(podUid: string, variables: Readonly<Record<string, string>> = {}) {
      const folder = mkdtempSync(join(tmpdir(), 'arpeggio-state-'));
      const env = { PYTHONPATH: '', ARPEGGIO_STATE_DIR: folder, TMPDIR: folder, ...options.env, ...variables };
      const pod = await launchCelery({ app, connection, podUid, script, pool: 'solo', ...options, env });
      onTestFinished(() => pod.stop(0).then(() => rmSync(folder, { recursive: true })));
      if (pod.attached === undefined) throw new Error('the pod is not attached');
      const probe = beatRuns.replace(attachFolder, pod.attached.env['PYTHONPATH'] ?? '');
      const isLive = () =>
        promisify(execFile)('sh', ['-c', probe], { cwd: dirname(app) }).then(
          () => true,
          () => false,
        );
      return { ...pod, ...pod.attached, isLive };
    },
  };
}

test.each<[string, Partial<LaunchOptions>?]>([
  [`${beat} & ${worker} & wait`],
  [`exec ${worker} -B`],
  ...inFullRun<[string, Partial<LaunchOptions>?][]>(
    ['"$0" clock.py'],
    [`set -e; ${beat} --detach; exec ${worker}`],
    [`exec bash -c '${worker} & ${beat} & wait -n' "$0" "$@"`],
    [`${worker} & exec ${beat}`, { release: '5.2.7', pythonVersion: OLDEST_PYTHON }],
  ),
])(
  'of `%s`, the beat pod runs only the beat and a worker pod only the worker, and both end',
  async (script, options) => {
    const pool = poolOf(script, options);
    const [beatPod, workerPod] = await Promise.all([pool.start('timer', ofBeat), pool.start('runner')]);
    expect(await Promise.all([beatPod.probe(), workerPod.probe()])).toEqual([true, true]);
    await poll(() => pool.redis.get('arp:w:runner.1')).toContain('"hasBeat": true');
    await poll(() => workerPod.output()).toMatch(/(tick from timer[^]*){3}/);
    expect(workerPod.output()).not.toContain('tick from runner');
    expect(beatPod.output()).not.toContain('tick from');
    expect(await pool.state()).toMatchObject({
      sender: { pod: 'timer' },
      cursors: { tick: expect.any(String) as unknown },
    });
    expect(await beatPod.isLive()).toBe(true);
    await Promise.all([beatPod.preStop(), workerPod.preStop()]);
    for (const { child } of [beatPod, workerPod]) await poll(() => child.exitCode).toBe(0);
    expect((await pool.state()).sender).toBeUndefined();
  },
);

test('a beat pod on standby is ready and sends nothing, and its liveness probe fails once the beat has died', async () => {
  const pool = poolOf(`${beat} & echo "beat is $!"; exec ${worker}`);
  const pod = await pool.start('timer', { ...ofBeat, ARPEGGIO_BEAT_STANDBY: '1' });
  expect([await pod.probe(), await pod.isLive()]).toEqual([true, true]);
  await poll(() => pod.output()).toContain('the worker stays idle');
  expect([await pool.senders(), await pool.state()]).toEqual([[], { cursors: {} }]);
  process.kill(Number(/beat is (\d+)/.exec(pod.output())?.[1]), 'SIGKILL');
  await poll(pod.isLive).toBe(false);
});

test.each(inFullRun('', 'yes'))(
  'a new RedBeat takes over as soon as the old pod stops (lock turned off: %j)',
  async (off) => {
    const script = `${beat} -S redbeat.RedBeatScheduler & exec ${worker}`;
    const pool = poolOf(script, { requirements: withRedBeat, env: { ...ofBeat, UNLOCKED: off } });
    const old = await pool.start('old');
    await poll(pool.senders).toContain('old');
    expect(await pool.redis.exists('redbeat::lock')).toBe(off === '' ? 1 : 0);
    expect(await (await pool.start('new')).probe()).toBe(true);
    const before = (await pool.senders()).length;
    await poll(async () => (await pool.senders()).length).toBeGreaterThan(before + 2);
    expect([new Set(await pool.senders()), (await pool.state()).sender?.pod]).toEqual([new Set(['old']), 'old']);
    await old.preStop();
    await poll(pool.senders).toContain('new');
    expect((await pool.state()).sender?.pod).toBe('new');
  },
);

test.each(inFullRun('redbeat::lock'))(
  'RedBeat waits for %s of a beat outside the pool, and claims no lease',
  async (lock) => {
    const pool = poolOf(`exec ${beat} -S redbeat.RedBeatScheduler --max-interval 1`, { requirements: withRedBeat });
    await pool.redis.set(lock, 'other');
    expect(await (await pool.start('timer', ofBeat)).probe()).toBe(true);
    await poll(async () => (await pool.state()).sender).toBeUndefined();
    expect(await pool.senders()).toEqual([]);
    await pool.redis.del(lock);
    await poll(pool.senders).toContain('timer');
  },
);

test.each(inFullRun(`${beat} & ${worker} -B & wait`))('the beat pod of `%s` ends and says why', async (script) => {
  const pod = await poolOf(script).start('timer', ofBeat);
  await poll(() => pod.terminationMessage()).toMatch(/^LauncherNotAttached: .*more than one Celery beat/);
});
