import { describe, expect, test } from 'vitest';
import { nullText, stringifyJson } from '#core/base/json-text.ts';
import { briefFailure, engineFailure, type Failure } from '#core/runs/workflow/state/failure.ts';
import { displayError, displayErrorText } from '#core/runs/workflow/state/display-error.ts';

function raised(module: string, type: string, ...args: readonly unknown[]): Failure {
  return { exc: stringifyJson({ exc_type: type, exc_message: args, exc_module: module }), traceback: nullText };
}

const inWords = 'the task ran longer than its time limit of 3 s, and was terminated';

describe('when a task has raised an exception, the status of its Workflow', () => {
  test.each<{ why: string; failure: Failure; type: string; message: string }>([
    {
      why: 'its type and message',
      failure: raised('builtins', 'ValueError', 'no such bucket'),
      type: 'ValueError',
      message: 'no such bucket',
    },
    {
      why: "Celery's bare number of seconds in words",
      failure: raised('billiard.exceptions', 'TimeLimitExceeded', 3),
      type: 'TimeLimitExceeded',
      message: inWords,
    },
    {
      why: 'where a task can return an array',
      failure: raised('kombu.exceptions', 'EncodeError', 'Object of type ndarray is not JSON serializable'),
      type: 'EncodeError',
      message:
        "Object of type ndarray is not JSON serializable; only a Workflow's step in a WorkerPool " +
        "can return it; elsewhere, convert it, or call kombu's register_type",
    },
    {
      why: 'no arguments of a task that has used its retries',
      failure: raised(
        'celery.exceptions',
        'MaxRetriesExceededError',
        "Can't retry log_in[7] args:('ada',) kwargs:{'pin': 1}",
      ),
      type: 'MaxRetriesExceededError',
      message: "Can't retry log_in[7]",
    },
    {
      why: 'no arguments in an error that quotes such an error',
      failure: raised(
        'celery.exceptions',
        'ChordError',
        String.raw`7 raised Error('Can\'t retry log_in[7] args:[1] kwargs:{}')`,
      ),
      type: 'ChordError',
      message: String.raw`7 raised Error('Can\'t retry log_in[7]`,
    },
    {
      why: 'parts of a second',
      failure: raised('billiard.exceptions', 'TimeLimitExceeded', 1.5),
      type: 'TimeLimitExceeded',
      message: 'the task ran longer than its time limit of 1.5 s, and was terminated',
    },
    {
      why: "the operator's own message unchanged",
      failure: engineFailure('TimeLimitExceeded', 'spec: ran longer than its timeLimit of 3 s'),
      type: 'TimeLimitExceeded',
      message: 'spec: ran longer than its timeLimit of 3 s',
    },
    {
      why: 'the number in another exception unchanged',
      failure: raised('shop.orders', 'TimeLimitExceeded', 3),
      type: 'TimeLimitExceeded',
      message: '3',
    },
  ])('shows the exception as a readable type and message: $why', ({ failure, type, message }) => {
    expect(displayError(failure)).toEqual({ type, message });
    expect(displayErrorText(failure)).toBe(`${type}: ${message}`);
  });

  test("omits the task's error text from an operator message that quotes it, if error messages are configured to be hidden", () => {
    const quoting = engineFailure('ConditionFailed', 'spec: retry.when: no int', '; the task failed with E: secret');
    const both = 'spec: retry.when: no int; the task failed with E: secret';
    expect([displayError(quoting).message, displayErrorText(quoting)]).toEqual([both, `ConditionFailed: ${both}`]);
    const discreet = { areDiscreet: true };
    expect(displayError(quoting, discreet)).toEqual({ type: 'ConditionFailed', message: 'spec: retry.when: no int' });
    expect(displayErrorText(quoting, discreet)).toBe('ConditionFailed: spec: retry.when: no int');
    expect(displayError(briefFailure(quoting), discreet).message).not.toContain('secret');
    expect(displayErrorText(raised('m', 'E', 'secret'), discreet)).toBe('E');
  });

  test('shows a long message only up to the length limit', () => {
    const { type, message } = displayError(raised('m', 'T'.repeat(300), 'x'.repeat(300)));
    expect([type.length, message.length]).toEqual([255, 256]);
    expect(displayErrorText(raised('m', 'E', 'x'.repeat(300)))).toHaveLength(256);
  });
});
