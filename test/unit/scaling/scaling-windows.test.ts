import { expect, test } from 'vitest';
import { checkManifests } from '#cli/check/check-manifests.ts';
import { parseManifests } from '#cli/manifest/parse-manifests.ts';
import type { ScalingWindow } from '#core/resources/worker-pool/scaling-window.ts';
import { decidePoolSize, memoryAfterApply, type SizeMemory } from '#core/pools/scaling/decide-pool-size.ts';
import { withWindows } from '#core/pools/scaling/scaling-windows.ts';
import { convertedWith, deployment, object } from '../cli/convert-workloads.ts';

const base = {
  kind: 'Auto',
  minReplicas: 0,
  maxReplicas: 9,
  slotsPerReplica: 1,
  tasksPerSlot: 1,
  scaleDownDelayMs: 60_000,
} as const;
const window = (start: string, end: string, minReplicas = 3): ScalingWindow => ({
  start,
  end,
  timeZone: 'Europe/Berlin',
  minReplicas,
});
const office = window('0 8 * * 1-5', '0 18 * * 1-5');

function decide(
  windows: ScalingWindow[],
  nowMs: number,
  { waiting = 0, isPaused = false, memory = {} }: { waiting?: number; isPaused?: boolean; memory?: SizeMemory } = {},
) {
  const seen = { replicas: memory.requested ?? 0, demand: { waiting, held: 0, inFlight: 0 } };
  return decidePoolSize({ nowMs, isPaused, seen, workers: [], spec: withWindows(base, windows, nowMs) }, memory);
}

/** The sizes that an idle pool wants, if it decides again only when it asks to. */
function sizesBetween(windows: ScalingWindow[], from: string, to: string): string {
  const sizes: string[] = [];
  let memory: SizeMemory = {};
  for (let nowMs = Date.parse(from); nowMs < Date.parse(to);) {
    const decision = decide(windows, nowMs, { memory });
    const { replicas, recheckAtMs = Infinity } = decision.verdict;
    if (replicas !== memory.requested) sizes.push(`${new Date(nowMs).toISOString().slice(8, 16)}=${replicas}`);
    memory = memoryAfterApply(decision, replicas);
    expect(decision.recheckAtMs).toBeLessThanOrEqual(recheckAtMs);
    nowMs = decision.recheckAtMs;
  }
  return sizes.join(' ');
}

// Berlin is at UTC+1 until 2027-03-28T01:00Z, and at UTC+2 until 2027-10-31T01:00Z. January 8 is a Friday.
test.for<[string, ScalingWindow[], string, string, string]>([
  ['on weekdays', [office], '01-08', '01-12', '08T00:00=0 08T07:00=3 08T17:01=0 11T07:00=3 11T17:01=0'],
  ['across midnight', [window('0 22 * * *', '0 6 * * *')], '01-08', '01-09', '08T00:00=3 08T05:01=0 08T21:00=3'],
  [
    'that end where they start again',
    [window('0 0 * * 1-5', '0 0 * * 2-6')],
    '01-07',
    '01-10',
    '07T00:00=3 08T23:01=0',
  ],
  [
    'that overlap',
    [window('0 12 * * *', '0 20 * * *', 2), office],
    '01-08',
    '01-09',
    '08T00:00=0 08T07:00=3 08T17:01=2 08T19:01=0',
  ],
  [
    'on a day of the month or a weekday',
    [window('0 8 9 * 5', '0 9 9 * 5')],
    '01-08',
    '01-11',
    '08T00:00=0 08T07:00=3 08T08:01=0 09T07:00=3 09T08:01=0',
  ],
  [
    'whose start is skipped in spring',
    [window('30 2 * * *', '0 6 * * *')],
    '03-27',
    '03-29',
    '27T00:00=0 27T01:30=3 27T05:01=0 28T01:00=3 28T04:01=0',
  ],
  [
    'that are skipped entirely',
    [window('0 2 * * *', '30 2 * * *')],
    '03-27',
    '03-29',
    '27T00:00=0 27T01:00=3 27T01:31=0',
  ],
  [
    'across the repeated hour in autumn',
    [window('0 22 * * *', '0 6 * * *')],
    '10-31',
    '11-01',
    '31T00:00=3 31T05:01=0 31T21:00=3',
  ],
  [
    'beside an invalid one',
    [window('0 25 * * *', '0 6 * * *', 9), office],
    '01-08',
    '01-09',
    '08T00:00=0 08T07:00=3 08T17:01=0',
  ],
])(
  'an idle pool has pods from the start until scaleDownDelay after the end of windows %s',
  ([, windows, from, to, sizes]) => {
    expect(sizesBetween(windows, `2027-${from}`, `2027-${to}`)).toBe(sizes);
  },
);

