import { describe, expect, test } from 'vitest';
import { encodeException } from '#core/celery/results/exception.ts';
import { toRaisedError } from '#worker/tasks/errors/to-celery-exception.ts';

class Timeout extends Error {}
class ReadTimeout extends Timeout {
  override name = 'ReadTimeout';
}

const full = new RangeError('the disk is full');
const circle = new Error('a');
circle.cause = new Error('b', { cause: circle });

describe('a value that a task throws is converted to a Celery exception', () => {
  test.each<{ why: string; thrown: unknown; type: string; message: string }>([
    { why: 'an error', thrown: new TypeError('no'), type: 'TypeError', message: 'no' },
    { why: 'an error of a custom class', thrown: new ReadTimeout('late'), type: 'ReadTimeout', message: 'late' },
    { why: 'text', thrown: 'no', type: 'Error', message: 'no' },
    { why: 'nothing', thrown: undefined, type: 'Error', message: 'undefined' },
    {
      why: 'an object',
      thrown: { code: 'P2002', message: 'there already' },
      type: 'Error',
      message: "{ code: 'P2002', message: 'there already' }",
    },
    {
      why: 'the first cause',
      thrown: new Error('not stored', { cause: new Error('no page', { cause: full }) }),
      type: 'Error',
      message: 'not stored (caused by RangeError: the disk is full)',
    },
    {
      why: 'a cause that the message already contains',
      thrown: new Error('not stored: the disk is full', { cause: full }),
      type: 'Error',
      message: 'not stored: the disk is full',
    },
    {
      why: 'the errors with which all promises were rejected',
      thrown: new AggregateError([new Error('one is down'), 'two'], 'all were rejected'),
      type: 'AggregateError',
      message: 'all were rejected (caused by one is down)',
    },
    { why: 'an error that is its own cause', thrown: circle, type: 'Error', message: 'a (caused by b)' },
  ])('with the right type and message for $why', ({ thrown, type, message }) => {
    const { exception } = toRaisedError(thrown, 'tasks');
    expect([exception.type, JSON.parse(exception.messageText)]).toEqual([type, [message]]);
  });

  test('with the names of its base classes', () => {
    const stored = JSON.parse(encodeException(toRaisedError(new ReadTimeout('late'), 'tasks').exception)) as unknown;
    expect(stored).toEqual({
      exc_type: 'ReadTimeout',
      exc_message: ['late'],
      exc_module: 'tasks',
      exc_bases: ['Timeout', 'Error'],
    });
  });

  test('with the stacks of all causes, the root cause first, as in Python', () => {
    const { traceback } = toRaisedError(new Error('not stored', { cause: full }), 'tasks');
    expect(traceback).toMatch(
      /^RangeError: the disk is full\n +at .*\n\nThe above exception was the direct cause of the following exception:\n\nError: not stored\n +at /s,
    );
    const many = toRaisedError(new AggregateError(Array.from({ length: 1_000 }, (_, n) => `e${n}`)), 'tasks').traceback;
    expect(many).toContain('1000 exceptions, the above among them, were the cause of the following exception:');
    expect(many?.length).toBeLessThan(10_000);
  });
});
