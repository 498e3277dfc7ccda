// The basic types of Kubernetes objects, and helpers for their cache keys and resourceVersions.

/** The metadata of every Kubernetes object. Times are RFC 3339 text, as in the API. */
export interface ObjectMeta {
  readonly name: string;
  readonly namespace?: string;
  readonly uid?: string;
  readonly resourceVersion?: string;
  readonly generation?: number;
  readonly creationTimestamp?: string;
  /** When the grace period of a deletion ends: the time of the request plus `deletionGracePeriodSeconds`. */
  readonly deletionTimestamp?: string;
  readonly deletionGracePeriodSeconds?: number;
  readonly labels?: Readonly<Record<string, string>>;
  readonly annotations?: Readonly<Record<string, string>>;
  readonly ownerReferences?: readonly { readonly uid: string; readonly kind: string; readonly name: string }[];
}

export interface KubeObject {
  readonly apiVersion?: string;
  readonly kind?: string;
  readonly metadata: ObjectMeta;
}

/** Identifies an object among all objects of its resource. */
export interface ObjectName {
  readonly namespace: string;
  readonly name: string;
}

/** The key of an object in work queues and caches: `namespace/name`. */
export function keyOf(object: KubeObject): string {
  return `${object.metadata.namespace ?? ''}/${object.metadata.name}`;
}

export function nameOf(key: string): ObjectName {
  const slash = key.indexOf('/');
  return { namespace: key.slice(0, slash), name: key.slice(slash + 1) };
}

/** Whether the first resourceVersion is later than the second. Both are decimal numbers that only increase. */
export function isLaterVersion(one: string | undefined, other: string | undefined): boolean {
  if (one === undefined || other === undefined) return other === undefined;
  return one.length === other.length ? one > other : one.length > other.length;
}
