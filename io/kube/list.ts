// Lists the objects of a Kubernetes resource with pagination, and returns the resourceVersion from which a watch can
// continue.
import { parseJson } from '#core/base/json-text.ts';
import { defined } from '#core/base/defined.ts';
import { apiGroup } from '#core/resources/api-group.ts';
import type { KubeClient } from './client.ts';
import { isKubeError } from './kube-error.ts';
import type { KubeObject } from './object.ts';
import { collectionPath, type Resource } from './resource.ts';
import { parseObject, withoutManagedFields } from './verbs.ts';

export interface ObjectList<T> {
  readonly objects: T[];
  /** A watch that begins at this version misses no change. */
  readonly resourceVersion: string;
}

export interface ListScope {
  readonly resource: Resource;
  /** Absent for all namespaces. */
  readonly namespace?: string;
  readonly labelSelector?: string;
  readonly fieldSelector?: string;
}

interface ListPage<T> {
  readonly metadata: { readonly resourceVersion: string; readonly continue?: string };
  readonly items: T[] | null;
}

const defaultPageSize = 500;
/**
 * The intended size of a response, which bounds memory and keeps parsing from delaying the renewal of a lease. The API
 * can only limit the number of objects, so a larger page makes the next one shorter.
 */
const pageCharacters = 8_000_000;

/**
 * Lists a consistent snapshot of all objects. `refine` transforms them page by page, so that of ten thousand large
 * objects only the parts that it keeps are in memory at once.
 */
export async function listObjects<T extends KubeObject, R = T>(
  client: KubeClient,
  scope: ListScope,
  signal?: AbortSignal,
  refine = (object: T): T | R => object,
): Promise<ObjectList<T | R>> {
  try {
    return await listPages<T, R>(client, scope, { signal, refine });
  } catch (error) {
    // The server no longer has the version of the first page. Start again: a list without pages may not fit in memory.
    if (!isKubeError(error, 'Expired')) throw error;
    return await listPages<T, R>(client, scope, { signal, refine });
  }
}

async function listPages<T extends KubeObject, R>(
  client: KubeClient,
  scope: ListScope,
  options: { signal: AbortSignal | undefined; refine: (object: T) => T | R },
): Promise<ObjectList<T | R>> {
  const { labelSelector, fieldSelector } = scope;
  const objects: (T | R)[] = [];
  let token: string | undefined;
  const { pageSize = defaultPageSize } = scope.resource;
  let limit = pageSize;
  while (true) {
    let itemCharacters = 0;
    const onItem = (item: string): void => {
      itemCharacters += item.length;
      objects.push(options.refine(parseObject(scope.resource, item) as T));
    };
    const text = await client.call({
      method: 'GET',
      path: collectionPath(scope.resource, scope.namespace),
      query: { limit, continue: token, labelSelector, fieldSelector },
      // Users decide how large the objects of our own resources are.
      ...defined({ signal: options.signal, onItem: scope.resource.group === apiGroup ? onItem : undefined }),
    });
    const page = (scope.resource.keepsNumberText === true ? parseJson(text) : JSON.parse(text)) as ListPage<T>;
    for (const object of page.items ?? []) objects.push(options.refine(withoutManagedFields(object)));
    limit = Math.min(pageSize, Math.ceil((limit * pageCharacters) / (text.length + itemCharacters)));
    token = page.metadata.continue;
    if (token === undefined || token === '') return { objects, resourceVersion: page.metadata.resourceVersion };
  }
}
