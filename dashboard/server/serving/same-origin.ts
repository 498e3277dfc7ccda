// CSRF protection for the writes that the dashboard's server proxies to Kubernetes.
import type { IncomingHttpHeaders } from 'node:http';
import { ApiFailure } from '#io/kube/api-failure.ts';

/**
 * Rejects a write that a page on another site makes the browser send. The dashboard uses no cookies, so such a request
 * normally has no token, but an authenticating proxy may add one to every request.
 */
export function requireSameOrigin({ origin, host, 'sec-fetch-site': site }: IncomingHttpHeaders): void {
  // Prefer `Sec-Fetch-Site`, which the browser sets, because it stays correct when a proxy rewrites the host.
  if (site !== undefined && site !== 'same-origin') throw crossOriginError();
  if (site === undefined && origin !== undefined && hostOf(origin) !== host) throw crossOriginError();
}

function crossOriginError(): ApiFailure {
  return new ApiFailure(
    'Forbidden',
    'cross-origin request rejected: the dashboard accepts changes only from its own page',
  );
}

function hostOf(origin: string): string | undefined {
  return URL.canParse(origin) ? new URL(origin).host : undefined;
}
