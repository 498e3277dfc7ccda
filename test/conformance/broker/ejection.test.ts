// The decisions of `report-health.lua`, on a real Redis. The script gets a clock that the tests advance.
import type { Redis } from 'ioredis';
import { beforeEach, expect, test } from 'vitest';
import type { HealthReport } from '#io/brokers/ejection/pod-health.ts';
import { reportHealthLua } from '#io/brokers/lua-scripts.ts';
import { readBrokerDepths } from '#io/brokers/redis/depths/read-depths.ts';
import { redisScript } from '#io/redis/redis-script.ts';
import { redisFixture } from '../../support/redis/fixture.ts';

const redis = redisFixture();
const script = redisScript(reportHealthLua.replace("redis.call('TIME')", '{0, ARGV[3] * 1000}'));
let client: Redis;
let nowMs = 1_800_000_000_000;

beforeEach(async () => {
  client = redis.client();
  await client.flushall();
});

async function startPod(pod: string, pool = 'ml:gpu', pausesForVerdict = false) {
  const incarnation = `${pod}.${await client.incr(`p:arp:i:${pod}`)}`;
  await client.set(`p:arp:w:${incarnation}`, '{}');
  const report = (news: Partial<HealthReport> = {}) => {
    nowMs += 1;
    const texts = [
      { prefix: 'p:', pool, pod, incarnation, pausesForVerdict },
      { succeeded: {}, retried: [], ...news },
    ];
    return script.run(client, [], [...texts.map((each) => JSON.stringify(each)), nowMs]);
  };
  const fail = (call = 'call', isFatal = false, task = 'score') =>
    report({ failure: { task, call, errorType: 'Boom', error: 'Boom(1)', isFatal } });
  const failTimes = async (times: number) => {
    for (let at = 1; at < times; at += 1) await fail();
    return fail();
  };
  const succeed = (...retried: string[]) => report({ succeeded: { score: 0 }, retried });
  /** Fails three calls, and three more after the pause. */
  const failSix = async (calls = ['call', 'call', 'call']) => {
    await failTimes(3);
    nowMs += 1_000;
    const verdicts = [];
    for (const call of calls) verdicts.push(await fail(call));
    return verdicts.at(-1);
  };
  const setBusy = (running = 1) => client.set(`p:arp:w:${incarnation}`, JSON.stringify({ slots: 1, running }));
  return { first: await report(), report, fail, failTimes, failSix, succeed, setBusy };
}

async function startPair() {
  const broken = await startPod('a');
  const healthy = await startPod('b');
  await healthy.succeed();
  return { broken, healthy };
}

const takesCalls = (verdict: unknown) => verdict !== 'Wait' && verdict !== 'Skip:score';
const read = () => readBrokerDepths(client, 'p:', { queues: [], podUids: ['a'] });

test('a worker pod briefly stops taking tasks after three task failures in a row, and is taken out of service after three more', async () => {
  const { broken } = await startPair();
  expect([await broken.fail(), await broken.fail(), await broken.fail()]).toEqual(['Serve', 'Serve', 'Pause']);
  expect((await read()).ejections).toBeUndefined();
  nowMs += 1_000;
  expect([await broken.fail(), await broken.fail(), await broken.fail()]).toEqual(['SlowStart', 'SlowStart', 'Wait']);
  expect(await client.exists('p:arp:rest:a')).toBe(1);
  const { cordoned, ejections } = await read();
  expect(cordoned.size).toBe(0);
  expect(ejections?.get('a')).toMatchObject({ state: 'Ejected', error: 'Boom(1)', untilMs: nowMs + 15_000 });
  for (const key of await client.keys('p:arp:health:*')) expect(await client.pttl(key)).toBeGreaterThan(0);
});

test('a new pod briefly stops taking tasks after its 5th and 15th task failure, so that the operator can decide on an automatic rollback', async () => {
  const pod = await startPod('a', 'ml:gpu', true);
  const pausedAfter: number[] = [];
  for (let failures = 1; failures <= 40; failures += 1) {
    if ((await pod.fail()) !== 'Pause') continue;
    pausedAfter.push(failures);
    nowMs += 14_000;
    expect(await pod.report()).toBe('Pause');
    nowMs += 1_000;
  }
  expect([pausedAfter, (await read()).ejections]).toEqual([[5, 15], undefined]);
});

