// Tells Workflows that people and deployment tools send from those that programs create. The API server records who
// wrote an object as its field managers, and a tool's manager is the name of its program.

/** `Apply`: further objects of the same apply may follow. `Create`: a command that a person or a script ran. */
export type WorkflowSender = 'Apply' | 'Create';

/** The field manager of `kubectl arpeggio submit` and `resubmit`. */
export const submitManager = 'kubectl-arpeggio';

const creators: ReadonlySet<string> = new Set(['kubectl-create', submitManager]);
/** A server-side apply of kubectl has the manager `kubectl`. */
const appliers: ReadonlySet<string> = new Set([
  'kubectl',
  'kubectl-client-side-apply',
  'kubectl-replace',
  'kustomize-controller',
  'Terraform',
  'kapp',
  'tilt',
]);
/**
 * Only Helm's own program has the manager `helm`. Its library uses the file name of the program that calls it, such as
 * `helm-controller` (Flux), `terraform-provider-helm_v3.0.2_x5`, `pulumi-resource-kubernetes` or `fleetagent`.
 */
export const helmManagerPrefixes: readonly string[] = [
  'helm',
  'terraform-provider-helm',
  'pulumi-resource-kubernetes',
  'fleetagent',
];
const applierPrefixes = [...helmManagerPrefixes, 'argocd', 'terraform-provider-', 'pulumi-'];

/** Whether a field manager is that of a deployment tool, which applies several objects in an order of its own. */
export function isDeploymentTool(manager: string): boolean {
  return appliers.has(manager) || applierPrefixes.some((prefix) => manager.startsWith(prefix));
}

/** Undefined for a program. A later `kubectl edit`, `patch` or `label` has another manager, and changes nothing. */
export function senderAmong(managers: readonly string[]): WorkflowSender | undefined {
  if (managers.some((manager) => creators.has(manager))) return 'Create';
  return managers.some(isDeploymentTool) ? 'Apply' : undefined;
}
