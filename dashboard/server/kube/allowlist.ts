// The allowlist for the dashboard's proxy to the Kubernetes API: which methods, paths, query parameters and patch
// fields it forwards. Everything else is rejected, even if the user's RBAC would permit it.
import { jsonIn, objectOf } from '#core/base/json-fields.ts';
import { apiVersion } from '#core/resources/api-group.ts';
import { dataApiGroupVersion } from '#core/resources/queue-contents/data-api-group.ts';

/** A request from the page to the Kubernetes API. */
export interface ProxyRequest {
  readonly method: string;
  /** The path below `/k8s`, as `canonicalPath` returns it. */
  readonly path: string;
  readonly query: URLSearchParams;
}

type Verdict = { readonly isAllowed: true; readonly isLog: boolean } | { readonly isAllowed: false; why: string };

interface Rule {
  readonly methods: readonly string[];
  readonly path: RegExp;
  readonly parameters: readonly string[];
}

const segment = '[^/]+';
const inNamespace = `(?:/namespaces/${segment})?`;
const arpeggioResources = `/apis/${apiVersion}${inNamespace}/(?:workflows|taskqueues|workerpools)`;
const dataApiResources = `/apis/${dataApiGroupVersion}${inNamespace}/[a-z]+`;
const pathPattern = (pattern: string): RegExp => new RegExp(`^${pattern.replaceAll('.dev', '\\.dev')}$`);

const listParameters = ['limit', 'continue', 'labelSelector', 'fieldSelector'];
const writeParameters = ['dryRun', 'fieldManager', 'fieldValidation'];
const podLogPath = pathPattern(`/api/v1/namespaces/${segment}/pods/${segment}/log`);
const logParameters = ['container', 'follow', 'previous', 'sinceSeconds', 'sinceTime', 'tailLines', 'timestamps'];

const rules: readonly Rule[] = [
  {
    methods: ['GET'],
    path: pathPattern(`${arpeggioResources}(?:/${segment}(?:/scale)?)?`),
    parameters: listParameters,
  },
  {
    methods: ['GET'],
    path: pathPattern(`${dataApiResources}(?:/${segment}(?:/[a-z]+)?)?`),
    parameters: listParameters,
  },
  {
    methods: ['GET'],
    path: pathPattern(`/(?:api/v1|apis/events\\.k8s\\.io/v1)${inNamespace}/events`),
    parameters: listParameters,
  },
  {
    methods: ['GET'],
    path: pathPattern(`/apis/${apiVersion}${inNamespace}/(?:workflowtemplates|cronworkflows)(?:/${segment})?`),
    parameters: listParameters,
  },
  // For the operator's heartbeat.
  {
    methods: ['GET'],
    path: pathPattern(`/apis/coordination\\.k8s\\.io/v1/namespaces/${segment}/leases`),
    parameters: ['fieldSelector'],
  },
  { methods: ['GET'], path: podLogPath, parameters: [...logParameters, 'limitBytes'] },
  { methods: ['PATCH'], path: pathPattern(`${arpeggioResources}/${segment}(?:/scale)?`), parameters: writeParameters },
  {
    methods: ['PATCH'],
    path: pathPattern(`/apis/${apiVersion}/namespaces/${segment}/cronworkflows/${segment}`),
    parameters: writeParameters,
  },
  {
    methods: ['POST'],
    path: pathPattern(`/apis/${apiVersion}/namespaces/${segment}/workflows`),
    parameters: writeParameters,
  },
  {
    methods: ['POST'],
    path: pathPattern(`/apis/${dataApiGroupVersion}/namespaces/${segment}/(?:signals|sealrequests)`),
    parameters: [],
  },
  {
    methods: ['PATCH', 'DELETE'],
    path: pathPattern(`${dataApiResources}(?:/${segment})?`),
    parameters: [...listParameters, ...writeParameters],
  },
];

/**
 * Re-encodes each segment of a path canonically. Undefined if a segment could escape the path, such as `..` or one with
 * an encoded slash.
 */
export function canonicalPath(path: string): string | undefined {
  try {
    const names = path.slice(1).split('/').map(decodeURIComponent);
    if (names.some((each) => each === '' || each === '.' || each === '..' || /[/\\\x00-\x1f]/.test(each)))
      return undefined;
    return `/${names.map(encodeURIComponent).join('/')}`;
  } catch {
    return undefined;
  }
}

/** Checks a request's method, path and query parameters against the allowlist. */
export function checkAllowlist({ method, path, query }: ProxyRequest): Verdict {
  const rule = rules.find((each) => each.methods.includes(method) && each.path.test(path));
  if (rule === undefined)
    return {
      isAllowed: false,
      why: `the dashboard does not forward ${method} ${path || 'for such a path'} to the Kubernetes API`,
    };
  const unknown = [...query.keys()].find((key) => !rule.parameters.includes(key));
  if (unknown === undefined) return { isAllowed: true, isLog: rule.path === podLogPath };
  return { isAllowed: false, why: `the dashboard does not forward the parameter ${unknown} to the Kubernetes API` };
}

/**
 * Checks that a patch of an Arpeggio object changes only `spec`. Returns the reason for rejecting it, or undefined if
 * it is allowed.
 */
export function patchViolationOf(method: string, path: string, body: string): string | undefined {
  if (method !== 'PATCH' || !path.startsWith(`/apis/${apiVersion}/`)) return undefined;
  const patch = objectOf(jsonIn(body));
  if (patch === undefined) return 'the request body is not a JSON merge patch';
  const { spec: _spec, apiVersion: _version, kind: _kind, metadata = {}, ...others } = patch;
  const allowedMetadata = new Set(['uid', 'resourceVersion']);
  const isObject = typeof metadata === 'object' && metadata !== null;
  const inMetadata = isObject ? Object.keys(metadata).filter((key) => !allowedMetadata.has(key)) : ['*'];
  const [refused] = [...Object.keys(others), ...inMetadata.map((key) => `metadata.${key}`)];
  return refused === undefined
    ? undefined
    : `the dashboard only allows changes to spec, but the patch contains ${refused}`;
}
