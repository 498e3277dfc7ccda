import { expect, test } from 'vitest';
import { leave } from '#cli/kubectl/fleet/leave.ts';
import type { CronWorkflow } from '#core/resources/schedules/cron-workflow.ts';
import { trafficRulesOf } from '#core/resources/task-queue/traffic-rules-of.ts';
import { findTroubles } from '#core/reports/why/doctor/troubles.ts';
import { unfinishedInQueue, uninstallEffects, type LeavingQueue } from '#core/reports/why/queues/leaving.ts';
import { etaPermitsCause } from '#core/reports/why/queues/queue-limits.ts';
import { KubeError } from '#io/kube/kube-error.ts';
import { pool, queue } from '../../support/fixtures/why-objects.ts';
import { listOf, performed } from '../cli/kubectl/fake-call.ts';

function leaving(spec: object, counts: object): LeavingQueue {
  return { queue: queue('q', {}, spec), backlog: { queueName: 'q', waiting: 0, scheduled: 0, dead: 0, ...counts } };
}

test.each([
  ['waiting tasks are for any worker', {}, { waiting: 9, dead: 1 }, []],
  ['waiting canvases need the operator', { canvases: {} }, { waiting: 2 }, ['has 2 unread canvases']],
  ['clients still use the queue', { canvases: {} }, { acceptsCanvases: true }, ['still gets canvases']],
  ['messages are still in Redis', {}, { scheduled: 1, parked: 2 }, ['returning 3 scheduled or keyed messages']],
  ['a worker died with messages', {}, { deadWorkers: 1 }, ['in flight at 1 dead worker']],
  ['key rules may still park messages', {}, { parked: 0 }, ['still returning']],
])(
  '`kubectl arpeggio leave` reports what still keeps a queue from going back to plain Celery: %s',
  (_why, spec, counts, parts) => {
    const sentences = unfinishedInQueue(leaving(spec, counts)).map(({ sentence }) => sentence);
    expect(sentences).toEqual(parts.map((part) => expect.stringContaining(part) as string));
  },
);

test.each([
  [true, [/Secret ml\/arpeggio is deleted.* 4 waiting tasks/]],
  [undefined, [/you may not read the connection Secret ml\/arpeggio; if the chart made it/]],
  [false, []],
])(
  '`kubectl arpeggio leave` lists the effects of an uninstall, depending on whether the chart created the connection Secret: %s',
  (isOfChart, ofConnection) => {
    const schedules = [false, true].map(
      (suspend) => ({ ...queue('nightly', {}), spec: { suspend } }) as unknown as CronWorkflow,
    );
    const effects = uninstallEffects({
      queues: [leaving({ rateLimit: '1/s', paused: false }, { waiting: 4, dead: 2 })],
      pools: [pool('shop', {}, { celery: { beat: {} } })],
      schedules,
      isOfChart: () => isOfChart,
    });
    const others = [
      /2 dead letters/,
      /has rateLimit, which/,
      /CronWorkflow ml\/nightly stops/,
      /ml\/shop .*celery beat/,
    ];
    expect(effects.map(({ sentence }) => sentence)).toEqual(
      [...ofConnection, ...others].map((pattern) => expect.stringMatching(pattern) as string),
    );
  },
);

test('a TaskQueue that is going back to plain Celery (`leaving: true`) ignores its `canvases` and `perKey` settings, but keeps `maxInFlight`', () => {
  expect(trafficRulesOf({ leaving: true, canvases: {} })).toBeUndefined();
  expect(trafficRulesOf({ leaving: true, perKey: { key: 'task' }, maxInFlight: 2 })).toEqual({ maxInFlight: 2 });
});

test('`kubectl arpeggio doctor` warns once for each namespace about TaskQueues that are still set to go back to plain Celery (`leaving: true`)', () => {
  const queues = ['a', 'b'].map((name) => queue(name, { waiting: 0 }, { leaving: true }));
  expect(findTroubles({ queues })).toMatchObject([
    { level: 'Warning', why: { command: 'kubectl arpeggio leave --undo -n ml' }, sufferers: [{ name: 'b' }] },
  ]);
});

test('when tasks with an eta use up `maxInFlight` of a queue that is going back to plain Celery, the advice is to raise that limit', () => {
  const cause = etaPermitsCause(queue('q', {}, { leaving: true, maxInFlight: 2 }));
  expect(cause?.sentence).toContain('with leaving: true');
  expect(cause?.command).toContain('{"spec":{"maxInFlight":4}}');
});

test.each([
  ['the data API is off', false, 'nothing was changed: the data API', 0],
  ['the CRD drops the field', true, 'did not keep spec.leaving', 1],
])('`kubectl arpeggio leave` stops with an error if %s', async (_why, hasDataApi, message, patches) => {
  const methods: string[] = [];
  const { code, err } = await performed(leave, {
    answer: ({ method, path }) => {
      methods.push(method);
      if (path.includes('data.arpeggio.dev')) return hasDataApi ? {} : undefined;
      return path.endsWith('/taskqueues') ? listOf([queue('q', {})]) : queue('q', {});
    },
  });
  expect([code, methods.filter((method) => method === 'PATCH').length]).toEqual([2, patches]);
  expect(err).toContain(message);
});

test("`kubectl arpeggio leave` continues when the operator's data API is available again after a missed probe", async () => {
  const errors = [new KubeError('ServerFailed', 'service unavailable', { status: 503 })];
  const { err } = await performed(leave, {
    answer: ({ path }) => {
      if (!path.includes('data.arpeggio.dev'))
        return path.endsWith('/taskqueues') ? listOf([queue('q', {})]) : queue('q', {});
      const error = errors.pop();
      if (error !== undefined) throw error;
      return {};
    },
  });
  expect(err).toContain('did not keep spec.leaving');
});
