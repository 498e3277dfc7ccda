import { expect, test } from 'vitest';
import {
  judgeSettingsSafe,
  withoutStaleSettingsSafe,
  withoutServedQueues,
} from '#operator/conditions/settings-safe.ts';

test.each([
  { why: 'no worker has reported', concerns: undefined, want: undefined },
  { why: 'nothing was found', concerns: {}, want: { status: 'True', reason: 'AllSafe' } },
  { why: 'a newer worker reports an unknown reason', concerns: { Newer: ['x'] }, want: { reason: 'AllSafe' } },
  {
    why: 'two things were found',
    concerns: { AcknowledgedEarly: ['shop.pay', 'shop.ship'], ResultsNotJson: ['pickle'] },
    want: {
      type: 'SettingsSafe',
      status: 'False',
      reason: 'ResultsNotJson',
      message: expect.stringMatching(
        /^results are written as pickle.*result_serializer.*; shop\.pay, shop\.ship/,
      ) as string,
    },
  },
  {
    why: 'settings are only replaced',
    concerns: { SettingsReplaced: ['broker_url', 'broker_vhost', 'worker_concurrency', 'of_a_newer_launcher'] },
    want: {
      status: 'True',
      reason: 'SettingsReplaced',
      message:
        "the pool replaces settings of the app: broker_url and broker_vhost with the connection's broker, worker_concurrency with spec.concurrency, of_a_newer_launcher with its own value",
    },
  },
  {
    why: 'a key may be one of the app itself',
    concerns: { SettingsReplaced: ['worker_pool'], SettingsUnknown: ['beat_dburi'] },
    want: {
      status: 'True',
      reason: 'SettingsUnknown',
      message: expect.stringMatching(/beat_dburi.*worker_pool/) as string,
    },
  },
  {
    why: 'its Celery is newer than the tested ones',
    concerns: { CeleryUntested: ['6.0.1'] },
    want: { status: 'Unknown', reason: 'CeleryUntested', message: expect.stringContaining('6.0.1 is newer') as string },
  },
  {
    why: 'one setting is unsafe and another is replaced',
    concerns: { SettingsReplaced: ['worker_pool'], OptionRefused: ['--beat'] },
    want: { status: 'False', reason: 'OptionRefused', message: expect.stringMatching(/--beat.*worker_pool/) as string },
  },
])(
  "a Celery pool's SettingsSafe condition reflects what its workers report about the app's settings, when $why",
  ({ concerns, want }) => {
    const verdict = judgeSettingsSafe(concerns);
    if (want === undefined) expect(verdict).toBeUndefined();
    else expect(verdict).toMatchObject(want);
  },
);

test("a pool warns about only those queues in its Celery app's settings that have no TaskQueue", () => {
  const told = { QueueMissing: ['celery', 'reports'] };
  const verdict = judgeSettingsSafe(withoutServedQueues(told, new Set(['celery'])));
  expect(verdict).toMatchObject({ status: 'False', reason: 'QueueMissing' });
  expect(verdict?.message).toMatch(/^the app names the queue reports, /);
  const all = withoutServedQueues(told, new Set(['celery', 'reports']));
  expect(judgeSettingsSafe(all)).toMatchObject({ status: 'True' });
});

test('a pool that changes its runtime from Celery to TypeScript loses its SettingsSafe condition', () => {
  const conditions = [{ type: 'Ready' }, { type: 'SettingsSafe' }];
  expect(withoutStaleSettingsSafe(conditions, 'Celery')).toEqual(conditions);
  expect(withoutStaleSettingsSafe(conditions, 'TypeScript')).toEqual([{ type: 'Ready' }]);
});
