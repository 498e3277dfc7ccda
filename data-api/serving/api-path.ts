// Parses the method and URL of a request to the data API into the verb, resource, namespace and name that Kubernetes
// RBAC uses, for authorization and routing.
import { unescapeName } from '#core/queues/contents/escape-name.ts';
import { dataApiGroupVersion } from '#core/resources/queue-contents/data-api-group.ts';

/** The verbs of Kubernetes' RBAC. */
export type Verb = 'get' | 'list' | 'watch' | 'create' | 'update' | 'patch' | 'delete' | 'deletecollection';

/** The attributes of a request, in the terms of RBAC. */
export interface RequestTarget {
  readonly verb: Verb;
  readonly resource: string;
  /** Undefined for all namespaces. */
  readonly namespace: string | undefined;
  readonly name: string | undefined;
  readonly subresource: string | undefined;
}

const verbs: Readonly<Record<string, readonly [ofAll: Verb, ofOne: Verb]>> = {
  GET: ['list', 'get'],
  HEAD: ['list', 'get'],
  POST: ['create', 'create'],
  PUT: ['update', 'update'],
  PATCH: ['patch', 'patch'],
  DELETE: ['deletecollection', 'delete'],
};

const root = `/apis/${dataApiGroupVersion}/`;

/** Returns undefined if the request is not one for objects. */
export function targetOf(method: string, { pathname, searchParams }: URL): RequestTarget | undefined {
  const candidates = verbs[method];
  const attributes = pathname.startsWith(root) ? parseResourcePath(pathname.slice(root.length)) : undefined;
  if (candidates === undefined || attributes === undefined) return undefined;
  const verb = method === 'GET' && isWatch(searchParams) ? 'watch' : candidates[attributes.name === undefined ? 0 : 1];
  return { verb, ...attributes };
}

/** `[namespaces/<namespace>/]<resource>[/<name>[/<subresource>]]`. */
function parseResourcePath(path: string): Omit<RequestTarget, 'verb'> | undefined {
  const parts = path.split('/').map(decoded);
  const isNamespaced = parts[0] === 'namespaces' && parts.length > 2;
  const [resource, name, subresource, ...rest] = isNamespaced ? parts.slice(2) : parts;
  if (resource === undefined || parts.includes('') || rest.length > 0) return undefined;
  return { resource, namespace: isNamespaced ? parts[1] : undefined, name: name && unescapeName(name), subresource };
}

function isWatch(query: URLSearchParams): boolean {
  return ['true', '1'].includes(query.get('watch') ?? '');
}

function decoded(part: string): string {
  try {
    return decodeURIComponent(part);
  } catch {
    return part;
  }
}
