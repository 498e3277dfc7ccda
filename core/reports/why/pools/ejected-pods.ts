// Part of `kubectl arpeggio why`: names the ejected pods of a WorkerPool with their nodes and errors, and the nodes on
// which pods keep failing.
import { isEjected } from '#core/tasks/attempts/ejection.ts';
import type { PodEjection } from '#core/resources/worker-pool/ejection.ts';
import { troubleOf } from '../doctor/root-cause.ts';
import { logOptionsOf } from '../suggested-commands.ts';
import { pluralize, type Cause, type ObservedPool, type Trouble } from '../why.ts';

export function describeEjection(ejection: PodEjection): string {
  const { pod, node, state, reason, task, errorType, error = errorType, until, restarts } = ejection;
  const states = {
    Ejected: `is ejected until ${until ?? ''} at the latest`,
    Restarting: 'is ejected, and its worker restarts after its running tasks',
    Probation: 'takes tasks again after an ejection',
    Readmitted: 'was ejected',
    Deleted: 'was ejected',
  };
  const cause =
    reason === 'FatalError'
      ? `${task} raised the fatal error ${error}`
      : `it kept failing ${task} with ${error}, and another pod has completed that task`;
  const restarted = restarts === 0 ? '' : ` (${pluralize(restarts, 'restart')} so far)`;
  return `pod ${pod} on node ${node} ${states[state]}: ${cause}${restarted}`;
}

/** Maps each node on which several pods were ejected and have not recovered to the sentence that says so. */
export function failingNodesOf(ejections: readonly PodEjection[]): ReadonlyMap<string, string> {
  const failing = ejections.filter(({ state }) => state !== 'Readmitted');
  const shared = [...Map.groupBy(failing, ({ node }) => node)].filter(([, pods]) => pods.length > 1);
  return new Map(
    shared.map(([node, pods]) => {
      const names = pods.map(({ pod }) => pod).join(', ');
      return [node, `pods keep failing on node ${node} (${names}): check the node, and drain it if it is faulty`];
    }),
  );
}

/** Returns a cause for each pod that is out of service now. */
export function ejectionCauses(pool: ObservedPool): readonly Cause[] {
  return (pool.status?.ejections ?? []).filter(isEjected).map((ejection) => causeOf(pool, ejection));
}

export function ejectionTroubles(pool: ObservedPool): readonly Trouble[] {
  const { ejections = [] } = pool.status ?? {};
  const warnings = [
    ...ejections.filter(({ state }) => state === 'Probation').map((ejection) => causeOf(pool, ejection)),
    ...[...failingNodesOf(ejections)].map(([node, sentence]): Cause => {
      return { cause: 'PodsFailOnNode', sentence, command: `kubectl describe node ${node}` };
    }),
  ];
  return [
    ...ejectionCauses(pool).map((cause) => troubleOf(cause)),
    ...warnings.map((cause): Trouble => ({ ...troubleOf(cause), level: 'Warning' })),
  ];
}

function causeOf(pool: ObservedPool, ejection: PodEjection): Cause {
  const { name, namespace } = pool.metadata;
  const command = `kubectl logs -n ${namespace} ${ejection.pod} ${logOptionsOf(pool, '--tail=50')}`;
  return { cause: 'PodEjected', pool: name, sentence: describeEjection(ejection), command };
}
