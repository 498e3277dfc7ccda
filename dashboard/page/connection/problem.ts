// The error type for the dashboard's failed requests. It classifies HTTP errors and network failures, and carries a
// message that can be shown to the user.
import { withNeededRole } from '#core/resources/needed-role.ts';

/** Why a request to the server failed. */
export type ProblemKind = 'SignedOut' | 'Denied' | 'Missing' | 'Refused' | 'Unreachable';

export class Problem extends Error {
  readonly kind: ProblemKind;

  constructor(kind: ProblemKind, message: string) {
    super(message);
    this.kind = kind;
  }
}

const kinds: Readonly<Record<number, ProblemKind>> = {
  401: 'SignedOut',
  403: 'Denied',
  404: 'Missing',
  410: 'Missing',
};

/**
 * Converts an error response to a Problem. Both Kubernetes and the dashboard's server put their explanation in
 * `message`.
 */
export function problemOf(status: number, body: string): Problem {
  const kind = kinds[status] ?? (status >= 500 ? 'Unreachable' : 'Refused');
  const message = messageIn(body) ?? `The server responded with HTTP status ${status}.`;
  return new Problem(kind, kind === 'Denied' ? withNeededRole(message, true) : message);
}

function messageIn(body: string): string | undefined {
  try {
    const { message } = JSON.parse(body) as { message?: unknown };
    return typeof message === 'string' && message !== '' ? message : undefined;
  } catch {
    const text = body.trim();
    return text === '' || text.startsWith('<') ? undefined : text.slice(0, 500);
  }
}

export function asProblem(error: unknown): Problem {
  return error instanceof Problem ? error : new Problem('Unreachable', 'The dashboard cannot be reached.');
}

/** A write whose response was lost, or that failed inside a server, may still have taken effect. */
export function describeFailedAction(error: unknown): string {
  const { kind, message } = asProblem(error);
  if (kind !== 'Unreachable') return message;
  return `${message.replace(/\.?$/, '.')} It is not known whether this was done, so check before you try again.`;
}
