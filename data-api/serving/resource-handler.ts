// The data API's generic handler for get, list, create, delete and patch requests. It calls the matching `ServedResource`, and
// formats the response by Kubernetes conventions: as an object, a list, a `Table` or a `Status`.
import { sanitizeObject } from '#core/queues/contents/sanitize-object.ts';
import { parseSelector, type Requirement } from '#core/queues/contents/selector.ts';
import { tableOf } from '#core/queues/contents/table.ts';
import { dataApiGroup, dataApiGroupVersion } from '#core/resources/queue-contents/data-api-group.ts';
import type { ObjectRef, Page, Selection, ServedResource } from '../contents/served-resource.ts';
import { ApiFailure } from './api-failure.ts';
import type { RequestTarget } from './api-path.ts';
import type { ApiResponse, ApiRequest } from './respond.ts';

type Item = Awaited<ReturnType<ServedResource['list']>>['items'][number];

/** Removes from objects what the caller may not read. */
type Redact = (items: readonly Item[]) => Promise<readonly Item[]>;

/** Handles a request for the objects of one kind. The caller must already be authorized. */
export async function handleResourceRequest(
  request: ApiRequest,
  target: RequestTarget,
  served: ServedResource,
  redact: Redact,
): Promise<ApiResponse> {
  const { verb, namespace, name, subresource } = target;
  if (subresource !== undefined || !served.verbs.includes(verb)) throw notAllowed(target, served);
  if (verb === 'create') return createOne(request, target, served);
  if (name === undefined) return handleCollection(request, target, served, redact);
  const ref = { namespace: namespace ?? '', name };
  if (verb === 'delete') return deleteOne(request, served, ref);
  const found = verb === 'patch' ? await patchOne(request, served, ref) : await served.get(ref);
  if (found === undefined) throw notFound(served, ref);
  const items = await redact([found]);
  return {
    body: wantsTable(request)
      ? tableFor(request, served, { items, metadata: {} })
      : sanitized(items[0] as Item, served),
  };
}

function sanitized(item: Item, { isForPrograms }: ServedResource): Item {
  return isForPrograms === true ? item : sanitizeObject(item);
}

async function handleCollection(
  request: ApiRequest,
  target: RequestTarget,
  served: ServedResource,
  redact: Redact,
): Promise<ApiResponse> {
  const redacted = async (page: Page<Item>): Promise<Page<Item>> => ({ ...page, items: await redact(page.items) });
  const selection = selectionOf(request.url.searchParams, target.namespace);
  if (target.verb !== 'list' && served.removeSelected !== undefined && !isDryRun(request))
    return listResponse(request, served, await redacted(await served.removeSelected(selection)));
  const page = await redacted((await pageOfNamed(served, selection)) ?? (await served.list(selection)));
  if (target.verb === 'list') return listResponse(request, served, page);
  if (served.removeAll === undefined || target.namespace === undefined) return deleteAll(request, served, page);
  const names = page.items.map(({ metadata }) => metadata.name);
  if (!isDryRun(request)) await served.removeAll(target.namespace, names);
  return listResponse(request, served, page);
}

/** Serves a selection that has nothing but names. kubectl sends one after each deletion, and the plugin for results. */
async function pageOfNamed(served: ServedResource, selection: Selection): Promise<Page<Item> | undefined> {
  const { namespace, labels, fields } = selection;
  const [only, ...others] = [...fields, ...labels];
  if (namespace === undefined || others.length > 0 || only?.key !== 'metadata.name' || only.operator !== 'In')
    return undefined;
  const found =
    (await served.getAll?.(namespace, only.values)) ??
    (await Promise.all(only.values.map((name) => served.get({ namespace, name }))));
  return { items: found.filter((item) => item !== undefined), warnings: [] };
}

function selectionOf(query: URLSearchParams, namespace: string | undefined): Selection {
  const limit = Number(query.get('limit') ?? 0);
  const after = query.get('continue') ?? '';
  return {
    namespace,
    labels: requirementsIn(query, 'labelSelector'),
    fields: requirementsIn(query, 'fieldSelector'),
    limit: Number.isInteger(limit) && limit > 0 ? limit : undefined,
    after: after === '' ? undefined : after,
  };
}

function requirementsIn(query: URLSearchParams, name: string): readonly Requirement[] {
  const selector = parseSelector(query.get(name) ?? '');
  if (selector.ok) return selector.value;
  throw new ApiFailure('BadRequest', `${name}: ${selector.error}`);
}

