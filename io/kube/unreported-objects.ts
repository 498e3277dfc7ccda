import { isLaterVersion, type KubeObject } from './object.ts';

/**
 * Objects that are known to exist, until a watch or list has come as far as their version. From then on the local copy
 * is right about them, also if they were deleted before it heard of them.
 */
export class UnreportedObjects<T extends KubeObject> {
  /** By namespace. Undefined stands for all namespaces. */
  readonly #reached = new Map<string | undefined, string | undefined>();
  readonly #objects = new Map<string | undefined, T>();

  add(object: T): void {
    if (!this.#isReported(object)) this.#objects.set(object.metadata.uid, object);
  }

  list(): T[] {
    return [...this.#objects.values()];
  }

  /** The watch or list of one namespace, or of all, has come as far as this version. */
  reached(namespace: string | undefined, version: string | undefined): void {
    this.#reached.set(namespace, version);
    for (const [uid, object] of this.#objects) if (this.#isReported(object)) this.#objects.delete(uid);
  }

  #isReported({ metadata }: T): boolean {
    const reached = this.#reached.get(metadata.namespace) ?? this.#reached.get(undefined);
    return !isLaterVersion(metadata.resourceVersion, reached);
  }
}
