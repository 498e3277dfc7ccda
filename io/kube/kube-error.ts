// The error that `KubeClient` throws when a call to the Kubernetes API fails, and the mapping from HTTP responses to
// its codes.
import { fieldsOf, jsonIn } from '#core/base/json-fields.ts';

/** Why a call to the API server failed. With `Unreachable` and `TimedOut` there was no response. */
export type KubeErrorCode =
  | 'NotFound'
  | 'AlreadyExists'
  | 'Conflict'
  | 'Expired'
  | 'Invalid'
  | 'Unauthorized'
  | 'Forbidden'
  | 'TooManyRequests'
  | 'ServerFailed'
  | 'Refused'
  | 'Unreachable'
  | 'TimedOut';

const retryableCodes: ReadonlySet<KubeErrorCode> = new Set([
  'Conflict',
  'Expired',
  'Unauthorized',
  'TooManyRequests',
  'ServerFailed',
  'Unreachable',
  'TimedOut',
]);

interface KubeErrorDetails extends ErrorOptions {
  /** The method and path, with which the message begins. */
  readonly call?: string;
  /** HTTP status; absent when there was no response. */
  readonly status?: number;
  /** The reason in the API server's response, such as `AlreadyExists`. */
  readonly reason?: string;
  /** How long the server asked us to wait before the next call. */
  readonly retryAfterMs?: number;
  /** The causes in the API server's response. `NamespaceTerminating` appears here. */
  readonly causes?: readonly string[];
}

/** A call to the Kubernetes API failed. Callers branch on `code`, or on `retryable` alone. */
export class KubeError extends Error {
  override readonly name = 'KubeError';
  readonly code: KubeErrorCode;
  /** The message without the call and the HTTP status. */
  readonly detail: string;
  readonly status: number | undefined;
  readonly reason: string | undefined;
  readonly retryAfterMs: number | undefined;
  readonly causes: readonly string[];

  constructor(code: KubeErrorCode, detail: string, details: KubeErrorDetails = {}) {
    const { call, status } = details;
    super(
      call === undefined ? detail : `${call}: ${status === undefined ? '' : `${status} `}${detail}`.trim(),
      details,
    );
    this.code = code;
    this.detail = detail;
    this.status = status;
    this.reason = details.reason;
    this.retryAfterMs = details.retryAfterMs;
    this.causes = details.causes ?? [];
  }

  /** Whether the same call may succeed later, or with newer data. */
  get retryable(): boolean {
    return retryableCodes.has(this.code);
  }

  /**
   * Whether the call failed because the namespace is being deleted. Nothing new can be created there, and nothing needs
   * to be.
   */
  get isNamespaceGoing(): boolean {
    return this.causes.includes('NamespaceTerminating');
  }
}

export function isKubeError(error: unknown, code?: KubeErrorCode): error is KubeError {
  return error instanceof KubeError && (code === undefined || error.code === code);
}

interface StatusBody {
  readonly reason?: string;
  readonly message?: string;
  readonly details?: {
    readonly retryAfterSeconds?: number;
    readonly causes?: readonly { readonly reason?: string }[];
  };
}

/** A longer `Retry-After` is shortened, so that a proxy's mistake cannot stop a watch or a controller for hours. */
const maxRetryAfterSeconds = 60;

/** Converts a failed response to an error, using the `Status` object in its body if there is one. */
export function errorOfResponse(call: string, status: number, body: string, retryAfter?: string): KubeError {
  const statusBody: StatusBody = fieldsOf(jsonIn(body));
  const detail = (statusBody.message ?? body.slice(0, 200)).trimEnd();
  const seconds = statusBody.details?.retryAfterSeconds ?? Number(retryAfter);
  const causes = (statusBody.details?.causes ?? []).flatMap((cause) =>
    cause.reason === undefined ? [] : [cause.reason],
  );
  return new KubeError(codeOf(status, statusBody), detail, {
    call,
    status,
    causes,
    ...(statusBody.reason === undefined ? {} : { reason: statusBody.reason }),
    ...(Number.isFinite(seconds) && seconds > 0
      ? { retryAfterMs: Math.min(seconds, maxRetryAfterSeconds) * 1000 }
      : {}),
  });
}

const codeByStatus: Readonly<Record<number, KubeErrorCode>> = {
  400: 'Invalid',
  401: 'Unauthorized',
  403: 'Forbidden',
  404: 'NotFound',
  409: 'Conflict',
  410: 'Expired',
  413: 'Invalid',
  422: 'Invalid',
  429: 'TooManyRequests',
};

/**
 * The messages of etcd, and of the connection to it, about an object that is too large. The API server passes them on
 * as a 500, but a retry can never succeed.
 */
const tooLarge = /request is too large|message larger than max/;

function codeOf(status: number, { reason, message = '' }: StatusBody): KubeErrorCode {
  if (reason === 'AlreadyExists') return 'AlreadyExists';
  if (status >= 500 && tooLarge.test(message)) return 'Invalid';
  return codeByStatus[status] ?? (status >= 500 ? 'ServerFailed' : 'Refused');
}
