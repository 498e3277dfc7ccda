// Lists the Workflows of a namespace, including those that were just created and that the watch has not reported yet.
// Those must count toward the limits of a canvas queue too.
import type { Workflow } from '#core/resources/workflow.ts';
import type { Reflector } from '#io/kube/reflector.ts';

/** The watch cache of Workflows, plus the ones that it is expected to report. */
export class KnownWorkflows {
  readonly #workflows: Reflector<Workflow>;
  readonly #asked = new Map<string, Promise<void>>();

  constructor(workflows: Reflector<Workflow>) {
    this.#workflows = workflows;
  }

  /**
   * The first call for a namespace lists from the API server, because the previous leader may have just created some.
   */
  async in(namespace: string): Promise<readonly Workflow[]> {
    const asked = this.#asked.get(namespace) ?? this.#ask(namespace);
    this.#asked.set(namespace, asked);
    await asked.catch((error: unknown) => {
      this.doubt([namespace]);
      throw error;
    });
    const expected = this.#workflows.expected.list().filter(({ metadata }) => metadata.namespace === namespace);
    return [...this.#workflows.group(namespace), ...expected];
  }

  /** Forces a new list. Call it when another operator may have been the leader in these namespaces. */
  doubt(namespaces: Iterable<string>): void {
    for (const namespace of namespaces) this.#asked.delete(namespace);
  }

  async #ask(namespace: string): Promise<void> {
    for (const workflow of await this.#workflows.listAfresh([namespace])) this.#workflows.expected.add(workflow);
  }
}
