import { expect, test } from 'vitest';
import { unloadedLists, withoutCounts } from '../../../dashboard/page/rows/row-store.ts';
import { waitingInQueue } from '../../../dashboard/page/rows/waiting-tasks.ts';
import { queueRow } from '../../../dashboard/server/rows/queue-row.ts';
import { queue } from '../../support/fixtures/why-objects.ts';

test('without an operator, the number of waiting tasks is unknown and not 0', () => {
  const lists = { ...unloadedLists, queues: [queueRow(queue('mail', { waiting: 0, held: 0 }))] };
  expect([lists, withoutCounts(lists)].map(({ queues }) => queues?.map(waitingInQueue))).toEqual([[0], [undefined]]);
});
