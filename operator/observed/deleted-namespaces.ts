// Records the namespaces that were found to be terminating while tasks still ran there. The Workflow controller treats
// their Workflows as deleted, so that their tasks are stopped.
import { Listeners } from '#core/base/listeners.ts';
import type { CachedWorkflow } from '#core/resources/trimmed.ts';

/** The deletion time of each terminating namespace. */
export class DeletedNamespaces {
  readonly #deletedAt = new Map<string, string>();
  readonly #listeners = new Listeners<[namespace: string]>();

  /**
   * Whether the Workflow is being deleted with its namespace. Nothing can be created in a terminating namespace, so a
   * younger Workflow belongs to a new namespace of the same name.
   */
  isTerminating({ metadata: { namespace, creationTimestamp } }: CachedWorkflow): boolean {
    const deletedAt = this.#deletedAt.get(namespace);
    return deletedAt !== undefined && Date.parse(creationTimestamp) <= Date.parse(deletedAt);
  }

  /** Calls the listener with a namespace that is being deleted. */
  subscribe(listener: (namespace: string) => void): () => void {
    return this.#listeners.add(listener);
  }

  /** Records the deletion. Returns false if it was already known. */
  record(namespace: string, deletedAt: string): boolean {
    if (this.#deletedAt.get(namespace) === deletedAt) return false;
    this.#deletedAt.set(namespace, deletedAt);
    this.#listeners.notify(namespace);
    return true;
  }
}