test('a pod keeps taking tasks after five failures if the failing task has succeeded on it before, or if automatic rollback is off', async () => {
  const working = await startPod('a', 'ml:gpu', true);
  const other = await startPod('b', 'ml:cpu');
  await working.succeed();
  expect([await working.failTimes(5), await other.failTimes(5)]).toEqual(['Serve', 'Serve']);
});

test.each([
  { taskMs: 1_000, isFatal: false, failures: 8 },
  { taskMs: 30_000, isFatal: false, failures: 10 },
  { taskMs: 1_000, isFatal: true, failures: 3 },
  { taskMs: 30_000, isFatal: true, failures: 5 },
])(
  'a broken pod is taken out of service so early that only $failures of 1,000 tasks fail (task duration: $taskMs ms, fatal error: $isFatal)',
  async (row) => {
    const pair = await startPair();
    await pair.healthy.setBusy();
    let failures = 0;
    for (let done = 0; done + failures < 1_000; done += 1) {
      for (let verdict = await pair.broken.report(); takesCalls(verdict) && failures < 1_000; failures += 1) {
        verdict = await pair.broken.fail('call', row.isFatal);
        if (verdict === 'Pause') nowMs += 1_000;
        if (verdict !== 'Restart') continue;
        pair.broken = await startPod('a');
        verdict = pair.broken.first;
      }
      nowMs += row.taskMs;
      await pair.healthy.succeed();
    }
    expect(failures).toBe(row.failures);
  },
);

test('a pod that was taken out of service for failing tasks is healthy again only once a newly started task succeeds', async () => {
  const { broken } = await startPair();
  await broken.failSix();
  nowMs += 15_000;
  expect(await broken.report()).toBe('SlowStart');
  expect(await client.exists('p:arp:rest:a')).toBe(0);
  expect(await broken.report({ succeeded: { score: 20_000 } })).toBe('SlowStart');
  expect(await broken.succeed()).toBe('Serve');
  await broken.failTimes(11);
  await broken.failSix();
  expect((await read()).ejections?.get('a')).toMatchObject({ count: 2, untilMs: nowMs + 15_000 });
});

test('a run of bad input takes a pod out of service only the first time, although its sibling is busy each time', async () => {
  const { broken: pod, healthy: sibling } = await startPair();
  await sibling.setBusy();
  await pod.failSix();
  expect(await secondsOut(pod)).toBe(55);
  await pod.failTimes(150);
  await pod.succeed();
  for (let runs = 0; runs < 3; runs += 1) {
    nowMs += 600_000;
    await sibling.succeed();
    for (let at = 0; at < 150; at += 1) expect(await pod.fail()).toBe('Serve');
    await pod.succeed();
  }
});

test('a pod that keeps failing a task stays in service unless another pod of the same pool has recently completed that task', async () => {
  const { broken, healthy } = await startPair();
  nowMs += 3_600_000;
  await healthy.report({ succeeded: { other: 0 } });
  await (await startPod('c', 'ml:cpu')).succeed();
  expect(await broken.failTimes(20)).toBe('Serve');
  await healthy.succeed();
  expect(await broken.fail()).toBe('Wait');
});

test.each(['fails too', 'drains', 'dies', 'is cordoned'] as const)(
  'a pod taken out of service for failing tasks returns when the only other pod of its pool %s',
  async (how) => {
    const { broken, healthy } = await startPair();
    expect(await broken.failSix()).toBe('Wait');
    await {
      'fails too': () => healthy.fail(),
      drains: () => healthy.report({ isStopping: true }),
      dies: () => client.del('p:arp:w:b.1'),
      'is cordoned': () => client.set('p:arp:rest:b', '1'),
    }[how]();
    expect(await broken.report()).toBe('Serve');
  },
);

