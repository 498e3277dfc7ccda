import { expect, test } from 'vitest';
import { parseSelector } from '#core/queues/contents/selector.ts';
import { expectedWaitSeconds } from '#core/queues/contents/waiting/expected-wait.ts';
import { NameCounts } from '#core/queues/contents/waiting/name-counts.ts';
import { waitingFilterOf } from '#core/queues/contents/waiting/waiting-filter.ts';
import { namesText, waitText } from '#core/queues/contents/waiting/waiting-messages.ts';
import { recordFlowReading, ratesOf, takenRateOf, type QueueFlow } from '#core/queues/traffic/queue-flow.ts';
import { withBacklogWait } from '#core/reports/why/queues/why-queue.ts';

const nowMs = Date.parse('2027-01-01T00:00:00Z');
const inAnHour = '2027-01-01T01:00:00+00:00';
const anHourAgo = '2026-12-31T23:00:00+00:00';

test.each([
  { is: 'derived from its position and the rate of the workers', status: { rateOut: '4/s' }, seconds: 1_450 },
  { is: 'no shorter after others were dropped', status: { rateOut: '90/s', rateTaken: '4/s' }, seconds: 1_450 },
  { is: 'unknown while workers take nothing', status: { rateOut: '0/m' }, seconds: undefined },
  { is: 'unknown while no rate is measured', status: {}, seconds: undefined },
  { is: 'unknown in a paused queue', status: { rateOut: '4/s' }, paused: true, seconds: undefined },
  { is: 'not before its eta', status: { rateOut: '4/s' }, eta: inAnHour, seconds: 3_600 },
  { is: 'not changed by an eta that has passed', status: { rateOut: '4/s' }, eta: anHourAgo, seconds: 1_450 },
  { is: 'its eta, if it is scheduled', status: { waiting: 0 }, eta: inAnHour, isScheduled: true, seconds: 3_600 },
  { is: 'never in the past', status: { waiting: 0 }, eta: anHourAgo, isScheduled: true, seconds: undefined },
  {
    is: 'later than its eta behind a longer backlog',
    status: { waiting: 7_200, rateOut: '60/m' },
    eta: inAnHour,
    isScheduled: true,
    seconds: 7_200,
  },
])(
  "a queued task's wait is estimated from its position, its eta and the rate at which workers take tasks: the estimate is $is",
  ({ status, paused = false, eta, isScheduled = false, seconds }) => {
    expect(expectedWaitSeconds({ position: 5_800, isScheduled, eta }, { spec: { paused }, status }, nowMs)).toBe(
      seconds,
    );
  },
);

test('tasks that are dropped from a queue do not count towards the rate at which workers take tasks', () => {
  const flowOf = (dropped: number): QueueFlow => {
    let flow = recordFlowReading(undefined, { atMs: 0, waiting: 9_000, taken: 0 });
    for (let taken = 1; taken <= 400; taken += 1)
      flow = recordFlowReading(flow, {
        atMs: taken * 250,
        waiting: 9_000 - taken - (taken > 300 ? dropped : 0),
        taken,
      });
    return flow;
  };
  expect(ratesOf(flowOf(5_000))?.out).toBeGreaterThan(80);
  expect([takenRateOf(flowOf(5_000)), takenRateOf(flowOf(0))]).toEqual([expect.closeTo(4, 1), undefined]);
});

test("`kubectl arpeggio why` estimates when the last waiting task of a queue starts, unless the queue's pool is broken", () => {
  const queue = { status: { waiting: 5_800, rateOut: '4/s' }, spec: {} } as Parameters<typeof withBacklogWait>[1];
  expect(withBacklogWait({ sentence: 'busy', cause: 'PoolTooSmall' }, queue).sentence).toBe(
    'busy; the last waiting task starts in about 24m',
  );
  expect(withBacklogWait({ sentence: 'broken', cause: 'PoolBroken' }, queue).sentence).toBe('broken');
  expect([0, 45, 7_260].map(waitText)).toEqual(['about 1s', 'about 45s', 'about 2h1m']);
});

test('the tasks listed ahead of a task never outnumber its position in the queue', () => {
  const counts = new NameCounts('abcdefg'.split('').map((task, at) => ({ task, count: 1_000 * (at + 1) })));
  expect(namesText(counts.topNames(28_000), 28_000)).toBe(
    'g (7,000), f (6,000), e (5,000), d (4,000), c (3,000), 3,000 others',
  );
  expect(namesText(counts.topNames(13_500), 13_500)).toBe('g (7,000), f (6,000), e (500)');
});

test.each([
  { labels: '', fields: 'queue=mail', does: 'lists' },
  { labels: 'task=send', fields: 'taskId in (a%2Cb,c)', does: 'finds' },
  { labels: '', fields: 'text=SEN,text=%2Cb', does: 'finds' },
  { labels: 'task!=send', fields: '', does: 'misses' },
  { labels: 'app=shop', fields: 'task=send', does: 'reads nothing' },
  { labels: 'queue=other', fields: '', does: 'reads nothing' },
  { labels: '', fields: 'id=a', does: 'is refused' },
])(
  'label and field selectors filter the list of waiting tasks: with labels "$labels" and fields "$fields", the request $does',
  ({ labels, fields, does }) => {
    const [ofLabels = [], ofFields = []] = [labels, fields]
      .map(parseSelector)
      .map((each) => (each.ok ? each.value : []));
    const choice = waitingFilterOf(ofLabels, ofFields);
    const { within, isSearch } = choice.ok ? choice.value : { within: undefined, isSearch: false };
    const isFound = within?.({ namespace: 'shop', name: 'mail' })?.({ task: 'send', id: 'a,b', mark: '' });
    const found = isSearch ? 'finds' : 'lists';
    const unread = choice.ok ? 'reads nothing' : 'is refused';
    expect(isFound === undefined ? unread : isFound ? found : 'misses').toBe(does);
  },
);
