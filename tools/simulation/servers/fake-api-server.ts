// An in-memory Kubernetes API server for the simulation. It implements what the operator's client uses: resource
// versions, conflicts, patches, server-side apply, paged lists, watches and compaction.
// The suites in `test/conformance/kube/` compare it with a real one.
import { parseJson, stringifyJson } from '#core/base/json-text.ts';
import { isSameJson } from '#core/base/same-json.ts';
import type { KubeRequest } from '#io/kube/client.ts';
import { ApiRefusal, errorResponse, type ApiResponse } from './api-response.ts';
import { ApiHistory, type ChangeType, type RecordedWrite, type WatchSubscription } from './api-history.ts';
import { keyAt, parseApiPath, type ApiPath } from './api-path.ts';
import { isSelected } from './label-selector.ts';
import { changedObject, checkObject, hasGeneration, newNameOf, type StoredObject } from './object-rules.ts';
import { ServerSideApply } from './server-side-apply.ts';
import { mergePatched, PatchRefused, patched, type PatchOperation } from './patch.ts';

interface DeleteOptions {
  readonly preconditions?: { readonly uid?: string; readonly resourceVersion?: string };
}

export interface ApiServerOptions {
  readonly nowText: () => string;
  readonly newUid: (collection: string) => string;
  /** Validates a change of an object, as admission does. Throws `ApiRefusal`. */
  readonly admission?: (before: StoredObject, after: StoredObject, at: ApiPath) => void;
}

/** Maximum size of a request. */
const maxRequestBytes = 3 * 1024 * 1024;
/** Maximum size of an object in etcd. */
const maxStoredBytes = 1.5 * 1024 * 1024;

export class FakeApiServer {
  /** Called for each change, with the previous object. */
  onChanged: (type: ChangeType, object: StoredObject, before: StoredObject | undefined) => void = () => undefined;
  readonly #options: ApiServerOptions;
  readonly #history = new ApiHistory();
  /** By collection path without the namespace, then by `namespace/name`. */
  readonly #collections = new Map<string, Map<string, StoredObject>>();
  /** The remaining items of paged lists, by continue token. Each is a snapshot from the time of its first page. */
  readonly #pages = new Map<string, { readonly version: number; readonly rest: readonly StoredObject[] }>();
  readonly #applies = new ServerSideApply();
  #version = 1;

  constructor(options: ApiServerOptions) {
    this.#options = options;
  }

  objects(collection: string): readonly StoredObject[] {
    return [...(this.#collections.get(collection)?.values() ?? [])];
  }

  handle(request: KubeRequest): ApiResponse {
    try {
      const { body = '' } = request;
      if (body.length > maxRequestBytes)
        throw new ApiRefusal(413, 'RequestEntityTooLarge', `limit is ${maxRequestBytes}`);
      const at = parseApiPath(request.path);
      const response = this.#respond(at, request);
      return request.accept?.includes('as=PartialObjectMetadata') === true
        ? this.#metadataOnly(at, response)
        : response;
    } catch (error) {
      if (error instanceof ApiRefusal) return error.answer;
      if (error instanceof PatchRefused) return errorResponse(422, 'Invalid', error.message);
      if (error instanceof SyntaxError) return errorResponse(400, 'BadRequest', error.message);
      throw error;
    }
  }

  #metadataOnly(at: ApiPath, { status }: ApiResponse): ApiResponse {
    const { metadata } = this.#find(at);
    const object = { kind: 'PartialObjectMetadata', apiVersion: 'meta.k8s.io/v1', metadata };
    return { status, body: stringifyJson(object) };
  }

  #respond(at: ApiPath, request: KubeRequest): ApiResponse {
    const { method, query = {}, body = '{}' } = request;
    switch (method) {
      case 'GET':
        return at.name === '' ? this.#list(at, query) : { status: 200, body: stringifyJson(this.#find(at)) };
      case 'POST':
        return this.#create(at, parseJson(body) as StoredObject);
      case 'PATCH':
        return this.#patch(at, request);
      case 'PUT':
        return this.#replace(at, parseJson(body) as StoredObject);
      case 'DELETE':
        return this.#delete(at, JSON.parse(body) as DeleteOptions);
    }
  }

