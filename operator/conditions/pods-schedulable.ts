// Computes the `PodsSchedulable` condition of a WorkerPool. If a pod is unschedulable or has a scheduling gate, the
// message gives the cause and advice.
import type { PodsSchedulableReason } from '#core/resources/reasons.ts';
import type { Verdict } from './condition-list.ts';
import { lacksClaimedDevices, type PodFacts } from './pod-facts.ts';

/** Returns whether every pod of a pool has been scheduled to a node. */
export function judgePodsSchedulable(pods: readonly PodFacts[]): Verdict {
  const unschedulable = pods.filter(({ isUnscheduled, gate }) => isUnscheduled && gate === undefined);
  const [first] = unschedulable;
  if (first !== undefined) {
    const schedulerMessage = first.schedulerMessage ?? 'the scheduler gave no reason';
    const count = `${String(unschedulable.length)} of ${String(pods.length)} pods`;
    const advice = /persistentvolumeclaim/i.test(schedulerMessage)
      ? 'Fix that volume claim, or name another one in spec.volumes or in the key "values" of the connection Secret'
      : 'Add a node that fits, or change spec.accelerator, resources, nodeSelector or tolerations';
    const message = `${count} cannot be scheduled: ${schedulerMessage.replace(/[.\s]+$/, '')}. ${advice}`;
    const lacking = [...schedulerMessage.matchAll(/Insufficient ([\w./-]*\w)/g)];
    const causes = lacking.map(([, name = '']) => ({ reason: 'InsufficientResource', name }));
    if (lacksClaimedDevices(schedulerMessage)) causes.push({ reason: 'InsufficientResource', name: 'resourceClaims' });
    return { ...verdict('False', 'Unschedulable', message), causes };
  }
  const gates = pods.flatMap(({ gate }) => gate ?? []);
  if (gates[0] !== undefined)
    return verdict(
      'False',
      'SchedulingGated',
      `${String(gates.length)} of ${String(pods.length)} pods are held back by ${describeGate(gates[0])}`,
    );
  if (pods.length === 0) return verdict('True', 'NoPods', 'there are no pods');
  return verdict('True', 'AllScheduled', 'all pods are scheduled');
}

function describeGate(gate: string): string {
  if (!gate.startsWith('kueue.x-k8s.io/'))
    return `the scheduling gate ${gate}, until the controller that set the gate removes it`;
  return 'Kueue, until its queue admits them: kubectl describe workloads shows which quota is missing';
}

function verdict(status: 'True' | 'False', reason: PodsSchedulableReason, message: string): Verdict {
  return { type: 'PodsSchedulable', status, reason, message };
}
