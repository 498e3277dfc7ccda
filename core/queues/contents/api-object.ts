// Builds the Kubernetes object metadata (name, UID, labels) for the objects that the data API serves, such as waiting
// tasks and dead letters. These objects are computed from Redis on request, and are not stored in the cluster.
import { isoOf, msOf } from '#core/base/iso-date.ts';
import { dataApiGroupVersion } from '#core/resources/queue-contents/data-api-group.ts';
import { entryNameOf, entryUidOf, type EntryRef } from './entry-name.ts';

/** The part that all objects of the data API have in common. */
export interface ApiObject<Kind extends string = string> {
  readonly apiVersion: typeof dataApiGroupVersion;
  readonly kind: Kind;
  readonly metadata: {
    readonly name: string;
    readonly namespace: string;
    readonly uid: string;
    readonly creationTimestamp: string | null;
    readonly labels: Readonly<Record<string, string>>;
  };
}

export interface ApiObjectOptions {
  readonly namespace: string;
  readonly entryRef: EntryRef;
  /** Values that Kubernetes does not allow in labels are omitted. */
  readonly labels: Readonly<Record<string, string>>;
  readonly createdAt: string | undefined;
}

const labelValue = /^[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$/;

export function apiObject<Kind extends string>(
  kind: Kind,
  { namespace, entryRef, labels, createdAt }: ApiObjectOptions,
): ApiObject<Kind> {
  return {
    apiVersion: dataApiGroupVersion,
    kind,
    metadata: {
      name: entryNameOf(entryRef),
      namespace,
      uid: entryUidOf(entryRef),
      creationTimestamp: metadataTimeOf(createdAt),
      labels: validLabels(labels),
    },
  };
}

/** Returns the labels whose values Kubernetes allows. */
export function validLabels(labels: Readonly<Record<string, string>>): Readonly<Record<string, string>> {
  return Object.fromEntries(Object.entries(labels).filter(([, value]) => labelValue.test(value)));
}

/** Formats a time as Kubernetes does in metadata, without fractions of a second. */
function metadataTimeOf(time: string | undefined): string | null {
  const atMs = msOf(time ?? '');
  return Number.isNaN(atMs) ? null : isoOf(atMs).replace(/\.\d+\+00:00$/, 'Z');
}
