import type { Workflow } from '#core/resources/workflow.ts';
import type { Reflector } from '#io/kube/reflector.ts';

/**
 * Returns a function that gives the Workflows, with those of canvases that the watch has not reported yet: they run all the
 * same. Its first call asks the API server, because the leader before may have made some.
 */
export function knownWorkflows(workflows: Reflector<Workflow>): () => Promise<readonly Workflow[]> {
  let asked: Promise<void> | undefined;
  const ask = async (): Promise<void> => {
    for (const workflow of await workflows.listAfresh()) workflows.expected.add(workflow);
  };
  return async () => {
    asked ??= ask().catch((error: unknown) => {
      asked = undefined;
      throw error;
    });
    await asked;
    return [...workflows.list(), ...workflows.expected.list()];
  };
}