  /**
   * Replays the writes after a version, and then sends new ones. Returns a function that ends the watch. A compacted
   * version yields a single error line.
   */
  watch(
    request: Pick<KubeRequest, 'path' | 'query'>,
    watching: Omit<WatchSubscription, 'at' | 'labelSelector'>,
  ): () => void {
    const { resourceVersion = '', labelSelector = '' } = request.query ?? {};
    const watch = { ...watching, at: parseApiPath(request.path), labelSelector: String(labelSelector) };
    return this.#history.watch(Number(resourceVersion), watch);
  }

  bookmark(): string {
    const metadata = { resourceVersion: String(this.#version), creationTimestamp: null };
    return JSON.stringify({ type: 'BOOKMARK', object: { kind: 'Workflow', metadata } });
  }

  /** Discards the history. A watch from an earlier version, or a paged list in progress, has to list again. */
  compact(): void {
    this.#history.forget(this.#version);
    this.#pages.clear();
  }

  /** Stops sending to the open watches while they stay open, like a dead network. */
  mute(): void {
    this.#history.mute();
  }

  /** Breaks the connection of every watch. */
  cut(): void {
    this.#history.cut();
  }

  #list(at: ApiPath, query: NonNullable<KubeRequest['query']>): ApiResponse {
    const token = String(query['continue'] ?? '');
    const begun = token === '' ? this.#begunList(at, String(query['labelSelector'] ?? '')) : this.#pages.get(token);
    if (begun === undefined) return errorResponse(410, 'Expired', 'The provided continue parameter is too old');
    const { version, rest } = begun;
    const limit = Number(query['limit'] ?? rest.length);
    const metadata = { resourceVersion: String(version), ...this.#continueToken(version, rest.slice(limit)) };
    return { status: 200, body: stringifyJson({ metadata, items: rest.slice(0, limit) }) };
  }

  #begunList(at: ApiPath, labelSelector: string) {
    const rest = this.objects(at.collection)
      .filter(({ metadata }) => at.namespace === '' || metadata.namespace === at.namespace)
      .filter(({ metadata }) => isSelected(metadata.labels, labelSelector))
      .sort((one, other) => (keyOf(one) < keyOf(other) ? -1 : 1));
    return { version: this.#version, rest };
  }

  /** Later pages come from the snapshot of the first. */
  #continueToken(version: number, rest: readonly StoredObject[]): { continue?: string } {
    if (rest.length === 0) return {};
    const token = `${version}-${rest.length}-${keyOf(rest[0]!)}`;
    this.#pages.set(token, { version, rest });
    return { continue: token };
  }

  #create(at: ApiPath, submitted: StoredObject): ApiResponse {
    const { newUid, nowText } = this.#options;
    const name = newNameOf(submitted, at, () => newUid(at.collection).slice(-5));
    const target = { ...at, name };
    if (this.#known(target) !== undefined) return errorResponse(409, 'AlreadyExists', `"${name}" already exists`);
    const { status: _status, ...rest } = submitted;
    const counted = hasGeneration(at) ? { generation: 1 } : {};
    const metadata = {
      ...submitted.metadata,
      name,
      namespace: at.namespace,
      uid: newUid(at.collection),
      ...counted,
      creationTimestamp: nowText(),
    };
    return { status: 201, body: this.#write(target, { ...rest, metadata }, undefined) };
  }

  #patch(at: ApiPath, { body = '[]', contentType }: KubeRequest): ApiResponse {
    if (contentType === 'application/apply-patch+yaml') return this.#apply(at, parseJson(body) as StoredObject);
    const known = this.#find(at);
    const patch = parseJson(body);
    const isMerge = contentType === 'application/merge-patch+json';
    const wanted = isMerge ? mergePatched(known, patch) : patched(known, patch as readonly PatchOperation[]);
    return this.#change(at, known, wanted as StoredObject);
  }

  #apply(at: ApiPath, applied: StoredObject): ApiResponse {
    const known = this.#known(at);
    // A deleted object is created anew, whatever version the request names.
    const { resourceVersion: _meant, ...metadata } = applied.metadata;
    const response =
      known === undefined
        ? this.#create(at, { ...applied, metadata })
        : this.#change(at, known, this.#applies.appliedTo(known, applied));
    const { uid = '' } = this.#find(at).metadata;
    this.#applies.recordApplied(uid, applied);
    return response;
  }