function listResponse(request: ApiRequest, served: ServedResource, { items, next, warnings }: Page<Item>): ApiResponse {
  const metadata = { resourceVersion: '', ...(next === undefined ? {} : { continue: next }) };
  if (wantsTable(request)) return { body: tableFor(request, served, { items, metadata }), warnings };
  const list = { kind: `${served.kind}List`, apiVersion: dataApiGroupVersion, metadata };
  return { body: { ...list, items: items.map((item) => sanitized(item, served)) }, warnings };
}

function wantsTable({ accept }: ApiRequest): boolean {
  // kubectl lists the table format first, and plain JSON as a fallback for servers without tables.
  return (accept.split(',')[0] ?? '').includes('as=Table');
}

function tableFor(
  { url }: ApiRequest,
  { columns }: ServedResource,
  { items, metadata }: { readonly items: readonly Item[]; readonly metadata: object },
): object {
  const include = url.searchParams.get('includeObject') ?? 'Metadata';
  const objectOf = (item: Item): object | null => {
    if (include === 'None') return null;
    if (include === 'Object') return item;
    return { kind: 'PartialObjectMetadata', apiVersion: 'meta.k8s.io/v1', metadata: item.metadata };
  };
  return tableOf(items, columns, { metadata, objectOf, nowMs: Date.now() });
}

async function createOne(request: ApiRequest, target: RequestTarget, served: ServedResource): Promise<ApiResponse> {
  const { namespace, name } = target;
  if (served.create === undefined || namespace === undefined || name !== undefined)
    throw new ApiFailure('MethodNotAllowed', `${served.plural} are created by a POST to their list in a namespace`);
  if (isDryRun(request)) throw new ApiFailure('BadRequest', `${served.plural} do not support a dry run`);
  parseBody(request.body);
  return { code: 201, body: sanitized(await served.create(namespace, request.body, request.caller), served) };
}

async function deleteOne(request: ApiRequest, served: ServedResource, ref: ObjectRef): Promise<ApiResponse> {
  const wasThere = isDryRun(request) ? await canRemove(served, ref) : await served.remove?.(ref);
  if (wasThere !== true) throw notFound(served, ref);
  const details = { name: ref.name, group: dataApiGroup, kind: served.plural };
  return { body: { kind: 'Status', apiVersion: 'v1', metadata: {}, status: 'Success', details } };
}

async function canRemove(served: ServedResource, ref: ObjectRef): Promise<boolean> {
  return served.canRemove?.(ref) ?? (await served.get(ref)) !== undefined;
}

/** Deletes what can be deleted, and returns a warning for each object that cannot. */
async function deleteAll(request: ApiRequest, served: ServedResource, page: Page<Item>): Promise<ApiResponse> {
  const warnings = [...page.warnings];
  for (const { metadata } of isDryRun(request) ? [] : page.items) {
    try {
      await served.remove?.(metadata);
    } catch (error) {
      if (!(error instanceof ApiFailure)) throw error;
      warnings.push(`${metadata.name}: ${error.message}`);
    }
  }
  return listResponse(request, served, { ...page, warnings });
}

/** The patch types that `kubectl label` sends. Other types can express more than may be changed. */
const mergePatches = new Set(['application/merge-patch+json', 'application/strategic-merge-patch+json']);

async function patchOne(request: ApiRequest, served: ServedResource, ref: ObjectRef): Promise<Item | undefined> {
  const type = request.contentType.split(';')[0] ?? '';
  if (!mergePatches.has(type))
    throw new ApiFailure('UnsupportedMediaType', `the content type ${type} is not supported; send a merge patch`);
  return served.change?.(ref, parseBody(request.body), isDryRun(request));
}

function isDryRun({ url, body, method }: ApiRequest): boolean {
  if (url.searchParams.has('dryRun')) return true;
  const options = method === 'DELETE' && body !== '' ? parseBody(body) : {};
  return ((options as { readonly dryRun?: readonly string[] | null } | null)?.dryRun ?? []).length > 0;
}

function parseBody(body: string): unknown {
  try {
    return JSON.parse(body);
  } catch {
    throw new ApiFailure('BadRequest', 'the body is not JSON');
  }
}

function notFound({ plural }: ServedResource, { name }: ObjectRef): ApiFailure {
  return new ApiFailure('NotFound', `${plural}.${dataApiGroup} "${name}" not found`);
}

function notAllowed({ verb, subresource }: RequestTarget, { plural, verbs }: ServedResource): ApiFailure {
  const what =
    subresource === undefined
      ? `${plural} do not support the verb ${verb}`
      : `${plural} have no subresource ${subresource}`;
  return new ApiFailure('MethodNotAllowed', `${what}; the supported verbs are ${verbs.join(', ')}`);
}
