// The errors with which `AsyncResult.get` and `Client.signal` reject.
import type { Failure } from './transport.ts';

/** A task or canvas has failed, or was revoked. */
export class TaskFailed extends Error {
  override readonly name = 'TaskFailed';
  readonly id: string;
  /** The class of the task's error, such as `ValueError`. It is `TaskRevokedError` after a revoke. */
  readonly type: string;
  /** The task's stack trace, as its worker wrote it. */
  readonly traceback: string | undefined;

  constructor(id: string, { type, message, traceback }: Failure) {
    super(message === '' ? type : `${type}: ${message}`);
    this.id = id;
    this.type = type;
    this.traceback = traceback;
  }
}

/** The `timeout` of `get` has passed. The task keeps running. */
export class TimeoutError extends Error {
  override readonly name = 'TimeoutError';
}

/** The result cannot be read by this client, however long it waits. */
export class ResultUnavailable extends Error {
  override readonly name = 'ResultUnavailable';

  constructor(id: string, why: string) {
    super(`the result of ${id} cannot be read: ${why}`);
  }
}

/** A signal did not count. The message says why. */
export class SignalRefused extends Error {
  override readonly name = 'SignalRefused';
}