/** Returns how long the pod stays out, if each probation fails at once. */
async function secondsOut(pod: Awaited<ReturnType<typeof startPod>>, eachSecond?: (at: number) => Promise<unknown>) {
  for (let seconds = 1; seconds < 300; seconds += 1) {
    nowMs += 1_000;
    await eachSecond?.(seconds);
    if (takesCalls(await pod.report()) && takesCalls(await pod.fail())) return seconds;
  }
  return Infinity;
}

test("a pod taken out of service for failing tasks returns within a minute if the pool's other pod is busy but completes nothing", async () => {
  const { broken, healthy } = await startPair();
  await healthy.setBusy();
  await broken.failSix();
  expect(await secondsOut(broken)).toBe(55);
  expect(takesCalls(await broken.failTimes(50))).toBe(true);
  await healthy.succeed();
  expect(takesCalls(await broken.fail())).toBe(false);
});

test.each([
  { expiresInMs: 1_000, seconds: 3 },
  { expiresInMs: 10_000, seconds: 5 },
  { expiresInMs: 60_000, seconds: 30 },
  { expiresInMs: 600_000, seconds: 55 },
])(
  'a failing pod whose sibling is busy returns after $seconds s if the pool has had a call that expired in $expiresInMs ms',
  async ({ expiresInMs, seconds }) => {
    const { broken, healthy } = await startPair();
    for (const each of [3_600_000, expiresInMs, 1.5 * expiresInMs]) await healthy.report({ expiresInMs: each });
    await healthy.setBusy();
    await broken.failSix();
    expect(await secondsOut(broken)).toBe(seconds);
    expect(takesCalls(await broken.failTimes(50))).toBe(true);
  },
);

test('calls that expire soon do not shorten an ejection while a sibling has a free slot or keeps completing the task', async () => {
  const { broken, healthy } = await startPair();
  await broken.report({ expiresInMs: 10_000 });
  await broken.failSix();
  nowMs += 10_000;
  expect(await broken.report()).toBe('Wait');
  await healthy.setBusy();
  expect(await secondsOut(broken, async (at) => at % 4 === 0 && healthy.succeed())).toBe(Infinity);
});

test('in an idle pool, a failing pod that has just returned to service is taken out again by its next task failure', async () => {
  const { broken } = await startPair();
  await broken.failSix();
  nowMs += 15_000;
  await broken.report();
  await broken.fail();
  nowMs += 40_000;
  expect([await broken.report(), await broken.fail(), await broken.report()]).toEqual(['SlowStart', 'Wait', 'Wait']);
});

test.each([
  ['its sibling keeps completing the task', (at: number) => at % 50 === 0, []],
  ['one of its calls has succeeded elsewhere', (at: number) => at === 1, ['call']],
])('a pod taken out of service for failing tasks stays out while %s', async (_, completesAt, retried) => {
  const { broken, healthy } = await startPair();
  await healthy.setBusy();
  await broken.failSix();
  expect(await secondsOut(broken, async (at) => completesAt(at) && healthy.succeed(...retried))).toBe(Infinity);
});

test.each(['has a free slot', 'completes the task', 'could take many skipped calls'] as const)(
  "a pod that keeps failing one kind of task leaves those tasks to the pool's other pod, if the other pod %s",
  async (how) => {
    const { broken, healthy } = await startPair();
    await healthy.setBusy();
    expect(await broken.failSix()).toBe('Skip:score');
    expect(await client.exists('p:arp:rest:a')).toBe(0);
    await {
      'has a free slot': () => healthy.setBusy(0),
      'completes the task': () => healthy.succeed(),
      'could take many skipped calls': () => broken.report({ skipsNoMore: true }),
    }[how]();
    expect(await broken.report()).toBe('Wait');
    await healthy.setBusy();
    nowMs += 4_000;
    expect(await broken.report()).toBe('Skip:score');
  },
);

test('a pod that keeps failing two different kinds of task stops taking any tasks', async () => {
  const { broken, healthy } = await startPair();
  await healthy.setBusy();
  await broken.failSix();
  const failOther = () => broken.fail('call', false, 'other');
  expect([await failOther(), await failOther(), await failOther()]).toEqual(['Skip:score', 'Skip:score', 'Wait']);
});

