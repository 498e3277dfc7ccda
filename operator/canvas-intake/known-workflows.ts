// Lists the Workflows of a namespace, including those that were just created and that the watch has not reported yet.
// Those must count toward the limits of a canvas queue (a TaskQueue to which Celery clients send whole canvases) too.
import type { CachedWorkflow, TrimmedWorkflow } from '#core/resources/trimmed.ts';
import type { Workflow } from '#core/resources/workflow/workflow.ts';
import type { Reflector } from '#io/kube/reflector.ts';

/** The watch cache of Workflows, plus the ones that it is expected to report. */
export class KnownWorkflows {
  readonly #workflows: Reflector<Workflow, TrimmedWorkflow>;
  readonly #listed = new Map<string, Promise<void>>();

  constructor(workflows: Reflector<Workflow, TrimmedWorkflow>) {
    this.#workflows = workflows;
  }

  /**
   * The first call for a namespace lists from the API server, because the previous leader may have just created some.
   */
  async in(namespace: string): Promise<readonly CachedWorkflow[]> {
    const listed = this.#listed.get(namespace) ?? this.#listFromApiServer(namespace);
    this.#listed.set(namespace, listed);
    await listed.catch((error: unknown) => {
      this.invalidate([namespace]);
      throw error;
    });
    const expected = this.#workflows.expected.list().filter(({ metadata }) => metadata.namespace === namespace);
    return [...this.#workflows.group(namespace), ...expected];
  }

  /** Forces a new list. Call it when another operator may have been the leader in these namespaces. */
  invalidate(namespaces: Iterable<string>): void {
    for (const namespace of namespaces) this.#listed.delete(namespace);
  }

  async #listFromApiServer(namespace: string): Promise<void> {
    for (const workflow of await this.#workflows.listUncached([namespace])) this.#workflows.expected.add(workflow);
  }
}
