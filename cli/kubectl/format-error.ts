// Turns the usage, kubeconfig and Kubernetes API errors of `kubectl arpeggio` into one-line messages with advice.
import { plainLine } from '#core/base/plain-text.ts';
import { withNeededRole } from '#core/resources/needed-role.ts';
import { isKubeError, type KubeError } from '#io/kube/kube-error.ts';
import { KubeconfigError } from '#io/kube/kubeconfig/kubeconfig-error.ts';
import { Unusable } from '../exit-code.ts';

/** Returns undefined for any other error, which indicates a bug in this program. */
export function formatCommandError(error: unknown): string | undefined {
  if (error instanceof Unusable || error instanceof KubeconfigError) return plainLine(error.message);
  return isKubeError(error) ? plainLine(formatKubeError(error)) : undefined;
}

function formatKubeError(error: KubeError): string {
  if (error.cause instanceof KubeconfigError) return error.cause.message;
  const { detail } = error;
  switch (error.code) {
    case 'Unauthorized':
      return `the cluster does not accept the credentials of the kubeconfig (${detail}); log in again`;
    case 'Forbidden':
      return withNeededRole(detail);
    case 'Unreachable':
    case 'TimedOut':
      return `${detail}; does kubectl get namespaces work?`;
    case 'NotFound':
      if (/^namespaces ".*" not found$/.test(detail)) return `${detail}; select another namespace with -n`;
      // Commands report a missing object by name before this point, so what is missing here is the resource type.
      return `${detail}; is Arpeggio installed in this cluster? Run kubectl arpeggio doctor to check`;
    default:
      return detail;
  }
}
