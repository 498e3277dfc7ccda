// The error with which Arpeggio's own HTTP servers, such as the data API, refuse a request. It is sent as a Kubernetes
// `Status` object.

/** The reasons of `Status` objects that our servers use, with their HTTP codes. */
const codes = {
  BadRequest: 400,
  Unauthorized: 401,
  Forbidden: 403,
  NotFound: 404,
  MethodNotAllowed: 405,
  NotAcceptable: 406,
  Conflict: 409,
  UnsupportedMediaType: 415,
  Invalid: 422,
  TooManyRequests: 429,
  InternalError: 500,
  BadGateway: 502,
  ServiceUnavailable: 503,
} as const;

export type FailureReason = keyof typeof codes;

/** A refused request. The message is meant for the user, because kubectl prints it. */
export class ApiFailure extends Error {
  override readonly name = 'ApiFailure';
  readonly reason: FailureReason;
  readonly #missing: string | undefined;

  /** `missing` tells a client what was not found. It arrives in `KubeError.causes`. */
  constructor(reason: FailureReason, message: string, options?: ErrorOptions & { missing?: 'NoRun' | 'NoMap' }) {
    super(message, options);
    this.reason = reason;
    this.#missing = options?.missing;
  }

  get code(): number {
    return codes[this.reason];
  }

  /** The response body, in the form that every Kubernetes client understands. */
  toStatus(): object {
    const { code, message, reason } = this;
    const details = this.#missing === undefined ? {} : { details: { causes: [{ reason: this.#missing }] } };
    return { kind: 'Status', apiVersion: 'v1', metadata: {}, status: 'Failure', message, reason, code, ...details };
  }
}
