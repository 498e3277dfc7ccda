import { expect, test } from 'vitest';
import { messageFromTraceback } from '#core/celery/results/python-message.ts';

const frame = '  File "/app/tasks.py", line 7, in run\n    raise problem\n    ^^^^^^^^^^^^^\n';
const begin = `Traceback (most recent call last):\n${frame}`;
const during = '\nDuring handling of the above exception, another exception occurred:\n\n';
const because = '\nThe above exception was the direct cause of the following exception:\n\n';

/** As Python 3.11 prints them, below a Celery worker. */
test.each([
  {
    why: 'its own words',
    type: 'PaymentRefused',
    text: `${begin}shop.PaymentRefused: order 7 was refused\n`,
    says: 'order 7 was refused',
  },
  { why: 'a class within a class', type: 'Outer.Inner', text: `${begin}shop.Outer.Inner: in\n`, says: 'in' },
  { why: 'no message', type: 'AssertionError', text: `${begin}AssertionError\n`, says: '' },
  {
    why: 'lines, one of which looks like an exception',
    type: 'ValueError',
    text: `${begin}ValueError: one\nValueError: two\n  three\n\nfour\n`,
    says: 'one\nValueError: two\n  three\n\nfour',
  },
  {
    why: 'notes',
    type: 'ValueError',
    text: `${begin}ValueError: boom\nsee the manual\n`,
    says: 'boom\nsee the manual',
  },
  {
    why: 'a cause',
    type: 'ValueError',
    text: `${begin}KeyError: 'x'\n${because}${begin}ValueError: second\n`,
    says: 'second',
  },
  {
    why: 'an exception of the same class before it',
    type: 'ValueError',
    text: `${begin}ValueError: first\n${during}${begin}ValueError: second\n`,
    says: 'second',
  },
  {
    why: 'a whole chain of tracebacks as its message',
    type: 'RuntimeError',
    text: `${begin}RuntimeError: child:\n${begin}KeyError: 'x'\n${during}${begin}TypeError: y\n`,
    says: `child:\n${begin}KeyError: 'x'\n${during}${begin}TypeError: y`,
  },
  {
    why: 'a place in a text that Python could not read',
    type: 'SyntaxError',
    text: `${begin}  File "<string>", line 1\n    x y\n      ^\nSyntaxError: invalid syntax\n`,
    says: 'invalid syntax',
  },
  {
    why: 'others within',
    type: 'ExceptionGroup',
    text: `  + Exception Group ${begin.replaceAll('\n ', '\n  |   ')}  | ExceptionGroup: many (1 sub-exception)\n  +-+---------------- 1 ----------------\n    | ValueError: 1\n`,
    says: 'many (1 sub-exception)',
  },
  { why: 'another class at its end', type: 'ValueError', text: `${begin}KeyError: 'x'\n`, says: undefined },
  { why: "JavaScript's form", type: 'Error', text: 'Error: no\n    at run (/app/tasks.ts:7:9)', says: undefined },
])('the exception message is extracted from a Python traceback: with $why, it is "$says"', ({ type, text, says }) => {
  expect(messageFromTraceback(text, type)).toBe(says);
});
