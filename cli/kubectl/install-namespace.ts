// Finds the namespace in which Arpeggio is installed, for `kubectl arpeggio doctor` and `dashboard`: from
// `--arpeggio-namespace`, else from the APIService of the data API, else the default.
import { dataApiRegistration } from '#core/resources/queue-contents/data-api-group.ts';
import { isKubeError } from '#io/kube/kube-error.ts';
import type { KubeObject } from '#io/kube/object.ts';
import { resources } from '#io/kube/resource.ts';
import { readClusterObject } from '#io/kube/verbs.ts';
import { textOption, type Invocation } from './invocation.ts';

export interface InstallNamespace {
  readonly namespace: string;
  /** Neither the flag nor the APIService named a namespace, so this is only the default. */
  readonly isAssumed: boolean;
}

interface ApiService extends KubeObject {
  readonly spec?: { readonly service?: { readonly namespace?: string } };
}

export const installNamespaceHint =
  'if Arpeggio is installed in another namespace, specify it with --arpeggio-namespace';

/**
 * Does not search by labels, because any tenant can put them on an object of their own. An APIService is
 * cluster-scoped, so tenants cannot write it.
 */
export async function findInstallNamespace(call: Invocation): Promise<InstallNamespace> {
  const given = textOption(call, 'arpeggioNamespace') ?? '';
  const namespace = given === '' ? await registeredNamespace(call) : given;
  return { namespace: namespace ?? 'arpeggio-system', isAssumed: namespace === undefined };
}

async function registeredNamespace({ cluster }: Invocation): Promise<string | undefined> {
  try {
    const found = await readClusterObject<ApiService>(cluster.client, resources.apiServices, dataApiRegistration);
    return found?.spec?.service?.namespace;
  } catch (error) {
    if (isKubeError(error, 'Forbidden')) return undefined;
    throw error;
  }
}
