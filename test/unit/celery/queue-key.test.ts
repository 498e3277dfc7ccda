import { describe, expect, test } from 'vitest';
import { possibleQueueKeys, queueKey, queueKeys, separatorIn } from '#core/celery/queue-key.ts';

describe('the Redis lists of a queue whose Celery app sets `priority_steps` and `sep`', () => {
  const ten = { steps: [0, 1, 2, 3, 4, 5, 6, 7, 8, 9], separator: ':' };
  test.each([
    { lists: ten, priority: 0, list: 'q' },
    { lists: ten, priority: 4, list: 'q:4' },
    { lists: ten, priority: 255, list: 'q:9' },
    { lists: { steps: [0, 5], separator: ':' }, priority: 4, list: 'q' },
    { lists: { steps: [0, 5], separator: ':' }, priority: 9, list: 'q:5' },
  ])('hold messages of priority $priority in $list', ({ lists, priority, list }) => {
    expect(queueKey('q', priority, lists)).toBe(list);
    expect(queueKeys('q', lists)).toContain(list);
    expect(possibleQueueKeys('q', ['\x06\x16', ':'])).toContain(list);
  });
});

/** Members of `_kombu.binding.QUEUE` as Celery 5.7 wrote them. */
test.each([
  { binding: 'celery::celery', queue: 'celery', separator: ':' },
  { binding: 'celery\x06\x16\x06\x16celery', queue: 'celery', separator: '\x06\x16' },
  { binding: 'a:b::a:b', queue: 'a:b', separator: ':' },
  { binding: 'other::celery', queue: 'celery', separator: undefined },
  { binding: 'celery:pattern:celery', queue: 'celery', separator: undefined },
  { binding: 'celery', queue: 'celery', separator: undefined },
])(
  "an app's priority separator is detected from kombu's binding in Redis, if possible: $binding gives $separator",
  ({ binding, queue, separator }) => {
    expect(separatorIn(binding, queue)).toBe(separator);
  },
);
