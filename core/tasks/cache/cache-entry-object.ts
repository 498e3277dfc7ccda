// Presents an entry of the result cache as a Kubernetes-style CacheEntry object with table columns, for the data API
// and `kubectl get`.
import { defined } from '#core/base/defined.ts';
import { isoOf } from '#core/base/iso-date.ts';
import { apiObject, type ApiObject } from '#core/queues/contents/api-object.ts';
import { markLength } from '#core/queues/contents/entry-name.ts';
import { ageText, type Column } from '#core/queues/contents/table.ts';
import type { CacheEntryFields } from '#core/resources/queue-contents/cache-entry.ts';
import type { CacheEntryMetadata } from './cache-entry.ts';
import { formatOriginImages } from './entry-images.ts';

export type CacheEntryObject = ApiObject<'CacheEntry'> & CacheEntryFields;

/** Builds the API object for an entry. It exposes neither the arguments nor the result. */
export function toCacheEntryObject(entry: CacheEntryMetadata, namespace: string): CacheEntryObject {
  const { key, origin, storedAtMs, expiresAtMs, bytes, largeBytes } = entry;
  const { task, version, workflow } = origin;
  const { metadata, ...type } = apiObject('CacheEntry', {
    namespace,
    labels: { task, workflow },
    createdAt: isoOf(storedAtMs),
    entryRef: { queue: '', mark: key.slice(0, markLength) },
  });
  return {
    ...type,
    metadata: { ...metadata, name: key },
    task,
    version,
    workflow,
    bytes,
    expiresAt: isoOf(expiresAtMs).replace(/[.+].*$/, 'Z'),
    ...defined({ image: formatOriginImages(origin) }),
    ...(largeBytes === 0 ? {} : { largeBytes }),
  };
}

export const cacheEntryColumns: readonly Column<CacheEntryObject>[] = [
  { name: 'Task', description: 'The name of the task.', cell: ({ task }) => task },
  { name: 'Version', description: 'The cache.version of the task.', cell: ({ version }) => version },
  { name: 'Workflow', description: 'The Workflow in which the task ran.', cell: ({ workflow }) => workflow },
  {
    name: 'Bytes',
    type: 'integer',
    description: 'The size of the entry, including a result that is stored in an object store or on a volume.',
    cell: ({ bytes, largeBytes = 0 }) => bytes + largeBytes,
  },
  { name: 'Expires', description: 'The latest time at which the entry expires.', cell: ({ expiresAt }) => expiresAt },
  {
    name: 'Age',
    description: 'How long ago the entry was stored.',
    cell: ({ metadata }, nowMs) => ageText(metadata.creationTimestamp ?? undefined, nowMs),
  },
];
