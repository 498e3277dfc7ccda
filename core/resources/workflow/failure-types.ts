/** Types of failures of a Workflow's steps that the operator itself detects, in addition to those that workers report. */
export const failureTypes = {
  ResultTooLarge:
    'A result, or a list of results, is too large. Use a value store (an object store or volume for large ' +
    'values), or return a reference to the data.',
  ValueNotStored:
    'The task ran, but its large result could not be written to the value store. The message gives the cause.',
  ValueUnavailable:
    'The task did not run, because a large value in its arguments could not be loaded: the value is missing ' +
    'from the value store, or the worker cannot reach the store.',
  ResultUnreadable:
    'The task ran, but its worker stored the result in an unsupported format, such as pickle. The message ' +
    'names the setting.',
  ResultLost: 'A result that was still needed is missing from Redis.',
  WorkerLost:
    'The task lost its worker more times than allowed. If only a child process died and the worker reported ' +
    'that, the type is WorkerLostError. Both count towards the same limit.',
  HandlerTimeout: 'A callback, errback or clean-up did not end in time after a cancel or the deadline.',
  WaitLimitExceeded:
    'The task did not start within its waitLimit after becoming due. The message says what it was waiting for.',
  TimeLimitExceeded:
    'The task ran longer than its timeLimit, and its worker neither stopped it nor reported the timeout.',
  Expired: 'No worker started the task before the time in its field `expires`.',
  Unstoppable: 'The task was asked to stop but had not done so in time. Its result is ignored.',
  NoSuchField: 'A reference such as {$result: name.key} names a field that the result of that step does not have.',
  NotAList: 'The input of a map is not a list or is too long, or the map sets unpack: true and an item is not a list.',
  BatchMismatch: 'The task of a map that sets `batch` did not return a list with exactly one result for each item.',
  TooManyFailures:
    'More items of a map, or elements of a group or chord, failed than its maxFailures allows. The others were ' +
    'stopped or never sent.',
  TooManyRepeats: 'The condition `until` of a `repeat` element was still false after maxTimes passes.',
  SignalRejected: 'The sender of the signal made the `wait` step fail. The message has the reason that they gave.',
  TooManyMembers:
    'Expanding nested maps or loops would exceed the maximum size of a workflow. The message says what to change.',
  ConditionFailed:
    'The CEL expression in the field `when` or `retry.when` could not be evaluated. The message gives the cause.',
  NoResult:
    'The worker finished the task without storing a result: the task raised Ignore or Reject, its result is ' +
    'ignored, or its message could not be read.',
  PoisonMessage:
    'Workers repeatedly died while running only this task. Its message was moved to the dead-letter queue.',
} as const;
