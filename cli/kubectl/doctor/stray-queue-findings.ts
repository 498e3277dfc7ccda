// Part of `kubectl arpeggio doctor`: reports stray queues, which are queues in the broker that have waiting tasks but
// no TaskQueue.
import { strayLabel, type Backlog } from '#core/queue-contents/show-backlog.ts';
import { whyStray } from '#core/why/queues/why-stray.ts';
import { isKubeError } from '#io/kube/kube-error.ts';
import { listObjects } from '#io/kube/list.ts';
import type { KubeObject } from '#io/kube/object.ts';
import { isSet, type Invocation } from '../invocation.ts';
import { backlogs as resource } from '../fleet/read-keys.ts';
import type { Finding } from './finding.ts';

/** The findings are informational, because workers outside Arpeggio may consume these queues. */
export async function strayQueueFindings(call: Invocation): Promise<readonly Finding[]> {
  const isAllNamespaces = isSet(call, 'allNamespaces');
  const scope = {
    resource,
    ...(isAllNamespaces ? {} : { namespace: call.cluster.namespace }),
    labelSelector: strayLabel,
  };
  try {
    const { objects } = await listObjects<Backlog & KubeObject>(call.cluster.client, scope, call.signal);
    return objects.flatMap(({ metadata: { namespace }, queueName, stray }): Finding[] => {
      const about = `queue ${queueName}${isAllNamespaces ? ` in ${namespace}` : ''}`;
      return stray === undefined ? [] : [{ about, state: 'Note', ...whyStray(queueName, stray, namespace) }];
    });
  } catch (error) {
    // The checks of the data API and of the user's permissions report this error.
    if (isKubeError(error)) return [];
    throw error;
  }
}
