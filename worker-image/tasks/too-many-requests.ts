// The error with which a task says that an API has refused its call. It is part of the public task API.

export interface TooManyRequestsOptions extends ErrorOptions {
  /** The seconds to wait. Default: the queue backs off. */
  readonly retryAfter?: number | undefined;
}

/** A TaskQueue with `throttle` pauses for `retryAfter`, and then runs the call again. Otherwise the task fails. */
export class TooManyRequests extends Error {
  override readonly name = 'TooManyRequests';
  readonly retryAfter: number | undefined;

  constructor(message = 'too many requests', { retryAfter, ...options }: TooManyRequestsOptions = {}) {
    super(message, options);
    this.retryAfter = retryAfter;
  }
}
