// Delegates authentication (TokenReview) and authorization (SubjectAccessReview) to Kubernetes, for Arpeggio's servers
// that act on behalf of a user.
import type { Caller } from './caller.ts';
import type { KubeClient } from './client.ts';

/** What a caller wants to do, in RBAC terms. An empty namespace means the whole cluster. */
export interface AccessAttributes {
  readonly verb: string;
  readonly group: string;
  readonly resource: string;
  readonly namespace: string;
  readonly version?: string;
  readonly name?: string;
  readonly subresource?: string;
}

interface AccessReview {
  readonly status?: { readonly allowed?: boolean };
}

interface TokenReview {
  readonly status?: {
    readonly authenticated?: boolean;
    readonly user?: {
      readonly username?: string;
      readonly uid?: string;
      readonly groups?: readonly string[];
      readonly extra?: Readonly<Record<string, readonly string[]>>;
    };
  };
}

/** Asks Kubernetes whether the caller may do this. */
export async function isAllowed(client: KubeClient, caller: Caller, attributes: AccessAttributes): Promise<boolean> {
  const { user, uid, groups, extra } = caller;
  const spec = { user, uid, groups, extra, resourceAttributes: attributes };
  const { status } = (await review(client, 'authorization.k8s.io', 'SubjectAccessReview', spec)) as AccessReview;
  return status?.allowed === true;
}

/** Authenticates a bearer token. Undefined if it is unknown or no longer valid. */
export async function callerOfToken(client: KubeClient, token: string): Promise<Caller | undefined> {
  const { status } = (await review(client, 'authentication.k8s.io', 'TokenReview', { token })) as TokenReview;
  const { username = '', uid = '', groups = [], extra = {} } = status?.user ?? {};
  return status?.authenticated === true && username !== '' ? { user: username, uid, groups, extra } : undefined;
}

async function review(client: KubeClient, group: string, kind: string, spec: object): Promise<unknown> {
  const path = `/apis/${group}/v1/${kind.toLowerCase()}s`;
  const body = JSON.stringify({ apiVersion: `${group}/v1`, kind, spec });
  return JSON.parse(await client.call({ method: 'POST', path, body }));
}
