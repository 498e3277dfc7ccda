import { expect, test } from 'vitest';
import { decodeOutboxEntry, encodeOutboxEntry } from '#io/brokers/outbox-entry.ts';
import { addressesOf, pushedMessage } from '#io/brokers/redis/queue-address.ts';

const lists = { listFor: (queue: string) => `${queue}:ours`, listForCelery: (queue: string) => `${queue}:Celery's` };
const addressOf = addressesOf({ db: 3, prefix: 'a-', lists });

test.each([
  { isForCelery: false, list: 'gpu:ours' },
  { isForCelery: true, list: "gpu:Celery's" },
])(
  'a message that was saved for later publishing goes to the Redis list that its queue uses at the time of sending: $list',
  ({ isForCelery, list }) => {
    const text = encodeOutboxEntry({ broker: 'arpeggio', queue: 'gpu', priority: 9, isForCelery }, 'm');
    expect(pushedMessage(decodeOutboxEntry(text), addressOf)).toEqual({ list, bell: 'a-arp:bell:gpu', message: 'm' });
  },
);

test('an unsent message that version 0.1.0 saved for later publishing goes to the Redis list that 0.1.0 chose', () => {
  const text = '{"broker":"arpeggio","list":"a-gpu:3","bell":"a-arp:bell:gpu","message":"m"}';
  const pushed = { list: 'a-gpu:3', bell: 'a-arp:bell:gpu', message: 'm' };
  expect(pushedMessage(decodeOutboxEntry(text), addressOf)).toEqual(pushed);
});