test.for([
  { facts: {}, replicas: 3, reason: 'Window' },
  { facts: { waiting: 5 }, replicas: 5, reason: 'Demand' },
  { facts: { isPaused: true }, replicas: 0, reason: 'Paused' },
])('in a window of 3 pods, a pool has $replicas for the reason $reason', ({ facts, ...verdict }) => {
  expect(decide([office], Date.parse('2027-01-08T12:00Z'), facts).verdict).toMatchObject(verdict);
});

test.for<[Partial<ScalingWindow>, RegExp]>([
  [{ end: '0 24 * * *' }, /windows\[0\]\.end has "24" as its hour/],
  [{ start: '0 8 31 2 *' }, /windows\[0\]\.start never matches/],
  [{ timeZone: 'Europe/Berlim' }, /windows\[0\]\.timeZone .* did you mean Europe\/Berlin/],
  [{ start: '0 0 8 * * *' }, /need five fields/],
  [{ end: office.start }, /must differ/],
  [{ minReplicas: 10 }, /must not be greater than maxReplicas/],
])('`arpeggio check` refuses a window with %j', ([fields, says]) => {
  const spec = { queues: ['a'], image: 'a:1', autoscaling: { maxReplicas: 9, windows: [{ ...office, ...fields }] } };
  const text = JSON.stringify(object('WorkerPool', 'a', { apiVersion: 'arpeggio.dev/v1alpha1', spec }));
  const { findings } = checkManifests(parseManifests({ name: 'pool.yaml', text }).manifests);
  expect(findings.map(({ path, message }) => `${path} ${message}`)).toEqual([expect.stringMatching(says)]);
});

const queueTrigger = { type: 'redis', metadata: { listName: 'celery' } };
const cronTrigger = (fields: object = {}) => ({
  type: 'cron',
  metadata: { timezone: 'Europe/Berlin', start: office.start, end: office.end, desiredReplicas: '3', ...fields },
});

test.for<[string, object, object, RegExp]>([
  [
    'beside a queue',
    { triggers: [queueTrigger, cronTrigger()] },
    { maxReplicas: 100, windows: [office] },
    /but not its redis trigger:/,
  ],
  [
    'above the maximum',
    { maxReplicaCount: 2, triggers: [queueTrigger, cronTrigger()] },
    { windows: [{ minReplicas: 2 }] },
    /range/,
  ],
  [
    'below the minimum while active',
    { idleReplicaCount: 0, minReplicaCount: 4, triggers: [queueTrigger, cronTrigger()] },
    { minReplicas: 0, windows: [{ minReplicas: 4 }] },
    /range/,
  ],
  [
    'with a step of one day',
    { triggers: [queueTrigger, cronTrigger({ start: '0  8 */1 * 1-5' })] },
    { windows: [office] },
    /range/,
  ],
  ['alone', { triggers: [cronTrigger()] }, { maxReplicas: 3, windows: [office] }, /CHOOSE: outside its windows/],
  [
    'that is invalid',
    { triggers: [cronTrigger({ timezone: 'Local' })] },
    { maxReplicas: 100 },
    /CHOOSE: the cron trigger .*Local/,
  ],
])("`kubectl arpeggio init --from` converts KEDA's cron trigger %s", async ([, spec, autoscaling, says]) => {
  const scaler = object('ScaledObject', 'size', { spec: { scaleTargetRef: { name: 'worker' }, ...spec } });
  const { pool, text } = await convertedWith({ follow: true }, deployment(), scaler);
  expect(pool).toMatchObject({ autoscaling });
  expect(text).toMatch(says);
});