test('after a pod recovers from a series of task failures, only a series four times as long stops it from taking tasks again', async () => {
  const { broken } = await startPair();
  for (const streak of [3, 12, 48]) {
    expect([await broken.failTimes(streak - 1), await broken.fail()]).toEqual(['Serve', 'Pause']);
    nowMs += 1_000;
    expect(await broken.succeed()).toBe('Serve');
  }
});

test('a pod taken out of service for failing tasks does not return to service if it has been chosen for scale-down meanwhile', async () => {
  const { broken } = await startPair();
  await broken.failSix();
  await client.set('p:arp:rest:a', '1');
  await broken.report();
  nowMs += 15_000;
  await broken.report();
  expect(await client.get('p:arp:rest:a')).toBe('1');
});

test("at most half of a pool's pods are taken out of service for failing tasks", async () => {
  const { broken } = await startPair();
  const verdicts = [];
  for (const pod of [broken, await startPod('c'), await startPod('d'), await startPod('e')])
    verdicts.push(await pod.failSix());
  expect(verdicts).toEqual(['Wait', 'Wait', 'Serve', 'Serve']);
});

test('a worker is restarted if it still fails after a period out of service, while the same calls succeed on another pod', async () => {
  const { broken, healthy } = await startPair();
  await broken.failSix(['1', '2', '3']);
  // So far, a short outage looks the same.
  await healthy.succeed('1', '2', '3');
  nowMs += 15_000;
  expect(await broken.report()).toBe('SlowStart');
  // And this may be bad input.
  await broken.fail('4');
  await healthy.succeed('another');
  expect(await broken.report()).toBe('Wait');
  await healthy.succeed('4');
  expect(await broken.report()).toBe('Restart');
  expect((await startPod('a')).first).toBe('SlowStart');
});

test('a worker is not restarted if its failed tasks succeed on another pod only much later, as after an external outage', async () => {
  const { broken, healthy } = await startPair();
  await broken.failSix();
  nowMs += 15_000;
  await broken.report();
  await broken.fail('later');
  for (const call of ['call', 'later']) await healthy.succeed(call);
  expect(await broken.report()).toBe('Wait');
});

test('no pod is taken out of service for failing tasks while all pods of its pool are failing', async () => {
  const { broken, healthy } = await startPair();
  for (let at = 0; at < 100; at += 1) expect([await broken.fail(), await healthy.fail()]).toEqual(['Serve', 'Serve']);
  expect([await healthy.succeed('call'), await broken.succeed()]).toEqual(['Serve', 'Serve']);
  expect(await broken.failTimes(5)).toBe('Pause');
});

test.each([0.3, 0.7])(
  "a task that fails at random (rate %d) keeps a pool's pods out of service under 2 percent of the time, and restarts no worker",
  async (rate) => {
    const pods = Object.values(await startPair());
    const verdicts: unknown[] = [];
    const failed: string[] = [];
    let random = 12_345;
    for (let at = 0; at < 2_000; at += 1) {
      const pod = pods[at % 2]!;
      nowMs = nowMs + 1_000;
      random = (random * 48_271) % 2_147_483_647;
      verdicts.push(await pod.report());
      if (verdicts.at(-1) === 'Wait' || verdicts.at(-1) === 'Pause') continue;
      if (random / 2_147_483_647 < rate) await pod.fail(failed[failed.push(String(at)) - 1]);
      else await pod.succeed(...failed.splice(0));
    }
    expect(verdicts).not.toContain('Restart');
    expect(verdicts.filter((each) => each === 'Wait' || each === 'Pause').length).toBeLessThan(40);
  },
);

test('the only worker of a pool is restarted after each fatal task error, and then takes tasks again', async () => {
  let pod = await startPod('a');
  for (let at = 0; at < 3; at += 1) {
    expect(await pod.fail('call', true)).toBe('Restart');
    pod = await startPod('a');
    expect(pod.first).toBe('SlowStart');
  }
});

test('a pod that keeps failing tasks is taken out of service even while Redis is out of memory', async ({
  onTestFinished,
}) => {
  const { broken } = await startPair();
  await client.config('SET', 'maxmemory', '1');
  onTestFinished(() => client.config('SET', 'maxmemory', '0').then(() => undefined));
  expect(await broken.failSix()).toBe('Wait');
});
