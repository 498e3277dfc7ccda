import { expect, test } from 'vitest';
import { unloadedLists, withoutCounts } from '../../../dashboard/page/rows/row-store.ts';
import { waitingInQueue } from '../../../dashboard/page/rows/waiting-tasks.ts';
import { queueRow } from '../../../dashboard/server/rows/queue-row.ts';
import { queue } from '../../support/fixtures/why-objects.ts';

test("while no operator is running, the dashboard shows a queue's number of waiting tasks as unknown instead of 0", () => {
  const lists = { ...unloadedLists, queues: [queueRow(queue('mail', { waiting: 0, held: 0 }))] };
  expect([lists, withoutCounts(lists)].map(({ queues }) => queues?.map(waitingInQueue))).toEqual([[0], [undefined]]);
});
