import { expect, test } from 'vitest';
import { beatEntriesOf, beatStatusOf } from '#core/resources/worker-pool/beat-status.ts';
import { expectedOfBeat } from '#operator/forecast/forecasts.ts';
import { condition, pool } from '../../../support/fixtures/why-objects.ts';

const cursor = { task: 't', rule: 'every 1d', sent: 1, missed: 0, next_at: 90_000_000 };

test.each<[string, object, { queueNames?: string[]; sends?: 'True' | 'False' }, readonly string[]]>([
  ['on the queue of its last run', { queue: 'gpu' }, {}, ['main/gpu at 90000']],
  ['on the only queue of its pool before its first run', {}, {}, ['main/cpu at 90000']],
  ['nowhere if the pool has several queues then', {}, { queueNames: ['cpu', 'mail'] }, []],
  ['nowhere if its last run could not be sent', { error: 'TypeError' }, {}, []],
  ['nowhere while no beat sends', { queue: 'gpu' }, { sends: 'False' }, []],
])(
  "the autoscaler forecasts the next task of a Celery beat entry only if it knows the task's queue: the task is expected %s",
  (_where, more, { queueNames = ['cpu'], sends = 'True' }, work) => {
    const beat = beatStatusOf(beatEntriesOf({ nightly: JSON.stringify({ ...cursor, ...more }) }));
    const shop = pool('shop', { beat, conditions: [condition('BeatSending', sends, '')] });
    const expected = expectedOfBeat(shop, { ref: { namespace: 'ml', name: 'main' }, queueNames });
    expect(expected.map(({ queue, atMs }) => `${queue} at ${atMs}`)).toEqual(work);
  },
);
