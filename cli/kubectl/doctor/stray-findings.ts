import { strayLabel, type Backlog } from '#core/queue-contents/show-backlog.ts';
import { whyStray } from '#core/why/why-stray.ts';
import { isKubeError } from '#io/kube/kube-error.ts';
import { listObjects } from '#io/kube/list.ts';
import type { KubeObject } from '#io/kube/object.ts';
import { isSet, type Call } from '../call.ts';
import { backlogs as resource } from '../fleet/read-keys.ts';
import type { Finding } from './finding.ts';

/** The queues in which tasks wait and that have no TaskQueue. Only notes, since an app's own workers may serve them. */
export async function strayFindings(call: Call): Promise<readonly Finding[]> {
  const isEverywhere = isSet(call, 'allNamespaces');
  const scope = { resource, ...(isEverywhere ? {} : { namespace: call.cluster.namespace }), labelSelector: strayLabel };
  try {
    const { objects } = await listObjects<Backlog & KubeObject>(call.cluster.client, scope, call.signal);
    return objects.flatMap(({ metadata: { namespace }, queueName, stray }): Finding[] => {
      const about = `queue ${queueName}${isEverywhere ? ` in ${namespace}` : ''}`;
      return stray === undefined ? [] : [{ about, state: 'Note', ...whyStray(queueName, stray, namespace) }];
    });
  } catch (error) {
    // The checks of the data API and of the caller's rights speak of that.
    if (isKubeError(error)) return [];
    throw error;
  }
}