  #replace(at: ApiPath, wanted: StoredObject): ApiResponse {
    const known = this.#known(at);
    const { resourceVersion = '', uid } = wanted.metadata;
    // A request with a UID means exactly that object, even if it no longer exists.
    if (uid !== undefined && uid !== known?.metadata.uid) throw new ApiRefusal(409, 'Conflict', 'Precondition failed');
    if (known === undefined) throw notFound(at);
    if (resourceVersion === '') throw new ApiRefusal(422, 'Invalid', 'metadata.resourceVersion: must be specified');
    return this.#change(at, known, { ...wanted, metadata: { ...wanted.metadata, uid: known.metadata.uid ?? '' } });
  }

  #change(at: ApiPath, known: StoredObject, wanted: StoredObject): ApiResponse {
    const next = changedObject(known, wanted, at);
    if (at.subresource === '') this.#options.admission?.(known, next, at);
    // A write that changes nothing creates no new version and no watch event.
    const isSame = isSameJson(next, known);
    return { status: 200, body: isSame ? stringifyJson(known) : this.#write(at, next, known) };
  }

  #delete(at: ApiPath, { preconditions = {} }: DeleteOptions): ApiResponse {
    const known = this.#find(at);
    const { uid, resourceVersion } = known.metadata;
    const isOther = (preconditions.uid ?? uid) !== uid;
    if (isOther || (preconditions.resourceVersion ?? resourceVersion) !== resourceVersion) {
      throw new ApiRefusal(409, 'Conflict', 'Precondition failed');
    }
    this.#version += 1;
    this.#collections.get(at.collection)?.delete(keyAt(at));
    const object = versioned(known, this.#version);
    this.#publish('DELETED', { at, object, before: known, text: stringifyJson(object) });
    return { status: 200, body: '{"kind":"Status","status":"Success"}' };
  }

  /** Returns the object's text. Throws `ApiRefusal`. */
  #write(at: ApiPath, object: StoredObject, before: StoredObject | undefined): string {
    checkObject(object, at);
    const written = versioned(object, this.#version + 1);
    const text = stringifyJson(written);
    if (Buffer.byteLength(text) > maxStoredBytes) throw new ApiRefusal(500, '', 'etcdserver: request is too large');
    this.#version += 1;
    const collection = this.#collections.get(at.collection) ?? new Map<string, StoredObject>();
    this.#collections.set(at.collection, collection.set(keyAt(at), written));
    this.#publish(before === undefined ? 'ADDED' : 'MODIFIED', { at, object: written, before, text });
    return text;
  }

  #publish(type: ChangeType, change: Omit<RecordedWrite, 'type' | 'version'>): void {
    this.onChanged(type, change.object, change.before);
    this.#history.publish({ ...change, type, version: this.#version });
  }

  #known(at: ApiPath): StoredObject | undefined {
    return this.#collections.get(at.collection)?.get(keyAt(at));
  }

  /** Throws `ApiRefusal`. */
  #find(at: ApiPath): StoredObject {
    const known = this.#known(at);
    if (known === undefined) throw notFound(at);
    return known;
  }
}

function keyOf({ metadata }: StoredObject): string {
  return keyAt({ namespace: metadata.namespace ?? '', name: metadata.name });
}

function versioned(object: StoredObject, version: number): StoredObject {
  return { ...object, metadata: { ...object.metadata, resourceVersion: String(version) } };
}

function notFound({ name }: ApiPath): ApiRefusal {
  return new ApiRefusal(404, 'NotFound', `"${name}" not found`);
}
