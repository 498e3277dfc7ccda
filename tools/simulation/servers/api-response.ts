// The responses of the simulation's fake Kubernetes API server, and its errors in the form of a `Status` object.

/** An HTTP response. */
export interface ApiResponse {
  readonly status: number;
  readonly body: string;
  readonly retryAfter?: string;
}

/**
 * A rejected request. It is thrown where the problem is found, and `FakeApiServer.handle` turns it into the response.
 */
export class ApiRefusal extends Error {
  override readonly name = 'ApiRefusal';
  readonly answer: ApiResponse;

  constructor(status: number, reason: string, message: string) {
    super(message);
    this.answer = errorResponse(status, reason, message);
  }
}

export function errorResponse(status: number, reason: string, message: string, retryAfter?: string): ApiResponse {
  const body = JSON.stringify(statusOf(status, reason, message));
  return retryAfter === undefined ? { status, body } : { status, body, retryAfter };
}

/** The watch event that reports an error, such as an expired resource version. */
export function errorLine(status: number, reason: string, message: string): string {
  return JSON.stringify({ type: 'ERROR', object: statusOf(status, reason, message) });
}

/** Like the real server, it omits an empty reason. */
function statusOf(code: number, reason: string, message: string): object {
  const reasonField = reason === '' ? {} : { reason };
  return { kind: 'Status', apiVersion: 'v1', status: 'Failure', code, ...reasonField, message };
}
