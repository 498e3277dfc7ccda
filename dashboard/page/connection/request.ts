// The dashboard page's HTTP client. It sends authenticated requests to the dashboard's server, and builds the paths
// that the server proxies to the Kubernetes API and the data API.
import { parseWarningHeader } from '#core/base/http-warnings.ts';
import { parseJson } from '#core/base/json-text.ts';
import { escapeName } from '#core/queues/contents/escape-name.ts';
import { asProblem, Problem, problemOf } from './problem.ts';
import { token } from './token.ts';

/** Longer than the dashboard's server waits for the Kubernetes API. */
const SILENCE_TIMEOUT_MS = 45_000;

/** Sends a request to the dashboard's server with the user's token. Throws a Problem unless it succeeds. */
export async function request(path: string, init: RequestInit = {}): Promise<Response> {
  const headers = new Headers(init.headers);
  const [foreign] = /[^\x21-\x7e]/u.exec(token.get()) ?? [];
  if (foreign !== undefined)
    throw new Problem('Denied', `A token cannot contain "${foreign}". Copy the whole token, and nothing else.`);
  if (token.get() !== '') headers.set('authorization', `Bearer ${token.get()}`);
  const response = await fetchWithDeadline(path, {
    cache: 'no-store',
    credentials: 'same-origin',
    ...init,
    headers,
  }).catch((error: unknown) => {
    if (init.signal?.aborted === true) throw error;
    throw asProblem(error);
  });
  if (!response.ok) throw problemOf(response.status, await response.text());
  return response;
}

export async function readJson<Value>(path: string, signal?: AbortSignal): Promise<Value> {
  const response = await request(path, signal === undefined ? {} : { signal });
  return (await response.json()) as Value;
}

/**
 * Like `readJson`, but preserves the exact digits of numbers. Use it for an object that is displayed verbatim or sent
 * back.
 */
export async function readLosslessJson<Value>(path: string, signal?: AbortSignal): Promise<Value> {
  return parseLosslessJson(await (await request(path, signal === undefined ? {} : { signal })).text()) as Value;
}

export function parseLosslessJson(text: string): unknown {
  // Older browsers cannot preserve the source text of a number.
  return 'rawJSON' in JSON ? parseJson(text) : JSON.parse(text);
}

export interface ItemPage<Item> {
  readonly items: readonly Item[];
  /** The `continue` token for the next page, or `''` if this is the last page. */
  readonly next: string;
  /** Why items may be missing. */
  readonly warnings: readonly string[];
}

/**
 * Reads one page of a list. The data API answers with warnings instead of an error if it cannot read some or all of the
 * items, for example because Redis is down.
 */
export async function readPage<Item>(
  path: string,
  init: RequestInit,
  parse: (text: string) => unknown = JSON.parse,
): Promise<ItemPage<Item>> {
  const response = await request(path, init);
  const { items, metadata } = parse(await response.text()) as {
    items: readonly Item[];
    metadata?: { continue?: string };
  };
  const warnings = parseWarningHeader(response.headers.get('warning') ?? '').filter((each) => each.isFromDataApi);
  return { items, next: metadata?.continue ?? '', warnings: warnings.map(({ text }) => text) };
}

interface ListQuery {
  /** Stops after the page that reaches this number of items. By default, the whole list is read. */
  readonly atLeast?: number;
  /** The size of a page. */
  readonly limit?: number;
  readonly fieldSelector?: string;
  readonly labelSelector?: string;
  readonly parse?: (text: string) => unknown;
}

/** Reads a list page by page. The data API ends a page after a time limit, so even an empty page may have a next one. */
export async function readList<Item>(
  path: string,
  signal: AbortSignal | null,
  { atLeast = Infinity, limit = 500, parse, ...selectors }: ListQuery = {},
): Promise<ItemPage<Item>> {
  const query = new URLSearchParams({ ...selectors, limit: String(limit) });
  const items: Item[] = [];
  const warnings: string[] = [];
  for (;;) {
    const page = await readPage<Item>(`${path}?${query.toString()}`, { signal }, parse);
    items.push(...page.items);
    warnings.push(...page.warnings);
    if (page.next === '' || items.length >= atLeast) return { items, warnings, next: page.next };
    query.set('continue', page.next);
  }
}

/**
 * Updates an object with a JSON merge patch. If the patch has `metadata.uid`, Kubernetes refuses it for a new object
 * of the same name.
 */
export async function patch(path: string, change: unknown): Promise<void> {
  await request(path, {
    method: 'PATCH',
    headers: { 'content-type': 'application/merge-patch+json' },
    body: JSON.stringify(change),
  });
}

/** Resolves to the name of the new Workflow. */
export async function createWorkflow(namespace: string, workflow: object): Promise<string> {
  return (await postLosslessJson<{ metadata: { name: string } }>(listPath('workflows', namespace), workflow)).metadata
    .name;
}

export async function postLosslessJson<Value>(path: string, object: object): Promise<Value> {
  const headers = { 'content-type': 'application/json' };
  const response = await request(path, { method: 'POST', headers, body: JSON.stringify(object) });
  return parseLosslessJson(await response.text()) as Value;
}

const encode = encodeURIComponent;

/** The proxied Kubernetes API path that lists a resource of the `arpeggio.dev` group. */
export function listPath(resource: string, namespace: string): string {
  return `k8s/apis/arpeggio.dev/v1alpha1/namespaces/${encode(namespace)}/${resource}`;
}

export function arpeggioPath(resource: string, namespace: string, name: string): string {
  return `${listPath(resource, namespace)}/${encode(name)}`;
}

/** The proxied path of a resource of the data API, which serves the contents of queues and runs. */
export function dataPath(resource: string, namespace: string, name?: string): string {
  const list = `k8s/apis/data.arpeggio.dev/v1alpha1/namespaces/${encode(namespace)}/${resource}`;
  return name === undefined ? list : `${list}/${encode(escapeName(name))}`;
}

/**
 * A `fetch` that gives up on a silent server. Browsers wait for minutes, during which a page would stop refreshing. The
 * deadline also applies between the parts of a JSON body. Logs and event streams may be silent for longer.
 */
async function fetchWithDeadline(path: string, init: RequestInit): Promise<Response> {
  const silence = new AbortController();
  const signal = AbortSignal.any([silence.signal, ...(init.signal ? [init.signal] : [])]);
  const within = <T>(step: Promise<T>): Promise<T> => {
    const fail = (): void => silence.abort(new Error('The dashboard does not respond.'));
    const timer = setTimeout(fail, SILENCE_TIMEOUT_MS);
    return step.finally(() => clearTimeout(timer));
  };
  const response = await within(fetch(path, { ...init, signal }));
  if (response.body === null || response.headers.get('content-type')?.startsWith('application/json') !== true)
    return response;
  const reader = response.body.getReader();
  const parts: BlobPart[] = [];
  for (let part = await within(reader.read()); !part.done; part = await within(reader.read())) parts.push(part.value);
  return new Response(new Blob(parts), response);
}
