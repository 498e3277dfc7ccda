// The rules that the simulation's fake Kubernetes API server applies to objects: valid names, validation of Leases and
// Events, the status subresource, immutable fields and `metadata.generation`.
import { stringifyJson } from '#core/base/json-text.ts';
import type { KubeObject } from '#io/kube/object.ts';
import { ApiRefusal } from './api-response.ts';
import type { ApiPath } from './api-path.ts';

export type StoredObject = KubeObject & {
  readonly spec?: unknown;
  readonly status?: unknown;
  readonly [member: string]: unknown;
};

const namePattern = /^[a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?$/;
const microTimePattern = /^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\.\d{6}Z$/;

/** The resources that have no generation, because they have no spec that a controller reconciles. */
const withoutGeneration = new Set(['leases', 'events', 'secrets', 'configmaps', 'pods']);

export function hasGeneration({ collection }: ApiPath): boolean {
  return !withoutGeneration.has(collection.slice(collection.lastIndexOf('/') + 1));
}

/** The name of a new object: its own, or `generateName` with a random suffix. Throws `ApiRefusal`. */
export function newNameOf(submitted: StoredObject, at: ApiPath, suffix: () => string): string {
  const { name, namespace = at.namespace, resourceVersion } = submitted.metadata;
  const { generateName } = submitted.metadata as { readonly generateName?: string };
  if (namespace !== at.namespace) {
    throw new ApiRefusal(400, 'BadRequest', 'the namespace of the object does not match that of the request');
  }
  if (resourceVersion !== undefined && resourceVersion !== '') {
    throw new ApiRefusal(500, '', 'resourceVersion should not be set on objects to be created');
  }
  // A parsed object may lack fields that its type declares.
  const own = (name as string | undefined) ?? '';
  const fullName = own === '' && generateName !== undefined ? `${generateName}${suffix()}` : own;
  if (!namePattern.test(fullName)) throw new ApiRefusal(422, 'Invalid', `metadata.name: Invalid value: "${fullName}"`);
  return fullName;
}

/** Throws `ApiRefusal` if the object is invalid for its kind. */
export function checkObject(object: StoredObject, { collection }: ApiPath): void {
  if (collection.endsWith('/leases')) checkLease(object);
  if (collection.endsWith('/events')) checkEvent(object);
}

function checkLease({ spec = {} }: StoredObject): void {
  const { renewTime, acquireTime } = spec as { readonly renewTime?: string; readonly acquireTime?: string };
  for (const time of [renewTime, acquireTime]) checkMicroTime(time, 'Lease');
}

function checkEvent(event: StoredObject): void {
  const {
    eventTime,
    note = '',
    type,
    series,
  } = event as StoredObject & {
    readonly eventTime?: string;
    readonly note?: string;
    readonly type?: string;
    readonly series?: { readonly lastObservedTime?: string };
  };
  checkMicroTime(eventTime, 'Event');
  checkMicroTime(series?.lastObservedTime, 'Event');
  for (const member of ['eventTime', 'action', 'reason', 'reportingController', 'reportingInstance']) {
    if (event[member] === undefined) throw new ApiRefusal(422, 'Invalid', `${member}: Required value`);
  }
  if (Buffer.byteLength(note) > 1_024) throw new ApiRefusal(422, 'Invalid', 'note: can have at most 1024 characters');
  if (type !== 'Normal' && type !== 'Warning') throw new ApiRefusal(422, 'Invalid', `type: Invalid value: "${type}"`);
}

function checkMicroTime(time: string | undefined, kind: string): void {
  if (time === undefined || microTimePattern.test(time)) return;
  throw new ApiRefusal(400, 'BadRequest', `${kind} in version "v1" cannot be handled: parsing time "${time}"`);
}

/**
 * Applies an update. Through the `status` subresource only the status changes, and otherwise everything but the status.
 * Fields that the server owns stay, and a changed spec increments the generation. Throws `ApiRefusal`.
 */
export function changedObject(known: StoredObject, wanted: StoredObject, at: ApiPath): StoredObject {
  checkIdentity(known, wanted, at);
  if (at.subresource === 'status') return withStatus(known, wanted.status);
  const { uid = '', creationTimestamp = '', namespace = '' } = known.metadata;
  const metadata = { ...wanted.metadata, uid, creationTimestamp, namespace };
  const next = withStatus({ ...wanted, metadata }, known.status);
  return hasGeneration(at) ? { ...next, metadata: { ...metadata, generation: generationOf(known, next) } } : next;
}

function checkIdentity({ metadata: known }: StoredObject, { metadata: wanted }: StoredObject, { name }: ApiPath): void {
  if (wanted.resourceVersion !== known.resourceVersion) {
    throw new ApiRefusal(409, 'Conflict', `Operation cannot be fulfilled on "${name}": the object has been modified`);
  }
  if (wanted.uid !== known.uid || wanted.name !== known.name) {
    throw new ApiRefusal(422, 'Invalid', 'metadata.uid: Invalid value: field is immutable');
  }
}

function generationOf(known: StoredObject, next: StoredObject): number {
  const { generation = 1 } = known.metadata;
  return stringifyJson(next.spec ?? null) === stringifyJson(known.spec ?? null) ? generation : generation + 1;
}

function withStatus(object: StoredObject, status: unknown): StoredObject {
  const { status: _other, ...rest } = object;
  return status === undefined ? rest : { ...rest, status };
}
