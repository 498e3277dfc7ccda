// Parses the URL path of a request to the simulation's fake Kubernetes API server.
import { ApiRefusal } from './api-response.ts';

/** The parts of a path of the Kubernetes API. */
export interface ApiPath {
  /** Group, version and plural. */
  readonly collection: string;
  /** Empty for all namespaces. */
  readonly namespace: string;
  /** Empty for the whole collection. */
  readonly name: string;
  readonly subresource: string;
}

const shape = /^(\/apis?\/.+?)(?:\/namespaces\/([^/]+))?\/([a-z]+)(?:\/([^/]+)(?:\/(status))?)?$/;

/** Throws `ApiRefusal` for a path that the API server would not know. */
export function parseApiPath(path: string): ApiPath {
  const [, root, namespace = '', plural = '', name = '', subresource = ''] = shape.exec(path) ?? [];
  if (root === undefined) throw new ApiRefusal(404, 'NotFound', `${path}: the server could not find the resource`);
  return { collection: `${root}/${plural}`, namespace, name: decodeURIComponent(name), subresource };
}

/** `namespace/name`, as collections are keyed. */
export function keyAt({ namespace, name }: Pick<ApiPath, 'namespace' | 'name'>): string {
  return `${namespace}/${name}`;
}
