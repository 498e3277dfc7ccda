import { parsePartitions } from '#core/resources/partitions-codec.ts';
import type { LeaseObject } from '#io/kube/lease-object.ts';
import { partitionsAnnotation } from '#io/kube/shared-lease.ts';
import { OPERATOR_NAMESPACE } from './install.ts';
import type { Kubectl } from './kubectl.ts';

/**
 * The name of the operator pod that leads in a namespace, according to the partitions annotation of the operator's
 * Lease. Rejects if none does.
 */
export async function leaderOf(kubectl: Kubectl, namespace: string): Promise<string> {
  const { metadata } = await kubectl.read<LeaseObject>(['get', 'lease', 'arpeggio-operator', '-n', OPERATOR_NAMESPACE]);
  const [pod] =
    parsePartitions(metadata.annotations?.[partitionsAnnotation] ?? '')
      .owners.get(namespace)
      ?.split('_') ?? [];
  if (pod === undefined) throw new Error(`the Lease of the operator gives the namespace ${namespace} to no pod`);
  return pod;
}
