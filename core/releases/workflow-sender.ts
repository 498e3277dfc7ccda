// Tells Workflows that people and deployment tools send from those that programs create. The API server records who
// wrote an object as its field managers, and a tool's manager is the name of its program.

/** `Apply`: further objects of the same apply may follow. `Create`: a command that a person or a script ran. */
export type WorkflowSender = 'Apply' | 'Create';

/** The field manager of `kubectl arpeggio submit` and `resubmit`. */
export const submitManager = 'kubectl-arpeggio';

const creators: ReadonlySet<string> = new Set(['kubectl-create', submitManager]);
/** A server-side apply of kubectl has the manager `kubectl`. `kustomize-controller` and `helm-controller` are Flux. */
const appliers = /^(?:kubectl(?:-client-side-apply|-replace)?$|helm|argocd|kustomize-controller$)/;

/** Undefined for a program. A later `kubectl edit`, `patch` or `label` has another manager, and changes nothing. */
export function senderAmong(managers: readonly string[]): WorkflowSender | undefined {
  if (managers.some((manager) => creators.has(manager))) return 'Create';
  return managers.some((manager) => appliers.test(manager)) ? 'Apply' : undefined;
}
